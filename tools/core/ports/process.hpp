#pragma once

#include <functional>
#include <string>

#include "model/error.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::ports {

/// Drops the state inherited from the parent: unblocks and resets all signals, ignores SIGPIPE
/// (writes then fail with EPIPE), closes descriptors above 2 and opens 0 to 2. Pgpool-II starts its
/// commands with nearly all signals blocked and its listening sockets open. Otherwise our process
/// could not be stopped, and a restarted Pgpool-II could not bind its ports.
void detach_from_parent();

/// Runs `work` in a child process. Returns its exit status, or 0 as soon as it calls let_go(), so
/// that our own caller need not wait for the rest. If this process exits before that, the child
/// gets SIGTERM. `work` must run, and call let_go(), in the thread that it started in.
[[nodiscard]] int run_detachable(
    const std::function<int(const std::function<void()>& let_go)>& work);

/// Locks that file, creating it if needed. Kind refused: another process holds the lock. The lock
/// is released however the process exits; the file remains.
[[nodiscard]] model::Result<FileDescriptor> lock_file(const std::string& path,
                                                      const std::string& purpose);

/// Whether the other end of this pipe or socket is closed.
[[nodiscard]] bool reader_is_gone(int descriptor);

}  // namespace pgmahout::ports
