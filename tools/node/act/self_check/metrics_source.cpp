#include "node/act/self_check/metrics_source.hpp"

#include <algorithm>
#include <tuple>

#include "decide/status/readiness.hpp"
#include "decide/status/status.hpp"
#include "model/entrance.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/manager.hpp"
#include "node/act/pooler/console.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/self_check/report_self.hpp"
#include "node/decide/failover_now.hpp"
#include "node/observe/vitals.hpp"
#include "observe/report_json.hpp"
#include "settings/derived.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kReportInterval{15000};
constexpr ports::Duration kOwnReportTimeout{2000};
constexpr ports::Duration kPoolerLoadTimeout{500};
constexpr ports::Duration kPeerReportTimeout{5000};

bool is_running(const model::NodeReport& report, const std::string& name) {
  const auto found = std::ranges::find(report.units, name, &model::UnitState::name);
  return found != report.units.end() && found->active == "active";
}

// A delay that the inventory wants is no lag, and raises no alert.
void discount_delays(const Context& context, model::ServerReport& server) {
  for (auto& row : server.standbys)
    if (const auto* node = context.cluster.find(row.name); node != nullptr && !node->is_backend())
      row.lag_bytes = row.flush_lag_bytes;
  if (!context.self.is_delayed()) return;
  server.state.receiving = server.state.receiving || server.state.has_backlog;
  if (auto& age = server.replay_age_ms) *age -= std::min(*age, server.apply_delay_ms);
}

model::Result<model::NodeReport> ask_report(const Context& context, const model::Node& node) {
  if (node.id == context.self.id) return report_self(context);
  const auto answer = ask_agent(context, node, {{"operation", "status"}});
  if (!answer) return std::unexpected(answer.error());
  return observe::report_from_json(*answer);
}

}  // namespace

void MetricsSource::refresh(const Context& context) {
  const auto now = context.deadline.clock().now();
  if (reported_ && now - *reported_ < kReportInterval) return renew_report(context, report_);
  // Log in again: an open session keeps working when the server rejects new connections.
  sessions_.end();
  report_ = report_own_side(context);
  reported_ = now;
}

model::NodeMetrics MetricsSource::gather() {
  const Context context = within(asking_, kOwnReportTimeout);
  refresh(context);
  const auto& [cluster, layout] = std::tie(context.cluster, context.layout);
  const bool confirms = cluster.replication.synchronous != model::Synchronous::off;
  model::NodeMetrics values{.cluster = cluster.name,
                            .node = context.self.name,
                            .report = report_,
                            .guarded = is_running(report_, layout.guard_service) &&
                                       is_running(report_, layout.heal_service),
                            .synchronous_needed = confirms ? cluster.replication.confirmations : 0,
                            .pool_size = settings::pool_size(cluster, context.self),
                            .disks = disks_of(context),
                            .may_hold_vip = model::entrance_moves(cluster)};
  if (cluster.pooler.wanted) values.pooler = pooler_load(within(context, kPoolerLoadTimeout));
  values.obstacles = decide::obstacles_seen_by(cluster, context.self, report_);
  values.has_server = context.self.has_server();
  values.receives_wal = cluster.receives_wal(context.self);
  if (values.report.server) discount_delays(context, *values.report.server);
  if (report_.server && context.self.has_server()) {
    values.vitals = observe::ask_vitals(context.sql, local_superuser(context), context.deadline);
    if (!report_.server->state.in_recovery)
      values.failover = decide::failover_now(cluster, *report_.server);
  }
  const std::lock_guard lock(mutex_);
  values.all = all_;
  return values;
}

void MetricsSource::poll_all_nodes() {
  const Context context = within(asking_, kPeerReportTimeout);
  const auto watchdog = context.manager.leadership(context);
  std::optional<model::ClusterStatus> status;
  if (watchdog && watchdog->leader) {
    const model::Reports reports{
        ports::at_once(context.runner, context.cluster.nodes,
                       [&](const model::Node& node) { return ask_report(context, node); })};
    status = decide::judge_status(context.cluster, reports);
  }
  const std::lock_guard lock(mutex_);
  all_ = std::move(status);
}

}  // namespace pgmahout::act
