#pragma once

#include "node/act/clone/clone.hpp"
#include "node/act/clone/workplace.hpp"

namespace pgmahout::act::clone {

/// Removes the leftovers of earlier runs on this node. Retries for a few seconds, because a killed
/// pg_basebackup may still be writing.
[[nodiscard]] model::Result<void> clean_up(const Context& context, const Workplace& workplace,
                                           const UndoList& undo_list);

/// Creates the slot, copies, and swaps the copy in. Returns the bytes copied. On failure, removes
/// the copy and its tablespaces, and drops the slot if this run or the `earlier` run created it.
[[nodiscard]] model::Result<std::uint64_t> copy_from(const Context& context, const Request& request,
                                                     const Workplace& workplace,
                                                     const UndoList& earlier);

}  // namespace pgmahout::act::clone
