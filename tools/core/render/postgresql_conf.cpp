#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "model/commit_guard_names.hpp"
#include "model/logical_slots.hpp"
#include "model/lower_case.hpp"
#include "model/private_value.hpp"
#include "render/memory.hpp"
#include "render/parameters.hpp"
#include "render/postgresql_parameters.hpp"
#include "render/quote.hpp"
#include "render/subject.hpp"
#include "render/template.hpp"
#include "render/tls_files.hpp"
#include "settings/derived.hpp"
#include "settings/disk_limits.hpp"
#include "settings/timers.hpp"

namespace pgmahout::render {

namespace {

// Runtime state, and parameters that the cluster relies on. The reason says what to do instead.
constexpr std::array<OwnedParameter, 29> kPostgresqlOwned{{
    {"port", "set pgmahout_postgresql_port"},
    {"data_directory", "set pgmahout_postgresql_data_directory"},
    {"config_file", "pgmahout decides where the configuration is"},
    {"hba_file", "pgmahout renders it: add rules with pgmahout_postgresql_hba"},
    {"ident_file", "pgmahout renders it"},
    {"external_pid_file", "the service unit depends on it"},
    {"unix_socket_directories", "the tools on the node depend on it"},
    {"cluster_name", "it is the node's name, so that a standby is known by it"},
    {"max_connections", "set pgmahout_max_connections"},
    {"max_wal_senders", "set pgmahout_max_wal_senders"},
    {"max_replication_slots", "set pgmahout_max_replication_slots"},
    {"max_slot_wal_keep_size", "set pgmahout_max_slot_wal_keep_size"},
    {"primary_conninfo", "it is set at runtime, to point to the current primary"},
    {"primary_slot_name", "it is set at runtime: set pgmahout_slot_name for the host"},
    {"synchronous_standby_names",
     "it is set at runtime: set pgmahout_synchronous and pgmahout_synchronous_confirmations"},
    {"recovery_target*", "a standby follows its primary without a target"},
    {"promote_trigger_file", "only a failover may promote a standby"},
    {"archive_mode", "every node archives, so that any of them can be primary"},
    {"hot_standby", "Pgpool-II must be able to query the standbys"},
    {"restart_after_crash",
     "pgmahout decides whether a crashed server may restart: set pgmahout_restart"},
    {"wal_receiver_status_interval",
     "a standby that reports less often looks lost: set pgmahout_failover_profile"},
    {"wal_log_hints", "pg_rewind needs it, and pgmahout_rejoin relies on that"},
    {"full_page_writes", "pg_rewind needs it"},
    {"password_encryption", "the cluster's passwords use SCRAM"},
    {"allow_alter_system", "failover sets primary_conninfo with ALTER SYSTEM"},
    {"listen_addresses",
     "the other nodes and the local Pgpool-II must reach the server; restrict "
     "access with pgmahout_postgresql_hba and the firewall"},
    {"tcp_user_timeout",
     "it would drop clients that only pause reading; net.ipv4.tcp_retries2 detects dead hosts"},
    {"wal_sender_timeout", "it is derived from pgmahout_failover_profile"},
    {"wal_receiver_timeout", "it is derived from pgmahout_failover_profile"},
}};

constexpr int kFirstWithLz4 = 15;

std::string megabytes(std::int64_t value) { return fmt::format("{}MB", value); }
std::string milliseconds(std::chrono::milliseconds value) {
  return fmt::format("{}ms", value.count());
}

Section files(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  const int major = cluster.postgresql.version.major_number;
  return {.title = "Files and connections",
          .note = "",
          .parameters = {
              {"data_directory", cluster.postgresql.data_directory},
              {"hba_file", layout.postgresql_conf + "/pg_hba.conf"},
              {"ident_file", layout.postgresql_conf + "/pg_ident.conf"},
              {"external_pid_file", fmt::format("{}/{}-{}.pid", layout.postgresql_socket, major,
                                                cluster.postgresql.instance)},
              {"unix_socket_directories", layout.postgresql_socket},
              {"listen_addresses", "*"},
              {"port", std::to_string(cluster.postgresql.port)},
              {"max_connections", std::to_string(settings::max_connections(cluster))},
              {"superuser_reserved_connections",
               std::to_string(settings::reserved_for_superusers(cluster))},
              {"cluster_name", model::traits_of(cluster).runs_server ? cluster.name : node.name},
              {"password_encryption", "scram-sha-256"}}};
}

Section dead_peers(const Subject& subject) {
  const auto timers = settings::timers_of(subject.cluster.failover_profile);
  return {
      .title = "Dead peers",
      .note =
          "A peer that vanished without a word is noticed in seconds, not hours: by the kernel's\n"
          "tcp_retries2, which lets a reader pause. tcp_user_timeout would call it dead.",
      .parameters = {
          {"tcp_keepalives_idle", std::to_string(timers.keepalives_idle.count())},
          {"tcp_keepalives_interval", std::to_string(timers.keepalives_interval.count())},
          {"tcp_keepalives_count", std::to_string(timers.keepalives_count)},
          {"tcp_user_timeout", "0"},
          {"wal_sender_timeout", milliseconds(timers.wal_sender_timeout)},
          {"wal_receiver_timeout", milliseconds(timers.wal_receiver_timeout)},
          {"wal_receiver_status_interval", "1s"},
          {"wal_retrieve_retry_interval", "1s"}}};
}

Section memory(const Subject& subject) {
  const auto sizes =
      memory_settings(subject.node.memory_mb, settings::max_connections(subject.cluster),
                      {.shared_buffers = static_cast<std::int64_t>(
                           settings::given_size(subject.cluster, "shared_buffers", 0).megabytes),
                       .largest_wal = settings::largest_wal_mb(subject.cluster)});
  return {.title = "Memory",
          .note = subject.node.memory_mb == 0
                      ? std::string("The machine's memory is not known: what fits everywhere.")
                      : fmt::format("For a machine with {} MiB.", subject.node.memory_mb),
          .parameters = {{"shared_buffers", megabytes(sizes.shared_buffers)},
                         {"huge_pages", "try"},
                         {"work_mem", megabytes(sizes.work_mem)},
                         {"maintenance_work_mem", megabytes(sizes.maintenance_work_mem)},
                         {"effective_cache_size", megabytes(sizes.effective_cache_size)},
                         {"wal_buffers", megabytes(sizes.wal_buffers)},
                         {"min_wal_size", megabytes(sizes.min_wal_size)},
                         {"max_wal_size", megabytes(sizes.max_wal_size)}}};
}

Section replication(const Subject& subject) {
  const auto& postgresql = subject.cluster.postgresql;
  return {.title = "Replication",
          .note =
              "Any node may become primary, so all have the same. What makes a node a standby\n"
              "(primary_conninfo, primary_slot_name) is state: postgresql.auto.conf. So is\n"
              "synchronous_standby_names: set before standbys stream, it would stop every commit.\n"
              "After a backend's crash the server ends, and whether it may start again as primary\n"
              "is asked first; left on, restart_after_crash would ask nobody.",
          .parameters = {
              {"wal_level", postgresql.logical_slots ? "logical" : "replica"},
              {"hot_standby", "on"},
              {"wal_log_hints", "on"},
              {"restart_after_crash", "off"},
              {"full_page_writes", "on"},
              {"wal_compression", postgresql.version.major_number >= kFirstWithLz4 ? "lz4" : "on"},
              {"max_wal_senders", std::to_string(postgresql.max_wal_senders)},
              {"max_replication_slots", std::to_string(postgresql.max_replication_slots)},
              {"max_slot_wal_keep_size", settings::slot_wal_limit(subject.cluster)},
              {"recovery_target_timeline", "latest"}}};
}

Section logical_slots(const Subject& subject) {
  Section section{
      .title = "Logical slots",
      .note = "The feedback keeps the catalog rows that the standbys' copies of the slots need.",
      .parameters = {}};
  if (subject.node.is_delayed()) return section;
  const auto copier = model::slot_copier(subject.cluster);
  if (copier != model::SlotCopier::none) section.parameters = {{"hot_standby_feedback", "on"}};
  if (copier == model::SlotCopier::postgresql)
    section.parameters.push_back({"sync_replication_slots", "on"});
  // An online upgrade has a subscription for each slot. Before 18 the one limit held for both.
  constexpr int kFirstWithOriginLimit = 18;
  constexpr int kUsualOrigins = 10;
  if (const auto& postgresql = subject.cluster.postgresql;
      postgresql.logical_slots && postgresql.version.major_number >= kFirstWithOriginLimit &&
      postgresql.max_replication_slots > kUsualOrigins)
    section.parameters.push_back(
        {"max_active_replication_origins", std::to_string(postgresql.max_replication_slots)});
  return section;
}

Section outside_replicas(const Subject& subject) {
  Section section{
      .title = "Replicas outside of the cluster", .note = "They use no slot.", .parameters = {}};
  if (subject.cluster.has_outside_replicas())
    section.parameters = {{"wal_keep_size", settings::wal_kept_for_replica(subject.cluster)}};
  return section;
}

Section delay(const Subject& subject) {
  Section section{.title = "Delay", .note = "This node is never promoted.", .parameters = {}};
  if (subject.node.is_delayed())
    section.parameters = {
        {"recovery_min_apply_delay", fmt::format("{}s", subject.node.delay_seconds)}};
  return section;
}

// Beside the user's own libraries. By default the extension looks for slots once a minute, and
// drops those that a user has made on a standby.
model::Parameters with_slot_extension(const Subject& subject, model::Parameters settings) {
  if (model::slot_copier(subject.cluster) != model::SlotCopier::extension ||
      subject.node.is_delayed())
    return settings;
  settings = model::with_lower_case_names(settings);
  auto& libraries = settings["shared_preload_libraries"];
  if (!libraries.contains(model::kSlotExtension))
    libraries += (libraries.empty() ? "" : ", ") + std::string(model::kSlotExtension);
  settings.try_emplace("pg_failover_slots.worker_nap_time", "2s");
  settings.try_emplace("pg_failover_slots.drop_extra_slots", "off");
  return settings;
}

Section commit_guard(const Subject& subject) {
  namespace names = model::commit_guard;
  std::string nodes;
  for (const auto& node : subject.cluster.nodes) nodes += "/" + node.name + "=" + node.address;
  Section section{
      .title = "Commit guard",
      .note = "It lets only these nodes acknowledge commits, and no cancel end the wait for them.",
      .parameters = {{"shared_preload_libraries", subject.layout.libexec + names::kLibrary},
                     {names::kDataDirectory, subject.cluster.postgresql.data_directory},
                     {names::kStateDirectory, subject.layout.state},
                     {names::kNodes, nodes}}};
  if (subject.cluster.replication.is_strict())
    section.parameters.push_back({names::kIsStrict, "on"});
  return section;
}

// The user's own libraries take the place of that line.
model::Parameters with_commit_guard(const Subject& subject, model::Parameters settings) {
  const auto ours = subject.layout.libexec + model::commit_guard::kLibrary;
  for (auto& [name, value] : settings)
    if (model::lower_case(name) == "shared_preload_libraries" && !value.contains(ours))
      value += (value.empty() ? "" : ", ") + ours;
  return settings;
}

// pgBackRest backs up a server only if archive_command contains its name.
std::string archive_command(const Subject& subject) {
  const std::string command = archive_script(subject.layout) + " %p %f || exit 1";
  return subject.cluster.backup.wanted() ? command + " # then pgbackrest has it" : command;
}

Section archive(const Subject& subject) {
  Section section{
      .title = "Archive",
      .note =
          "A restore_command that ends above 125 shuts the standby down, so it ends with 1\n"
          "whatever happens.",
      .parameters = {{"archive_mode", "on"},
                     {"archive_command", archive_command(subject)},
                     {"restore_command", restore_script(subject.layout) + " %f %p || exit 1"}}};
  if (const int seconds = subject.cluster.postgresql.archive_timeout; seconds > 0)
    section.parameters.push_back({"archive_timeout", fmt::format("{}s", seconds)});
  return section;
}

Section logging() {
  return {.title = "Log",
          .note = "",
          .parameters = {{"log_destination", "stderr"},
                         {"logging_collector", "off"},
                         {"log_line_prefix", "%m [%p] %q%u@%d/%a "},
                         {"log_checkpoints", "on"},
                         {"log_lock_waits", "on"},
                         {"log_min_duration_statement", "1s"},
                         {"log_parameter_max_length", "0"},
                         {"log_replication_commands", "on"},
                         {"log_autovacuum_min_duration", "10min"},
                         {"log_timezone", "UTC"},
                         {"timezone", "UTC"},
                         {"datestyle", "iso, mdy"}}};
}

// Wraps the user's restore_command: an exit status above 125 would shut the standby down.
model::Parameters with_safe_restore_command(model::Parameters settings) {
  for (auto& [name, value] : settings)
    if (name == "restore_command" && !value.empty() && !value.ends_with("|| exit 1"))
      value = fmt::format("( {} ) || exit 1", value);
  return settings;
}

// Debian's tools read postgresql.conf as any user, so restrict it only if it contains a secret.
bool holds_secret(const model::Parameters& settings) {
  return std::ranges::any_of(settings, [](const auto& parameter) {
    return model::is_secret_parameter(parameter.first, parameter.second);
  });
}

}  // namespace

bool is_clusters_parameter(const std::string& name) {
  return std::ranges::contains(kPostgresqlOwned, name, &OwnedParameter::name) ||
         name.starts_with("archive_") || name.starts_with("ssl") || name == "restore_command";
}

Files postgresql_conf(const Subject& subject) {
  const auto& postgresql = subject.cluster.postgresql;
  auto sections = with_settings(
      {files(subject), postgresql_tls(subject), dead_peers(subject), memory(subject),
       replication(subject), outside_replicas(subject), delay(subject), logical_slots(subject),
       archive(subject), commit_guard(subject), logging()},
      with_commit_guard(
          subject, with_slot_extension(subject, with_safe_restore_command(postgresql.settings))),
      {.table = postgresql_parameters(),
       .version = postgresql.version,
       .owned = kPostgresqlOwned,
       .settings_key = "pgmahout_postgresql_settings",
       .dotted_names = true});
  if (!sections) return std::unexpected(sections.error());
  auto content = fill_sections("postgresql.conf", *sections, quote_postgresql);
  if (!content) return std::unexpected(content.error());
  if (const auto copier = model::slot_copier(subject.cluster);
      copier != model::SlotCopier::none && !subject.node.is_delayed())
    *content += fill("awaited_standbys.conf",
                     {"file", subject.layout.state + "/" + model::awaited_standbys_record(copier)});
  return std::vector{
      RenderedFile{.stage = Stage::postgresql,
                   .destination = subject.layout.postgresql_conf + "/postgresql.conf",
                   .owner = "postgres",
                   .group = "postgres",
                   .mode = holds_secret(postgresql.settings) ? "0640" : "0644",
                   .content = std::move(*content),
                   .on_change = OnChange::reload_postgresql,
                   .parameters = values_of(*sections)}};
}

}  // namespace pgmahout::render
