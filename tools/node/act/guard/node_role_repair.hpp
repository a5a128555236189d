#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "model/node_state.hpp"
#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/guard/cluster_poller.hpp"
#include "node/act/stopwatch.hpp"
#include "node/decide/repair.hpp"
#include "node/decide/synchronous_names.hpp"

namespace pgmahout::act {

/// Finds a node that may have confirmed commits unknown to all others: a node whose host is
/// unreachable, or, for ten seconds after the hosts answer again, a node whose server is not up
/// yet.
class UnheardNodeTracker {
 public:
  /// Call at every poll. Returns the name of such a node other than `self`, or an empty string.
  [[nodiscard]] std::string poll(const model::Observation& seen, int self, ports::TimePoint now);

 private:
  Stopwatch all_hosts_answer_;
};

/// Brings this node into its proper role and keeps it there: fences, rejoins or restarts it.
class NodeRoleRepair {
 public:
  /// Called at each poll that finds the node in its role, with the time since it is, and the
  /// primary's id.
  using InRole = std::function<void(ports::Duration settled, int primary)>;

  NodeRoleRepair(
      const Context& context, ClusterPoller& poller, InRole in_role = [](ports::Duration, int) {})
      : context_(context), poller_(poller), in_role_(std::move(in_role)) {}

  /// One poll and the resulting repair. A clone blocks until it is complete.
  void poll();

 private:
  [[nodiscard]] decide::RepairDecision decide_now();
  void check_service();
  void log_decision(const decide::RepairDecision& decision);
  void check_synchronous_names(bool leads);
  [[nodiscard]] model::Result<decide::NamesQuestion> ask_names(bool leads);
  [[nodiscard]] model::Result<void> repair_synchronous_names(bool leads);
  void fence_self(const std::string& reason);
  void rejoin(const model::Node& primary, const decide::RepairDecision& decision);
  [[nodiscard]] bool stays_in_recovery() const;
  void restart(const std::string& reason);
  void drop_orphan_slots(ports::Duration settled);
  void release_limits(ports::Duration settled);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  ClusterPoller& poller_;
  InRole in_role_;
  std::string logged_reason_;
  Stopwatch not_streaming_;
  Stopwatch leaderless_;
  Stopwatch outside_;
  UnheardNodeTracker unheard_;
  bool is_outside_ = false;
  ports::TimePoint next_service_check_;
  std::optional<int> postmaster_;  ///< at the last check of the service
  Stopwatch settled_;
  Stopwatch short_of_standbys_;
  ports::TimePoint next_names_check_;
  Stopwatch rejoin_wanted_;
  BackOff rejoin_{ports::Duration{2000}, ports::Duration{60000}};
  BackOff restart_{ports::Duration{10000}, ports::Duration{60000}};
  BackOff slots_{ports::Duration{5000}, ports::Duration{60000}};
};

}  // namespace pgmahout::act
