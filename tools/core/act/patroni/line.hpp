#pragma once

#include <optional>

#include "act/context.hpp"
#include "decide/patroni.hpp"

namespace pgmahout::act::patroni {

/// The last leader's timelines, as etcd keeps them for the next gate.
[[nodiscard]] model::Result<std::optional<decide::Line>> read_line(const Context& context);

/// For a gate that opens.
[[nodiscard]] model::Result<void> open_line(const Context& context,
                                            const model::ServerState& standby);

/// For a leader that writes. It may have passed no gate, as in a pause or a conversion.
[[nodiscard]] model::Result<void> keep_line(const Context& context,
                                            const model::ServerState& primary);

}  // namespace pgmahout::act::patroni
