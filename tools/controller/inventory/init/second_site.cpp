#include "controller/inventory/init/second_site.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "model/names.hpp"
#include "model/private_value.hpp"
#include "settings/scalars.hpp"
#include "settings/site_access.hpp"

namespace pgmahout::inventory {

namespace {

constexpr const char* kRulesInVault = "vault_rules_of_first_site";

bool has_secret_option(const model::Cluster& first) {
  return std::ranges::any_of(first.postgresql.hba_rules, [](const auto& rule) {
    return model::shown_options(rule.options) != rule.options;
  });
}

std::string copied_rules(const model::Cluster& first, const model::NewInventory& second,
                         const std::vector<model::HbaRule>& rules) {
  std::string text;
  for (const auto& rule :
       settings::for_both_sites(first, rules, settings::words_between_commas(second.network))) {
    const auto field = [](const char* name, const std::string& value) {
      return value.empty() ? "" : fmt::format(", {}: {}", name, yaml_text(value));
    };
    text += fmt::format("  - {{type: {}{}{}{}{}{}}}\n", rule.type, field("database", rule.database),
                        field("user", rule.user), field("address", rule.address),
                        field("method", rule.method), field("options", rule.options));
  }
  return text;
}

}  // namespace

// Its name sorts after databases.yml, which may have the first site's rules too.
std::optional<NewFile> access_file(const model::Cluster& first, const model::NewInventory& second) {
  std::string text;
  if (has_secret_option(first))
    text += fmt::format("pgmahout_postgresql_hba: \"{{{{ {} }}}}\"\n", kRulesInVault);
  else if (!first.postgresql.hba_rules.empty())
    text += "pgmahout_postgresql_hba:\n" + copied_rules(first, second, first.postgresql.hba_rules);
  if (!first.pgpool.hba_rules.empty())
    text += "pgmahout_pool_hba:\n" + copied_rules(first, second, first.pgpool.hba_rules);
  if (first.tls.mode != model::TlsMode::required)
    text += fmt::format("pgmahout_tls: \"{}\"\n", model::name_of(first.tls.mode));
  if (first.postgresql.superuser_from_network) text += "pgmahout_superuser_from_network: true\n";
  if (!first.tls.client_authorities.empty())
    text += "pgmahout_tls_client_ca: " + yaml_lines(first.tls.client_authorities);
  if (text.empty()) return std::nullopt;
  return NewFile{"group_vars/postgres/rules.yml",
                 "---\n# The first site's access rules. Change both sites together.\n" + text};
}

std::string secret_access_text(const model::Cluster& first, const model::NewInventory& second) {
  return has_secret_option(first)
             ? fmt::format("{}:\n{}", kRulesInVault,
                           copied_rules(first, second, first.postgresql.hba_rules))
             : "";
}

}  // namespace pgmahout::inventory
