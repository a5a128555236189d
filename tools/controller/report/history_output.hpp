#pragma once

#include <string>

#include "controller/report/text_style.hpp"
#include "model/cluster_history.hpp"

namespace pgmahout::report {

/// A table with one row per timeline, each followed by the reason, the proof and any discarded WAL.
[[nodiscard]] std::string history_text(const model::ClusterHistory& history,
                                       const TextStyle& style);

/// The history as JSON; docs/schemas/history.json is its schema. Ends with a newline.
[[nodiscard]] std::string history_json(const model::ClusterHistory& history);

}  // namespace pgmahout::report
