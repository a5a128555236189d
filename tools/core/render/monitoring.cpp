#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "render/monitoring_service.hpp"
#include "render/quote.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"
#include "render/watcher.hpp"

namespace pgmahout::render {

namespace {

using model::Result;
using Words = std::vector<std::string>;

Service node_exporter(const Subject& subject) {
  const auto& layout = subject.layout;
  Words options{
      fmt::format("--web.listen-address=:{}", subject.cluster.monitoring.node_exporter_port),
      "--collector.disable-defaults", "--collector.textfile.directory=" + layout.metrics_directory};
  for (const char* collector : {"textfile", "cpu", "diskstats", "filesystem", "loadavg", "meminfo",
                                "netdev", "pressure", "time", "uname"})
    options.push_back(fmt::format("--collector.{}", collector));
  return {.name = layout.node_exporter_service,
          .description = "tells Prometheus how this node and its machine are",
          .program = "/usr/bin/prometheus-node-exporter",
          .options = std::move(options)};
}

// Without the lock timeout each blocked scrape would leave another session behind.
Result<Service> postgres_exporter(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  Words words{"dbname=postgres",  "sslmode=disable",        "connect_timeout=2",
              "lock_timeout=500", "statement_timeout=5000", "application_name=postgres_exporter"};
  for (const auto& [name, value] :
       {std::pair<std::string, std::string>("host", layout.postgresql_socket),
        {"port", std::to_string(cluster.postgresql.port)},
        {"user", cluster.monitoring.user}}) {
    const auto quoted = quote_conninfo(value);
    if (!quoted) return std::unexpected(quoted.error());
    words.push_back(name + "=" + *quoted);
  }
  return Service{.name = layout.postgres_exporter_service,
                 .description = "tells Prometheus what PostgreSQL counts",
                 .program = "/usr/bin/prometheus-postgres-exporter",
                 .options = {fmt::format("--web.listen-address=:{}",
                                         cluster.monitoring.postgres_exporter_port),
                             "--disable-settings-metrics"},
                 .environment = fmt::format("DATA_SOURCE_NAME={}", fmt::join(words, " "))};
}

RenderedFile metrics_unit(const Subject& subject) {
  const auto& layout = subject.layout;
  TemplateData data;
  data.set("program", layout.libexec + "/metrics");
  data.set("directory", layout.metrics_directory.substr(std::string("/run/").size()));
  data.set("name", layout.metrics_service);
  return {.stage = Stage::monitoring,
          .destination = "/etc/systemd/system/" + layout.metrics_service + ".service",
          .content = fill("metrics.service", data),
          .on_change = OnChange::restart_monitoring};
}

Watcher watcher_on(const Subject& subject) {
  Watcher watcher{.address = subject.node.address, .all = {}, .seen_at = subject.cluster.vip};
  for (const auto& node : subject.cluster.nodes) watcher.all.push_back(node.address);
  return watcher;
}

}  // namespace

Files monitoring(const Subject& subject) {
  std::vector<RenderedFile> all;
  if (!subject.cluster.monitoring.wanted()) return all;
  if (subject.node.os_family == model::OsFamily::el)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid,
                     .what = "pgmahout_monitoring: its exporters have no package for this system",
                     .node = subject.node.name,
                     .hint = "set it to off; pgmahout status --prometheus reports the same"});
  const auto statistics = postgres_exporter(subject);
  if (!statistics) return std::unexpected(statistics.error());
  if (subject.cluster.monitoring.has_prometheus()) {
    auto files = watcher_files(subject.cluster, subject.layout, watcher_on(subject));
    if (!files) return files;
    all = *std::move(files);
  }
  all.push_back(metrics_unit(subject));
  for (const auto& service : {node_exporter(subject), *statistics}) {
    auto unit = unit_of(service);
    if (!unit) return std::unexpected(unit.error());
    all.push_back(*std::move(unit));
  }
  return all;
}

}  // namespace pgmahout::render
