#include "model/description.hpp"

#include <algorithm>
#include <stdexcept>
#include <type_traits>

#include "model/json.hpp"
#include "model/migrations.hpp"
#include "model/names.hpp"
#include "model/private_value.hpp"

namespace pgmahout::model {

namespace {

using nlohmann::json;

// A description has the oldest format that can say it. A node refuses a format that it does not
// know: it would take a witness for a server, and promote a node that must never lead.
constexpr int kFirstFormat = 1;
constexpr int kFormatWithTags = 2;

int format_of(const Cluster& cluster) {
  const auto is_plain = [](const Node& node) { return node.may_lead() && node.serves_reads(); };
  return std::ranges::all_of(cluster.nodes, is_plain) ? kFirstFormat : kFormatWithTags;
}

// Each field is named once, for writing and for reading. `visit.optional` is for a field that a
// stored description may lack. It is left out if the third argument is false. It returns whether
// the field is there. A missing field keeps its value.

void stored_fields(HbaRule& rule, auto& visit) {
  visit("type", rule.type);
  visit("database", rule.database);
  visit("user", rule.user);
  visit("address", rule.address);
  visit("method", rule.method);
  visit("options", rule.options);
}

void stored_fields(DatabaseUser& user, auto& visit) {
  visit("name", user.name);
  visit("attributes", user.attributes);
  visit("groups", user.groups);
}

void stored_fields(Database& database, auto& visit) {
  visit("name", database.name);
  visit("owner", database.owner);
}

void stored_fields(Extension& extension, auto& visit) {
  visit("name", extension.name);
  visit("database", extension.database);
}

void stored_fields(Replication& replication, auto& visit) {
  visit("synchronous", replication.synchronous);
  visit("confirmations", replication.confirmations);
  visit("durability", replication.durability);
  visit("standbys_lost", replication.standbys_lost);
}

void stored_fields(GuardTimers& timers, auto& visit) {
  visit("fence_after_ms", timers.fence_after_ms);
  visit("stop_bound_ms", timers.stop_bound_ms);
  visit("promotion_wait_ms", timers.promotion_wait_ms);
  visit.optional("disk_timeout_ms", timers.disk_timeout_ms, timers.disk_timeout_ms > 0);
  visit.optional("brake_ms", timers.brake_ms, timers.brake_ms > 0);
}

void stored_fields(Postgresql& postgresql, auto& visit) {
  visit("version", postgresql.version);
  visit("port", postgresql.port);
  visit("data_directory", postgresql.data_directory);
  visit("archive_directory", postgresql.archive_directory);
  visit("superuser", postgresql.superuser);
  visit("replication_user", postgresql.replication_user);
  visit("max_connections", postgresql.max_connections);
  visit("max_wal_senders", postgresql.max_wal_senders);
  visit("max_replication_slots", postgresql.max_replication_slots);
  visit("max_slot_wal_keep_size", postgresql.max_slot_wal_keep_size);
  visit("settings", postgresql.settings);
  visit("hba_rules", postgresql.hba_rules);
  visit("users", postgresql.users);
  visit("databases", postgresql.databases);
  visit("extensions", postgresql.extensions);
  visit.optional("wal_directory", postgresql.wal_directory, !postgresql.wal_directory.empty());
  visit.optional("archive_size", postgresql.archive_size);
  visit.optional("archive_timeout", postgresql.archive_timeout, postgresql.archive_timeout > 0);
  visit.optional("superuser_from_network", postgresql.superuser_from_network);
  visit.optional("instance", postgresql.instance, postgresql.instance != "main");
  visit.optional("logical_slots", postgresql.logical_slots, postgresql.logical_slots);
}

void stored_fields(Pgpool& pgpool, auto& visit) {
  visit("version", pgpool.version);
  visit("port", pgpool.port);
  visit("pcp_port", pgpool.pcp_port);
  visit("watchdog_port", pgpool.watchdog_port);
  visit("heartbeat_port", pgpool.heartbeat_port);
  visit("user", pgpool.user);
  visit("num_init_children", pgpool.num_init_children);
  visit("max_pool", pgpool.max_pool);
  visit("settings", pgpool.settings);
  visit("hba_rules", pgpool.hba_rules);
  visit.optional("networks", pgpool.networks, !pgpool.networks.empty());
  visit.optional("for_nodes_only", pgpool.is_for_nodes_only, pgpool.is_for_nodes_only);
}

void stored_fields(Proxy& proxy, auto& visit) {
  visit("write_port", proxy.write_port);
  visit("read_port", proxy.read_port);
  visit("handover_port", proxy.handover_port);
  visit.optional("read_handover_port", proxy.read_handover_port,
                 proxy.read_handover_port != Proxy{}.read_handover_port);
  visit("statistics_port", proxy.statistics_port);
  visit("health_port", proxy.health_port);
  visit("most_behind", proxy.most_behind);
  visit("networks", proxy.networks);
}

void stored_fields(Pooler& pooler, auto& visit) {
  visit("port", pooler.port);
  visit("pool_size", pooler.pool_size);
  visit.optional("shares_sessions", pooler.shares_sessions, pooler.shares_sessions);
  visit.optional("version", pooler.version);
  pooler.admits_all = !visit.optional("users", pooler.users, !pooler.admits_all);
}

void stored_fields(Entrance& entrance, auto& visit) {
  visit("address", entrance.address);
  visit("hook", entrance.hook);
  visit("follows_primary", entrance.follows_primary);
  visit.optional("left_to_pgpool", entrance.left_to_pgpool, entrance.left_to_pgpool);
}

void stored_fields(Patroni& patroni, auto& visit) {
  visit("api_port", patroni.port);
  visit("etcd_port", patroni.etcd_port);
  visit("etcd_peer_port", patroni.etcd_peer_port);
}

void stored_fields(Backup& backup, auto& visit) {
  visit("target", backup.target);
  visit.optional("node", backup.node, !backup.node.empty());
  visit("full", backup.full);
  visit("difference", backup.difference);
  visit("keep_days", backup.keep_days);
  visit("processes", backup.processes);
  visit.optional("trial", backup.test_restore);
  visit.optional("test_directory", backup.test_directory, !backup.test_directory.empty());
  visit.optional("test_mb_per_second", backup.test_mb_per_second, backup.test_mb_per_second > 0);
}

void stored_fields(SecondRepository& repository, auto& visit) {
  visit("target", repository.target);
  visit("keep_days", repository.keep_days);
}

void stored_fields(OtherSite& site, auto& visit) {
  visit("addresses", site.addresses);
  visit("begins_as_follower", site.begins_as_follower);
  visit("foreign", site.is_foreign);
  visit.optional("verified", site.is_verified, site.is_verified);
}

void stored_fields(Monitoring& monitoring, auto& visit) {
  visit("kind", monitoring.kind);
  visit("network", monitoring.network);
  visit("user", monitoring.user);
  visit.optional("node_exporter_port", monitoring.node_exporter_port);
  visit.optional("postgres_exporter_port", monitoring.postgres_exporter_port);
  visit.optional("has_receivers", monitoring.has_receivers, monitoring.has_receivers);
  const bool has_prometheus = monitoring.has_prometheus();
  visit.optional("prometheus_port", monitoring.prometheus_port, has_prometheus);
  visit.optional("alertmanager_port", monitoring.alertmanager_port, has_prometheus);
  visit.optional("alertmanager_peer_port", monitoring.alertmanager_peer_port, has_prometheus);
}

// controller_port is omitted when it equals ssh_port.
bool has_other_way_in(const model::Node& node) {
  constexpr std::uint16_t kUsual = 22;
  const auto port = node.controller_port == 0 ? kUsual : node.controller_port;
  return port != node.ssh_port;
}

void stored_fields(Node& node, auto& visit) {
  visit("name", node.name);
  visit("id", node.id);
  visit("address", node.address);
  visit("initial_primary", node.initial_primary);
  visit("slot_name", node.slot_name);
  visit("backend_weight", node.backend_weight);
  visit("watchdog_priority", node.watchdog_priority);
  visit("ssh_host", node.ssh_host);
  visit("ssh_port", node.ssh_port);
  visit("ssh_user", node.ssh_user);
  visit("ssh_private_key_file", node.ssh_private_key_file);
  visit("os_family", node.os_family);
  visit("os_version", node.os_version);
  visit("memory_mb", node.memory_mb);
  visit.optional("disk_mb", node.disk_mb, node.disk_mb > 0);
  visit("interface", node.interface);
  visit("ssh_host_keys", node.ssh_host_keys);
  visit.optional("witness", node.witness, node.witness);
  visit.optional("never_promote", node.never_promote, node.never_promote);
  visit.optional("no_reads", node.no_reads, node.no_reads);
  visit.optional("delay_seconds", node.delay_seconds, node.is_delayed());
  if (!visit.optional("controller_port", node.controller_port, has_other_way_in(node)))
    node.controller_port = node.ssh_port;
}

void stored_fields(Cluster& cluster, auto& visit) {
  visit("name", cluster.name);
  visit("vip", cluster.vip);
  visit("network", cluster.network);
  visit("network_prefix", cluster.network_prefix);
  visit("vip_interface", cluster.vip_interface);
  visit("failover_profile", cluster.failover_profile);
  visit("repository", cluster.repository);
  visit("firewall", cluster.firewall);
  visit("known_hosts_file", cluster.known_hosts_file);
  visit("replication", cluster.replication);
  visit("rejoin", cluster.rejoin);
  visit.optional("rewind_filter", cluster.has_rewind_filter, !cluster.has_rewind_filter);
  visit("guard_timers", cluster.guard_timers);
  visit("postgresql", cluster.postgresql);
  visit("nodes", cluster.nodes);
  visit("restart", cluster.restart);
  visit("stack", cluster.stack);
  visit("pgpool", cluster.pgpool);
  visit.optional("patroni", cluster.patroni, cluster.stack == Stack::patroni);
  visit("tls", cluster.tls.mode);
  visit.optional("slowness", cluster.slowness, cluster.slowness > 1);
  visit.optional("adopt", cluster.adopt, !cluster.adopt.empty());
  cluster.proxy.wanted = visit.optional("proxy", cluster.proxy, cluster.proxy.wanted);
  cluster.pooler.wanted = visit.optional("pooler", cluster.pooler, cluster.pooler.wanted);
  if (cluster.proxy.wanted) visit("entrance", cluster.entrance);
  visit.optional("other_networks", cluster.other_networks, !cluster.other_networks.empty());
  visit.optional("kubernetes_networks", cluster.kubernetes.networks,
                 !cluster.kubernetes.networks.empty());
  visit.optional("other_site", cluster.other_site, cluster.other_site.exists());
  visit.optional("backup", cluster.backup, cluster.backup.wanted());
  visit.optional("second_repository", cluster.second_repository,
                 !cluster.second_repository.target.empty());
  visit.optional("monitoring", cluster.monitoring, cluster.monitoring.wanted());
  visit.optional("accepts_backups_on_nodes", cluster.backup.may_stay_on_nodes,
                 cluster.backup.may_stay_on_nodes);
  visit.optional("accepts_no_alerts", cluster.monitoring.may_reach_nobody,
                 cluster.monitoring.may_reach_nobody);
}

class FieldWriter {
 public:
  void operator()(const char* name, auto& value) { object_[name] = written(value); }

