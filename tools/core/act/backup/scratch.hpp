#pragma once

#include <functional>

#include "act/backup/aside.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::act {

/// Takes our directory beside the node's data for as long as the result lives, and removes what a
/// run that was cut off has left there. Kind refused: another run has it.
[[nodiscard]] model::Result<ports::FileDescriptor> take_scratch(const Context& context);

/// Brings the data of a moment back in that directory, which the caller has taken, has `use` look
/// at the server that runs with them, and throws all of it away again.
[[nodiscard]] model::Result<void> with_earlier_data(
    const Context& context, ports::Backups& backups, AsideOrder order,
    const std::function<model::Result<void>(const Aside& aside)>& use);

/// The server of such data, for who asks it.
[[nodiscard]] ports::SqlTarget superuser_of(const Context& context, const Aside& aside);

}  // namespace pgmahout::act
