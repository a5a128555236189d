#pragma once

#include "render/subject.hpp"

namespace pgmahout::render {

/// The unit that runs the server while the other site leads, and its script.
[[nodiscard]] Files follower_files(const Subject& subject);

}  // namespace pgmahout::render
