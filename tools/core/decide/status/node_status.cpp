#include "decide/status/node_status.hpp"

#include <algorithm>

namespace pgmahout::decide {

namespace {

using model::Role;

std::string state_of_standby(const model::ServerState& server, const model::StandbyRow* row) {
  if (server.frozen) return "frozen";
  if (!server.receiving) return "not receiving";
  return row == nullptr || row->state == "streaming" ? "streaming" : row->state;
}

std::string state_without_server(const model::NodeReport& report) {
  if (!report.postmaster) return report.fence ? "fenced" : "stopped";
  if (report.rejects) return "rejects us";
  return report.server.error().kind == model::ErrorKind::no_answer ? "not answering" : "starting";
}

std::string state_of(const Evidence& evidence, const model::Node& node) {
  const auto& report = evidence.reports.at(node.id);
  if (!report) return report.error().kind == model::ErrorKind::no_answer ? "silent" : "not asked";
  if (!evidence.cluster.receives_wal(node)) return "voting";
  if (node.witness && report->is_of_follower()) return "voting";
  if (!report->server && node.witness && !report->fence) return "not vouching";
  if (!report->server) return state_without_server(*report);
  const auto& server = report->server->state;
  if (!server.receiving && evidence.is_in_place(node)) return "replaying";
  return server.in_recovery ? state_of_standby(server, evidence.row(node)) : "writable";
}

Role observed_role(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  if (report == nullptr) return Role::unknown;
  if (node.witness) return Role::witness;
  if (!report->server) return Role::none;
  return report->server->state.in_recovery ? Role::standby : Role::primary;
}

Role expected_role(const Evidence& evidence, const model::Node& node) {
  if (node.witness) return Role::witness;
  if (evidence.primary == nullptr) return Role::unknown;
  return evidence.primary == &node ? Role::primary : Role::standby;
}

std::string slot_word(const Evidence& evidence, const model::Node& node) {
  if (evidence.primary == nullptr || evidence.primary == &node ||
      !evidence.cluster.receives_wal(node))
    return "";
  const auto* slot = evidence.slot(node);
  if (slot == nullptr) return "missing";
  if (slot->wal_status == "lost") return "lost";
  return slot->active ? "active" : "inactive";
}

std::string pgpool_word(const Evidence& evidence, const model::Node& node) {
  const auto* beliefs = leading_views(evidence);
  if (beliefs == nullptr || !node.is_backend()) return "";
  const auto found = std::ranges::find(*beliefs, node.id, &model::BackendView::id);
  if (found == beliefs->end()) return "";
  return std::string(found->up ? "up " : "down ") + (found->primary ? "primary" : "standby");
}

std::vector<std::string> tags_of(const model::Node& node) {
  if (node.is_delayed()) return {"delayed " + std::to_string(node.delay_seconds) + " s"};
  std::vector<std::string> tags;
  if (node.never_promote) tags.emplace_back("never promote");
  if (node.no_reads) tags.emplace_back("no reads");
  return tags;
}

std::string watchdog_word(const model::NodeReport& report) {
  if (!report.watchdog) return "not answering";
  if (report.watchdog->leader) return "leader";
  return report.watchdog->quorum ? "member" : "no quorum";
}

// The lag of a standby that is not connected, from both servers' positions. Unknown unless the
// standby is on the primary's timeline history.
std::optional<std::int64_t> lag_by_positions(const Evidence& evidence,
                                             const model::ServerState& standby) {
  const auto* on = evidence.primary == nullptr ? nullptr : evidence.server(*evidence.primary);
  if (on == nullptr || on->state.in_recovery ||
      on->state.system_identifier != standby.system_identifier ||
      model::lineage_of(standby.position(), standby.history, on->state.history) !=
          model::Lineage::ancestor)
    return std::nullopt;
  const auto written = on->state.write.bytes;
  return static_cast<std::int64_t>(written - std::min(standby.replay.bytes, written));
}

// The age of the last replayed transaction means nothing for a standby that receives no WAL: it may
// have replayed all that it has and still be a day behind.
void add_lag(const Evidence& evidence, const model::Node& node, model::NodeStatus& status) {
  const auto* own = evidence.server(node);
  const bool is_standby = own != nullptr && own->state.in_recovery;
  if (const auto* row = evidence.row(node)) {
    status.sync = row->sync_state;
    status.lag_bytes = node.witness ? row->flush_lag_bytes : row->lag_bytes;
    status.sent_lag_bytes = row->sent_lag_bytes;
    status.write_lag_bytes = row->write_lag_bytes;
    status.flush_lag_bytes = row->flush_lag_bytes;
    if (is_standby) status.lag_ms = own->replay_age_ms;
  } else if (is_standby) {
    status.lag_bytes = lag_by_positions(evidence, own->state);
  }
}

}  // namespace

const model::BackendViews* leading_views(const Evidence& evidence) {
  if (evidence.leader == nullptr) return nullptr;
  const auto* report = evidence.report(*evidence.leader);
  return report != nullptr && report->beliefs ? &*report->beliefs : nullptr;
}

model::NodeStatus node_status(const Evidence& evidence, const model::Node& node) {
  model::NodeStatus status{.name = node.name,
                           .address = node.address,
                           .role = observed_role(evidence, node),
                           .expected = expected_role(evidence, node),
                           .state = state_of(evidence, node),
                           .slot = slot_word(evidence, node),
                           .pgpool = pgpool_word(evidence, node),
                           .guarded = !evidence.is_silent(node) && !evidence.is_unguarded(node)};
  status.tags = tags_of(node);
  add_lag(evidence, node, status);
  const auto* report = evidence.report(node);
  if (report == nullptr) return status;
  status.watchdog = watchdog_word(*report);
  status.holds_vip = report->holds_vip;
  if (report->is_of_follower()) {
    status.lag_bytes = report->site->behind_bytes;
    status.lag_ms = report->site->behind_ms;
  }
  status.paused = report->pause.has_value();
  if (report->fence) status.fence = report->fence->reason;
  status.links = report->links;
  status.certificate_days = report->certificate_days;
  if (!report->server) return status;
  status.timeline = report->server->state.timeline;
  status.lsn = report->server->state.position().lsn;
  return status;
}

}  // namespace pgmahout::decide
