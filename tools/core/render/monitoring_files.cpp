#include "render/monitoring_files.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "model/entrance.hpp"
#include "render/quote.hpp"
#include "render/status_page.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::render {

namespace {

using model::Result;

std::string scrape_configs(const model::Cluster& cluster) {
  TemplateData nodes(TemplateData::type::list);
  for (const auto& node : cluster.nodes) {
    const auto target = [&](std::uint16_t port) { return quote_yaml(place(node.address, port)); };
    TemplateData row;
    row.set("cluster", quote_yaml(cluster.name));
    row.set("name", quote_yaml(node.name));
    row.set("node_exporter", target(cluster.monitoring.node_exporter_port));
    if (node.has_server())
      row.set("postgres_exporter", target(cluster.monitoring.postgres_exporter_port));
    row.set("proxy", target(cluster.proxy.statistics_port));
    nodes.push_back(row);
  }
  TemplateData data;
  data.set("nodes", nodes);
  data.set("has_proxy", cluster.proxy.wanted);
  return fill("scrape_configs.yml", data);
}

using Words = std::vector<std::string>;

// The input of the functions below.
struct HostSubject {
  const model::Cluster& cluster;
  const model::Layout& layout;
  const MonitoringHost& host;

  [[nodiscard]] std::string directory() const { return layout.etc + "/monitoring"; }
};

Service prometheus(const HostSubject& on) {
  const auto& [cluster, layout, host] = on;
  return {.name = layout.prometheus_service,
          .description = "Prometheus, which watches all nodes",
          .program = "/usr/bin/prometheus",
          .options = {"--config.file=" + on.directory() + "/prometheus.yml",
                      "--storage.tsdb.path=/var/lib/" + layout.prometheus_service,
                      "--storage.tsdb.retention.time=30d", "--storage.tsdb.retention.size=1GB",
                      // An Alertmanager sends 10 s after its start, and must know by then which
                      // alerts hide others.
                      "--rules.alert.resend-delay=4s",
                      fmt::format("--web.listen-address=:{}", cluster.monitoring.prometheus_port),
                      "--web.config.file=" + on.directory() + "/web.yml",
                      "--web.external-url=https://" +
                          place(host.seen_at, cluster.monitoring.prometheus_port) + "/",
                      "--web.user-assets=" + on.directory() + "/page"},
          .has_state = true,
          .reloads = true};
}

bool is_slack(const std::string& receiver) {
  return receiver.starts_with("https://hooks.slack.com/");
}

// The heartbeat's comes last.
Words webhooks_of(const model::Monitoring& monitoring) {
  auto webhooks = settings::words_between_commas(monitoring.receivers.reveal());
  std::erase_if(webhooks, [](const std::string& each) {
    return !each.starts_with("http") || is_slack(each);
  });
  if (!monitoring.heartbeat.empty()) webhooks.push_back(monitoring.heartbeat.reveal());
  return webhooks;
}

// Alertmanager has that port on the host's own address only.
constexpr const char* kRelayAddress = "127.0.0.3";

// As long as the Alertmanagers reach each other, only one sends each notification.
Service alertmanager(const HostSubject& on) {
  const auto& [cluster, layout, host] = on;
  const auto peer_port = cluster.monitoring.alertmanager_peer_port;
  Words options{"--config.file=" + on.directory() + "/alertmanager.yml",
                "--storage.path=/var/lib/" + layout.alertmanager_service,
                fmt::format("--web.listen-address=:{}", cluster.monitoring.alertmanager_port),
                // Messages link to it. Alertmanager's own port is closed to their readers.
                "--web.external-url=https://" +
                    place(host.seen_at, cluster.monitoring.prometheus_port) + "/user",
                "--web.route-prefix=/",
                "--cluster.listen-address=" + place(host.address, peer_port),
                "--cluster.advertise-address=" + place(host.address, peer_port)};
  for (const auto& other : host.all)
    if (other != host.address) options.push_back("--cluster.peer=" + place(other, peer_port));
  constexpr const char* kProgram = "/usr/bin/prometheus-alertmanager";
  const bool relays = !webhooks_of(cluster.monitoring).empty();
  if (relays)
    options.insert(options.begin(),
                   {"-I", on.directory() + "/relay.py", on.directory() + "/webhooks", kRelayAddress,
                    std::to_string(peer_port), kProgram});
  return {.name = layout.alertmanager_service,
          .description = "Alertmanager, which tells people",
          .program = relays ? "/usr/bin/python3" : kProgram,
          .options = std::move(options),
          .has_state = true,
          .reloads = true};
}

RenderedFile configuration(const HostSubject& on, const std::string& name, std::string content) {
  return {.stage = Stage::monitoring,
          .destination = on.directory() + "/" + name,
          .content = std::move(content),
          .on_change = OnChange::reload_monitoring};
}

std::string content_of(const std::vector<MonitoringFile>& files, const std::string& name) {
  return std::ranges::find(files, name, &MonitoringFile::name)->content;
}

std::string prometheus_yml(const HostSubject& on, const std::vector<MonitoringFile>& files) {
  Words alertmanagers;
  for (const auto& address : on.host.all)
    alertmanagers.push_back(quote_yaml(place(address, on.cluster.monitoring.alertmanager_port)));
  TemplateData data;
  data.set("alertmanagers", fmt::format("{}", fmt::join(alertmanagers, ", ")));
  data.set("scrape_configs", content_of(files, "scrape_configs.yml"));
  return fill("prometheus.yml", data);
}

TemplateData rows_of(const Words& words, const std::string& field) {
  TemplateData rows(TemplateData::type::list);
  for (const auto& word : words) {
    TemplateData row;
    row.set(field, quote_yaml(word));
    // With Alertmanager's default Slack message, users would have to click to see the alert.
    row.set("title", quote_yaml("{{ .Status }}: {{ .GroupLabels.cluster }}"));
    row.set("text",
            quote_yaml("{{ range .Alerts }}{{ .Annotations.summary }}\n> "
                       "{{ .Annotations.next }}\n{{ .Annotations.runbook_url }}\n{{ end }}"));
    rows.push_back(row);
  }
  return rows;
}

void add_mail_server(const model::MailServer& mail, TemplateData& data) {
  if (mail.address.empty()) return;
  constexpr const char* kSubmission = ":587";
  TemplateData server;
  server.set("server",
             quote_yaml(mail.address.find(':') == std::string::npos ? mail.address + kSubmission
                                                                    : mail.address));
  server.set("sender", quote_yaml(mail.sender));
  if (!mail.user.empty()) {
    server.set("user", quote_yaml(mail.user));
    server.set("password", quote_yaml(mail.password.reveal()));
  }
  data.set("mail", server);
}

std::string alertmanager_yml(const HostSubject& on, const std::vector<MonitoringFile>& files) {
  const auto& monitoring = on.cluster.monitoring;
  Words mails;
  Words slacks;
  for (const auto& receiver : settings::words_between_commas(monitoring.receivers.reveal()))
    if (is_slack(receiver) || !receiver.starts_with("http"))
      (is_slack(receiver) ? slacks : mails).push_back(receiver);
  Words webhooks = webhooks_of(monitoring);
  for (std::size_t line = 0; line < webhooks.size(); ++line)
    webhooks[line] =
        fmt::format("http://{}:{}/{}", kRelayAddress, monitoring.alertmanager_peer_port, line);
  TemplateData data;
  add_mail_server(monitoring.mail, data);
  data.set("inhibitions", content_of(files, "inhibitions.yml"));
  TemplateData audiences(TemplateData::type::list);
  for (const auto& [name, tells_end] : {std::pair{"people", "true"}, {"news", "false"}}) {
    TemplateData audience;
    audience.set("name", name);
    audience.set("tells_end", tells_end);
    audiences.push_back(audience);
  }
  data.set("audiences", audiences);
  data.set("has_mail", !mails.empty());
  data.set("mails", rows_of(mails, "to"));
  data.set("has_slack", !slacks.empty());
  data.set("slacks", rows_of(slacks, "url"));
  if (!monitoring.heartbeat.empty()) {
    data.set("heartbeat", quote_yaml(webhooks.back()));
    webhooks.pop_back();
  }
  data.set("has_webhooks", !webhooks.empty());
  data.set("webhooks", rows_of(webhooks, "url"));
  return fill("alertmanager.yml", data);
}

Files configurations(const HostSubject& on) {
  const auto files = monitoring_files(on.cluster);
  const auto certificate = page_certificate(on.cluster, on.host.address);
  const auto access = page_access(on.cluster, on.directory() + "/page.pem");
  if (!certificate || !access)
    return std::unexpected(access ? certificate.error() : access.error());
  std::vector<RenderedFile> all{
      configuration(on, "prometheus.yml", prometheus_yml(on, files)),
      configuration(on, "alerts.yml", content_of(files, "alerts.yml")),
      configuration(on, "page/index.html", content_of(files, "index.html"))};
  all.back().on_change = OnChange::none;
  const auto add_secret = [&](const char* name, std::string content) {
    auto& file = all.emplace_back(configuration(on, name, std::move(content)));
    file.group = "prometheus";
    file.mode = "0640";
    file.secret = true;
  };
  add_secret("alertmanager.yml", alertmanager_yml(on, files));
  add_secret("page.pem", *certificate);
  add_secret("web.yml", *access);
  const auto webhooks = webhooks_of(on.cluster.monitoring);
  if (webhooks.empty()) return all;
  add_secret("webhooks", fmt::format("{}\n", fmt::join(webhooks, "\n")));
  all.push_back(configuration(on, "relay.py", embedded_text("relay.py")));
  all.back().on_change = OnChange::restart_monitoring;
  return all;
}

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

MonitoringHost monitoring_host_of(const Subject& subject) {
  MonitoringHost host{.address = subject.node.address,
                      .all = {},
                      .seen_at = model::entrance_seen_from(subject.cluster, subject.node)};
  for (const auto& node : subject.cluster.servers()) host.all.push_back(node.address);
  return host;
}

}  // namespace

