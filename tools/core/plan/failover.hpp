#pragma once

#include "model/node_state.hpp"
#include "plan/plan.hpp"

namespace pgmahout::plan {

/// Ensures that the lost node stops being primary and that no standby streams from it. If it still
/// answers, it is stopped first, so that the standbys get its last WAL. Otherwise the standbys are
/// frozen first, because it may still be writing.
[[nodiscard]] Plan secure(int lost, bool lost_answers, const model::Observation& observation);

/// Promotes the winner and points the other standbys to it.
[[nodiscard]] Plan promote(int winner, int lost, const model::Observation& frozen);

/// Another node turned out to be primary: points the frozen standbys to it.
[[nodiscard]] Plan follow_other(int primary, int lost, const model::Observation& frozen);

/// Undoes secure() when no standby is promoted. `let_back` also releases the fenced old primary,
/// because no other node has all the WAL.
[[nodiscard]] Plan give_up(int lost, bool let_back, const model::Observation& observation);

}  // namespace pgmahout::plan
