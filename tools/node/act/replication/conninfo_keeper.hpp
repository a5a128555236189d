#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Renews the primary_conninfo of a standby that has streamed since before the inventory asked for
/// verified servers, or for logical slots. A manager that runs the server does that itself.
struct ConninfoKeeper {
  const Context& context;

  void poll() const;
};

}  // namespace pgmahout::act
