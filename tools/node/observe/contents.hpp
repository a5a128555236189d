#pragma once

#include <string>
#include <vector>

#include "ports/sql.hpp"

namespace pgmahout::observe {

/// How the comment on the nodes' role begins in a cluster that pgmahout copy has filled.
inline constexpr const char* kCopyOf = "a copy of the cluster ";

/// The databases that accept sessions, by name.
[[nodiscard]] model::Result<std::vector<std::string>> ask_databases(
    ports::Sql& sql, const ports::SqlTarget& server, const ports::Deadline& deadline);

/// Whether no database has a table, view, sequence, function or large object. Those of extensions
/// and of pgmahout do not count: site.yml makes them.
[[nodiscard]] model::Result<bool> ask_if_empty(ports::Sql& sql, const ports::SqlTarget& server,
                                               const ports::Deadline& deadline);

/// Whether pgmahout copy has filled this cluster.
[[nodiscard]] model::Result<bool> ask_if_copy(ports::Sql& sql, const ports::SqlTarget& server,
                                              const ports::Deadline& deadline);

}  // namespace pgmahout::observe
