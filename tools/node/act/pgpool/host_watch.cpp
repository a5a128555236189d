#include "node/act/pgpool/host_watch.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "node/act/network/connections.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/pause.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/watchdog_view.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/replication/conninfo.hpp"

namespace pgmahout::act {

namespace {

using decide::NeighbourStep;

constexpr ports::Duration kFinalCheckTimeout{500};
constexpr ports::Duration kWatchdogReportTimeout{500};
constexpr ports::Duration kDisconnectTimeout{1000};
constexpr ports::Duration kCopyQuestionTimeout{500};
constexpr ports::Duration kMinDisconnectInterval{1000};
constexpr ports::Duration kMaxDisconnectInterval{60000};
// The longest delay in ms between the reports of two consecutive nodes, and between the first and
// the last.
constexpr std::int64_t kReportSpacingMs = 300;
constexpr std::int64_t kReportSpreadMs = 800;

// How long this node delays its report, so that nodes of higher watchdog priority report first.
ports::Duration report_delay(const Context& context, const model::Node& silent) {
  const auto& nodes = context.cluster.nodes;
  const auto before = std::ranges::count_if(nodes, [&](const model::Node& node) {
    return node.id != silent.id && node.watchdog_priority > context.self.watchdog_priority;
  });
  const auto others = static_cast<std::int64_t>(nodes.size()) - 1;
  return ports::Duration(before * std::min(kReportSpacingMs, kReportSpreadMs / others));
}

// Pgpool-II counts from the last heartbeat, which on average was heard half a period before the
// fault.
ports::Duration tolerated_silence(const settings::Timers& timers) {
  return timers.wd_heartbeat_deadtime - ports::Duration(timers.wd_heartbeat_keepalive) / 2;
}

constexpr ports::Duration kDetachTimeout{1000};
constexpr ports::Duration kDetachRetryDelay{200};

}  // namespace

HostWatch::HostWatch(const Context& context, const settings::Timers& timers, ports::Echo& echo)
    : context_(context),
      patience_(tolerated_silence(timers)),
      echo_(echo),
      reported_lost_(lost_hosts(context)) {}

void HostWatch::poll() {
  for (const auto* node : peers(context_)) ping(*node);
}

void HostWatch::ping(const model::Node& node) {
  if (echo_.heard(node.address)) heard_[node.id] = now();
  const auto pinged = echo_.call(node.address);
  if (pinged.has_value() != can_ping_) {
    can_ping_ = pinged.has_value();
    if (!can_ping_)
      context_.log.warn("{}: only Pgpool-II's own life check notices that a host is gone",
                        to_string(pinged.error()));
  }
  judge(node);
}

ports::Duration HostWatch::silence_of(int node) const {
  const auto heard = heard_.find(node);
  if (heard == heard_.end()) return ports::Duration::zero();
  return std::chrono::duration_cast<ports::Duration>(now() - heard->second);
}

std::set<int> HostWatch::silent_for(ports::Duration time) const {
  std::set<int> silent;
  for (const int node : reported_lost_)
    if (silence_of(node) >= time) silent.insert(node);
  return silent;
}

void HostWatch::judge(const model::Node& node) {
  const auto patience = patience_ - kFinalCheckTimeout + report_delay(context_, node);
  const auto step = decide::neighbour_step({.heard = heard_.contains(node.id),
                                            .silent_ms = silence_of(node.id).count(),
                                            .reported_lost = reported_lost_.contains(node.id)},
                                           patience.count());
  if (step == NeighbourStep::make_sure) confirm_lost(node);
  if (step == NeighbourStep::found) report_to_watchdog(node, true, node.name + " answers again");
  if (reported_lost_.contains(node.id))
    disconnect(node);
  else
    next_disconnect_.erase(node.id);
}

// A final check: after a pause of this whole machine, every other host seems to have been silent.
void HostWatch::confirm_lost(const model::Node& node) {
  const auto answers = echo_.answers(node.address, context_.cluster.pgpool.watchdog_port,
                                     context_.deadline.within(kFinalCheckTimeout));
  if (context_.deadline.stopped()) return;
  if (answers)
    heard_[node.id] = now();
  else
    report_to_watchdog(
        node, false,
        fmt::format("{} has not answered for {} ms", node.name, silence_of(node.id).count()));
}

// A copy or a rewind of hours is worth more than connections that no failover waits for:
// - A node that copies has no server. If it hears nobody, it takes no part in a failover.
// - On the primary, Pgpool-II reads nothing from a node that copies.
bool HostWatch::may_copy_with(const model::Node& node) const {
  if (!context_.server.postmaster())
    return std::ranges::all_of(peers(context_), [&](const model::Node* peer) {
      return !heard_.contains(peer->id) || silence_of(peer->id) >= patience_ / 2;
    });
  if (!read_primary_record(context_).value_or(std::nullopt)) return false;
  const auto copies =
      ask_own_server(within(context_, kCopyQuestionTimeout),
                     {"SELECT 1 FROM pg_stat_activity"
                      " WHERE host(client_addr) = host($1::inet) AND application_name IN ($2, $3)",
                      {node.address, kCopyName, kRewindName}});
  return copies && !copies->rows.empty();
}

// Repeated, because a session that began before Pgpool-II detached the node keeps connecting to it.
// When the node returns, that session marks it as up without telling any other process
// (new_connection in pool_connection_pool.c).
void HostWatch::disconnect(const model::Node& node) {
  auto& next = next_disconnect_.try_emplace(node.id, kMinDisconnectInterval, kMaxDisconnectInterval)
                   .first->second;
  if (!next.is_due(now())) return;
  next.failed(now());
  if (may_copy_with(node)) return;
  const auto done = end_connections(within(context_, kDisconnectTimeout), node);
  if (!done)
    context_.log.warn("cannot close the connections to {}: {}", node.name, to_string(done.error()));
}

// A stopped Pgpool-II needs no report: it finds out by itself when it starts.
void HostWatch::report_to_watchdog(const model::Node& node, bool alive,
                                   const std::string& message) {
  const auto sent = context_.watchdog.report({.node = node.id, .alive = alive, .message = message},
                                             context_.deadline.within(kWatchdogReportTimeout));
  if (sent)
    context_.log.warn("{}: reported to the watchdog", message);
  else
    context_.log.warn("{}: {}", message, to_string(sent.error()));
  if (!sent && sent.error().kind == model::ErrorKind::no_answer) return;
  if (alive)
    reported_lost_.erase(node.id);
  else
    reported_lost_.insert(node.id);
  if (const auto noted = note_lost_hosts(context_, reported_lost_); !noted)
    context_.log.error("{}", to_string(noted.error()));
}

void LostHostDetacher::poll(const std::set<int>& silent) {
  std::erase_if(detached_, [&](int node) { return !silent.contains(node); });
  const auto now = context_.deadline.clock().now();
  if (std::ranges::includes(detached_, silent) || now < next_poll_) return;
  next_poll_ = now + kDetachRetryDelay;
  if (is_paused(context_) || !leads_quorum(within(context_, kDetachTimeout))) return;
  for (const int node : silent)
    if (!detached_.contains(node)) detach(node);
}

void LostHostDetacher::detach(int node) {
  if (!context_.cluster.at(node).is_backend()) {
    detached_.insert(node);
    return;
  }
  const auto& name = context_.cluster.at(node).name;
  context_.log.warn("the host of {} is unreachable: detaching it from Pgpool-II now", name);
  const auto sent =
      pcp(within(context_, kDetachTimeout), "pcp_detach_node", {"-n", std::to_string(node)});
  if (sent)
    detached_.insert(node);
  else
    context_.log.error("cannot detach the node from Pgpool-II: {}", to_string(sent.error()));
}

}  // namespace pgmahout::act
