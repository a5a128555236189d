#include "controller/inventory/resolve.hpp"

#include <fmt/format.h>

#include <array>
#include <filesystem>
#include <string_view>
#include <tuple>

#include "controller/inventory/configuration.hpp"
#include "controller/inventory/references.hpp"
#include "settings/settings.hpp"

namespace pgmahout::inventory {

namespace {

// Ansible's own variables that an inventory may refer to.
void add_magic(const HostVariables& host, settings::Variables& variables) {
  const auto add = [&](const std::string& name, const std::string& text) {
    variables[name] = {host.place, std::make_shared<const settings::Value>(settings::Value{
                                       .data = text, .place = host.place, .unsafe = true})};
  };
  add("inventory_hostname", host.name);
  add("inventory_hostname_short", host.name.substr(0, host.name.find('.')));
  std::error_code failure;
  if (host.place.file)
    add("inventory_dir", std::filesystem::absolute(*host.place.file, failure)
                             .parent_path()
                             .lexically_normal()
                             .string());
}

class Resolver {
 public:
  Resolver(const Vault& vault, Diagnostics& diagnostics)
      : vault_(&vault), diagnostics_(&diagnostics) {}

  HostSettings settings_of(const HostVariables& host) {
    settings::Variables variables = host.variables;
    normalize_connection_variables(variables);
    add_magic(host, variables);
    References references(variables, *vault_);
    HostSettings found{.name = host.name, .place = host.place};
    for (const auto& [name, variable] : variables) {
      const auto* setting = settings::find_setting(name);
      if (setting != nullptr && setting->scope != settings::Scope::playbook)
        add(name, variable, references.resolve(name), found);
      else if (setting == nullptr && name.starts_with(settings::kPrefix))
        found.variables[name] = variable;
    }
    return found;
  }

 private:
  void add(const std::string& name, const settings::Variable& variable,
           const model::Result<settings::ValuePtr>& value, HostSettings& found) {
    if (value) {
      found.variables[name] = {variable.place, *value};
      return;
    }
    found.broken.insert(name);
    model::Error error = value.error();
    error.what = fmt::format("{}: {}", name, error.what);
    error.node = found.name;
    if (!error.where) error.where = variable.value->place.position();
    const auto where = error.where.value_or(model::SourcePosition{});
    // Report a mistake in a group variable once, not once per host.
    if (reported_.insert({where.file, where.line, where.column, error.what}).second)
      diagnostics_->errors.push_back(std::move(error));
  }

  const Vault* vault_;
  Diagnostics* diagnostics_;
  std::set<std::tuple<std::string, int, int, std::string>> reported_;
};

struct ConnectionSetting {
  std::string name;                       // in the settings table
  std::array<std::string_view, 3> names;  // highest precedence first
  const char* variable;                   // Ansible's environment variable; null: none
  std::string_view key;
};

const std::array<ConnectionSetting, 8>& connection_settings() {
  static const std::array<ConnectionSetting, 8> kWays{{
      {"ansible_host", {"ansible_ssh_host", "ansible_host"}, nullptr, ""},
      {"ansible_port", {"ansible_ssh_port", "ansible_port"}, "ANSIBLE_REMOTE_PORT", "remote_port"},
      {"ansible_user", {"ansible_ssh_user", "ansible_user"}, "ANSIBLE_REMOTE_USER", "remote_user"},
      {"ansible_password",
       {"ansible_ssh_password", "ansible_ssh_pass", "ansible_password"},
       nullptr,
       ""},
      {"ansible_ssh_private_key_file",
       {"ansible_ssh_private_key_file", "ansible_private_key_file"},
       "ANSIBLE_PRIVATE_KEY_FILE",
       "private_key_file"},
      {"ansible_ssh_args", {"ansible_ssh_args"}, "ANSIBLE_SSH_ARGS", "ssh_args"},
      {"ansible_ssh_common_args",
       {"ansible_ssh_common_args"},
       "ANSIBLE_SSH_COMMON_ARGS",
       "ssh_common_args"},
      {"ansible_ssh_extra_args",
       {"ansible_ssh_extra_args"},
       "ANSIBLE_SSH_EXTRA_ARGS",
       "ssh_extra_args"},
  }};
  return kWays;
}

std::string ansible_setting_of(const ConnectionSetting& connection) {
  if (connection.variable == nullptr) return {};
  if (connection.key == "private_key_file")
    return configured_path(connection.variable, connection.key).string();
  return configured(connection.variable, connection.key,
                    connection.key.starts_with("ssh_") ? "[ssh_connection]" : "[defaults]");
}

}  // namespace

std::vector<HostSettings> resolve(const std::vector<HostVariables>& hosts, const Vault& vault,
                                  Diagnostics& diagnostics) {
  Resolver resolver(vault, diagnostics);
  std::vector<HostSettings> resolved;
  resolved.reserve(hosts.size());
  for (const auto& host : hosts) resolved.push_back(resolver.settings_of(host));
  return resolved;
}

void normalize_connection_variables(settings::Variables& variables) {
  for (const ConnectionSetting& connection : connection_settings()) {
    auto found = variables.end();
    for (const auto name : connection.names)
      if (found == variables.end()) found = variables.find(std::string(name));
    const bool says_nothing = found != variables.end() && found->second.value->is_null();
    if (says_nothing && connection.key.starts_with("ssh_")) {
      variables.erase(found);  // Ansible takes null as "no options"
    } else if (found != variables.end()) {
      variables[connection.name] = found->second;
    } else if (const std::string configured_value = ansible_setting_of(connection);
               !configured_value.empty()) {
      const settings::Place place{std::make_shared<const std::string>("ansible.cfg")};
      variables[connection.name] = {
          place, std::make_shared<const settings::Value>(
                     settings::Value{.data = configured_value, .place = place, .unsafe = true})};
    }
  }
}

}  // namespace pgmahout::inventory
