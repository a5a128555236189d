#pragma once

#include <string>

#include "model/error.hpp"
#include "model/inspection.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// A report to the local watchdog about another node.
struct LifeReport {
  int node = 0;  ///< its pgpool_node_id
  bool alive = false;
  std::string message;  ///< for Pgpool-II's log
};

/// The Pgpool-II watchdog of this machine.
class Watchdog {
 public:
  virtual ~Watchdog() = default;

  /// Reports whether a node is alive, as an external life check does. Errors: no_answer if it is
  /// unknown whether the report arrived; failed if the watchdog is not running or rejects it.
  [[nodiscard]] virtual model::Result<void> report(const LifeReport& report,
                                                   const Deadline& deadline) = 0;

  /// The watchdog's view of its members and leader. Unlike PCP this forks no process and works
  /// while Pgpool-II is in a failover. Errors: as above.
  [[nodiscard]] virtual model::Result<model::WatchdogState> state(const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
