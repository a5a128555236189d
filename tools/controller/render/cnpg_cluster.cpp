#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "controller/render/cnpg_subject.hpp"
#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "model/private_value.hpp"
#include "render/memory.hpp"
#include "render/parameters.hpp"
#include "render/pg_hba.hpp"
#include "render/postgresql_parameters.hpp"
#include "render/subject.hpp"
#include "settings/derived.hpp"
#include "settings/disk_limits.hpp"
#include "settings/parameter_value.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::render::cnpg {

namespace {

constexpr const char* kOriginName = "pgmahout";
constexpr const char* kLibraries = "shared_preload_libraries";

std::string image_of(const Subject& subject) {
  const auto& [cluster, origin] = subject;
  if (!cluster.kubernetes.image.empty()) return cluster.kubernetes.image;
  return fmt::format(
      "ghcr.io/cloudnative-pg/postgresql:{}-standard-{}",
      origin ? origin->source.version : std::to_string(cluster.postgresql.version.major_number),
      origin ? origin->source.release : "trixie");
}

Section own_parameters(const model::Cluster& cluster) {
  const int connections = settings::max_connections(cluster);
  const auto sizes = memory_settings(cluster.kubernetes.memory_mb, connections);
  const auto in_mb = [](std::int64_t size) { return fmt::format("{}MB", size); };
  return {.parameters = {{"max_connections", std::to_string(connections)},
                         {"max_wal_senders", std::to_string(cluster.postgresql.max_wal_senders)},
                         {"max_slot_wal_keep_size", settings::slot_wal_limit(cluster)},
                         {"shared_buffers", in_mb(sizes.shared_buffers)},
                         {"work_mem", in_mb(sizes.work_mem)},
                         {"maintenance_work_mem", in_mb(sizes.maintenance_work_mem)},
                         {"effective_cache_size", in_mb(sizes.effective_cache_size)},
                         {"password_encryption", "scram-sha-256"},
                         {"log_lock_waits", "on"},
                         {"log_timezone", "UTC"},
                         {"timezone", "UTC"},
                         {"datestyle", "iso, mdy"}}};
}

// The operator reads a bare number as megabytes, and knows fewer forms of a size than PostgreSQL.
void spell_sizes_out(model::Parameters& parameters, int major) {
  for (const char* name : {"shared_buffers", "min_wal_size", "max_wal_size"}) {
    if (!parameters.contains(name)) continue;
    const auto* facts = settings::postgresql_facts(name, major);
    if (const auto size = settings::read_number(*facts, parameters[name]))
      parameters[name] = settings::amount(std::round(*size), facts->unit);
  }
}

// A standby does not start with a lower limit than its primary's.
void raise_limits(model::Parameters& parameters, const model::MoveSource& source) {
  for (const auto& [name, least] : source.limits)
    if (model::parse_number<std::int64_t>(parameters[name]).value_or(0) <= least)
      parameters[name] = std::to_string(least);
}

// The operator drops these extensions from all databases unless one of their parameters is set.
void keep_extensions(const Subject& subject, model::Parameters& parameters) {
  auto used = subject.origin ? subject.origin->source.extensions : std::vector<std::string>{};
  for (const auto& extension : subject.cluster.postgresql.extensions)
    used.push_back(extension.name);
  if (std::ranges::contains(used, "pg_stat_statements"))
    parameters.try_emplace("pg_stat_statements.track", "top");
  if (std::ranges::contains(used, "pgaudit")) parameters.try_emplace("pgaudit.log", "none");
}

model::Result<model::Parameters> pod_parameters(const Subject& subject) {
  const auto& postgresql = subject.cluster.postgresql;
  const auto sections = with_settings({own_parameters(subject.cluster)}, postgresql.settings,
                                      {.table = postgresql_parameters(),
                                       .version = postgresql.version,
                                       .settings_key = "pgmahout_postgresql_settings",
                                       .dotted_names = true});
  if (!sections) return std::unexpected(sections.error());
  auto parameters = values_of(*sections);
  std::erase_if(parameters, [](const auto& each) {
    return model::is_secret_parameter(each.first, each.second) || is_of_slot_library(each.first);
  });
  keep_extensions(subject, parameters);
  spell_sizes_out(parameters, postgresql.version.major_number);
  if (subject.origin) raise_limits(parameters, subject.origin->source);
  return parameters;
}

// The operator puts its own rules first, and admits every address with a password last.
model::Result<Object> pod_rules(const Subject& subject) {
  const auto& cluster = subject.cluster;
  auto users = user_rules(cluster.postgresql.hba_rules, "pgmahout_postgresql_hba");
  if (!users) return std::unexpected(users.error());
  std::erase_if(users->lines, [](const HbaLine& line) { return line.type == "local"; });
  HbaBlock closed;
  if (cluster.tls.mode == model::TlsMode::required)
    closed.lines.push_back({"hostnossl", "all", "all", "all", "reject", ""});
  if (subject.origin)
    for (const char* role : {model::kNodeRole, model::kReplicaRole})
      closed.lines.push_back({"host", "all", role, "all", "reject", ""});
  HbaBlock clients;
  for (const auto& network : subject.admitted_networks())
    clients.lines.push_back({"host", "all", "all", network, "scram-sha-256", ""});
  clients.lines.push_back({"host", "all", "all", "all", "reject", ""});
  const auto admitted = with_hashed_roles(clients, cluster);
  if (!admitted) return std::unexpected(admitted.error());
  Object lines = Object::array();
  for (const HbaBlock& block : {closed, *users, *admitted})
    for (const auto& line : block.lines) lines.push_back(text_of(line));
  return lines;
}

model::Result<Object> postgresql_section(const Subject& subject) {
  auto parameters = pod_parameters(subject);
  if (!parameters) return std::unexpected(parameters.error());
  const auto rules = pod_rules(subject);
  if (!rules) return std::unexpected(rules.error());
  auto libraries = settings::words_between_commas((*parameters)[kLibraries]);
  for (auto& library : libraries) std::erase(library, '"');
  std::erase(libraries, kSlotLibrary);
  parameters->erase(kLibraries);
  Object section{{"parameters", *parameters}, {"pg_hba", *rules}};
  if (!libraries.empty()) section[kLibraries] = libraries;
  const auto& replication = subject.cluster.replication;
  if (replication.synchronous != model::Synchronous::off)
    section["synchronous"] = {
        {"method", replication.synchronous == model::Synchronous::quorum ? "any" : "first"},
        {"number", replication.confirmations},
        {"dataDurability",
         replication.standbys_lost == model::StandbysLost::block ? "required" : "preferred"},
        {"failoverQuorum", replication.is_strict()}};
  // promote.sh resets a parameter in the copy's postgresql.auto.conf.
  if (subject.origin) section["enableAlterSystem"] = true;
  return section;
}

Object managed_role(const Subject& subject, const model::DatabaseUser& user) {
  Object role{{"name", user.name},
              {"login", true},
              {"passwordSecret", {{"name", subject.name("role", user.name)}}}};
  for (const auto& attribute : user.attributes) {
    const bool is_denied = attribute.starts_with("NO");
    role[model::lower_case(attribute.substr(is_denied ? 2 : 0))] = !is_denied;
  }
  for (const auto& group : user.groups)
    if (const auto there = subject.role_in_pods(group); !there.empty())
      role["inRoles"].push_back(there);
  return role;
}

// Without an owner the operator would make a role and a database "app" of its own.
void begin_empty(const Subject& subject, Object& spec) {
  Object initdb{{"dataChecksums", true},
                {"encoding", "UTF8"},
                {"localeCollate", "C.UTF-8"},
                {"localeCType", "C.UTF-8"}};
  const auto& users = subject.cluster.postgresql.users;
  if (!users.empty())
    initdb.update(Object{{"database", "postgres"},
                         {"owner", users.front().name},
                         {"secret", {{"name", subject.name("role", users.front().name)}}}});
  spec["bootstrap"] = {{"initdb", initdb}};
  for (const auto& user : users) spec["managed"]["roles"].push_back(managed_role(subject, user));
}

// The roles come with the data: the operator would take from them what the inventory does not
// list. Without an owner it would give the role "app" a new password after the promotion.
void begin_as_replica(const Subject& subject, const Origin& origin, Object& spec) {
  const std::string secret = subject.name("source");
  const auto tls = subject.cluster.tls.mode;
  const bool verifies = tls == model::TlsMode::required;
  Object source{{"name", kOriginName},
                {"connectionParameters",
                 {{"host", origin.address},
                  {"port", std::to_string(subject.cluster.postgresql.port)},
                  {"user", model::kReplicaRole},
                  // No node has such a name, so the replica is not taken for one of our standbys.
                  {"application_name", "replica in Kubernetes"},
                  {"sslmode", tls == model::TlsMode::off ? "disable" : "require"}}},
                {"password", {{"name", secret}, {"key", "password"}}}};
  if (verifies) {
    source["connectionParameters"]["sslmode"] = "verify-full";
    source["sslRootCert"] = {{"name", secret}, {"key", "ca.crt"}};
  }
  spec["affinity"]["nodeSelector"]["kubernetes.io/arch"] =
      origin.source.architecture == "aarch64" ? "arm64" : "amd64";
  spec["bootstrap"]["pg_basebackup"] = {{"source", kOriginName},
                                        {"database", "postgres"},
                                        {"owner", model::kReplicaRole},
                                        {"secret", {{"name", secret}}}};
  spec["replica"] = {{"enabled", true}, {"source", kOriginName}};
  spec["externalClusters"].push_back(source);
}

}  // namespace

