#pragma once

#include <string>
#include <vector>

#include "node/act/upgrade/each_database.hpp"

// Work on converted data that may fail without harm. Each failure becomes a note for the user.
namespace pgmahout::act::upgrade {

/// In the new data directory: the oids of the relations of which pg_upgrade has warned.
inline constexpr const char* kSuspectRelations = "/pgmahout_suspect_relations";

/// Rebuilds the indexes among them, before clients come.
[[nodiscard]] Notes rebuild_suspect_indexes(const Context& context);

/// Analyzes every table: roughly at first where statistics are missing, then fully.
[[nodiscard]] Notes gather_statistics(const Context& context);

/// Brings every extension to the version that its package has.
[[nodiscard]] Notes update_extensions(const Context& context);

}  // namespace pgmahout::act::upgrade
