#pragma once

#include <string_view>

namespace pgmahout::observe {

/// The Python program that finds things on a node that belong to other software. It is the roles'
/// own roles/cluster_state/module_utils/pgmahout_obstacles.py, compiled in.
[[nodiscard]] std::string_view obstacles_program();

}  // namespace pgmahout::observe
