#pragma once

#include <cstddef>

namespace pgmahout::cli {

/// Width in columns of the terminal on standard error; 80 if unknown.
[[nodiscard]] std::size_t stderr_width();

}  // namespace pgmahout::cli
