#pragma once

#include "node/act/context.hpp"
#include "node/model/metric_values.hpp"

namespace pgmahout::act {

/// Runs one command at the console of this node's PgBouncer.
[[nodiscard]] model::Result<ports::Rows> ask_pooler(const Context& context,
                                                    const std::string& command);

/// The sums over its pools.
[[nodiscard]] model::PoolerLoad pooler_load(const Context& context);

/// How many transactions of clients the local PgBouncer has served; nothing if it does not answer.
[[nodiscard]] std::optional<std::int64_t> pooler_transactions(const Context& context);

}  // namespace pgmahout::act
