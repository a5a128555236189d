#include "render/manifest.hpp"

#include "model/description.hpp"
#include "model/extensions.hpp"
#include "model/layout.hpp"
#include "model/logical_slots.hpp"
#include "model/names.hpp"
#include "model/private_value.hpp"
#include "model/stack.hpp"
#include "model/synchronous.hpp"
#include "render/roles.hpp"
#include "settings/backup_target.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::render {

namespace {

using nlohmann::json;

json slot_packages(const model::Cluster& cluster, const model::Node& node) {
  if (model::slot_copier(cluster) != model::SlotCopier::extension ||
      cluster.repository != model::Repository::pgdg)
    return json::array();
  const auto major = std::to_string(cluster.postgresql.version.major_number);
  return json::array({node.os_family == model::OsFamily::debian
                          ? "postgresql-" + major + "-pg-failover-slots"
                          : "pg_failover_slots_" + major});
}

json to_json(const model::Layout& layout) {
  return {{"postgresql_bin", layout.postgresql_bin},
          {"postgresql_conf", layout.postgresql_conf},
          {"postgresql_service", layout.postgresql_service},
          {"postgresql_socket", layout.postgresql_socket},
          {"postgres_home", layout.postgres_home},
          {"pgpool_conf", layout.pgpool_conf},
          {"pgpool_service", layout.pgpool_service},
          {"pgpool_bin", layout.pgpool_bin},
          {"pcp_bin", layout.pcp_bin},
          {"pgpool_pid_file", layout.pgpool_pid_file},
          {"pgpool_log", layout.pgpool_log},
          {"pgpool_conf_group", layout.pgpool_conf_group},
          {"arbiter_service", layout.arbiter_service},
          {"manager_service", layout.manager_service},
          {"libexec", layout.libexec},
          {"etc", layout.etc},
          {"state", layout.state},
          {"guard_service", layout.guard_service},
          {"heal_service", layout.heal_service},
          {"proxy_service", layout.proxy_service},
          {"pooler_service", layout.pooler_service},
          {"archive_service", layout.archive_service},
          {"backup_service", layout.backup_service},
          {"metrics_service", layout.metrics_service},
          {"node_exporter_service", layout.node_exporter_service},
          {"postgres_exporter_service", layout.postgres_exporter_service},
          {"prometheus_service", layout.prometheus_service},
          {"alertmanager_service", layout.alertmanager_service},
          {"network_conf", layout.network_conf},
          {"linger", layout.linger},
          {"ip_command", layout.ip_command},
          {"arping_command", layout.arping_command},
          {"ss_command", layout.ss_command},
          {"systemctl_command", layout.systemctl_command}};
}

json to_json(const model::Node& node) {
  return {{"name", node.name},
          {"id", node.id},
          {"address", node.address},
          {"slot_name", node.slot_name},
          {"initial_primary", node.initial_primary}};
}

json without_content(const RenderedFile& file) {
  return {{"stage", to_string(file.stage)},
          {"destination", file.destination},
          {"owner", file.owner},
          {"group", file.group},
          {"mode", file.mode},
          {"secret", file.secret},
          {"on_change", to_string(file.on_change)},
          {"validate", file.validate}};
}

json users(const model::Cluster& cluster) {
  json list = json::array();
  for (const auto& user : roles_of(cluster)) {
    const bool hashed = !user.password_hash.empty();
    list.push_back({{"name", user.name},
                    {"password", (hashed ? user.password_hash : user.password).reveal()},
                    {"attributes", user.attributes},
                    {"groups", user.groups}});
    if (hashed) list.back()["hashed"] = true;
  }
  return list;
}

json databases(const model::Cluster& cluster) {
  json list = json::array();
  for (const auto& database : databases_of(cluster)) {
    json entry{{"name", database.name}, {"owner", database.owner}};
    if (!database.locale.empty()) entry["locale"] = database.locale;
    if (!database.encoding.empty()) entry["encoding"] = database.encoding;
    if (!database.template_name.empty()) entry["template"] = database.template_name;
    if (!database.readers.empty()) entry["readers"] = database.readers;
    if (!database.writers.empty()) entry["writers"] = database.writers;
    list.push_back(std::move(entry));
  }
  return list;
}

json extensions(const model::Cluster& cluster) {
  json list = json::array();
  for (const auto& extension : extensions_of(cluster)) {
    list.push_back({{"name", extension.name}, {"database", extension.database}});
    if (model::needs_preloading(extension.name)) list.back()["preloaded"] = true;
  }
  return list;
}

}  // namespace

json to_json(const RenderedFile& file) {
  json entry = without_content(file);
  entry["content"] = file.content;
  entry["hidden"] = model::private_in(file.destination);
  return entry;
}

json to_json(const BackupHostFiles& host) {
  json files = json::array();
  for (const auto& file : host.files) files.push_back(to_json(file));
  return {{"host", host.host},           {"port", host.port}, {"user", host.user},
          {"directory", host.directory}, {"etc", host.etc},   {"files", std::move(files)}};
}

json manifest(const RenderedHost& host) {
  json files = json::array();
  for (const auto& file : host.files) files.push_back(without_content(file));
  return {{"node", to_json(*host.node)}, {"files", files}};
}

json to_json(const model::Cluster& cluster, const std::vector<RenderedHost>& hosts) {
  json by_name = json::object();
  for (const auto& host : hosts) {
    json files = json::array();
    for (const auto& file : host.files) files.push_back(to_json(file));
    json node = to_json(*host.node);
    node["synchronous_standby_names"] = model::synchronous_names(cluster, *host.node);
    node["has_server"] = host.node->has_server();
    node["is_backend"] = host.node->is_backend();
    node["confirms"] = cluster.confirms(*host.node);
    if (cluster.repository_node() == host.node)
      node["repository"] = settings::repository_on_node(cluster);
    auto layout = to_json(model::layout_of(cluster, *host.node));
    layout["session_options"] = settings::session_options(cluster);
    layout["node_role"] = model::kNodeRole;
    layout["extension_packages"] = slot_packages(cluster, *host.node);
    layout["packages_by_control_file"] = json::object();
    for (const auto& package : model::extension_packages(cluster, *host.node))
      layout["packages_by_control_file"][package.control_file] = package.name;
    by_name[host.node->name] = {
        {"layout", std::move(layout)}, {"node", std::move(node)}, {"files", std::move(files)}};
  }
  return {{"cluster", model::to_json(cluster)},
          {"stack",
           {{"name", model::name_of(cluster.stack)},
            {"fewest_nodes", model::traits_of(cluster).fewest_nodes}}},
          {"users", users(cluster)},
          {"databases", databases(cluster)},
          {"extensions", extensions(cluster)},
          {"hosts", std::move(by_name)}};
}

model::Result<std::vector<RenderedHost>> render_hosts(const model::Cluster& cluster,
                                                      const std::string& host) {
  if (!host.empty() && cluster.find(host) == nullptr)
    return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                        .what = "the cluster has no node " + host,
                                        .hint = "name it as the inventory does"});
  std::vector<RenderedHost> hosts;
  for (const auto& node : cluster.nodes) {
    if (!host.empty() && node.name != host) continue;
    auto files = render_host(cluster, node);
    if (!files) return std::unexpected(files.error());
    hosts.push_back({&node, std::move(*files)});
  }
  return hosts;
}

}  // namespace pgmahout::render
