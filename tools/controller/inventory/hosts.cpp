#include "controller/inventory/hosts.hpp"

#include <fmt/format.h>

#include <sstream>

#include "controller/inventory/document.hpp"
#include "controller/inventory/source.hpp"
#include "controller/inventory/variables.hpp"

namespace pgmahout::inventory {

namespace {

using settings::Value;
using settings::ValuePtr;

constexpr const char* kOption = "-e";

// "name=value name=value": every value is text.
ValuePtr words(const std::string& given, Diagnostics& diagnostics) {
  const settings::Place place{std::make_shared<const std::string>(kOption)};
  if (given.find_first_of("'\"\\") != std::string::npos || given.find("{{") != std::string::npos) {
    diagnostics.refuse(
        place, "only Ansible can parse name=value pairs with quotes, backslashes or templates",
        "write them as a mapping: -e '{\"name\": \"value\"}'");
    return nullptr;
  }
  Value::Map map;
  std::istringstream stream(given);
  for (std::string word; stream >> word;) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos || equals == 0) {
      diagnostics.refuse(place, "an argument is not of the form name=value", "write -e name=value");
      return nullptr;
    }
    map.push_back(
        {word.substr(0, equals), place,
         std::make_shared<const Value>(Value{.data = word.substr(equals + 1), .place = place})});
  }
  return std::make_shared<const Value>(Value{.data = std::move(map), .place = place});
}

ValuePtr read_one(const std::string& given, const Vault& vault, Diagnostics& diagnostics) {
  if (given.starts_with('@')) return read_value(given.substr(1), vault, diagnostics);
  if (!given.starts_with('{') && !given.starts_with('[')) return words(given, diagnostics);
  auto value = read_document({given, kOption}, diagnostics);
  if (value) return *std::move(value);
  diagnostics.errors.push_back(value.error());
  return nullptr;
}

// Parses the arguments of -e as Ansible does: "name=value name=value", a mapping, or @FILE.
settings::Variables read_extra_vars(const std::vector<std::string>& given, const Vault& vault,
                                    Diagnostics& diagnostics) {
  settings::Variables variables;
  for (const auto& each : given) {
    const ValuePtr value = read_one(each, vault, diagnostics);
    if (!value || value->is_null()) continue;
    if (!value->map()) {
      diagnostics.refuse(value->place, fmt::format("variables must be a mapping, this is {}",
                                                   settings::kind_name(*value)));
      continue;
    }
    for (const auto& entry : *value->map()) variables[entry.key] = {entry.place, entry.value};
  }
  return variables;
}

std::vector<std::filesystem::path> inventories_of(const HostsQuery& query) {
  std::vector<std::filesystem::path> all{query.inventory};
  all.append_range(query.more_inventories);
  return all;
}

std::vector<HostVariables> variables_of_hosts(const HostsQuery& query, const Vault& vault,
                                              Diagnostics& diagnostics) {
  Groups groups;
  const auto inventories = inventories_of(query);
  read_inventories(inventories, vault, groups, diagnostics);
  const std::size_t index = groups.find_group(query.group);
  if (index == Groups::npos) return {};
  const auto members = groups.hosts_of(index);
  if (members.size() > query.most) {
    diagnostics.refuse(groups.hosts().at(members.back()).place,
                       fmt::format("there are {} hosts in the group {}, more than {}",
                                   members.size(), query.group, query.most));
    return {};
  }
  const auto extra = read_extra_vars(query.extra_vars, vault, diagnostics);
  VariableReader reader({inventories, query.playbook_directory}, vault);
  std::vector<HostVariables> hosts;
  for (const std::size_t host : members) {
    const auto& entry = groups.hosts().at(host);
    auto variables = query.settings_only ? reader.settings_of(groups, host, extra, diagnostics)
                                         : reader.variables_of(groups, host, extra, diagnostics);
    hosts.push_back({entry.name, entry.place, std::move(variables)});
  }
  return hosts;
}

}  // namespace

std::vector<HostVariables> read_hosts(const HostsQuery& query, const Vault& vault,
                                      Diagnostics& diagnostics) {
  auto hosts = variables_of_hosts(query, vault, diagnostics);
  diagnostics.conceal();
  return hosts;
}

}  // namespace pgmahout::inventory
