#pragma once

#include <string_view>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act::rejoin {

/// WAL of this node that the primary does not have.
struct Diverged {
  model::WalPosition fork;  ///< where the histories diverged; timeline 0: they did not, or unknown
  model::WalPosition end;   ///< where the node's WAL ends
  std::uint64_t bytes = 0;  ///< from the fork to the end
  /// Committed after the fork; empty: the WAL is unreadable.
  std::optional<std::uint64_t> transactions;
  std::uint64_t acknowledged = 0;  ///< of those, the ones that clients may have seen

  bool operator==(const Diverged&) const = default;
};

/// What pg_waldump found in one timeline.
struct Scan {
  std::optional<model::Lsn> end;  ///< of the last record; nothing: there was none
  std::uint64_t commits = 0;
  std::uint64_t confirmed = 0;  ///< of the commits
};

/// The WAL range of one timeline within a history. `to` is empty for the current timeline.
struct TimelineRange {
  model::Timeline timeline;
  model::Lsn from;
  std::optional<model::Lsn> to;

  bool operator==(const TimelineRange&) const = default;
};

/// The ranges of that history after the fork, oldest first.
[[nodiscard]] std::vector<TimelineRange> ranges_after_fork(const model::WalPosition& fork,
                                                           const model::TimelineHistory& history);

/// Whether a line of pg_waldump is a commit record at or after `from`.
[[nodiscard]] bool is_commit(std::string_view line, model::Lsn from);

/// Whether the record of that line of pg_waldump ends at or before that position.
[[nodiscard]] bool ends_by(std::string_view line, model::Lsn position);

/// The end of WAL according to pg_waldump's final error; empty if it found no record.
[[nodiscard]] std::optional<model::Lsn> wal_end_from_error(std::string_view errors);

/// Measures a stopped server's WAL after the fork of the two histories.
[[nodiscard]] Diverged measure(const Context& context, const model::ControlData& control,
                               const model::TimelineHistory& own,
                               const model::TimelineHistory& primary);

/// Copies the WAL that the primary does not have to <state>/diverged/<time>-timeline<N>, before
/// anything overwrites it. Returns the directory, or an empty string if the files are already gone.
/// Reuses an earlier copy of unchanged files. Error failed: not enough space; nothing was changed.
[[nodiscard]] model::Result<std::string> keep(const Context& context, const Diverged& diverged,
                                              const model::TimelineHistory& own,
                                              std::uint64_t segment_bytes);

/// Removes that WAL from a stopped standby that has not replayed it. The last file goes first, so
/// that an interrupted call leaves WAL without a hole.
[[nodiscard]] model::Result<void> trim(const Context& context, const Diverged& diverged,
                                       const model::TimelineHistory& own,
                                       std::uint64_t segment_bytes);

}  // namespace pgmahout::act::rejoin
