#include "controller/inventory/node_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "controller/inventory/answer.hpp"
#include "controller/inventory/file.hpp"
#include "controller/inventory/references.hpp"
#include "controller/inventory/variables.hpp"

namespace pgmahout::inventory {

namespace {

namespace fs = std::filesystem;
using settings::Place;
using settings::Value;
using settings::Variable;

constexpr const char* kNodeGroup = "postgres";
// Far more than a cluster may have; a larger group is refused without being read.
constexpr std::size_t kMostNodes = 100;

// The contents of the inventory's files, as far as they can be read without Ansible.
struct Files {
  std::vector<HostVariables> written;
  std::vector<HostSettings> settings;
};

std::vector<fs::path> inventories_of(const LoadOptions& options) {
  std::vector<fs::path> all{options.inventory};
  all.append_range(options.more_inventories);
  return all;
}

Files read_files(const LoadOptions& options, const Vault& vault, Diagnostics& diagnostics) {
  Files files{.written = read_hosts({.inventory = options.inventory,
                                     .group = kNodeGroup,
                                     .most = kMostNodes,
                                     .more_inventories = options.more_inventories,
                                     .playbook_directory = options.playbook_directory,
                                     .extra_vars = options.extra_vars,
                                     .settings_only = true},
                                    vault, diagnostics),
              .settings = {}};
  if (diagnostics.errors.empty()) files.settings = resolve(files.written, vault, diagnostics);
  return files;
}

// If only Ansible can read the inventory, group_vars and host_vars still hold most settings.
Files read_beside(const std::vector<Answer>& answers, const LoadOptions& options,
                  const Vault& vault) {
  const Place place{std::make_shared<const std::string>(options.inventory.string())};
  Groups groups;
  for (const Answer& answer : answers)
    for (const auto& group : answer.groups)
      groups.add_host(groups.group(group), groups.host(answer.host, place));
  Diagnostics ignored;
  Files files;
  if (groups.complete()) return files;
  VariableReader reader({inventories_of(options), options.playbook_directory}, vault);
  for (std::size_t host = 0; host < groups.hosts().size(); ++host)
    files.written.push_back(
        {groups.hosts()[host].name, place, reader.settings_of(groups, host, {}, ignored)});
  files.settings = resolve(files.written, vault, ignored);
  return files;
}

template <typename Hosts>
auto host_of(const Hosts& hosts, const std::string& name) {
  const auto found =
      std::ranges::find_if(hosts, [&](const auto& host) { return host.name == name; });
  return found == hosts.end() ? nullptr : &*found;
}

bool is_yaml(const fs::path& path) {
  const std::string extension = path.extension().string();
  return extension == ".yml" || extension == ".yaml" || extension == ".json";
}

// Whether this line, with the variable's name at that column, can be the source of Ansible's value.
// The value may instead come from -e.
bool may_say(const std::string& line, std::size_t column, const Value& value) {
  const auto equals = line.find('=', column);
  if (equals == std::string::npos) return false;
  const std::string rest = line.substr(equals + 1);
  return rest.find("{{") != std::string::npos || !value.text() ||
         rest.find(*value.text()) != std::string::npos;
}

// Finds the variable in an INI-style file: on the host's own line, or at the start of a line.
Place place_in_text(const fs::path& path, const std::string& host,
                    const settings::Entry& resolved) {
  std::istringstream lines(read_file(path).value_or(""));
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    const bool own = line.starts_with(host + " ");
    const auto at = own ? line.find(" " + resolved.key + "=") + 1 : line.find(resolved.key);
    if ((own ? at != 0 : at == 0) && may_say(line, at, *resolved.value))
      return {std::make_shared<const std::string>(path.string()), number, static_cast<int>(at) + 1};
  }
  return {};
}

// Adds a source position to Ansible's value. An equal value from a file is preferred, because its
// nested values have positions too.
Variable placed(const settings::Entry& resolved, const std::string& host,
                const HostVariables* written, const HostSettings* read,
                const std::vector<fs::path>& inventories) {
  if (read != nullptr)
    if (const auto same = read->variables.find(resolved.key);
        same != read->variables.end() && settings::equal(*same->second.value, *resolved.value))
      return same->second;
  Place place;
  for (const auto& inventory : inventories)
    if (!place.file && !is_yaml(inventory)) place = place_in_text(inventory, host, resolved);
  if (!place.file) place.file = std::make_shared<const std::string>(kAnsiblePlace);
  if (written != nullptr)
    if (const auto raw = written->variables.find(resolved.key);
        raw != written->variables.end() && has_template_or_vault(*raw->second.value))
      place = raw->second.value->place;
  return {place, at_place(*resolved.value, place)};
}

HostSettings settings_in(const Answer& answer, const Files& files,
                         const std::vector<fs::path>& inventories) {
  const HostVariables* written = host_of(files.written, answer.host);
  const HostSettings* read = host_of(files.settings, answer.host);
  HostSettings host{
      .name = answer.host,
      .place = written != nullptr
                   ? written->place
                   : Place{std::make_shared<const std::string>(
                         inventories.empty() ? kAnsiblePlace : inventories.front().string())}};
  for (const settings::Entry& resolved : answer.settings)
    // Ansible reports the host name as ansible_host when the inventory sets none.
    if (resolved.key != "ansible_host" || !resolved.value->text() ||
        *resolved.value->text() != answer.host)
      host.variables[resolved.key] = placed(resolved, answer.host, written, read, inventories);
  normalize_connection_variables(host.variables);
  return host;
}

std::vector<Answer> read_answers(const std::vector<std::string>& texts, Diagnostics& diagnostics) {
  std::vector<Answer> answers;
  for (const auto& text : texts) {
    auto answer = read_answer(text, diagnostics);
    if (!answer) {
      diagnostics.errors.push_back(answer.error());
      return {};
    }
    answers.push_back(*std::move(answer));
  }
  if (answers.empty()) return answers;
  const auto order = answers.front().nodes;
  std::ranges::sort(answers, {}, [&](const Answer& answer) {
    return std::ranges::find(order, answer.host) - order.begin();
  });
  return answers;
}

std::vector<HostSettings> settings_in(const std::vector<std::string>& texts, Files files,
                                      const LoadOptions& options, const Vault& vault,
                                      Diagnostics& diagnostics) {
  diagnostics.errors.clear();  // Ansible has read what we could not
  const auto answers = read_answers(texts, diagnostics);
  if (files.written.empty()) files = read_beside(answers, options, vault);
  std::vector<HostSettings> hosts;
  hosts.reserve(answers.size());
  for (const Answer& answer : answers)
    hosts.push_back(settings_in(answer, files, inventories_of(options)));
  return hosts;
}

// Ansible's answers found in the facts, and a host whose settings Ansible could not resolve.
struct ResolvedFacts {
  std::vector<std::string> answers;
  std::string unresolved;
};

ResolvedFacts resolved_facts(const settings::ValuePtr& facts) {
  ResolvedFacts known;
  if (!facts || !facts->map()) return known;
  for (const settings::Entry& host : *facts->map()) {
    const auto resolved =
        host.value->map() ? settings::find(*host.value->map(), "settings") : nullptr;
    if (!resolved) continue;
    if (resolved->text() && !resolved->text()->empty())
      known.answers.push_back(*resolved->text());
    else
      known.unresolved = host.key;
  }
  return known;
}

void refuse_unresolved(const std::string& host, const LoadOptions& options,
                       Diagnostics& diagnostics) {
  if (!diagnostics.errors.empty()) return;  // already reported, with a position
  diagnostics.errors.push_back(
      {.kind = model::ErrorKind::invalid,
       .what = "Ansible cannot resolve the settings",
       .node = host,
       .hint = "to see why, run this for each setting with braces (it prints the value): ansible " +
               host +
               " -i INVENTORY -m debug -a var=NAME; mark text that only looks like a reference "
               "with !unsafe",
       .where = model::SourcePosition{options.inventory.string()}});
}

// Ansible cannot read a missing path either, but it takes "a,b," as a list of hosts.
bool is_worth_asking(const LoadOptions& options) {
  return options.ask && std::ranges::all_of(inventories_of(options), [](const fs::path& each) {
           std::error_code failure;
           return fs::exists(each, failure) || each.native().find(',') != std::string::npos;
         });
}

model::Result<std::vector<std::string>> ask(const LoadOptions& options) {
  return options.ask({.inventories = inventories_of(options),
                      .extra_vars = options.extra_vars,
                      .vault_ids = options.vault_ids,
                      .vault_password_file = vault_password_file(options),
                      .playbook_directory = options.playbook_directory});
}

void add_reason(const std::string& reason, model::Errors& errors) {
  for (auto& error : errors) error.hint += (error.hint.empty() ? "" : "; ") + reason;
}

}  // namespace

