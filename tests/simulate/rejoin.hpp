#pragma once

#include "model/node_state.hpp"
#include "node/act/guard/node_role_repair.hpp"
#include "node/act/stopwatch.hpp"
#include "node/decide/repair.hpp"
#include "ports.hpp"

namespace pgmahout::simulate {

/// Makes a node a standby again by applying decide::decide_repair and decide::decide_rejoin to the
/// simulated server. It replaces act/rejoin, which works on files.
class Rejoiner {
 public:
  Rejoiner(Ports& ports, const act::Context& context) : ports_(ports), context_(context) {}

  void poll();

 private:
  void rejoin(const decide::RepairDecision& mend, const model::ServerState& state);
  void rewind(const model::Node& primary);
  [[nodiscard]] bool can_read(int primary) const;
  void become_standby(int primary, bool with_its_data);
  void take_over(const Postgres& source);

  Ports& ports_;
  const act::Context& context_;
  act::Stopwatch not_streaming_;
  act::UnheardNodeTracker unheard_;
};

}  // namespace pgmahout::simulate
