#pragma once

#include "act/context.hpp"
#include "model/system_identifier.hpp"
#include "ports/local/pgbackrest.hpp"

namespace pgmahout::act {

/// The cluster's backups, as this node reaches them.
[[nodiscard]] ports::local::PgBackRest backups_of(const Context& context);

/// Whose they are: by the data of this node's server, whether it runs or not.
[[nodiscard]] model::Result<model::SystemIdentifier> data_identifier(const Context& context);

}  // namespace pgmahout::act
