#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The part of pgmahout-heal that both stacks share. Until the deadline it keeps the cluster's
/// logins, PgBouncer's look-up and the logical slots, counts changes of primary for the brake, and
/// names stray files among the data.
void keep_prerequisites(const Context& context);

}  // namespace pgmahout::act
