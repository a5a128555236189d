#pragma once

#include "node/act/context.hpp"

// The last node of a cluster becomes its primary, and serves without a quorum until a standby has
// caught up. Both steps may be repeated.
namespace pgmahout::act::survivor {

/// Stops the server and its manager, so that neither acts on a quorum of one. Error refused:
/// another node's server answers.
[[nodiscard]] model::Result<void> stop_for_takeover(const Context& context);

/// Promotes the stopped server, on a timeline that no lost node can have begun.
[[nodiscard]] model::Result<void> take_over_alone(const Context& context);

}  // namespace pgmahout::act::survivor
