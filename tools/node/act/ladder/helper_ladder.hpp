#pragma once

#include <map>

#include "node/act/ladder/port_watch.hpp"
#include "node/act/ladder/rung.hpp"
#include "node/decide/client_ladder.hpp"

namespace pgmahout::act {

/// Restarts this node's HAProxy, PgBouncer or Pgpool-II when the probes blame it.
class HelperLadder {
 public:
  HelperLadder(const Context& context, const PortWatch& watch) : context_(context), watch_(watch) {}

  /// Judges each round of probes once.
  void poll();

 private:
  [[nodiscard]] decide::HelperStep decide_now(const model::PortOutcomes& ports) const;
  void take(decide::HelperStep step, const PortWatch::Round& round);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  const PortWatch& watch_;
  int judged_ = 0;
  decide::HelperStep last_step_ = decide::HelperStep::nothing;
  std::map<decide::HelperStep, Rung> rungs_;
};

}  // namespace pgmahout::act
