#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Makes a running standby follow that primary: by ALTER SYSTEM and a reload, without a restart.
[[nodiscard]] model::Result<void> repoint(const Context& context, const model::Node& standby,
                                          const model::Node& primary);

/// The same over an open session to that standby.
[[nodiscard]] model::Result<void> repoint(const Context& context, ports::SqlSession& session,
                                          const model::Node& standby, const model::Node& primary);

}  // namespace pgmahout::act
