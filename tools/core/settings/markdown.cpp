#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <utility>

#include "model/names.hpp"
#include "settings/settings.hpp"
#include "settings/timers.hpp"

namespace pgmahout::settings {

namespace {

// What the documentation says about a type, its range and choices included.
struct Describe {
  std::string operator()(const IntegerType& type) const {
    return fmt::format("integer, {} to {}", type.least, type.most);
  }
  std::string operator()(const NumberType& type) const {
    return fmt::format("number, {} to {}", type.least, type.most);
  }
  std::string operator()(const BooleanType& /*type*/) const { return "boolean"; }
  std::string operator()(const ChoiceType& type) const {
    return fmt::format("one of {}", fmt::join(type.choices, ", "));
  }
  std::string operator()(const TextType& type) const { return std::string(type.form->name); }
  std::string operator()(const SecretType& /*type*/) const { return "secret"; }
  std::string operator()(const ParametersType& /*type*/) const { return "mapping of parameters"; }
  std::string operator()(const HbaRulesType& /*type*/) const { return "list of access rules"; }
  std::string operator()(const UsersType& /*type*/) const { return "list of users"; }
  std::string operator()(const DatabasesType& /*type*/) const { return "list of databases"; }
  std::string operator()(const ExtensionsType& /*type*/) const { return "list of extensions"; }
  std::string operator()(const PlaybookType& type) const { return std::string(type.name); }
};

std::string default_of(const Setting& setting) {
  if (setting.required) return "(required)";
  if (setting.derive || setting.scope == Scope::playbook) return std::string(setting.default_text);
  return setting.default_text.empty() ? "(empty)" : fmt::format("`{}`", setting.default_text);
}

std::string meaning_of(const Setting& setting) {
  if (!setting.only) return std::string(setting.doc);
  return fmt::format("{} Stack `{}` only.", setting.doc, model::name_of(*setting.only));
}

std::string section(Scope scope, std::string_view title) {
  std::string text =
      fmt::format("\n## {}\n\n| setting | type | default | meaning |\n|---|---|---|---|\n", title);
  for (const Setting& setting : settings_table()) {
    if (setting.scope != scope) continue;
    text +=
        fmt::format("| `{}` | {} | {} | {} |\n", setting.key, std::visit(Describe{}, setting.type),
                    default_of(setting), meaning_of(setting));
  }
  return text;
}

double in_seconds(std::chrono::milliseconds time) {
  return std::chrono::duration<double>(time).count();
}

std::string guard_columns(const Timers& timers) {
  return fmt::format("{:g} | {:g} | {:g} | {:g} | {:g}", in_seconds(timers.fence_after),
                     in_seconds(timers.stop_bound), in_seconds(slowest_fence(timers)),
                     in_seconds(timers.promotion_wait), in_seconds(timers.disk_timeout));
}

std::string timer_table() {
  constexpr std::array<std::pair<std::string_view, model::FailoverProfile>, 3> kProfiles{
      {{"fast", model::FailoverProfile::fast},
       {"balanced", model::FailoverProfile::balanced},
       {"safe", model::FailoverProfile::safe}}};
  std::string text =
      "\n"
      "## Timers of the failover profiles\n"
      "\n"
      "All values are in seconds.\n"
      "\n"
      "- A hung primary counts as failed after the tolerated pause at the earliest.\n"
      "- A lost primary is voted out after the slowest detection at the latest. This must stay "
      "below the 15 seconds for which Pgpool-II counts a vote.\n"
      "- Servers are checked every check period, and immediately once they have not answered for "
      "\"checked after\".\n"
      "- The watchdog moves the virtual address when the leader has not answered for the deadtime, "
      "which is at least three times the interval.\n"
      "- An isolated primary has stopped after the slowest fence (deadtime + interval + fence "
      "after + stop bound).\n"
      "- The promotion wait is longer than the slowest fence. If a primary may acknowledge commits "
      "without standbys, a promotion waits that long unless the old primary is known to have "
      "stopped. So two primaries never acknowledge commits at once.\n"
      "\n"
      "| profile | tolerated pause | slowest detection | check period | checked after | check "
      "timeout | retries | retry delay | watchdog interval | heartbeat | deadtime | fence after | "
      "stop bound | slowest fence | promotion wait | disk timeout |\n"
      "|---|---|---|---|---|---|---|---|---|---|---|---|---|---|---|---|\n";
  for (const auto& [name, profile] : kProfiles) {
    const Timers t = timers_of(profile);
    text += fmt::format(
        "| {} | {} | {} | {} | {} | {} | {} | {} | {} | {} | {} | {} |\n", name,
        tolerated_pause(t).count(), slowest_detection(t).count(), t.health_check_period.count(),
        t.checked_after.count(), t.health_check_timeout.count(), t.health_check_max_retries,
        t.health_check_retry_delay.count(), t.wd_interval.count(), t.wd_heartbeat_keepalive.count(),
        t.wd_heartbeat_deadtime.count(), guard_columns(t));
  }
  return text;
}

}  // namespace

std::string settings_markdown() {
  return "# Settings\n\n"
         "Generated by `pgmahout settings --markdown`; do not edit.\n\n"
         "Variables of an Ansible inventory. The nodes are the hosts of the group `postgres`. A "
         "variable that begins with `pgmahout_` and is not listed here is an error.\n" +
         section(Scope::cluster, "Cluster settings: the same on every node") +
         section(Scope::node, "Node settings") +
         section(Scope::playbook, "Playbook settings: ignored by the tools") + timer_table();
}

}  // namespace pgmahout::settings