  bool optional(const char* name, auto& value, bool is_written = true) {
    if (is_written) (*this)(name, value);
    return is_written;
  }

  template <typename Value>
  [[nodiscard]] static json written(Value& value) {
    if constexpr (std::is_enum_v<Value>) {
      return name_of(value);
    } else if constexpr (std::is_same_v<Value, Version> || std::is_same_v<Value, Schedule>) {
      return to_string(value);
    } else if constexpr (requires { value.emplace_back(); }) {
      json list = json::array();
      for (auto& each : value) list.push_back(written(each));
      return list;
    } else if constexpr (std::is_aggregate_v<Value>) {
      FieldWriter writer;
      stored_fields(value, writer);
      return writer.object_;
    } else {
      return value;
    }
  }

 private:
  json object_ = json::object();
};

// Throws at the first field that is missing or wrong.
class FieldReader {
 public:
  explicit FieldReader(const json& object) : object_(object) {}

  template <typename Value>
  void operator()(const char* name, Value& value) const {
    if constexpr (std::is_integral_v<Value> && !std::is_same_v<Value, bool>)
      value = number<Value>(object_, name);
    else
      read(object_.at(name), value);
  }

  bool optional(const char* name, auto& value, bool /*is_written*/ = true) const {
    const auto found = object_.find(name);
    if (found == object_.end() || found->is_null()) return false;
    (*this)(name, value);
    return true;
  }

