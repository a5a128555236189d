#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/layout.hpp"
#include "render/render.hpp"

namespace pgmahout::render {

/// Our own instance of a service from Debian's packages, beside any that the host already runs.
struct Service {
  std::string name;
  std::string description;
  std::string program;
  std::vector<std::string> options;
  std::string environment;
  bool has_state = false;
  bool reloads = false;
};

/// Its systemd unit. Error of kind invalid: an option cannot be written in a unit file.
[[nodiscard]] model::Result<RenderedFile> unit_of(const Service& service);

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

/// A host that runs Prometheus and Alertmanager for the cluster.
struct MonitoringHost {
  std::string address;
  std::vector<std::string> all;  ///< addresses of all such hosts, including this one
  std::string seen_at;           ///< the address at which users open its web page
};

/// The configuration and units of both. Errors: invalid.
[[nodiscard]] model::Result<std::vector<RenderedFile>> monitoring_host_files(
    const model::Cluster& cluster, const model::Layout& layout, const MonitoringHost& host);

}  // namespace pgmahout::render
