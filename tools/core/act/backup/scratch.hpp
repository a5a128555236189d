#pragma once

#include <functional>

#include "act/backup/aside.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::act {

/// Locks the scratch directory next to the data directory while the result lives, and removes the
/// leftovers of an interrupted run. Kind refused: another run holds the lock.
[[nodiscard]] model::Result<ports::FileDescriptor> take_scratch(const Context& context);

/// Restores into the scratch directory, calls `use` while a server runs on the data, then removes
/// everything. The caller must hold the lock from take_scratch().
[[nodiscard]] model::Result<void> with_restored_data(
    const Context& context, ports::Backups& backups, AsideOrder order,
    const std::function<model::Result<void>(const Aside& aside)>& use);

/// The superuser connection to the server on the restored data.
[[nodiscard]] ports::SqlTarget superuser_of(const Context& context, const Aside& aside);

}  // namespace pgmahout::act
