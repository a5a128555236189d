#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::model {

/// A position in the write-ahead log, in bytes from its beginning. Positions compare only within
/// one lineage: see WalPosition.
struct Lsn {
  std::uint64_t bytes = 0;

  auto operator<=>(const Lsn&) const = default;
};

inline constexpr Lsn kLastLsn{~std::uint64_t{0}};

/// Reads PostgreSQL's "16/B374D848"; anything else is an error of kind invalid.
[[nodiscard]] Result<Lsn> parse_lsn(std::string_view text);

/// "16/B374D848", as PostgreSQL writes it.
[[nodiscard]] std::string to_string(Lsn lsn);

/// The number of a branch of WAL; every promotion begins a new one. 0 means unknown. A higher
/// number alone does not prove descent: TimelineHistory does.
struct Timeline {
  std::uint32_t number = 0;

  auto operator<=>(const Timeline&) const = default;
};

/// One line of a history file: that timeline was left at that position.
struct TimelineSwitch {
  Timeline from;
  Lsn at;

  bool operator==(const TimelineSwitch&) const = default;
};

/// A timeline's ancestors, with the positions at which each was left.
struct TimelineHistory {
  Timeline timeline;                      ///< the one whose ancestors these are
  std::vector<TimelineSwitch> ancestors;  ///< oldest first; empty for timeline 1

  bool operator==(const TimelineHistory&) const = default;
};

/// Reads a whole number above 0; anything else is an error of kind invalid.
[[nodiscard]] Result<Timeline> parse_timeline(std::string_view text);

/// Reads the content of PostgreSQL's NNNNNNNN.history file of that timeline.
[[nodiscard]] Result<TimelineHistory> parse_history(Timeline timeline, std::string_view content);

/// The name of the history file of that timeline, e.g. "00000002.history".
[[nodiscard]] std::string history_file_name(Timeline timeline);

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
