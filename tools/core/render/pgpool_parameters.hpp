#pragma once

#include "render/parameter_table.hpp"

namespace pgmahout::render {

/// Every parameter of Pgpool-II 4.1 to 4.7, by release. Some were added to several branches in
/// point releases, so a name may appear in several rows.
[[nodiscard]] const ParameterTable& pgpool_parameters();

}  // namespace pgmahout::render
