#include "node/report/node_metrics.hpp"

#include <algorithm>

#include "model/moment.hpp"

namespace pgmahout::report {

namespace {

using model::NodeMetrics;

// Writes metrics with the node's label, each family once.
class NodeMetricsWriter {
 public:
  explicit NodeMetricsWriter(const NodeMetrics& values)
      : metrics_(values.cluster), node_({{"node", values.node}}) {}

  void of_node(std::string_view name, double number) { metrics_.one(name, node_, number); }
  void of_node(std::string_view name, std::int64_t number) {
    of_node(name, static_cast<double>(number));
  }
  void of_node(std::string_view name, bool is_so) { of_node(name, is_so ? 1.0 : 0.0); }
  MetricsText& metrics() { return metrics_; }
  [[nodiscard]] Labels with(std::string_view label, std::string text) const {
    Labels labels = node_;
    labels.emplace_back(label, std::move(text));
    return labels;
  }

 private:
  MetricsText metrics_;
  Labels node_;
};

bool is_following(const model::NodeReport& report) {
  return report.is_of_follower() && !report.site->record->is_down;
}

void add_other_site(const model::NodeReport& report, NodeMetricsWriter& writer) {
  if (!report.site) return;
  writer.of_node("site_follows", is_following(report));
  if (const auto& age = report.site->behind_ms)
    writer.of_node("site_behind_seconds", static_cast<double>(*age) / 1000);
  if (const auto& bytes = report.site->behind_bytes) writer.of_node("site_behind_bytes", *bytes);
}

void add_state(const NodeMetrics& values, NodeMetricsWriter& writer) {
  const auto& report = values.report;
  const auto* server = report.server ? &report.server->state : nullptr;
  writer.of_node("node_primary", server != nullptr && !server->in_recovery);
  if (values.receives_wal)
    writer.of_node("node_streaming", server != nullptr && server->in_recovery &&
                                         server->receiving && !server->frozen);
  // A node that follows is fenced and paused on purpose, and commits nothing.
  const bool follows = is_following(report);
  writer.of_node("node_fenced", report.fence && !follows);
  writer.of_node("node_guarded", values.guarded);
  writer.of_node("node_paused", report.pause && !follows);
  // Without pgmahout-heal nobody tries.
  const bool commits = report.trouble(model::kDoorTrouble) == nullptr &&
                       (server == nullptr || server->in_recovery ||
                        report.trouble(model::kServerTrouble) == nullptr);
  if (!report.is_of_follower() && (values.guarded || !commits))
    writer.of_node("node_commits", commits);
  if (values.may_hold_vip) writer.of_node("node_vip", report.holds_vip);
  if (server != nullptr && server->timeline.number != 0)
    writer.of_node("node_timeline", static_cast<std::int64_t>(server->timeline.number));
  if (values.has_server) writer.of_node("server_answers", server != nullptr);
  writer.of_node("quorum", report.watchdog && report.watchdog->quorum);
  writer.of_node("watchdog_leader", report.watchdog && report.watchdog->leader);
  writer.metrics().one("info",
                       {{"node", values.node},
                        {"version", report.agent_version},
                        {"postgresql", report.server ? report.server->version : ""}},
                       1);
}

using Lag = std::optional<std::int64_t> model::StandbyRow::*;

void add_lag(const model::ServerReport& server, std::string_view name, Lag lag,
             NodeMetricsWriter& writer) {
  if (std::ranges::none_of(server.standbys,
                           [&](const auto& row) { return (row.*lag).has_value(); }))
    return;
  writer.metrics().family(name);
  for (const auto& standby : server.standbys)
    if (standby.*lag)
      writer.metrics().value({{"node", standby.name}}, static_cast<double>(*(standby.*lag)));
}

std::int64_t confirming(const model::ServerReport& server) {
  return std::ranges::count_if(server.standbys, [](const model::StandbyRow& row) {
    return row.state == "streaming" && (row.sync_state == "quorum" || row.sync_state == "sync");
  });
}

void add_slots(const model::ServerReport& server, NodeMetricsWriter& writer) {
  if (server.slots.empty()) return;
  writer.metrics().family("slot_retained_bytes");
  for (const auto& slot : server.slots)
    if (slot.retained_bytes)
      writer.metrics().value(writer.with("slot", slot.name),
                             static_cast<double>(*slot.retained_bytes));
  writer.metrics().family("slot_lost");
  for (const auto& slot : server.slots)
    writer.metrics().value(writer.with("slot", slot.name), slot.wal_status == "lost" ? 1 : 0);
}

void add_primary(const NodeMetrics& values, const model::ServerReport& server,
                 NodeMetricsWriter& writer) {
  add_lag(server, "replication_lag_bytes", &model::StandbyRow::lag_bytes, writer);
  add_lag(server, "replication_sent_lag_bytes", &model::StandbyRow::sent_lag_bytes, writer);
  add_lag(server, "replication_write_lag_bytes", &model::StandbyRow::write_lag_bytes, writer);
  add_lag(server, "replication_flush_lag_bytes", &model::StandbyRow::flush_lag_bytes, writer);
  // A primary that runs without synchronous standbys needs no confirmations.
  writer.of_node("synchronous_needed",
                 server.synchronous_names.empty() ? std::int64_t{0} : values.synchronous_needed);
  writer.of_node("synchronous_present", confirming(server));
  add_slots(server, writer);
  if (!values.failover) return;
  writer.of_node("failover_possible", values.failover->possible);
  writer.of_node("failover_loss_bytes", values.failover->loss_bytes);
}

void add_vitals(const model::Vitals& vitals, NodeMetricsWriter& writer) {
  writer.of_node("connections", vitals.connections);
  writer.of_node("connections_limit", vitals.connections_limit);
  writer.of_node("oldest_transaction_seconds", vitals.oldest_transaction);
  writer.of_node("xid_age", vitals.xid_age);
  writer.of_node("commits_waiting", vitals.commits_waiting);
  writer.of_node("archive_waiting_files", vitals.wal_to_archive);
  writer.of_node("archive_failing", vitals.archiving_fails);
  if (vitals.slot_limit_bytes) writer.of_node("slot_limit_bytes", *vitals.slot_limit_bytes);
}

void add_pooler(const model::PoolerLoad& load, NodeMetricsWriter& writer) {
  writer.of_node("pooler_answers", load.answers);
  if (!load.answers) return;
  writer.of_node("pooler_clients", load.clients);
  writer.of_node("pooler_clients_waiting", load.waiting);
  writer.of_node("pooler_wait_seconds", load.wait_seconds);
  writer.of_node("pooler_sessions", load.sessions);
}

double loss_as_number(const std::string& loss) {
  if (loss == "none") return 0;
  return loss == "certain" ? 2 : 1;
}

void add_last_change(const model::ChangeNote& change, NodeMetricsWriter& writer) {
  const auto at = model::parse_moment(change.at);
  if (!at) return;
  auto labels = writer.with("from", change.from);
  labels.emplace_back("to", change.to);
  writer.metrics().one("last_change_timestamp_seconds", labels, static_cast<double>(*at));
  if (change.gap_ms)
    writer.of_node("last_change_gap_seconds", static_cast<double>(*change.gap_ms) / 1000);
  // A restore gives commits up on purpose, so it must fire no alarm.
  const bool is_restore = !change.restored_to.empty();
  writer.of_node("last_change_loss", is_restore ? 0 : loss_as_number(change.loss));
  if (is_restore)
    writer.metrics().one("last_change_restore", writer.with("moment", change.restored_to), 1);
}

// Several directories usually share one disk, which is reported once.
template <typename Disks>
bool is_among(Disks begin, Disks end, const model::DiskSpace& disk) {
  return std::any_of(begin, end, [&](const model::DiskSpace& other) {
    return other.total_bytes == disk.total_bytes && other.free_bytes == disk.free_bytes;
  });
}

void add_capacity_and_backups(const NodeMetrics& values, NodeMetricsWriter& writer) {
  const auto& report = values.report;
  if (!values.disks.empty()) writer.metrics().family("disk_free_ratio");
  for (auto disk = values.disks.begin(); disk != values.disks.end(); ++disk)
    if (disk->total_bytes > 0 && !is_among(values.disks.begin(), disk, *disk))
      writer.metrics().value(
          writer.with("directory", disk->name),
          static_cast<double>(disk->free_bytes) / static_cast<double>(disk->total_bytes));
  if (report.pool_free) {
    writer.of_node("pool_free", static_cast<std::int64_t>(*report.pool_free));
    writer.of_node("pool_size", values.pool_size);
  }
  if (report.certificate_days) writer.of_node("certificate_days", *report.certificate_days);
  if (report.backup) {
    if (const auto ended = model::parse_moment(report.backup->ended))
      writer.of_node("backup_timestamp_seconds", *ended);
    if (const auto since = model::parse_moment(report.backup->since))
      writer.of_node("backup_window_start_seconds", *since);
    writer.of_node("backup_waiting_bytes", report.backup->waiting_bytes);
  }
  if (report.test_restore)
    if (const auto at = model::parse_moment(report.test_restore->at))
      writer.of_node("trial_timestamp_seconds", *at);
}

}  // namespace

std::string node_metrics(const NodeMetrics& values) {
  NodeMetricsWriter writer(values);
  writer.of_node("written_timestamp_seconds", values.at);
  add_state(values, writer);
  add_other_site(values.report, writer);
  if (values.report.server) {
    const auto& server = *values.report.server;
    if (!server.state.in_recovery) add_primary(values, server, writer);
    if (server.state.in_recovery && server.replay_age_ms)
      writer.of_node("replication_delay_seconds",
                     static_cast<double>(*server.replay_age_ms) / 1000);
  }
  if (values.vitals) add_vitals(*values.vitals, writer);
  if (values.pooler) add_pooler(*values.pooler, writer);
  if (values.report.last_change) add_last_change(*values.report.last_change, writer);
  add_capacity_and_backups(values, writer);
  add_obstacles(writer.metrics(), values.obstacles, values.node);
  if (values.all) add_findings(writer.metrics(), values.all->findings);
  return writer.metrics().text();
}

}  // namespace pgmahout::report
