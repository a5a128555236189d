#pragma once

#include <functional>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Runs `change`, which replaces or restarts that primary, while the PgBouncers of all nodes hold
/// their clients back. Without PgBouncer it only runs it.
///
/// Error refused, and `change` has not run: a PgBouncer cannot be paused, or a transaction does not
/// end in time. With `end_transactions` such a transaction is ended instead.
[[nodiscard]] model::Result<void> with_clients_held(
    const Context& context, const model::Node& primary, bool end_transactions,
    const std::function<model::Result<void>()>& change);

}  // namespace pgmahout::act
