#include "node/report/node_metrics.hpp"

#include <algorithm>

#include "model/moment.hpp"

namespace pgmahout::report {

namespace {

using model::NodeMetrics;

// Writes metrics with the node's label, each family once.
class NodeMetricsWriter {
 public:
  explicit NodeMetricsWriter(const NodeMetrics& told)
      : metrics_(told.cluster), node_({{"node", told.node}}) {}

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

void add_state(const NodeMetrics& told, NodeMetricsWriter& teller) {
  const auto& report = told.report;
  const auto* server = report.server ? &report.server->state : nullptr;
  teller.of_node("node_primary", server != nullptr && !server->in_recovery);
  teller.of_node("node_streaming",
                 server != nullptr && server->in_recovery && server->receiving && !server->frozen);
  teller.of_node("node_fenced", report.fence.has_value());
  teller.of_node("node_guarded", told.guarded);
  teller.of_node("node_paused", report.pause.has_value());
  teller.of_node("node_vip", report.holds_vip);
  if (server != nullptr && server->timeline.number != 0)
    teller.of_node("node_timeline", static_cast<std::int64_t>(server->timeline.number));
  teller.of_node("server_answers", server != nullptr);
  teller.of_node("quorum", report.watchdog && report.watchdog->quorum);
  teller.of_node("watchdog_leader", report.watchdog && report.watchdog->leader);
  teller.metrics().one("info",
                       {{"node", told.node},
                        {"version", report.agent_version},
                        {"postgresql", report.server ? report.server->version : ""}},
                       1);
}

using Lag = std::optional<std::int64_t> model::StandbyRow::*;

void add_lag(const model::ServerReport& server, std::string_view name, Lag lag,
             NodeMetricsWriter& teller) {
  if (std::ranges::none_of(server.standbys,
                           [&](const auto& row) { return (row.*lag).has_value(); }))
    return;
  teller.metrics().family(name);
  for (const auto& standby : server.standbys)
    if (standby.*lag)
      teller.metrics().value({{"node", standby.name}}, static_cast<double>(*(standby.*lag)));
}

std::int64_t confirming(const model::ServerReport& server) {
  return std::ranges::count_if(server.standbys, [](const model::StandbyRow& row) {
    return row.state == "streaming" && (row.sync_state == "quorum" || row.sync_state == "sync");
  });
}

void add_slots(const model::ServerReport& server, NodeMetricsWriter& teller) {
  if (server.slots.empty()) return;
  teller.metrics().family("slot_retained_bytes");
  for (const auto& slot : server.slots)
    if (slot.retained_bytes)
      teller.metrics().value(teller.with("slot", slot.name),
                             static_cast<double>(*slot.retained_bytes));
  teller.metrics().family("slot_lost");
  for (const auto& slot : server.slots)
    teller.metrics().value(teller.with("slot", slot.name), slot.wal_status == "lost" ? 1 : 0);
}

void add_primary(const NodeMetrics& told, const model::ServerReport& server,
                 NodeMetricsWriter& teller) {
  add_lag(server, "replication_lag_bytes", &model::StandbyRow::lag_bytes, teller);
  add_lag(server, "replication_sent_lag_bytes", &model::StandbyRow::sent_lag_bytes, teller);
  add_lag(server, "replication_write_lag_bytes", &model::StandbyRow::write_lag_bytes, teller);
  add_lag(server, "replication_flush_lag_bytes", &model::StandbyRow::flush_lag_bytes, teller);
  // A primary that runs without synchronous standbys needs no confirmations.
  teller.of_node("synchronous_needed",
                 server.synchronous_names.empty() ? std::int64_t{0} : told.synchronous_needed);
  teller.of_node("synchronous_present", confirming(server));
  add_slots(server, teller);
  if (!told.failover) return;
  teller.of_node("failover_possible", told.failover->possible);
  teller.of_node("failover_loss_bytes", told.failover->loss_bytes);
}

void add_vitals(const model::Vitals& vitals, NodeMetricsWriter& teller) {
  teller.of_node("connections", vitals.connections);
  teller.of_node("connections_limit", vitals.connections_limit);
  teller.of_node("oldest_transaction_seconds", vitals.oldest_transaction);
  teller.of_node("xid_age", vitals.xid_age);
  teller.of_node("commits_waiting", vitals.commits_waiting);
  teller.of_node("archive_waiting_files", vitals.wal_to_archive);
  teller.of_node("archive_failing", vitals.archiving_fails);
  if (vitals.slot_limit_bytes) teller.of_node("slot_limit_bytes", *vitals.slot_limit_bytes);
}

double loss_as_number(const std::string& loss) {
  if (loss == "none") return 0;
  return loss == "certain" ? 2 : 1;
}

void add_last_change(const model::ChangeNote& change, NodeMetricsWriter& teller) {
  const auto at = model::parse_moment(change.at);
  if (!at) return;
  auto labels = teller.with("from", change.from);
  labels.emplace_back("to", change.to);
  teller.metrics().one("last_change_timestamp_seconds", labels, static_cast<double>(*at));
  if (change.gap_ms)
    teller.of_node("last_change_gap_seconds", static_cast<double>(*change.gap_ms) / 1000);
  teller.of_node("last_change_loss", loss_as_number(change.loss));
}

// Several directories usually share one disk, which is reported once.
template <typename Disks>
bool is_among(Disks begin, Disks end, const model::DiskSpace& disk) {
  return std::any_of(begin, end, [&](const model::DiskSpace& other) {
    return other.total_bytes == disk.total_bytes && other.free_bytes == disk.free_bytes;
  });
}

void add_capacity_and_backups(const NodeMetrics& told, NodeMetricsWriter& teller) {
  const auto& report = told.report;
  if (!told.disks.empty()) teller.metrics().family("disk_free_ratio");
  for (auto disk = told.disks.begin(); disk != told.disks.end(); ++disk)
    if (disk->total_bytes > 0 && !is_among(told.disks.begin(), disk, *disk))
      teller.metrics().value(
          teller.with("directory", disk->name),
          static_cast<double>(disk->free_bytes) / static_cast<double>(disk->total_bytes));
  if (report.pool_free) {
    teller.of_node("pool_free", static_cast<std::int64_t>(*report.pool_free));
    teller.of_node("pool_size", told.pool_size);
  }
  if (report.certificate_days) teller.of_node("certificate_days", *report.certificate_days);
  if (report.backup) {
    if (const auto ended = model::parse_moment(report.backup->ended))
      teller.of_node("backup_timestamp_seconds", *ended);
    if (const auto since = model::parse_moment(report.backup->since))
      teller.of_node("backup_window_start_seconds", *since);
    teller.of_node("backup_waiting_bytes", report.backup->waiting_bytes);
  }
  if (report.trial)
    if (const auto at = model::parse_moment(report.trial->at))
      teller.of_node("trial_timestamp_seconds", *at);
}

}  // namespace

std::string node_metrics(const NodeMetrics& told) {
  NodeMetricsWriter teller(told);
  teller.of_node("written_timestamp_seconds", told.at);
  add_state(told, teller);
  if (told.report.server) {
    const auto& server = *told.report.server;
    if (!server.state.in_recovery) add_primary(told, server, teller);
    if (server.state.in_recovery && server.replay_age_ms)
      teller.of_node("replication_delay_seconds",
                     static_cast<double>(*server.replay_age_ms) / 1000);
  }
  if (told.vitals) add_vitals(*told.vitals, teller);
  if (told.report.last_change) add_last_change(*told.report.last_change, teller);
  add_capacity_and_backups(told, teller);
  if (told.all) add_findings(teller.metrics(), told.all->findings);
  return teller.metrics().text();
}

}  // namespace pgmahout::report
