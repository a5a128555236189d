#pragma once

#include "act/context.hpp"

namespace pgmahout::act {

/// How much WAL the stopped server of this node has to replay before it is up again: from the redo
/// position of its last checkpoint to the file that was written last.
[[nodiscard]] std::uint64_t bytes_to_replay(const Context& context,
                                            const model::ControlData& control);

/// Estimates the replay time from the speed measured after the last crash.
[[nodiscard]] ports::Duration time_to_replay(const Context& context, std::uint64_t bytes);

/// Records the replay speed of a server that has just come up after replaying `bytes`.
void note_replay(const Context& context, std::uint64_t bytes);

}  // namespace pgmahout::act
