#include <fmt/format.h>

#include <array>
#include <map>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/lower_case.hpp"
#include "settings/parameter_value.hpp"
#include "settings/timers.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 1> kServerSettings{"pgmahout_postgresql_settings"};
constexpr std::array<std::string_view, 2> kServerValues{"pgmahout_postgresql_settings",
                                                        "pgmahout_postgresql_version"};
constexpr std::array<std::string_view, 1> kPoolSettings{"pgmahout_pgpool_settings"};

void check_once(const RuleContext& context, const model::Parameters& parameters) {
  std::map<std::string, std::string> seen;
  for (const auto& [name, value] : parameters) {
    const auto [known, is_new] = seen.try_emplace(model::lower_case(name), name);
    if (!is_new)
      context.refuse_parameter(name,
                               fmt::format("{} and {} are the same parameter", known->second, name),
                               "set it once: case does not matter in names of parameters");
  }
}

void server_parameters_once(const RuleContext& context) {
  check_once(context, context.cluster().postgresql.settings);
}

void pool_parameters_once(const RuleContext& context) {
  check_once(context, context.cluster().pgpool.settings);
}

// Secrets set here would appear in clear text in the nodes' description and in messages.
void no_secrets(const RuleContext& context) {
  for (const auto& [name, value] : context.cluster().pgpool.settings) {
    const std::string plain = model::lower_case(name);
    if (plain == "wd_authkey")
      context.refuse_parameter(name, "wd_authkey is a secret and must not be set here",
                               "set pgmahout_watchdog_key");
    else if (plain.find("_password") != std::string::npos)
      context.refuse_parameter(
          name, fmt::format("{} is a secret and must not be set here", name),
          "passwords are looked up in pool_passwd: add the user to pgmahout_users");
  }
}

void check_value(const RuleContext& context, const settings::ParameterFacts* facts,
                 std::string_view server, const model::Parameters::value_type& parameter) {
  const auto& [name, value] = parameter;
  const auto wrong = facts ? settings::wrong_value(*facts, server, value) : std::nullopt;
  if (wrong) context.refuse_parameter(name, fmt::format("{}: {}", name, wrong->what), wrong->hint);
}

void server_takes_values(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  for (const auto& parameter : postgresql.settings)
    check_value(context,
                settings::postgresql_facts(parameter.first, postgresql.version.major_number),
                "PostgreSQL", parameter);
}

void pool_takes_values(const RuleContext& context) {
  for (const auto& parameter : context.cluster().pgpool.settings) {
    // The rule timers-are-numbers already reports timers that are not plain numbers.
    const bool plain = parameter.second.find_first_not_of("0123456789") == std::string::npos;
    if (plain || !settings::is_timer(parameter.first))
      check_value(context, settings::pgpool_facts(parameter.first), "Pgpool-II", parameter);
  }
}

constexpr std::array<Rule, 5> kParameterRules{{
    {"server-parameters-once", "No parameter of PostgreSQL is set twice in different case.",
     kServerSettings, server_parameters_once},
    {"pool-parameters-once", "The same for Pgpool-II.", kPoolSettings, pool_parameters_once},
    {"no-secrets-in-parameters",
     "Passwords and keys are not set as parameters: they would be readable in the nodes' "
     "description.",
     kPoolSettings, no_secrets},
    {"server-takes-values",
     "That version of PostgreSQL accepts each value. Otherwise it would fail to restart on every "
     "node.",
     kServerValues, server_takes_values},
    {"pool-takes-values", "Pgpool-II accepts each value. It reads any unknown word as on.",
     kPoolSettings, pool_takes_values},
}};

}  // namespace

std::span<const Rule> parameter_rules() { return kParameterRules; }

}  // namespace pgmahout::inventory::rules
