#pragma once

#include <string>

#include "controller/report/text_style.hpp"
#include "model/cluster_status.hpp"

namespace pgmahout::report {

/// A summary, a table of the nodes, and the findings.
[[nodiscard]] std::string status_text(const model::ClusterStatus& status, const TextStyle& style);

/// As JSON, see docs/schemas/status.json. Ends with a newline.
[[nodiscard]] std::string status_json(const model::ClusterStatus& status, int exit_code);

/// For Nagios and similar tools: the worst finding and performance data, then the other findings.
[[nodiscard]] std::string status_nagios(const model::ClusterStatus& status);

/// The same when no node could be asked: one line with the reason.
[[nodiscard]] std::string status_nagios(const model::Error& error);

/// The exit code of a Nagios plugin that could not check.
inline constexpr int kNagiosUnknown = 3;

/// The exit code for Nagios: 0 ok, 1 warning, 2 critical, 3 unknown.
[[nodiscard]] int nagios_exit_code(const model::ClusterStatus& status);

/// In Prometheus' text format, for a textfile collector.
[[nodiscard]] std::string status_prometheus(const model::ClusterStatus& status);

}  // namespace pgmahout::report
