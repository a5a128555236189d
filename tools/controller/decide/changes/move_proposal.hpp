#pragma once

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

/// The primary that a move has stopped, or null.
[[nodiscard]] const model::Node* stopped_by_move(const Evidence& evidence);

/// How the user promotes a replica that has the WAL up to `end`.
[[nodiscard]] std::string how_to_promote(const std::string& end);

/// `source` is the running primary's word, if there is one.
[[nodiscard]] model::Proposal propose_move(const Evidence& evidence,
                                           const model::Result<model::MoveSource>& source,
                                           bool allow_slot_loss);

[[nodiscard]] model::Proposal propose_undoing_move(const Evidence& evidence, bool replica_is_gone);

/// For a change of primary to a server outside of the cluster, which has no copies of slots.
[[nodiscard]] model::Precondition no_slot_stays(const Evidence& evidence, bool allow_slot_loss);

}  // namespace pgmahout::decide
