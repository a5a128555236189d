#include "render/monitoring_files.hpp"

#include <nlohmann/json.hpp>

#include "render/subject.hpp"
#include "render/template.hpp"

namespace pgmahout::render {

namespace {

std::string scrape_configs(const model::Cluster& cluster) {
  TemplateData nodes(TemplateData::type::list);
  for (const auto& node : cluster.nodes) {
    const auto target = [&](std::uint16_t port) { return quote_yaml(place(node.address, port)); };
    TemplateData row;
    row.set("cluster", quote_yaml(cluster.name));
    row.set("name", quote_yaml(node.name));
    row.set("node_exporter", target(cluster.monitoring.node_exporter_port));
    row.set("postgres_exporter", target(cluster.monitoring.postgres_exporter_port));
    row.set("proxy", target(cluster.proxy.statistics_port));
    nodes.push_back(row);
  }
  TemplateData data;
  data.set("nodes", nodes);
  data.set("has_proxy", cluster.proxy.wanted);
  return fill("scrape_configs.yml", data);
}

}  // namespace

// A JSON string is valid YAML.
std::string quote_yaml(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::vector<MonitoringFile> monitoring_files(const model::Cluster& cluster) {
  std::vector<MonitoringFile> files{{"scrape_configs.yml", scrape_configs(cluster)}};
  for (const char* name :
       {"alerts.yml", "alerts_test.yml", "inhibitions.yml", "dashboard.json", "index.html"})
    files.push_back({name, embedded_text(name)});
  return files;
}

}  // namespace pgmahout::render
