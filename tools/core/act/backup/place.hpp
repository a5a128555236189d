#pragma once

#include "act/context.hpp"
#include "model/system_identifier.hpp"
#include "ports/local/pgbackrest.hpp"

namespace pgmahout::act {

/// This node's client for the backup repository.
[[nodiscard]] ports::local::PgBackRest backups_of(const Context& context);

/// The system identifier of this node's data, which selects its backups. The server need not run.
[[nodiscard]] model::Result<model::SystemIdentifier> data_identifier(const Context& context);

}  // namespace pgmahout::act