// A witness becomes an instance, so that commits go on when any one is lost.
model::Result<Object> cluster_object(const Subject& subject) {
  const auto& cluster = subject.cluster;
  const auto postgresql = postgresql_section(subject);
  if (!postgresql) return std::unexpected(postgresql.error());
  const Object memory{{"memory", fmt::format("{}Mi", cluster.kubernetes.memory_mb)}};
  Object spec{{"instances", std::ranges::count(cluster.nodes, 0, &model::Node::delay_seconds)},
              {"imageName", image_of(subject)},
              {"storage", {{"size", fmt::format("{}Gi", cluster.kubernetes.storage_gb)}}},
              {"resources", {{"requests", memory}, {"limits", memory}}},
              {"postgresql", *postgresql},
              {"enableSuperuserAccess", cluster.postgresql.superuser_from_network}};
  if (cluster.postgresql.superuser_from_network)
    spec["superuserSecret"] = {{"name", subject.name("postgres")}};
  if (subject.origin)
    begin_as_replica(subject, *subject.origin, spec);
  else
    begin_empty(subject, spec);
  if (subject.has_object_store())
    spec["plugins"].push_back({{"name", kBackupPlugin},
                               {"isWALArchiver", true},
                               {"parameters", {{"barmanObjectName", subject.name("backups")}}}});
  return object_of("Cluster", cluster.kubernetes.name, spec);
}

}  // namespace pgmahout::render::cnpg
