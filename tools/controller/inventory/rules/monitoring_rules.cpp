#include <algorithm>
#include <array>
#include <tuple>

#include "controller/inventory/rules/rule_tables.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 2> kReceivers{"pgmahout_alert_receivers",
                                                     "pgmahout_mail_server"};
constexpr std::array<std::string_view, 1> kHeartbeat{"pgmahout_alert_heartbeat"};
constexpr std::array<std::string_view, 2> kMonitoringRole{"pgmahout_monitoring_user",
                                                          "pgmahout_users"};

bool is_webhook(const std::string& text) {
  return (text.starts_with("https://") || text.starts_with("http://")) &&
         text.find_first_of(" \t\n\"") == std::string::npos;
}

bool is_mail_address(const std::string& text) {
  const auto at = text.find('@');
  return at != std::string::npos && at > 0 && at + 1 < text.size() &&
         text.find('@', at + 1) == std::string::npos &&
         text.find_first_of(" \t\n\"/:") == std::string::npos;
}

// Errors give a receiver's number, not its text, which may contain a key.
void receivers_are_addresses(const RuleContext& context) {
  const auto& monitoring = context.cluster().monitoring;
  int number = 0;
  for (const auto& receiver : settings::words_between_commas(monitoring.receivers.reveal())) {
    ++number;
    if (!is_webhook(receiver) && !is_mail_address(receiver))
      context.refuse(
          "receiver " + std::to_string(number) + " is neither a mail address nor a webhook URL",
          "like ops@example.com, https://hooks.example.com/KEY");
    else if (is_mail_address(receiver) && monitoring.mail.address.empty())
      context.refuse(
          "receiver " + std::to_string(number) + " is a mail address, but no mail server is set",
          "set pgmahout_mail_server, like smtp.example.com:587");
  }
}

void heartbeat_is_webhook(const RuleContext& context) {
  const auto& heartbeat = context.cluster().monitoring.heartbeat;
  if (!heartbeat.empty() && !is_webhook(heartbeat.reveal()))
    context.refuse("it is not a webhook URL", "like https://hc.example.com/KEY");
}

void exporter_has_role_of_its_own(const RuleContext& context) {
  const auto& [monitoring, postgresql] =
      std::tie(context.cluster().monitoring, context.cluster().postgresql);
  if (!monitoring.wanted()) return;
  const auto& pgpool = context.cluster().pgpool.user;
  const bool taken =
      monitoring.user == postgresql.superuser || monitoring.user == postgresql.replication_user ||
      monitoring.user == pgpool ||
      std::ranges::contains(postgresql.users, monitoring.user, &model::DatabaseUser::name);
  if (taken)
    context.refuse("the role \"" + monitoring.user + "\" is used for something else",
                   "choose another pgmahout_monitoring_user: this one gets no password");
}

constexpr std::array<Rule, 3> kMonitoringRules{{
    {"receivers-are-addresses",
     "Each alert receiver is a mail address or a webhook, and mail has a server.", kReceivers,
     receivers_are_addresses},
    {"heartbeat-is-webhook", "The heartbeat calls a webhook.", kHeartbeat, heartbeat_is_webhook},
    {"exporter-has-role-of-its-own",
     "The role that reads PostgreSQL's statistics does nothing else.", kMonitoringRole,
     exporter_has_role_of_its_own},
}};

}  // namespace

std::span<const Rule> monitoring_rules() { return kMonitoringRules; }

}  // namespace pgmahout::inventory::rules
