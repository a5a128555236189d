#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>

#include "controller/report/status_output.hpp"
#include "report/metrics_text.hpp"

namespace pgmahout::report {

namespace {

using model::ClusterStatus;
using model::NodeStatus;
using model::Severity;

// Nagios reads a bar as the start of the performance data, and a newline as a new message.
std::string on_one_line(std::string text) {
  std::ranges::replace_if(text, [](char letter) { return letter == '\n' || letter == '|'; }, ' ');
  return text;
}

std::string finding_line(const model::Finding& finding) {
  return on_one_line((finding.node.empty() ? "" : finding.node + ": ") + finding.what);
}

std::string performance_data(const ClusterStatus& status) {
  const auto streaming = std::ranges::count(status.nodes, "streaming", &NodeStatus::state);
  const auto paused = std::ranges::count(status.nodes, true, &NodeStatus::paused);
  std::string data = fmt::format("standbys={} quorum={} paused={}", streaming,
                                 static_cast<int>(status.quorum), paused);
  for (const NodeStatus& node : status.nodes) {
    if (node.lag_bytes) data += fmt::format(" '{}_lag'={}B", node.name, *node.lag_bytes);
    if (node.lag_ms)
      data +=
          fmt::format(" '{}_delay'={:.3f}s", node.name, static_cast<double>(*node.lag_ms) / 1000);
  }
  return data;
}

// One sample for each node that has a value.
void of_nodes(MetricsText& metrics, const ClusterStatus& status, std::string_view name,
              const std::function<std::optional<double>(const NodeStatus&)>& of) {
  metrics.family(name);
  for (const NodeStatus& node : status.nodes)
    if (const auto number = of(node)) metrics.value({{"node", node.name}}, *number);
}

std::optional<double> as_number(const std::optional<std::int64_t>& value, double unit) {
  return value ? std::optional(static_cast<double>(*value) / unit) : std::nullopt;
}

void add_nodes(MetricsText& metrics, const ClusterStatus& status) {
  using Number = std::optional<double>;
  of_nodes(metrics, status, "node_answers",
           [](const auto& node) { return Number(node.role != model::Role::unknown ? 1 : 0); });
  of_nodes(metrics, status, "node_primary",
           [](const auto& node) { return Number(node.role == model::Role::primary ? 1 : 0); });
  of_nodes(metrics, status, "node_streaming",
           [](const auto& node) { return Number(node.state == "streaming" ? 1 : 0); });
  of_nodes(metrics, status, "node_fenced",
           [](const auto& node) { return Number(node.fence.empty() ? 0 : 1); });
  of_nodes(metrics, status, "node_guarded",
           [](const auto& node) { return Number(node.guarded ? 1 : 0); });
  of_nodes(metrics, status, "node_paused",
           [](const auto& node) { return Number(node.paused ? 1 : 0); });
  if (status.vip_moves)
    of_nodes(metrics, status, "node_vip",
             [](const auto& node) { return Number(node.holds_vip ? 1 : 0); });
  of_nodes(metrics, status, "node_timeline", [](const auto& node) {
    return node.timeline.number == 0 ? Number() : Number(node.timeline.number);
  });
  of_nodes(metrics, status, "replication_lag_bytes",
           [](const auto& node) { return as_number(node.lag_bytes, 1); });
  of_nodes(metrics, status, "replication_sent_lag_bytes",
           [](const auto& node) { return as_number(node.sent_lag_bytes, 1); });
  of_nodes(metrics, status, "replication_write_lag_bytes",
           [](const auto& node) { return as_number(node.write_lag_bytes, 1); });
  of_nodes(metrics, status, "replication_flush_lag_bytes",
           [](const auto& node) { return as_number(node.flush_lag_bytes, 1); });
  of_nodes(metrics, status, "replication_delay_seconds",
           [](const auto& node) { return as_number(node.lag_ms, 1000); });
}

}  // namespace

int nagios_exit_code(const ClusterStatus& status) {
  switch (worst(status)) {
    case Severity::note:
      return 0;
    case Severity::warning:
      return 1;
    case Severity::unknown:
      return kNagiosUnknown;
    case Severity::critical:
      break;
  }
  return 2;
}

std::string status_nagios(const ClusterStatus& status) {
  constexpr std::array<const char*, 4> kWords{"OK", "WARNING", "CRITICAL", "UNKNOWN"};
  std::string text =
      fmt::format("PGMAHOUT {} - ", kWords.at(static_cast<std::size_t>(nagios_exit_code(status))));
  text += status.findings.empty()
              ? fmt::format("{}: primary {}", on_one_line(status.cluster), status.primary)
              : finding_line(status.findings.front());
  text += " | " + performance_data(status) + "\n";
  for (std::size_t index = 1; index < status.findings.size(); ++index)
    text += finding_line(status.findings[index]) + "\n";
  return text;
}

std::string status_nagios(const model::Error& error) {
  return "PGMAHOUT UNKNOWN - " + on_one_line(to_string(error)) + "\n";
}

std::string status_prometheus(const ClusterStatus& status) {
  MetricsText metrics(status.cluster);
  metrics.one("quorum", {}, status.quorum ? 1 : 0);
  metrics.one("has_primary", {}, status.primary.empty() ? 0 : 1);
  add_nodes(metrics, status);
  add_findings(metrics, status.findings);
  add_obstacles(metrics, status.findings, "");
  return metrics.text();
}

}  // namespace pgmahout::report
