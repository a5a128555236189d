#pragma once

#include "model/secret.hpp"

namespace pgmahout::render {

/// The password as SCRAM uses it (RFC 4013): "…" becomes "...", and a no-break space a space.
/// PostgreSQL and its clients do this themselves. Pgpool-II does not, so it must store this form.
[[nodiscard]] model::Secret saslprep(const model::Secret& password);

}  // namespace pgmahout::render
