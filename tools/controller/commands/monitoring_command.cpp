#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>

#include "commands.hpp"
#include "controller/act/rendered_tree.hpp"
#include "controller/inventory/load.hpp"
#include "inventory_options.hpp"
#include "model/entrance.hpp"
#include "model/layout.hpp"
#include "render/manifest.hpp"
#include "render/monitoring_files.hpp"
#include "render/status_page.hpp"
#include "render/subject.hpp"
#include "settings/derived.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::cli {

namespace {

namespace fs = std::filesystem;

struct MonitoringOptions {
  inventory::LoadOptions load;
  std::string out;
  std::map<std::string, std::string> hosts;  ///< hosts and their addresses
};

// The files hold no secrets, and Prometheus runs as a different user.
void make_world_readable(const fs::path& directory, const std::vector<act::OutputFile>& files) {
  constexpr auto kFile = static_cast<fs::perms>(0644);
  constexpr auto kDirectory = static_cast<fs::perms>(0755);
  std::error_code not_ours;  // files of another owner keep their mode
  fs::permissions(directory, kDirectory, not_ours);
  for (const auto& file : files) fs::permissions(directory / file.path, kFile, not_ours);
}

constexpr const char* kWhatNext =
    "Copy the jobs of scrape_configs.yml into your prometheus.yml, and name alerts.yml under "
    "rule_files.\n"
    "inhibitions.yml goes into alertmanager.yml, dashboard.json into Grafana (Dashboards, "
    "Import).\n";

model::ExitCode write_files(const MonitoringOptions& options, const model::Cluster& cluster) {
  std::vector<act::OutputFile> files;
  for (const auto& file : render::monitoring_files(cluster))
    files.push_back({.path = file.name, .content = file.content});
  const auto written = act::write_output(options.out, files);
  if (!written) return refuse({written.error()});
  make_world_readable(options.out, files);
  for (const auto& path : *written) std::cout << "wrote " << path.string() << "\n";
  std::cout << written->size() << " of " << files.size() << " files written to " << options.out
            << "\n"
            << kWhatNext;
  return model::ExitCode::ok;
}

// Prints JSON for the role that installs these files on the monitoring hosts.
model::ExitCode print_hosts(const MonitoringOptions& options, const model::Cluster& cluster) {
  std::vector<std::string> addresses;
  for (const auto& [name, address] : options.hosts) addresses.push_back(address);
  const auto layout = model::layout_of(cluster, cluster.servers().front());
  nlohmann::json hosts = nlohmann::json::object();
  for (const auto& [name, address] : options.hosts) {
    const auto files = render::monitoring_host_files(
        cluster, layout, {.address = address, .all = addresses, .seen_at = address});
    if (!files) return refuse({files.error()});
    hosts[name] = nlohmann::json::array();
    for (const auto& file : *files) hosts[name].push_back(render::to_json(file));
  }
  const auto& monitoring = cluster.monitoring;
  const nlohmann::json ports{{"prometheus", monitoring.prometheus_port},
                             {"alertmanager", monitoring.alertmanager_port},
                             {"alertmanager_peers", monitoring.alertmanager_peer_port}};
  auto networks = cluster.networks();
  networks.append_range(settings::words_between_commas(monitoring.network));
  const nlohmann::json page{{"user", render::kPageUser},
                            {"password", settings::derived_page_password(cluster).reveal()},
                            {"networks", networks}};
  std::cout << nlohmann::json{{"ports", ports}, {"page", page}, {"watchers", hosts}}.dump(2)
            << "\n";
  return model::ExitCode::ok;
}

model::ExitCode run(const MonitoringOptions& options) {
  if (options.out.empty() == options.hosts.empty())
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "specify where to write the files",
                    .hint = "--out DIR"}});
  const auto loaded = inventory::load(options.load);
  if (!loaded) return refuse(loaded.error());
  for (const auto& warning : loaded->warnings) std::cerr << "pgmahout: " << warning << "\n";
  if (!loaded->cluster.monitoring.wanted())
    return refuse({{.kind = model::ErrorKind::invalid,
                    .what = "the nodes export no metrics: pgmahout_monitoring is off",
                    .hint = "set it to exporters, and run site.yml"}});
  return options.hosts.empty() ? write_files(options, loaded->cluster)
                               : print_hosts(options, loaded->cluster);
}

model::ExitCode print_page(const inventory::LoadOptions& load) {
  const auto cluster = inventory::load_cluster(load);
  if (!cluster) return refuse(cluster.error());
  if (!cluster->monitoring.wanted())
    return refuse({{.kind = model::ErrorKind::refused,
                    .what = "there is no status page: pgmahout_monitoring is off",
                    .hint = "pgmahout status --html FILE writes one"}});
  const auto print = [&](const std::string& host) {
    std::cout << "https://" << render::place(host, cluster->monitoring.prometheus_port)
              << "/user/\n";
  };
  if (!cluster->monitoring.has_prometheus()) print("MONITORING-HOST");
  for (const auto& node : cluster->servers())
    if (cluster->monitoring.has_prometheus()) print(node.address);
  std::cout << "user: " << render::kPageUser
            << "\npassword: " << settings::derived_page_password(*cluster).reveal() << "\n";
  if (cluster->tls.mode != model::TlsMode::off)
    std::cerr << "pgmahout: your browser needs the cluster's CA, which pgmahout connection-string "
                 "--ca-file saves\n";
  return model::ExitCode::ok;
}

}  // namespace

void add_status_page(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "status-page", "Print the addresses of the status page, and its user and password");
  command->footer("example: pgmahout status-page -i inventories/mine");
  const auto load = std::make_shared<inventory::LoadOptions>();
  add_inventory_options(*command, *load)->required();
  command->callback([load, &action] { action = [load] { return print_page(*load); }; });
}

void add_monitoring(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "monitoring", "Write the files that your own Prometheus needs to monitor the cluster");
  command->footer("example: pgmahout monitoring -i inventories/mine --out /tmp/prometheus");
  const auto options = std::make_shared<MonitoringOptions>();
  add_inventory_options(*command, options->load)->required();
  command->add_option("--out", options->out, "Output directory; only changed files are written");
  command->add_option("--facts", options->load.facts, "JSON file with host facts, or - for stdin");
  command->add_option("--for", options->hosts,
                      "Print the files of this Prometheus host (NAME ADDRESS) as JSON, including "
                      "passwords; repeatable");
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace pgmahout::cli
