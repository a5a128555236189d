#pragma once

#include "act/rejoin/diverged.hpp"

namespace pgmahout::act::rejoin {

/// Copies the WAL that the primary does not have to <state>/diverged/<time>-timeline<N>, before
/// anything overwrites it. Returns the directory, or an empty string if the files are already gone.
/// Reuses an earlier copy of unchanged files. Error failed: not enough space; nothing was changed.
[[nodiscard]] model::Result<std::string> keep(const Context& context, const Diverged& diverged,
                                              const model::TimelineHistory& own,
                                              std::uint64_t segment_bytes);

}  // namespace pgmahout::act::rejoin