std::vector<HostSettings> settings_from_ansible(const settings::ValuePtr& facts,
                                                Diagnostics& diagnostics) {
  const ResolvedFacts known = resolved_facts(facts);
  if (!known.unresolved.empty()) return {};
  std::vector<HostSettings> hosts;
  for (const Answer& answer : read_answers(known.answers, diagnostics))
    hosts.push_back(settings_in(answer, {}, {}));
  return hosts;
}

std::vector<HostSettings> settings_of_nodes(const LoadOptions& options,
                                            const settings::ValuePtr& facts,
                                            Diagnostics& diagnostics) {
  const Vault vault =
      options.vault_password ? Vault(*options.vault_password) : Vault(vault_password_file(options));
  Files files = read_files(options, vault, diagnostics);
  const ResolvedFacts known = resolved_facts(facts);
  if (!known.unresolved.empty()) {
    if (files.written.empty()) diagnostics.errors.clear();  // Ansible has read these files
    refuse_unresolved(known.unresolved, options, diagnostics);
    return std::move(files.settings);
  }
  if (!known.answers.empty())
    return settings_in(known.answers, std::move(files), options, vault, diagnostics);
  if (diagnostics.errors.empty() || !is_worth_asking(options)) return std::move(files.settings);
  const auto answers = ask(options);
  if (answers) return settings_in(*answers, std::move(files), options, vault, diagnostics);
  add_reason(answers.error().what, diagnostics.errors);
  return std::move(files.settings);
}

}  // namespace pgmahout::inventory
