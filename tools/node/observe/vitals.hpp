#pragma once

#include "node/model/metric_values.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// Queries a running server's load and backlog: connections, transaction ages and waiting WAL.
[[nodiscard]] model::Result<model::Vitals> ask_vitals(ports::Sql& sql,
                                                      const ports::SqlTarget& target,
                                                      const ports::Deadline& deadline);

}  // namespace pgmahout::observe
