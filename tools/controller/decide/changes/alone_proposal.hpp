#pragma once

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

/// Letting the primary commit without a standby, until one has caught up.
[[nodiscard]] model::Proposal propose_going_alone(const Evidence& evidence);

/// Making that node the primary without the others, whose hosts are lost.
[[nodiscard]] model::Proposal propose_survivor(const Evidence& evidence, const std::string& name);

}  // namespace pgmahout::decide