model::Result<RenderedFile> unit_of(const Service& service) {
  TemplateData options(TemplateData::type::list);
  for (const auto& option : service.options) {
    const auto quoted = quote_systemd(option);
    if (!quoted) return std::unexpected(quoted.error());
    TemplateData row;
    row.set("option", *quoted);
    options.push_back(row);
  }
  const auto environment = quote_systemd_value(service.environment);
  if (!environment) return std::unexpected(environment.error());
  TemplateData data;
  data.set("name", service.name);
  data.set("description", service.description);
  data.set("program", service.program);
  data.set("options", options);
  if (!service.environment.empty()) data.set("environment", *environment);
  if (service.has_state) data.set("state", service.name);
  data.set("reloads", service.reloads);
  return RenderedFile{.stage = Stage::monitoring,
                      .destination = "/etc/systemd/system/" + service.name + ".service",
                      .content = fill("monitoring.service", data),
                      .on_change = OnChange::restart_monitoring};
}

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

model::Result<std::vector<RenderedFile>> monitoring_host_files(const model::Cluster& cluster,
                                                               const model::Layout& layout,
                                                               const MonitoringHost& host) {
  const HostSubject on{cluster, layout, host};
  auto all = configurations(on);
  if (!all) return all;
  for (const auto& service : {prometheus(on), alertmanager(on)}) {
    auto unit = unit_of(service);
    if (!unit) return std::unexpected(unit.error());
    all->push_back(*std::move(unit));
  }
  return all;
}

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
  if (subject.cluster.monitoring.has_prometheus() && subject.node.has_server()) {
    auto files =
        monitoring_host_files(subject.cluster, subject.layout, monitoring_host_of(subject));
    if (!files) return files;
    all = *std::move(files);
  }
  all.push_back(metrics_unit(subject));
  for (const auto& service : {node_exporter(subject), *statistics}) {
    if (service.name.empty()) continue;
    auto unit = unit_of(service);
    if (!unit) return std::unexpected(unit.error());
    all.push_back(*std::move(unit));
  }
  return all;
}

}  // namespace pgmahout::render
