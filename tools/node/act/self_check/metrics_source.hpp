#pragma once

#include <mutex>
#include <optional>

#include "node/act/context.hpp"
#include "node/model/metric_values.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Collects a node's Prometheus metrics repeatedly. Values that cost a process are refreshed less
/// often.
class MetricsSource {
 public:
  explicit MetricsSource(const Context& context)
      : sessions_(context.sql), asking_(with_sql_port(context, sessions_)) {}

  /// The current metrics of this node. Takes two seconds at most.
  [[nodiscard]] model::NodeMetrics gather();
  /// On the leader, polls the status of all nodes; later calls of gather() include it. Takes
  /// several seconds if a host is unreachable, so it runs concurrently with gather().
  void poll_all_nodes();

 private:
  void refresh(const Context& context);

  ports::SessionPool sessions_;
  const Context asking_;
  model::NodeReport report_;
  std::optional<ports::TimePoint> reported_;  ///< time of the last full report
  std::mutex mutex_;
  std::optional<model::ClusterStatus> all_;
};

}  // namespace pgmahout::act
