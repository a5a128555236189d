#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/cluster_status.hpp"

namespace pgmahout::report {

/// Labels besides "cluster", name and value.
using Labels = std::vector<std::pair<std::string_view, std::string>>;

/// Writes Prometheus' text format. All samples of a family must be written consecutively.
class MetricsText {
 public:
  explicit MetricsText(std::string cluster) : cluster_(std::move(cluster)) {}

  /// Begins a family of the table in metrics_text.cpp; an unknown name throws std::logic_error.
  void family(std::string_view name);
  void value(const Labels& labels, double number);
  /// Writes a family with a single sample.
  void one(std::string_view name, const Labels& labels, double number);

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string cluster_;
  std::string name_;
  std::string text_;
};

/// Adds the number of findings and a sample for each.
void add_findings(MetricsText& metrics, const std::vector<model::Finding>& findings);

/// Adds a sample for each finding that hinders something, as the node `seen_by` knows it (empty:
/// all).
void add_obstacles(MetricsText& metrics, const std::vector<model::Finding>& findings,
                   const std::string& seen_by);

}  // namespace pgmahout::report
