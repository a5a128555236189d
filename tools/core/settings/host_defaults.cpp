#include "settings/host_defaults.hpp"

#include <algorithm>
#include <filesystem>

#include "model/lower_case.hpp"
#include "model/platforms.hpp"
#include "model/stack.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::settings {

namespace {

// 1.18 to 1.20 crash at some drivers' cancels, and share no prepared statements.
constexpr model::Version kFirstSoundPooler{1, 21, 0};
constexpr model::Version kFirstWithLimitForRoles{1, 24, 0};

const model::FoundHosts& hosts_of(const Target& target) {
  static const model::FoundHosts kNotAsked;
  return target.hosts == nullptr ? kNotAsked : *target.hosts;
}

model::Combination wish_of(const Target& target) {
  return {.system = hosts_of(target).system,
          .stack = target.cluster->stack,
          .ipv6 = target.cluster->network.contains(':')};
}

model::Combination with_version(const Target& target, model::Repository repository) {
  auto wish = wish_of(target);
  wish.postgresql = std::to_string(target.cluster->postgresql.version.major_number);
  wish.repository = repository;
  return model::choose_combination(wish);
}

// Without pgdg the other programs are the system's, wherever its PostgreSQL comes from. An unknown
// system is guessed from that version.
model::Combination packages_of(const Target& target) {
  const auto repository = target.cluster->repository;
  return repository == model::Repository::pgdg || hosts_of(target).system.empty()
             ? with_version(target, repository)
             : model::choose_combination(wish_of(target));
}

model::Version version_in(std::string_view text) {
  return model::parse_version(std::string(text)).value_or(model::Version{});
}

model::Version series_of(const model::Version& version) {
  return {version.major_number, version.minor_number, 0};
}

// Until it is seen, it has the hole: no release without it is in any distribution.
model::InstalledProgram pooler_of(const Target& target) {
  const auto& hosts = hosts_of(target);
  if (hosts.pgbouncer) return {series_of(hosts.pgbouncer->version), hosts.pgbouncer->has_hole};
  if (hosts.running && hosts.running->pooler.wanted &&
      hosts.running->pooler.version != model::Version{})
    return {hosts.running->pooler.version, !hosts.running->pooler.admits_all};
  return {version_in(packages_of(target).pgbouncer), true};
}

bool has_parameter(const model::Cluster& cluster, const char* one, const char* other) {
  const auto given = model::with_lower_case_names(cluster.postgresql.settings);
  return given.contains(one) || given.contains(other);
}

// Above the directory of the major version, which an upgrade leaves behind.
std::string repository_directory(const model::Postgresql& postgresql) {
  auto place = std::filesystem::path(postgresql.data_directory).parent_path();
  if (place.filename() == std::to_string(postgresql.version.major_number))
    place = place.parent_path();
  return place / "pgmahout-backups";
}

}  // namespace

void default_postgresql_version(Target& target) {
  const auto& running = hosts_of(target).running;
  target.cluster->postgresql.version =
      running ? running->postgresql.version
              : version_in(model::choose_combination(wish_of(target)).postgresql);
}

void default_repository(Target& target) {
  const auto& running = hosts_of(target).running;
  target.cluster->repository =
      running ? running->repository
              : with_version(target, model::Repository::distribution).repository;
}

void default_pgpool_version(Target& target) {
  const auto& hosts = hosts_of(target);
  auto& version = target.cluster->pgpool.version;
  if (hosts.running && hosts.pgpool)
    version = series_of(hosts.pgpool->version);
  else if (hosts.running && hosts.running->stack == target.cluster->stack)
    version = hosts.running->pgpool.version;
  else
    version = version_in(packages_of(target).pgpool);
}

// Pgpool-II cannot verify the servers, and Debian's has a hole. Without HAProxy it is the only
// port.
void default_pgpool_networks(Target& target) {
  auto& cluster = *target.cluster;
  cluster.pgpool.is_for_nodes_only =
      model::applies(model::Stack::pgpool, cluster) && cluster.proxy.wanted;
}

void set_pooler(Target& target, bool is_wanted) {
  target.cluster->pooler.wanted = is_wanted;
  target.cluster->pooler.version = pooler_of(target).version;
}

// An adopted server's host may run a PgBouncer already, and ours needs our certificate.
void default_pooler(Target& target) {
  const auto& cluster = *target.cluster;
  set_pooler(target, cluster.proxy.wanted && cluster.adopt.empty() &&
                         !has_parameter(cluster, "ssl", "ssl_cert_file") &&
                         pooler_of(target).version >= kFirstSoundPooler);
}

void default_pooler_users(Target& target) {
  auto& cluster = *target.cluster;
  cluster.pooler.admits_all = !pooler_of(target).has_hole;
  if (!cluster.pooler.admits_all && !cluster.postgresql.users.empty())
    cluster.pooler.users = {cluster.postgresql.users.front().name};
}

void default_shared_sessions(Target& target) {
  auto& pooler = target.cluster->pooler;
  pooler.shares_sessions = pooler.version >= kFirstWithLimitForRoles;
}

// EL has no packages for it.
void default_monitoring(Target& target) {
  target.cluster->monitoring.kind = hosts_of(target).system.starts_with("el")
                                        ? model::Monitors::off
                                        : model::Monitors::prometheus;
}

void set_backup_target(Target& target, std::string text) {
  if (text.empty()) return default_backup_target(target);
  auto& backup = target.cluster->backup;
  backup.target = text == "none" ? "" : std::move(text);
  backup.node.clear();
  const auto host = parse_backup_host(backup.target);
  for (const auto& node : target.cluster->backends())
    if (host && (host->host == node.name || host->host == node.address)) backup.node = node.name;
}

void default_backup_target(Target& target) {
  const auto& cluster = *target.cluster;
  if (has_parameter(cluster, "archive_command", "archive_library")) return;
  if (const auto& running = hosts_of(target).running; running && running->repository_node())
    set_backup_target(target, running->backup.target);
  if (cluster.repository_node() != nullptr) return;
  auto backends = cluster.backends();
  const auto last = std::ranges::max_element(backends, {}, &model::Node::id);
  if (last == backends.end()) return;
  const std::string host = "ssh://" + last->name;
  const auto beside_data = host + repository_directory(cluster.postgresql);
  set_backup_target(
      target, parse_backup_host(beside_data) ? beside_data : host + "/var/lib/pgmahout-backups");
}

}  // namespace pgmahout::settings
