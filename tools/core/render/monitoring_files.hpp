#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::render {

/// One file for Prometheus or a related service.
struct MonitoringFile {
  std::string name;
  std::string content;
};

/// The files that any Prometheus needs to monitor the cluster: scrape jobs, alerts, Alertmanager
/// inhibitions, the status page and a Grafana dashboard.
[[nodiscard]] std::vector<MonitoringFile> monitoring_files(const model::Cluster& cluster);

/// Text for a YAML file, in double quotes.
[[nodiscard]] std::string quote_yaml(const std::string& text);

}  // namespace pgmahout::render
