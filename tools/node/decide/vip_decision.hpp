#pragma once

#include <cstdint>
#include <optional>
#include <span>

namespace pgmahout::decide {

/// The virtual IP, as the guard of a node sees it.
struct VipQuestion {
  bool here = false;          ///< this node has it
  bool pgpool_runs = false;   ///< Pgpool-II runs here
  std::optional<bool> leads;  ///< its watchdog is the leader; nothing: no answer
  std::int64_t ms = 0;        ///< for how long this state has lasted
  bool is_led = true;         ///< another watchdog leads; false during an election
  bool is_survivor = false;   ///< a person has declared the other nodes lost
};

/// Whether the guard should add it. A watchdog that leads without a quorum does not.
[[nodiscard]] bool vip_is_missing(const VipQuestion& question);

/// Whether this node holds the virtual IP without being the leader. A killed Pgpool-II leaves the
/// address behind, and the next leader brings up a second one.
[[nodiscard]] bool vip_was_left_behind(const VipQuestion& question);

/// Whether the guard should remove it now. Pgpool-II needs a moment to do so itself, and the next
/// leader holds the address during the election.
[[nodiscard]] bool vip_is_taken_away(const VipQuestion& question);

/// A watchdog, as far as it counts in an election.
struct Candidate {
  int node = 0;
  int priority = 0;
  bool gone = false;  ///< its host is silent, or it has announced its shutdown
};

/// Whether that node is certain to be elected, so that it may take the virtual IP early. The
/// remaining nodes must be a majority, and all others among them must have lower priorities.
[[nodiscard]] bool will_lead(int node, std::span<const Candidate> candidates);

}  // namespace pgmahout::decide
