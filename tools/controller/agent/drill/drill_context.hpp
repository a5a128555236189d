#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include "controller/agent/reach.hpp"
#include "model/node_report.hpp"
#include "ports/sql.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::agent {

/// The dependencies of a drill. The referenced objects must outlive it.
struct DrillContext {
  const model::Cluster& cluster;
  Reach reach;  ///< from the controller
  ports::Sql& sql;
  ports::Clock& clock;
  ports::TaskRunner& runner;
  std::stop_token stop;
  std::function<void(const std::string&)> print;  ///< prints one progress line for the user

  /// A deadline that also expires on a stop request.
  [[nodiscard]] ports::Deadline within(ports::Duration duration) const {
    return {clock, duration, stop};
  }
};

/// Milliseconds since construction, by this machine's clock.
class DrillClock {
 public:
  explicit DrillClock(ports::Clock& clock) : clock_(clock), begun_(clock.now()) {}

  [[nodiscard]] std::int64_t now_ms() const { return clock_.since(begun_).count(); }
  [[nodiscard]] ports::Clock& clock() const { return clock_; }

 private:
  ports::Clock& clock_;
  ports::TimePoint begun_;
};

/// Where a client of the cluster writes: the entrance, as the superuser. It may list several hosts.
[[nodiscard]] ports::SqlTarget client_target(const model::Cluster& cluster);

/// The current status of every node. A node that takes over five seconds counts as not answering.
[[nodiscard]] model::Reports poll_servers(const DrillContext& context, std::stop_token stop);

}  // namespace pgmahout::agent
