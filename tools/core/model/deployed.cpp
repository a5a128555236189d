#include "model/deployed.hpp"

#include <optional>
#include <set>
#include <type_traits>

#include "model/names.hpp"
#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

void for_each_deployed(auto& cluster, const auto& visit) {
  visit("pgmahout_cluster_name", cluster.name);
  visit("pgmahout_stack", cluster.stack);
  visit("pgmahout_vip", cluster.vip);
  visit("pgmahout_failover_profile", cluster.failover_profile);
  visit("pgmahout_synchronous", cluster.replication.synchronous);
  visit("pgmahout_synchronous_confirmations", cluster.replication.confirmations);
  visit("pgmahout_durability", cluster.replication.durability);
  visit("pgmahout_standbys_lost", cluster.replication.standbys_lost);
  visit("pgmahout_postgresql_version", cluster.postgresql.version.major_number);
  visit("pgmahout_postgresql_port", cluster.postgresql.port);
  visit("pgmahout_postgresql_data_directory", cluster.postgresql.data_directory);
  visit("pgmahout_pgpool_port", cluster.pgpool.port);
  visit("pgmahout_backup_target", cluster.backup.target);
  visit("backup_node", cluster.backup.node);
  visit("second_backup_target", cluster.second_repository.target);
  visit("monitoring", cluster.monitoring.kind);
  visit("has_alert_receivers", cluster.monitoring.has_receivers);
  visit("pgmahout_haproxy", cluster.proxy.wanted);
  if (!cluster.proxy.wanted) return;  // its ports are not deployed then
  visit("pgmahout_write_port", cluster.proxy.write_port);
  visit("pgmahout_read_port", cluster.proxy.read_port);
  visit("pgmahout_entry_address", cluster.entrance.address);
  visit("pgmahout_vip_follows_primary", cluster.entrance.follows_primary);
  visit("pgmahout_pgbouncer", cluster.pooler.wanted);
  if (cluster.pooler.wanted) visit("pgmahout_pgbouncer_port", cluster.pooler.port);
}

template <typename Value>
std::string setting_text(const Value& value) {
  if constexpr (std::is_enum_v<Value>)
    return std::string(name_of(value));
  else if constexpr (std::is_same_v<Value, bool>)
    return value ? "true" : "false";
  else if constexpr (std::is_integral_v<Value>)
    return std::to_string(value);
  else
    return value;
}

// A newer node may report an enumerator unknown to this release. The value is kept then.
template <typename Value>
void read_setting(const std::string& text, Value& value) {
  if constexpr (std::is_enum_v<Value>) {
    if (std::ranges::contains(kNames<Value>, text)) value = value_of<Value>(text);
  } else if constexpr (std::is_same_v<Value, bool>) {
    value = text == "true";
  } else if constexpr (std::is_integral_v<Value>) {
    value = leading_number<Value>(text).value_or(value);
  } else {
    value = text;
  }
}

std::optional<std::string> agreed_value(const Reports& reports, const std::string& key) {
  std::set<std::string> values;
  for (const auto& report : reports.nodes)
    if (report && report->settings.contains(key)) values.insert(report->settings.at(key));
  return values.size() == 1 ? std::optional(*values.begin()) : std::nullopt;
}

}  // namespace

std::map<std::string, std::string> deployed_settings(const Cluster& cluster) {
  std::map<std::string, std::string> settings;
  for_each_deployed(
      cluster, [&](const char* key, const auto& value) { settings[key] = setting_text(value); });
  return settings;
}

std::vector<std::string> take_deployed_settings(Cluster& cluster, const Reports& reports) {
  std::vector<std::string> replaced;
  const std::string named = setting_text(cluster.postgresql.version.major_number);
  const std::string running = agreed_value(reports, "pgmahout_postgresql_version").value_or(named);
  if (running != named && !cluster.guessed.contains("pgmahout_postgresql_version"))
    replaced.push_back("the nodes run PostgreSQL " + running + ", and the inventory names " +
                       named + "; site.yml refuses to run until they agree");
  for_each_deployed(cluster, [&](const std::string& key, auto& value) {
    const std::string written = setting_text(value);
    const auto deployed = agreed_value(reports, key);
    if (!deployed || *deployed == written) return;
    read_setting(*deployed, value);
    const bool goes_with_version =
        running != named && (key.ends_with("_version") || key.ends_with("_directory"));
    if (setting_text(value) != written && !goes_with_version && key.starts_with("pgmahout_") &&
        !cluster.guessed.contains(key))
      replaced.push_back(key + " is \"" + *deployed + "\" on the nodes; the inventory's \"" +
                         written + "\" takes effect with the next run of site.yml");
  });
  return replaced;
}

}  // namespace pgmahout::model
