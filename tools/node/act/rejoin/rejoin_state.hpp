#pragma once

#include "node/act/rejoin/diverged.hpp"
#include "node/decide/rejoin_decision.hpp"

namespace pgmahout::act::rejoin {

/// What a rejoin discards, for reporting to the user.
struct Lost {
  std::uint64_t bytes = 0;
  std::optional<std::uint64_t> transactions = 0;  ///< empty: unknown
  std::string kept;  ///< where the WAL was saved; empty: there was none
};

/// The inode number of the data directory. It reveals a clone that has replaced the directory under
/// the same name.
[[nodiscard]] std::uint64_t directory_number(const Context& context);

/// Records that pg_rewind is modifying the data directory, and what it discards.
[[nodiscard]] model::Result<void> mark_rewind(const Context& context, const Lost& lost);

/// What an interrupted rewind had recorded. Empty if there is no unfinished rewind, or the data
/// directory has been replaced since.
[[nodiscard]] model::Result<std::optional<Lost>> find_cut_off_rewind(const Context& context);

[[nodiscard]] model::Result<void> unmark_rewind(const Context& context);

/// All facts that a rejoin decides on, gathered at about the same time.
struct RejoinState {
  decide::RejoinFacts facts;
  Diverged diverged;           ///< of a stopped node
  std::optional<Lost> before;  ///< recorded by an interrupted rewind
};

/// Inspects this node first and the primary second, so that a standby never appears ahead of its
/// primary.
[[nodiscard]] model::Result<RejoinState> gather_facts(const Context& context,
                                                      const model::Node& primary);

}  // namespace pgmahout::act::rejoin
