#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/node_state.hpp"
#include "model/replication.hpp"
#include "node/model/witness_record.hpp"

// The rules of a witness that receives WAL. It follows one primary at a time, and both servers need
// it to acknowledge anything without the other. So it must never return to a primary that may have
// been replaced.
namespace pgmahout::decide {

/// A witness's own state, by which it may or may not speak in a failover.
struct VouchQuestion {
  const model::WitnessRecord& record;
  std::optional<model::WalPosition> end;  ///< of its WAL
  std::uint64_t free_bytes = 0;
  bool fenced = false;
  bool disk_hangs = false;
};

/// Why its WAL may lack a commit that it has confirmed, or why it cannot go on. Empty: it vouches.
[[nodiscard]] std::string why_not_vouching(const VouchQuestion& question);

/// The facts by which a witness chooses its primary.
struct WitnessQuestion {
  const model::Observation& seen;  ///< made after the record was read
  model::Replication replication;
  const model::WitnessRecord& record;
  std::optional<model::WalPosition> end;  ///< of its WAL, read before the observation
  model::TimelineHistory history;         ///< of that end
  bool is_told = false;  ///< a person or a restore wants it to follow whichever node is primary
};

enum class WitnessAction : std::uint8_t {
  wait,
  thaw,       ///< the failover that froze it has promoted nobody
  follow,     ///< receive from the primary
  set_aside,  ///< the same, from a new beginning: its WAL does not lead there
};

struct WitnessDecision {
  WitnessAction action = WitnessAction::wait;
  std::string reason;
  int primary = -1;  ///< the node that accepts writes, also when it is not followed; or -1
};

/// It follows a primary on a newer timeline at once. Any other change, and the end of a freeze,
/// need the word of the other server that it has not been promoted and is not about to be.
[[nodiscard]] WitnessDecision decide_witness(const WitnessQuestion& question);

/// The facts by which a witness chooses how much WAL to keep.
struct StockQuestion {
  model::Lsn end;                           ///< of the primary's WAL
  std::optional<model::Lsn> standby_needs;  ///< by its slot; nothing: it needs a new copy anyway
  std::uint64_t segment_bytes = 0;
};

/// The oldest segment to keep: the one that the standby needs next. A full disk changes nothing
/// about that, because the witness may have the only other copy of those commits.
[[nodiscard]] std::uint64_t first_to_keep(const StockQuestion& question);

}  // namespace pgmahout::decide
