#pragma once

#include <cstdint>
#include <optional>

#include "model/lsn.hpp"
#include "model/timeline.hpp"

namespace pgmahout::model {

/// A node's position in the WAL. It has no `<`: which node is ahead depends on where their
/// timelines forked, so use lineage_of() with a history.
struct WalPosition {
  Timeline timeline;
  Lsn lsn;

  bool operator==(const WalPosition&) const = default;
};

/// How a position relates to a timeline history.
enum class Lineage : std::uint8_t {
  ancestor,  ///< it is part of that history: a standby there can simply follow
  diverged,  ///< it went past the fork: it holds WAL that the timeline does not have
  unknown,   ///< its timeline does not appear in the history at all
};

/// Whether a node at this position can follow the timeline of this history by streaming.
[[nodiscard]] Lineage lineage_of(const WalPosition& position, const TimelineHistory& history);

/// The same for a node whose own history is known. Two independent promotions can create the same
/// timeline number at different fork positions. The result is then unknown.
[[nodiscard]] Lineage lineage_of(const WalPosition& position, const TimelineHistory& own,
                                 const TimelineHistory& history);

/// Where two histories fork: their last common timeline, and the earlier position at which one of
/// them left it. nullopt if both are on the same timeline or have none in common.
[[nodiscard]] std::optional<WalPosition> fork_of(const TimelineHistory& one,
                                                 const TimelineHistory& other);

}  // namespace pgmahout::model
