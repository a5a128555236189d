#pragma once

#include "act/context.hpp"
#include "act/stopwatch.hpp"

namespace pgmahout::act {

/// Kills the PCP sessions of a Pgpool-II that has stopped answering PCP. At the end of a failover
/// its main process waits for all of them (failover() in pgpool_main.c, pcp_exit_handler() in
/// pcp_child.c), and they have no timeout. One idle PCP client would block every later failover.
class PcpWatch {
 public:
  explicit PcpWatch(const Context& context) : context_(context) {}

  /// Call at every poll, with whether Pgpool-II answered.
  void look(bool answered);

 private:
  const Context& context_;
  Stopwatch silent_;
};

}  // namespace pgmahout::act
