#pragma once

#include <cstdint>
#include <span>
#include <string>

namespace pgmahout::decide {

// Which node holds the clients' address. Every HAProxy finds the primary, so no promise depends on
// the answer. A move ends the clients' sessions, so the address stays while its node serves.

/// How well a node would serve clients, worst first. The guards exchange the numbers.
enum class Fitness : std::uint8_t {
  leaving,  ///< it is about to be maintained, or has just failed to take the address
  closed,   ///< its ports lead to no primary
  partly,   ///< they do, but not Pgpool-II's, or its disk hangs, or it is the small witness
  whole,
  preferred,  ///< it is the primary, and the inventory wants the address there
};

enum class Hold : std::uint8_t { none, taking, holds };

/// A guard's word about its own node.
struct Door {
  std::string node;
  Fitness fitness = Fitness::closed;
  bool is_primary = false;
  Hold hold = Hold::none;
  std::int64_t term = 0;  ///< of its hold; each new holder counts up. 0: it found the address here
  bool hears_holder = false;  ///< another node that it hears has or takes the address
};

struct EntranceQuestion {
  const Door& self;
  std::span<const Door> heard;  ///< the other nodes that have just answered
  std::size_t nodes = 0;
};

enum class EntranceStep : std::uint8_t {
  stay,
  give_up,
  take,     ///< no node that is heard has it; one that is not heard may
  relieve,  ///< take it from a holder that is less fit, which then gives it up
};

struct EntranceDecision {
  EntranceStep step = EntranceStep::stay;
  std::int64_t after_ms = 0;  ///< the step must have been due for so long
  std::string reason;
};

/// Whether this node belongs to the side that clients should use. Of two equal halves, that is the
/// primary's.
[[nodiscard]] bool is_with_most(const EntranceQuestion& question);

[[nodiscard]] EntranceDecision decide_entrance(const EntranceQuestion& question);

}  // namespace pgmahout::decide