 private:
  static void read(const json& stored, Version& version) {
    const auto parsed = parse_version(stored);
    if (!parsed) throw std::out_of_range(parsed.error().what);
    version = *parsed;
  }

  static void read(const json& stored, Schedule& schedule) {
    const auto parsed = parse_schedule(stored.get<std::string>());
    if (!parsed) throw std::out_of_range("a backup schedule is invalid");
    schedule = *parsed;
  }

  static void read(const json& stored, std::vector<std::string>& texts) { stored.get_to(texts); }

  template <typename Value>
  static void read(const json& stored, Value& value) {
    if constexpr (std::is_enum_v<Value>) {
      value = value_of<Value>(stored);
    } else if constexpr (requires { value.emplace_back(); }) {
      for (const auto& each : stored) read(each, value.emplace_back());
    } else if constexpr (std::is_aggregate_v<Value>) {
      const FieldReader reader(stored);
      stored_fields(value, reader);
    } else {
      stored.get_to(value);
    }
  }

  const json& object_;
};

// User-defined values may contain keys. No tool on a node reads the masked ones.
void mask(Parameters& settings, std::vector<HbaRule>& rules) {
  for (auto& [name, value] : settings) value = std::string(shown_value(name, value));
  for (auto& rule : rules) rule.options = std::string(shown_options(rule.options));
}

Cluster cluster_from_json(const json& object) {
  if (const int format = number<int>(object, "format");
      format < kFirstFormat || format > kFormatWithTags)
    throw std::out_of_range("its format is of another version of pgmahout");
  Cluster cluster;
  const json current = migrated_description(object);
  const FieldReader reader(current);
  stored_fields(cluster, reader);
  std::ranges::sort(cluster.nodes, {}, &Node::id);
  return cluster;
}

model::Error invalid(const std::string& why) {
  return {.kind = model::ErrorKind::invalid,
          .what = "invalid cluster description: " + why,
          .hint = "run site.yml again to rewrite it"};
}

}  // namespace

json to_json(const model::Cluster& cluster) {
  Cluster shown = cluster;
  mask(shown.postgresql.settings, shown.postgresql.hba_rules);
  mask(shown.pgpool.settings, shown.pgpool.hba_rules);
  json object = FieldWriter::written(shown);
  object["format"] = format_of(cluster);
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
