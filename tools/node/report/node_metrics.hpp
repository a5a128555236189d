#pragma once

#include <string>
#include <vector>

#include "node/model/metric_values.hpp"
#include "report/metrics_text.hpp"

namespace pgmahout::report {

/// The metrics that a node exports about itself. A primary adds those of its standbys, and the
/// leader those of the whole cluster. Names and labels match status_prometheus().
[[nodiscard]] std::string node_metrics(const model::NodeMetrics& values);

}  // namespace pgmahout::report
