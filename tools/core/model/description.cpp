#include "model/description.hpp"

#include <algorithm>
#include <stdexcept>

#include "model/json.hpp"
#include "model/names.hpp"
#include "model/private_value.hpp"

namespace pgmahout::model {

namespace {

using nlohmann::json;

// Increment with every change that an older node could not read.
constexpr int kFormat = 1;

json rules_to_json(const std::vector<model::HbaRule>& rules) {
  json list = json::array();
  for (const auto& rule : rules)
    list.push_back({{"type", rule.type},
                    {"database", rule.database},
                    {"user", rule.user},
                    {"address", rule.address},
                    {"method", rule.method},
                    {"options", shown_options(rule.options)}});
  return list;
}

// User-defined values may contain keys. No tool on a node reads the masked ones.
json settings_to_json(const model::Parameters& settings) {
  json object = json::object();
  for (const auto& [name, value] : settings) object[name] = shown_value(name, value);
  return object;
}

json users_to_json(const std::vector<model::DatabaseUser>& users) {
  json list = json::array();
  for (const auto& user : users)
    list.push_back({{"name", user.name}, {"attributes", user.attributes}, {"groups", user.groups}});
  return list;
}

json replication_to_json(const model::Replication& replication) {
  return {{"synchronous", name_of(replication.synchronous)},
          {"confirmations", replication.confirmations},
          {"durability", name_of(replication.durability)},
          {"standbys_lost", name_of(replication.standbys_lost)}};
}

json guard_timers_to_json(const model::GuardTimers& timers) {
  json object{{"fence_after_ms", timers.fence_after_ms},
              {"stop_bound_ms", timers.stop_bound_ms},
              {"promotion_wait_ms", timers.promotion_wait_ms}};
  if (timers.disk_timeout_ms > 0) object["disk_timeout_ms"] = timers.disk_timeout_ms;
  return object;
}

json postgresql_to_json(const model::Postgresql& postgresql) {
  json object{{"version", to_string(postgresql.version)},
              {"port", postgresql.port},
              {"data_directory", postgresql.data_directory},
              {"archive_directory", postgresql.archive_directory},
              {"archive_size", postgresql.archive_size},
              {"superuser", postgresql.superuser},
              {"replication_user", postgresql.replication_user},
              {"max_connections", postgresql.max_connections},
              {"max_wal_senders", postgresql.max_wal_senders},
              {"max_replication_slots", postgresql.max_replication_slots},
              {"max_slot_wal_keep_size", postgresql.max_slot_wal_keep_size},
              {"settings", settings_to_json(postgresql.settings)},
              {"hba_rules", rules_to_json(postgresql.hba_rules)},
              {"users", users_to_json(postgresql.users)},
              {"databases", json::array()},
              {"extensions", json::array()}};
  if (postgresql.archive_timeout > 0) object["archive_timeout"] = postgresql.archive_timeout;
  // Omitted for the default, the only instance that older tools know.
  if (postgresql.instance != "main") object["instance"] = postgresql.instance;
  for (const auto& database : postgresql.databases)
    object["databases"].push_back({{"name", database.name}, {"owner", database.owner}});
  for (const auto& extension : postgresql.extensions)
    object["extensions"].push_back({{"name", extension.name}, {"database", extension.database}});
  return object;
}

json pgpool_to_json(const model::Pgpool& pgpool) {
  return {{"version", to_string(pgpool.version)},
          {"port", pgpool.port},
          {"pcp_port", pgpool.pcp_port},
          {"watchdog_port", pgpool.watchdog_port},
          {"heartbeat_port", pgpool.heartbeat_port},
          {"user", pgpool.user},
          {"num_init_children", pgpool.num_init_children},
          {"max_pool", pgpool.max_pool},
          {"settings", settings_to_json(pgpool.settings)},
          {"hba_rules", rules_to_json(pgpool.hba_rules)}};
}

json proxy_to_json(const model::Proxy& proxy) {
  return {{"write_port", proxy.write_port},
          {"read_port", proxy.read_port},
          {"handover_port", proxy.handover_port},
          {"statistics_port", proxy.statistics_port},
          {"health_port", proxy.health_port},
          {"most_behind", proxy.most_behind},
          {"networks", proxy.networks}};
}

json patroni_to_json(const model::Patroni& patroni) {
  return {{"api_port", patroni.port},
          {"etcd_port", patroni.etcd_port},
          {"etcd_peer_port", patroni.etcd_peer_port}};
}

json backup_to_json(const model::Backup& backup) {
  return {{"target", backup.target},
          {"full", to_string(backup.full)},
          {"difference", to_string(backup.difference)},
          {"trial", to_string(backup.trial)},
          {"keep_days", backup.keep_days},
          {"processes", backup.processes}};
}

// Only the ports in use.
json monitoring_to_json(const model::Monitoring& monitoring) {
  json object{{"kind", name_of(monitoring.kind)},
              {"network", monitoring.network},
              {"user", monitoring.user},
              {"node_exporter_port", monitoring.node_exporter_port},
              {"postgres_exporter_port", monitoring.postgres_exporter_port}};
  if (!monitoring.has_prometheus()) return object;
  object["prometheus_port"] = monitoring.prometheus_port;
  object["alertmanager_port"] = monitoring.alertmanager_port;
  object["alertmanager_peer_port"] = monitoring.alertmanager_peer_port;
  return object;
}

// controller_port is omitted when it equals ssh_port, the only port that older tools know.
bool has_other_way_in(const model::Node& node) {
  constexpr std::uint16_t kUsual = 22;
  const auto port = node.controller_port == 0 ? kUsual : node.controller_port;
  return port != node.ssh_port;
}

json node_to_json(const model::Node& node) {
  json object{{"name", node.name},
              {"id", node.id},
              {"address", node.address},
              {"initial_primary", node.initial_primary},
              {"slot_name", node.slot_name},
              {"backend_weight", node.backend_weight},
              {"watchdog_priority", node.watchdog_priority},
              {"ssh_host", node.ssh_host},
              {"ssh_port", node.ssh_port},
              {"ssh_user", node.ssh_user},
              {"ssh_private_key_file", node.ssh_private_key_file},
              {"os_family", name_of(node.os_family)},
              {"os_version", node.os_version},
              {"memory_mb", node.memory_mb},
              {"interface", node.interface},
              {"ssh_host_keys", node.ssh_host_keys}};
  if (has_other_way_in(node)) object["controller_port"] = node.controller_port;
  return object;
}

std::vector<model::HbaRule> rules_from_json(const json& list) {
  std::vector<model::HbaRule> rules;
  for (const auto& rule : list)
    rules.push_back({.type = rule.at("type"),
                     .database = rule.at("database"),
                     .user = rule.at("user"),
                     .address = rule.at("address"),
                     .method = rule.at("method"),
                     .options = rule.at("options")});
  return rules;
}

model::Version version(const json& object) {
  auto parsed = model::parse_version(object.at("version"));
  if (!parsed) throw std::out_of_range(parsed.error().what);
  return *parsed;
}

model::Replication replication_from_json(const json& object) {
  return {.synchronous = value_of<model::Synchronous>(object.at("synchronous")),
          .confirmations = number<int>(object, "confirmations"),
          .durability = value_of<model::Durability>(object.at("durability")),
          .standbys_lost = value_of<model::StandbysLost>(object.at("standbys_lost"))};
}

model::GuardTimers guard_timers_from_json(const json& object) {
  return {.fence_after_ms = number<int>(object, "fence_after_ms"),
          .stop_bound_ms = number<int>(object, "stop_bound_ms"),
          .promotion_wait_ms = number<int>(object, "promotion_wait_ms"),
          .disk_timeout_ms =
              object.contains("disk_timeout_ms") ? number<int>(object, "disk_timeout_ms") : 0};
}

void add_contents(const json& object, model::Postgresql& postgresql) {
  for (const auto& user : object.at("users"))
    postgresql.users.push_back({.name = user.at("name"),
                                .attributes = user.at("attributes"),
                                .groups = user.at("groups")});
  for (const auto& database : object.at("databases"))
    postgresql.databases.push_back({.name = database.at("name"), .owner = database.at("owner")});
  for (const auto& extension : object.at("extensions"))
    postgresql.extensions.push_back(
        {.name = extension.at("name"), .database = extension.at("database")});
}

model::Postgresql postgresql_from_json(const json& object) {
  model::Postgresql postgresql{
      .version = version(object),
      .instance = object.value("instance", "main"),
      .port = number<std::uint16_t>(object, "port"),
      .data_directory = object.at("data_directory"),
      .archive_directory = object.at("archive_directory"),
      .archive_timeout = object.value("archive_timeout", 0),
      .archive_size = object.value("archive_size", "-1"),
      .superuser = object.at("superuser"),
      .replication_user = object.at("replication_user"),
      .max_connections = number<int>(object, "max_connections"),
      .max_wal_senders = number<int>(object, "max_wal_senders"),
      .max_replication_slots = number<int>(object, "max_replication_slots"),
      .max_slot_wal_keep_size = object.at("max_slot_wal_keep_size"),
      .settings = object.at("settings"),
      .hba_rules = rules_from_json(object.at("hba_rules"))};
  add_contents(object, postgresql);
  return postgresql;
}

model::Pgpool pgpool_from_json(const json& object) {
  return {.version = version(object),
          .port = number<std::uint16_t>(object, "port"),
          .pcp_port = number<std::uint16_t>(object, "pcp_port"),
          .watchdog_port = number<std::uint16_t>(object, "watchdog_port"),
          .heartbeat_port = number<std::uint16_t>(object, "heartbeat_port"),
          .user = object.at("user"),
          .num_init_children = number<int>(object, "num_init_children"),
          .max_pool = number<int>(object, "max_pool"),
          .settings = object.at("settings"),
          .hba_rules = rules_from_json(object.at("hba_rules"))};
}

// Absent: HAProxy is off, or the description predates this key.
model::Proxy proxy_from_json(const json& object) {
  if (object.is_null()) return {};
  return {.wanted = true,
          .write_port = number<std::uint16_t>(object, "write_port"),
          .read_port = number<std::uint16_t>(object, "read_port"),
          .handover_port = number<std::uint16_t>(object, "handover_port"),
          .statistics_port = number<std::uint16_t>(object, "statistics_port"),
          .health_port = number<std::uint16_t>(object, "health_port"),
          .most_behind = object.at("most_behind"),
          .networks = object.at("networks")};
}

model::Patroni patroni_from_json(const json& object) {
  if (object.is_null()) return {};
  return {.port = number<std::uint16_t>(object, "api_port"),
          .etcd_port = number<std::uint16_t>(object, "etcd_port"),
          .etcd_peer_port = number<std::uint16_t>(object, "etcd_peer_port")};
}

// Absent: monitoring is off, or the description predates this key.
model::Monitoring monitoring_from_json(const json& object) {
  if (object.is_null()) return {};
  const auto port = [&](const char* name, std::uint16_t usual) {
    return object.contains(name) ? number<std::uint16_t>(object, name) : usual;
  };
  const model::Monitoring usual;
  return {.kind = value_of<model::Monitors>(object.at("kind")),
          .network = object.at("network"),
          .user = object.at("user"),
          .node_exporter_port = port("node_exporter_port", usual.node_exporter_port),
          .postgres_exporter_port = port("postgres_exporter_port", usual.postgres_exporter_port),
          .prometheus_port = port("prometheus_port", usual.prometheus_port),
          .alertmanager_port = port("alertmanager_port", usual.alertmanager_port),
          .alertmanager_peer_port = port("alertmanager_peer_port", usual.alertmanager_peer_port)};
}

model::Schedule schedule(const json& text) {
  const auto parsed = model::parse_schedule(text.get<std::string>());
  if (!parsed) throw std::out_of_range("a backup schedule is invalid");
  return *parsed;
}

// Absent: backups are off, or the description predates this key.
model::Backup backup_from_json(const json& object) {
  if (object.is_null()) return {};
  return {.target = object.at("target"),
          .full = schedule(object.at("full")),
          .difference = schedule(object.at("difference")),
          .trial = schedule(object.value("trial", "never")),
          .keep_days = number<int>(object, "keep_days"),
          .processes = number<int>(object, "processes")};
}

model::Node node_from_json(const json& object) {
  return {.name = object.at("name"),
          .id = number<int>(object, "id"),
          .address = object.at("address"),
          .initial_primary = object.at("initial_primary"),
          .slot_name = object.at("slot_name"),
          .backend_weight = object.at("backend_weight"),
          .watchdog_priority = number<int>(object, "watchdog_priority"),
          .ssh_host = object.at("ssh_host"),
          .ssh_port = number<std::uint16_t>(object, "ssh_port"),
          .controller_port = object.contains("controller_port")
                                 ? number<std::uint16_t>(object, "controller_port")
                                 : number<std::uint16_t>(object, "ssh_port"),
          .ssh_user = object.at("ssh_user"),
          .ssh_private_key_file = object.at("ssh_private_key_file"),
          .os_family = value_of<model::OsFamily>(object.at("os_family")),
          .os_version = object.at("os_version"),
          .memory_mb = number<std::int64_t>(object, "memory_mb"),
          .interface = object.at("interface"),
          .ssh_host_keys = object.at("ssh_host_keys")};
}

// Version 0.1.0 writes only "restart_first", and its tools still read that key during an upgrade.
model::Restart restart_from_json(const json& object) {
  const auto restart = object.find("restart");
  if (restart != object.end()) return value_of<model::Restart>(*restart);
  return object.at("restart_first") ? model::Restart::first : model::Restart::never;
}

model::Cluster cluster_from_json(const json& object) {
  if (number<int>(object, "format") != kFormat)
    throw std::out_of_range("its format is of another version of pgmahout");
  model::Cluster cluster{
      .name = object.at("name"),
      .vip = object.at("vip"),
      .network = object.at("network"),
      .network_prefix = number<int>(object, "network_prefix"),
      .vip_interface = object.at("vip_interface"),
      .failover_profile = value_of<model::FailoverProfile>(object.at("failover_profile")),
      .repository = value_of<model::Repository>(object.at("repository")),
      .firewall = object.at("firewall"),
      .known_hosts_file = object.at("known_hosts_file"),
      .adopt = object.value("adopt", ""),
      .replication = replication_from_json(object.at("replication")),
      .restart = restart_from_json(object),
      .rejoin = value_of<model::Rejoin>(object.at("rejoin")),
      .guard_timers = guard_timers_from_json(object.at("guard_timers")),
      .tls = {.mode = value_of<model::TlsMode>(object.value("tls", "off"))},
      .postgresql = postgresql_from_json(object.at("postgresql")),
      .stack = object.contains("patroni") ? model::Stack::patroni : model::Stack::pgpool,
      .pgpool = pgpool_from_json(object.at("pgpool")),
      .patroni = patroni_from_json(object.value("patroni", json())),
      .proxy = proxy_from_json(object.value("proxy", json())),
      .monitoring = monitoring_from_json(object.value("monitoring", json())),
      .backup = backup_from_json(object.value("backup", json()))};
  for (const auto& node : object.at("nodes")) cluster.nodes.push_back(node_from_json(node));
  std::ranges::sort(cluster.nodes, {}, &model::Node::id);
  return cluster;
}

model::Error invalid(const std::string& why) {
  return {.kind = model::ErrorKind::invalid,
          .what = "invalid cluster description: " + why,
          .hint = "run site.yml again to rewrite it"};
}

}  // namespace

json to_json(const model::Cluster& cluster) {
  json object{{"format", kFormat},
              {"name", cluster.name},
              {"vip", cluster.vip},
              {"network", cluster.network},
              {"network_prefix", cluster.network_prefix},
              {"vip_interface", cluster.vip_interface},
              {"failover_profile", name_of(cluster.failover_profile)},
              {"repository", name_of(cluster.repository)},
              {"firewall", cluster.firewall},
              {"known_hosts_file", cluster.known_hosts_file},
              {"replication", replication_to_json(cluster.replication)},
              {"restart", name_of(cluster.restart)},
              {"restart_first", cluster.restart != model::Restart::never},
              {"rejoin", name_of(cluster.rejoin)},
              {"guard_timers", guard_timers_to_json(cluster.guard_timers)},
              {"tls", name_of(cluster.tls.mode)},
              {"postgresql", postgresql_to_json(cluster.postgresql)},
              {"pgpool", pgpool_to_json(cluster.pgpool)},
              {"nodes", json::array()}};
  for (const auto& node : cluster.nodes) object["nodes"].push_back(node_to_json(node));
  if (!cluster.adopt.empty()) object["adopt"] = cluster.adopt;
  if (cluster.stack == model::Stack::patroni) object["patroni"] = patroni_to_json(cluster.patroni);
  if (cluster.backup.wanted()) object["backup"] = backup_to_json(cluster.backup);
  if (cluster.proxy.wanted) object["proxy"] = proxy_to_json(cluster.proxy);
  if (cluster.monitoring.wanted()) object["monitoring"] = monitoring_to_json(cluster.monitoring);
  return object;
}

model::Result<model::Cluster> from_json(const json& object) {
  try {
    return cluster_from_json(object);
  } catch (const json::exception& error) {
    return std::unexpected(invalid(error.what()));
  } catch (const std::out_of_range& error) {
    return std::unexpected(invalid(error.what()));
  }
}

}  // namespace pgmahout::model
