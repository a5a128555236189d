#pragma once

#include <string>
#include <vector>

#include "node/act/upgrade/each_database.hpp"

// Work on converted data that may fail without harm. Each failure becomes a note for the user.
namespace pgmahout::act::upgrade {

/// Analyzes every table: roughly at first where statistics are missing, then fully.
[[nodiscard]] Notes gather_statistics(const Context& context);

/// Brings every extension to the version that its package has.
[[nodiscard]] Notes update_extensions(const Context& context);

}  // namespace pgmahout::act::upgrade
