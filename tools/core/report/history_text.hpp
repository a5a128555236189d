#pragma once

#include <string>

#include "model/cluster_history.hpp"
#include "report/text_style.hpp"

namespace pgmahout::report {

/// A table with one row per timeline, each followed by the reason, the proof and any discarded WAL.
[[nodiscard]] std::string history_text(const model::ClusterHistory& history,
                                       const TextStyle& style);

}  // namespace pgmahout::report
