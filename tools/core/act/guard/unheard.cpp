#include "act/guard/unheard.hpp"

#include <algorithm>

#include "observe/everyone.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kForItsServer{10000};

}  // namespace

std::string UnheardNodeTracker::look(const model::Observation& seen, int self,
                                     ports::TimePoint now) {
  auto silent = observe::out_of_reach(seen);
  const auto answered_for = all_hosts_answer_.look(silent.empty(), now);
  if (!silent.empty() || answered_for >= kForItsServer) return silent;
  const auto starting = std::ranges::find_if(
      seen.nodes, [&](const model::NodeState& node) { return !node.server && node.id != self; });
  return starting == seen.nodes.end() ? "" : starting->name;
}

}  // namespace pgmahout::act
