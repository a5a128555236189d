#include "render/patroni_files.hpp"

#include <fmt/format.h>

#include "model/lower_case.hpp"
#include "model/quoted_name.hpp"
#include "model/server_certificate.hpp"
#include "render/quote.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"
#include "settings/derived.hpp"
#include "settings/timers.hpp"

namespace pgmahout::render {

namespace {

using nlohmann::json;

constexpr const char* kEtcdCertificateFile = "/etcd.pem";
constexpr const char* kServerScript = "/patroni_server";
constexpr const char* kControlScript = "/patroni_control";
constexpr const char* kBaseFile = "/patroni_base.conf";

// Patroni passes these on the server's command line, where they win over postgresql.conf.
json shared_parameters(const model::Cluster& cluster) {
  const auto& postgresql = cluster.postgresql;
  json parameters{{"max_connections", settings::max_connections(cluster)},
                  {"max_wal_senders", postgresql.max_wal_senders},
                  {"max_replication_slots", postgresql.max_replication_slots},
                  {"max_worker_processes", 8},
                  {"max_prepared_transactions", 0},
                  {"max_locks_per_transaction", 64},
                  {"track_commit_timestamp", "off"},
                  {"wal_keep_size", "128MB"},
                  {"wal_level", postgresql.logical_slots ? "logical" : "replica"}};
  if (cluster.has_outside_replicas())
    parameters["wal_keep_size"] = settings::wal_kept_for_replica(cluster);
  for (const auto& [name, value] : postgresql.settings)
    if (parameters.contains(model::lower_case(name))) parameters[model::lower_case(name)] = value;
  return parameters;
}

// Seconds that a crashed primary gets to restart before a failover.
int start_timeout(model::Restart restart) {
  if (restart == model::Restart::never) return 0;
  return restart == model::Restart::quickest ? 2 : 300;
}

json patroni_server(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  json replication{{"username", cluster.postgresql.replication_user}};
  if (const auto authorities = model::authorities_file(cluster, layout); !authorities.empty())
    replication.update({{"sslmode", "verify-full"}, {"sslrootcert", authorities}});
  return {{"listen", fmt::format("*:{}", cluster.postgresql.port)},
          {"connect_address", place(node.address, cluster.postgresql.port)},
          {"data_dir", cluster.postgresql.data_directory},
          {"bin_dir", layout.postgresql_bin},
          {"bin_name",
           {{"postgres", layout.etc + kServerScript}, {"pg_ctl", layout.etc + kControlScript}}},
          {"config_dir", layout.postgresql_conf},
          {"config_base_name", "patroni"},
          {"custom_conf", layout.postgresql_conf + kBaseFile},
          {"use_unix_socket", true},
          {"parameters", {{"unix_socket_directories", layout.postgresql_socket}}},
          {"authentication",
           {{"superuser", {{"username", model::kNodeRole}}}, {"replication", replication}}},
          // Patroni's own copy would lose the node's places for WAL and tablespaces.
          {"create_replica_methods", json::array({"pgmahout"})},
          {"pgmahout", {{"command", layout.libexec + "/guard copy"}, {"no_params", true}}},
          {"before_stop", layout.libexec + "/guard stopping"},
          {"pre_promote", layout.libexec + "/guard promotion"}};
}

json patroni_configuration(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const std::string authority = layout.tls + model::kMembersAuthorityFile;
  const std::string own = layout.tls + model::kMemberCertificateFile;
  const std::string api = place(node.address, cluster.patroni.port);
  json hosts = json::array();
  for (const auto& member : model::traits_of(cluster).arbiters)
    hosts.push_back(place(member.address, cluster.patroni.etcd_port));
  // A new primary has no standby yet, and must commit. pgmahout-heal turns this on later.
  json first = patroni_settings(cluster);
  first["synchronous_mode_strict"] = false;
  json configuration{{"scope", cluster.name},
                     {"namespace", kEtcdNamespace},
                     {"name", node.name},
                     {"log",
                      {{"format", "%(levelname)s: %(message)s"},
                       {"traceback_level", "DEBUG"},
                       {"deduplicate_heartbeat_logs", true}}},
                     {"restapi",
                      {{"listen", api},
                       {"connect_address", api},
                       {"certfile", own},
                       {"cafile", authority},
                       {"verify_client", "optional"}}},
                     {"ctl", {{"cacert", authority}, {"certfile", own}}},
                     {"etcd3",
                      {{"hosts", hosts},
                       {"protocol", "https"},
                       {"cacert", authority},
                       {"cert", own},
                       {"key", own}}},
                     {"bootstrap", {{"dcs", first}}},
                     {"watchdog", {{"mode", "off"}}},
                     {"postgresql", patroni_server(subject)}};
  // Without nosync the only copy of a commit could be on a node that is never promoted.
  if (!node.may_lead()) configuration["tags"] = {{"nofailover", true}, {"nosync", true}};
  if (!node.serves_reads()) configuration["tags"]["noloadbalance"] = true;
  return configuration;
}

// As they stand between the quotes of a parameter, each after a comma.
model::Result<std::string> other_confirmers(const Subject& subject) {
  std::string names;
  for (const auto& node : subject.cluster.servers())
    if (node.id != subject.node.id && subject.cluster.confirms(node))
      names += ", " + model::quoted_name(node.name);
  const auto value = quote_postgresql(names);
  return value ? quote_sh(value->substr(1, value->size() - 2)) : value;
}

model::Result<RenderedFile> control_script(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto names = other_confirmers(subject);
  if (!names) return std::unexpected(names.error());
  TemplateData data;
  data.set("file", layout.postgresql_conf + "/patroni.conf");
  data.set("names", *names);
  data.set("confirmations", std::to_string(cluster.replication.confirmations));
  data.set("pg_ctl", layout.postgresql_bin + "/pg_ctl");
  return RenderedFile{.destination = layout.etc + kControlScript,
                      .mode = "0755",
                      .content = fill("patroni_control", data)};
}

Files patroni_files(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto mounts = mounts_of_server(subject);
  const auto name = quote_postgresql(node.name);
  for (const auto* word : {&mounts, &name})
    if (!*word) return std::unexpected(word->error());
  const auto control = control_script(subject);
  if (!control) return std::unexpected(control.error());
  const std::string configuration = layout.etc + "/patroni.yml";
  TemplateData data;
  data.set("control", control->destination);
  data.set("mounts", *mounts);
  data.set("guard", layout.libexec + "/guard");
  data.set("steps_down", layout.postgresql_socket + "/" + model::kStepsDownNote);
  data.set("configuration", configuration);
  data.set("log",
           fmt::format("/var/log/postgresql/postgresql-{}-{}.log",
                       cluster.postgresql.version.major_number, cluster.postgresql.instance));
  data.set("name", layout.postgresql_service);
  data.set("postgres", layout.postgresql_bin + "/postgres");
  data.set("etcd", model::kEtcdService);
  data.set("node", *name);
  data.set("standby_names", layout.state + "/" + kStandbyNamesRecord);
  return std::vector<RenderedFile>{
      *control,
      {.destination = layout.etc + kServerScript,
       .mode = "0755",
       .content = fill("patroni_server", data)},
      {.destination = "/etc/systemd/system/" + layout.postgresql_service + ".service",
       .content = fill("patroni.service", data),
       .on_change = OnChange::daemon_reload},
      {.stage = Stage::postgresql,
       .destination = layout.postgresql_conf + kBaseFile,
       .owner = "postgres",
       .group = "postgres",
       .content = fill("patroni_base.conf", data),
       .on_change = OnChange::reload_postgresql},
      // JSON is valid YAML, and its quoting keeps every name a string.
      {.stage = Stage::postgresql,
       .destination = configuration,
       .content = fill("patroni.yml", {"configuration", patroni_configuration(subject).dump(2)}),
       .on_change = OnChange::reload_postgresql}};
}

void add_etcd_files(const Subject& subject, const std::string& certificate,
                    std::vector<RenderedFile>& files) {
  const auto& [cluster, node, layout] = subject;
  const std::string settings = layout.etc + "/etcd.env";
  const std::string hand_over = layout.etc + "/etcd_hand_over";
  TemplateData data;
  data.set("name", layout.arbiter_service);
  data.set("settings", settings);
  data.set("hand_over", hand_over);
  data.set("first_start", layout.etc + "/etcd_first_start.env");
  data.set("member", node.slot_name);
  data.set("clients", place(node.address, cluster.patroni.etcd_port));
  data.set("peers", place(node.address, cluster.patroni.etcd_peer_port));
  data.set("authority", layout.tls + model::kMembersAuthorityFile);
  data.set("certificate", layout.tls + kEtcdCertificateFile);
  for (RenderedFile file : std::initializer_list<RenderedFile>{
           {.destination = settings, .content = fill("etcd.env", data)},
           {.destination = hand_over, .mode = "0755", .content = fill("etcd_hand_over", data)},
           {.destination = "/etc/systemd/system/" + layout.arbiter_service + ".service",
            .content = fill("etcd.service", data)},
           {.destination = layout.tls + kEtcdCertificateFile,
            .group = "etcd",
            .mode = "0640",
            .content = certificate,
            .secret = true}}) {
    file.stage = Stage::etcd;
    file.on_change = OnChange::restart_etcd;
    files.push_back(std::move(file));
  }
}

}  // namespace

json patroni_settings(const model::Cluster& cluster) {
  const auto timers = settings::patroni_timers(cluster.failover_profile);
  const auto& replication = cluster.replication;
  const bool synchronous = replication.synchronous != model::Synchronous::off;
  return {
      {"ttl", timers.ttl},
      {"loop_wait", timers.loop_wait},
      {"retry_timeout", timers.retry_timeout},
      {"primary_start_timeout", start_timeout(cluster.restart)},
      {"failsafe_mode", true},

      // The default of 1 MiB would bar all standbys after a bulk load. The gate checks for loss.
      {"maximum_lag_on_failover", std::int64_t{1} << 40U},
      {"synchronous_mode", synchronous ? json("quorum") : json(false)},
      {"synchronous_mode_strict",
       synchronous && replication.standbys_lost == model::StandbysLost::block},
      {"synchronous_node_count", replication.confirmations},
      {"member_slots_ttl", "24h"},
      // Patroni would otherwise drop the slots of subscribers and other tools.
      {"ignore_slots", {{{"type", "logical"}}, {{"type", "physical"}}}},
      // pgmahout-heal does the rewind, because it saves the diverged WAL first.
      {"postgresql", {{"use_pg_rewind", false}, {"parameters", shared_parameters(cluster)}}}};
}

Files patroni(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const auto authority = model::seeded_authority(settings::derived_member_seed(cluster, nullptr));
  if (!authority) return std::unexpected(authority.error());
  // etcd compares a peer's source address with these names, and that may be the virtual IP.
  model::ServerNames names{.names = {node.address}};
  if (!cluster.vip.empty()) names.names.push_back(cluster.vip);
  const auto member =
      model::seeded_member(*authority, settings::derived_member_seed(cluster, &node), names);
  if (!member) return std::unexpected(member.error());
  auto files = node.has_server() ? patroni_files(subject) : Files{};
  if (!files) return files;
  const std::string certificate = member->certificate + member->key.reveal();
  files->push_back({.stage = Stage::etcd,
                    .destination = layout.tls + model::kMembersAuthorityFile,
                    .content = authority->certificate});
  files->push_back({.stage = Stage::etcd,
                    .destination = layout.tls + model::kMemberCertificateFile,
                    .group = "postgres",
                    .mode = "0640",
                    .content = certificate,
                    .secret = true});
  if (!layout.arbiter_service.empty()) add_etcd_files(subject, certificate, *files);
  return files;
}

}  // namespace pgmahout::render
