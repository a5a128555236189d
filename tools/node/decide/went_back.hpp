#pragma once

#include <string>

#include "model/node_state.hpp"

namespace pgmahout::decide {

/// Whether WAL that ends at `end` lacks at least one commit's worth of WAL that reaches `other`.
[[nodiscard]] bool falls_short(model::Lsn end, model::Lsn other);

/// The sign that a primary has lost WAL which it had sent, or empty. It sends only what is on its
/// disk, so that happens when the disk is put back to a snapshot, or lies. `end` must be read after
/// the other nodes have answered.
[[nodiscard]] std::string went_back(const model::SystemIdentifier& cluster,
                                    const model::TimelineHistory& history, model::Lsn end,
                                    const model::Observation& others);

}  // namespace pgmahout::decide
