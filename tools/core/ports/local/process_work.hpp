#pragma once

#include <cstdint>
#include <functional>
#include <vector>

namespace pgmahout::ports::local {

// These functions read /proc. A process that has ended has done nothing, and has no children.

/// The letter of proc(5), such as R, S, D or T; a blank if there is none.
[[nodiscard]] char process_state(int pid);

/// The oldest first. The list is reliable only while no child exits.
[[nodiscard]] std::vector<int> children_of(int pid);

/// Bytes that it has read and written, from the cache too. Those of children that ended count.
[[nodiscard]] std::uint64_t bytes_moved_by(int pid);

/// How often it has begun to wait. The number grows during one fsync, unless the disk hangs.
[[nodiscard]] std::uint64_t waits_of(int pid);

/// For Deadline::watching(): whether that process or a descendant has read or written a fair amount
/// since the last yes, or waits for a disk that answers.
[[nodiscard]] std::function<bool()> family_works(int pid);

}  // namespace pgmahout::ports::local
