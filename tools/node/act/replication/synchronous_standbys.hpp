#pragma once

#include "model/synchronous.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Sets synchronous_standby_names to model::synchronous_names(), by ALTER SYSTEM and a reload. On a
/// standby it takes effect at promotion.
[[nodiscard]] model::Result<void> set_synchronous_names(const Context& context,
                                                        ports::SqlSession& server,
                                                        const model::Node& node);

/// Sets it on this node's server, or empties it so that commits stop waiting for standbys.
[[nodiscard]] model::Result<void> put_synchronous_names(const Context& context, bool waits);

}  // namespace pgmahout::act
