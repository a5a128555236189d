#pragma once

#include "node/act/upgrade/pg_upgrade.hpp"

namespace pgmahout::act::upgrade {

/// Does to the schema alone what the upgrade will do, while the old version serves. pg_upgrade
/// --check restores no schema, so it passes some that fail later. `trial` is BothVersions::trial().
/// The notes have pg_upgrade's warnings, and the statistics and extensions that will fail.
[[nodiscard]] model::Result<Notes> try_schema(const Context& serving, const Context& trial,
                                              const Beginnings& beginnings);

}  // namespace pgmahout::act::upgrade
