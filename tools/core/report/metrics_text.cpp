#include "report/metrics_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <stdexcept>
#include <utility>

namespace pgmahout::report {

namespace {

/// A metric family that we export to Prometheus.
struct MetricFamily {
  std::string_view name;  ///< without "pgmahout_"
  std::string_view help;
};

constexpr std::array kFamilies{
    MetricFamily{"quorum", "whether a watchdog sees a quorum"},
    MetricFamily{"has_primary", "whether a primary is known"},
    MetricFamily{"node_answers", "whether the node's agent answers"},
    MetricFamily{"node_primary", "whether its server accepts writes"},
    MetricFamily{"node_streaming", "whether it streams from the primary"},
    MetricFamily{"node_fenced", "whether it is fenced"},
    MetricFamily{"node_guarded", "whether our services run there"},
    MetricFamily{"node_paused", "whether automatic failover is paused there"},
    MetricFamily{"node_commits", "whether a client can commit at all of its client ports"},
    MetricFamily{"node_vip", "whether it has the virtual IP"},
    MetricFamily{"node_timeline", "the timeline of its WAL"},
    MetricFamily{"replication_lag_bytes", "WAL of the primary that it has not replayed"},
    MetricFamily{"replication_sent_lag_bytes", "WAL of the primary that was not yet sent to it"},
    MetricFamily{"replication_write_lag_bytes", "WAL of the primary that it has not written"},
    MetricFamily{"replication_flush_lag_bytes", "WAL of the primary that it has not on its disk"},
    MetricFamily{"replication_delay_seconds", "age of what it replayed last, while it is behind"},
    MetricFamily{"site_follows", "whether the node follows the other site"},
    MetricFamily{"site_behind_seconds", "age of the oldest WAL that the following site may lack"},
    MetricFamily{"site_behind_bytes", "WAL that the following site has not replayed"},
    MetricFamily{"findings", "how much is not as it should be"},
    MetricFamily{"finding", "one thing that is not as it should be, by its id in pgmahout status"},
    MetricFamily{"info", "versions of pgmahout and of the running PostgreSQL"},
    MetricFamily{"written_timestamp_seconds", "when the node wrote these metrics"},
    MetricFamily{"server_answers", "whether its PostgreSQL answers"},
    MetricFamily{"watchdog_leader", "whether its Pgpool-II is the leader"},
    MetricFamily{"synchronous_needed", "standbys that have to acknowledge each commit"},
    MetricFamily{"synchronous_present", "standbys that can acknowledge commits"},
    MetricFamily{"commits_waiting", "commits that wait for a standby's confirmation"},
    MetricFamily{"slot_retained_bytes", "WAL that is kept for a replication slot"},
    MetricFamily{"slot_lost", "whether a replication slot has lost WAL that it needs"},
    MetricFamily{"slot_limit_bytes", "the most WAL that is kept for a slot"},
    MetricFamily{"failover_possible", "whether a standby could take over as primary now"},
    MetricFamily{"obstacle", "something that hinders a failover or the old primary's return"},
    MetricFamily{"failover_loss_bytes", "WAL that would be lost with the primary now"},
    MetricFamily{"last_change_timestamp_seconds", "when the primary changed last"},
    MetricFamily{"last_change_gap_seconds", "time without a primary during the last change"},
    MetricFamily{"last_change_loss", "data loss in the last change: 0 none, 1 unknown, 2 commits"},
    MetricFamily{"last_change_restore", "1 if the last change was a restore to that moment"},
    MetricFamily{"disk_free_ratio", "free part of the disk that the directory is on"},
    MetricFamily{"connections", "client connections to PostgreSQL"},
    MetricFamily{"connections_limit", "max_connections of PostgreSQL"},
    MetricFamily{"pool_free", "sessions that Pgpool-II has left for clients"},
    MetricFamily{"pool_size", "total sessions of Pgpool-II"},
    MetricFamily{"pooler_answers", "whether its PgBouncer answers"},
    MetricFamily{"pooler_clients", "clients of its PgBouncer"},
    MetricFamily{"pooler_clients_waiting", "clients that wait for a session of the server"},
    MetricFamily{"pooler_wait_seconds", "how long the first of them has waited"},
    MetricFamily{"pooler_sessions", "sessions that its PgBouncer has at the server"},
    MetricFamily{"oldest_transaction_seconds", "age of the oldest transaction of a client"},
    MetricFamily{"xid_age", "age of the oldest unfrozen transaction id"},
    MetricFamily{"archive_waiting_files", "finished WAL files that are not archived yet"},
    MetricFamily{"archive_failing", "whether PostgreSQL's last archive attempt failed"},
    MetricFamily{"backup_timestamp_seconds", "when the last backup ended"},
    MetricFamily{"backup_window_start_seconds", "the earliest time that a restore can reach"},
    MetricFamily{"backup_waiting_bytes", "WAL that the backup repository has not accepted yet"},
    MetricFamily{"trial_timestamp_seconds", "when the last test restore ran"},
    MetricFamily{"certificate_days", "days until the certificate of its PostgreSQL expires"},
};

// A label value as the format requires it: in double quotes, with \\, \" and \n escaped.
std::string in_quotes(std::string_view text) {
  std::string quoted = "\"";
  for (const char letter : text) {
    if (letter == '\\' || letter == '"') quoted += '\\';
    quoted += letter == '\n' ? std::string("\\n") : std::string(1, letter);
  }
  return quoted + '"';
}

}  // namespace

void MetricsText::family(std::string_view name) {
  const auto found = std::ranges::find(kFamilies, name, &MetricFamily::name);
  if (found == kFamilies.end()) throw std::logic_error("no metric is called " + std::string(name));
  text_ += fmt::format("# HELP pgmahout_{0} {1}\n# TYPE pgmahout_{0} gauge\n", name, found->help);
  name_ = name;
}

void MetricsText::value(const Labels& labels, double number) {
  text_ += fmt::format("pgmahout_{}{{cluster={}", name_, in_quotes(cluster_));
  for (const auto& [label, content] : labels)
    text_ += fmt::format(",{}={}", label, in_quotes(content));
  text_ += fmt::format("}} {}\n", number);
}

void MetricsText::one(std::string_view name, const Labels& labels, double number) {
  family(name);
  value(labels, number);
}

void add_findings(MetricsText& metrics, const std::vector<model::Finding>& findings) {
  using model::Severity;
  metrics.family("findings");
  for (const auto severity :
       {Severity::note, Severity::warning, Severity::unknown, Severity::critical})
    metrics.value(
        {{"severity", std::string(to_string(severity))}},
        static_cast<double>(std::ranges::count(findings, severity, &model::Finding::severity)));
  if (findings.empty()) return;
  metrics.family("finding");
  std::set<std::pair<std::string, std::string>> written;  // a series may appear only once
  for (const auto& finding : findings)
    if (written.emplace(finding.id, finding.node).second)
      metrics.value({{"id", finding.id},
                     {"severity", std::string(to_string(finding.severity))},
                     {"node", finding.node}},
                    1);
}

void add_obstacles(MetricsText& metrics, const std::vector<model::Finding>& findings,
                   const std::string& seen_by) {
  bool is_first = true;
  for (const auto& finding : findings) {
    if (finding.hinders == model::Hinders::nothing) continue;
    if (std::exchange(is_first, false)) metrics.family("obstacle");
    metrics.value(
        {{"id", finding.id},
         {"node", finding.node},
         {"seen_by", seen_by},
         {"hinders", finding.hinders == model::Hinders::failover ? "failover" : "rejoin"}},
        1);
  }
}

}  // namespace pgmahout::report
