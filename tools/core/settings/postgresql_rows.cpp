#include <algorithm>
#include <array>
#include <filesystem>

#include "model/extensions.hpp"
#include "model/logical_slots.hpp"
#include "settings/host_defaults.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array<std::string_view, 6> kVersions{"13", "14", "15", "16", "17", "18"};
constexpr std::array<std::string_view, 3> kRepositories{"pgdg", "distribution", "none"};
// The most that PostgreSQL accepts for counts of connections, senders and slots.
constexpr std::int64_t kMaximumBackends = 262143;

std::string version_directory(const Target& target, const char* name) {
  return "/data1/pgsql/" + std::to_string(target.cluster->postgresql.version.major_number) + "/" +
         name;
}

// "/data//x/" becomes "/data/x", because the paths of its siblings are derived from its name.
std::string plain_path(std::string text) {
  const auto path = std::filesystem::path(std::move(text)).lexically_normal();
  return (path.has_filename() ? path : path.parent_path()).string();
}

// pgmahout queries reads the statistics there.
void set_extensions(Target& target, std::vector<model::Extension> extensions) {
  const auto is_ours = [](const model::Extension& each) {
    return each.name == "pg_stat_statements" && each.database == "postgres";
  };
  if (std::ranges::none_of(extensions, is_ours))
    extensions.push_back({"pg_stat_statements", "postgres"});
  auto& postgresql = target.cluster->postgresql;
  postgresql.settings = model::with_extensions(std::move(postgresql.settings), extensions);
  postgresql.extensions = std::move(extensions);
}

constexpr std::array kServerRows{
    Setting{
        .key = "pgmahout_postgresql_version",
        .scope = Scope::cluster,
        .type = ChoiceType{kVersions,
                           [](Target& t, std::size_t v) {
                             t.cluster->postgresql.version = {static_cast<int>(v) + 13, 0, 0};
                           }},
        .default_text = "that of the hosts' system",
        .doc = "Major version of PostgreSQL. A new cluster gets the [tested one](platforms.md), or "
               "17 where there is none. A running cluster keeps its own.",
        .derive = default_postgresql_version},
    Setting{
        .key = "pgmahout_repository",
        .scope = Scope::cluster,
        .type = ChoiceType{kRepositories,
                           [](Target& t, std::size_t v) {
                             t.cluster->repository = static_cast<model::Repository>(v);
                           }},
        .default_text = "`distribution` where it has the tested versions, else `pgdg`",
        .doc =
            "Package source: the PostgreSQL project's repositories (pgdg), the distribution, or "
            "the sources already configured on the hosts (none). A running cluster keeps its own.",
        .derive = default_repository},
    Setting{.key = "pgmahout_postgresql_instance",
            .scope = Scope::cluster,
            .type = TextType{&form::kInstance,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.instance = std::move(v);
                             }},
            .default_text = "main",
            .doc = "The server's name in postgresql-common (Debian and Ubuntu) on every node. The "
                   "packages use main; an adopted server may have another name."},
    Setting{.key = "pgmahout_adopt",
            .scope = Scope::cluster,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) { t.cluster->adopt = std::move(v); }},
            .default_text = "",
            .doc =
                "The node whose running PostgreSQL the cluster is built from. Only "
                "pgmahout_postgresql_hba and pgmahout_pool_hba then control access, as on that "
                "server. Empty: create a new cluster, open to password logins from the network."},
    Setting{.key = "pgmahout_postgresql_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->postgresql.port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5432",
            .doc = "TCP port of PostgreSQL on every node. The default is its registered port."},
    Setting{
        .key = "pgmahout_postgresql_data_directory",
        .scope = Scope::cluster,
        .type = TextType{&form::kPath,
                         [](Target& t, std::string v) {
                           t.cluster->postgresql.data_directory = plain_path(std::move(v));
                         }},
        .default_text = "/data1/pgsql/<version>/data",
        .doc = "The data directory. The default is below /data1 because databases belong on their "
               "own file system, and contains the version to leave room for an upgrade. PostgreSQL "
               "becomes the owner of the parent directory and creates clones there, so a shared or "
               "system directory is refused as the parent.",
        .derive =
            [](Target& t) { t.cluster->postgresql.data_directory = version_directory(t, "data"); }},
    Setting{.key = "pgmahout_postgresql_wal_directory",
            .scope = Scope::cluster,
            .type = TextType{&form::kPath,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.wal_directory = plain_path(std::move(v));
                             }},
            .default_text = "inside the data directory",
            .doc = "A directory on a disk of its own for the WAL, such as /wal/pgmahout. A running "
                   "server moves its WAL there at its next restart.",
            .derive = [](Target& /*t*/) {}},
    Setting{.key = "pgmahout_postgresql_archive_directory",
            .scope = Scope::cluster,
            .type = TextType{&form::kPath,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.archive_directory = plain_path(std::move(v));
                             }},
            .default_text = "/data1/pgsql/<version>/archive",
            .doc = "Where finished WAL segments are archived. It is beside the data directory, "
                   "never inside it, because base backups would copy it.",
            .derive =
                [](Target& t) {
                  t.cluster->postgresql.archive_directory = version_directory(t, "archive");
                }},
    Setting{.key = "pgmahout_superuser",
            .scope = Scope::cluster,
            .type = TextType{&form::kRoleName,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.superuser = std::move(v);
                             }},
            .default_text = "postgres",
            .doc = "The superuser that initdb creates. The default is the name that tools assume."},
    Setting{.key = "pgmahout_superuser_from_network",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) {
              t.cluster->postgresql.superuser_from_network = v;
            }},
            .default_text = "false",
            .doc =
                "Whether superusers may log in from the whole network. false: only on a node and "
                "from hosts that pgmahout_postgresql_hba allows, and never through HAProxy."},
    Setting{.key = "pgmahout_postgres_password",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->postgresql.superuser_password = std::move(v);
            }},
            .doc = "Password of the superuser. No default, because it would be public.",
            .required = true},
    Setting{.key = "pgmahout_replication_user",
            .scope = Scope::cluster,
            .type = TextType{&form::kRoleName,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.replication_user = std::move(v);
                             }},
            .default_text = "repl",
            .doc = "The role that standbys use for streaming. It is a separate role, so that a "
                   "standby's password file gives no other access."},
    Setting{.key = "pgmahout_replication_password",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->postgresql.replication_password = std::move(v);
            }},
            .doc = "Password of the replication role. No default, because it would be public.",
            .required = true},
};

constexpr std::array kLimitRows{
    Setting{.key = "pgmahout_max_connections",
            .scope = Scope::cluster,
            .type = IntegerType{0, kMaximumBackends,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->postgresql.max_connections = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "max_connections of PostgreSQL. 0: computed as nodes x num_init_children x "
                   "max_pool + 20, for at least five nodes, rounded up to a multiple of 50, at "
                   "least 100. That covers full pools on every Pgpool-II plus users and tools, and "
                   "adding a fourth or fifth node needs no restart."},
    Setting{.key = "pgmahout_max_wal_senders",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumBackends,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->postgresql.max_wal_senders = static_cast<int>(v);
                                }},
            .default_text = "10",
            .doc = "Standbys and base backups that can stream at a time: each standby takes one, a "
                   "base backup two. PostgreSQL's own default, enough for six nodes."},
    Setting{.key = "pgmahout_max_replication_slots",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumBackends,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->postgresql.max_replication_slots = static_cast<int>(v);
                                }},
            .default_text = "10",
            .doc = "Replication slots; the primary holds one for each other node. PostgreSQL's own "
                   "default."},
    Setting{.key = "pgmahout_archive_size",
            .scope = Scope::cluster,
            .type = TextType{&form::kWalSize,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.archive_size = std::move(v);
                             }},
            .default_text = "auto",
            .doc = "Maximum size of each node's WAL archive, which serves rejoining nodes. WAL "
                   "that waits for the backups lies there too, but does not count. auto: a "
                   "twentieth of the smallest server's disk, and at least 1GB."},
    Setting{.key = "pgmahout_max_slot_wal_keep_size",
            .scope = Scope::cluster,
            .type = TextType{&form::kWalSize,
                             [](Target& t, std::string v) {
                               t.cluster->postgresql.max_slot_wal_keep_size = std::move(v);
                             }},
            .default_text = "auto",
            .doc = "How much WAL the slot of a dead standby may retain; one that stays away longer "
                   "is cloned again. auto: a tenth of the smallest server's disk, and at least "
                   "1GB. Without a limit (-1) it fills the primary's disk."},
    Setting{.key = "pgmahout_logical_slots",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.cluster->postgresql.logical_slots = v; }},
            .default_text = "`true` with wal_level: logical from PostgreSQL 17 on, else `false`",
            .doc = "Whether logical slots survive a change of primary. It sets wal_level to "
                   "logical, which needs a restart. Before PostgreSQL 17 it needs pgdg's package "
                   "of pg_failover_slots.",
            .derive =
                [](Target& t) {
                  auto& postgresql = t.cluster->postgresql;
                  postgresql.logical_slots =
                      model::decodes_wal(*t.cluster) &&
                      postgresql.version.major_number >= model::kFirstThatCopiesSlots;
                }},
};

constexpr std::array kContentRows{
    Setting{.key = "pgmahout_postgresql_settings",
            .scope = Scope::cluster,
            .type = ParametersType{[](Target& t, model::Parameters v) {
              t.cluster->postgresql.settings = std::move(v);
            }},
            .default_text = "{}",
            .doc = "Parameters for postgresql.conf; they override the computed ones. Numbers, "
                   "units and words that PostgreSQL would not accept are refused. Empty: memory "
                   "settings follow the host's memory, and the rest keeps PostgreSQL's defaults."},
    Setting{.key = "pgmahout_postgresql_hba",
            .scope = Scope::cluster,
            .type = HbaRulesType{[](Target& t, std::vector<model::HbaRule> v) {
              t.cluster->postgresql.hba_rules = std::move(v);
            }},
            .default_text = "[]",
            .doc = "Additional lines for pg_hba.conf: mappings of type, database, user, address, "
                   "method and options. Empty: the cluster's own roles may connect, and so may any "
                   "role from pgmahout_network with a SCRAM password."},
    Setting{.key = "pgmahout_users",
            .scope = Scope::cluster,
            .type = UsersType{[](Target& t, std::vector<model::DatabaseUser> v) {
              t.cluster->postgresql.users = std::move(v);
            }},
            .default_text = "[]",
            .doc = "Additional login roles: mappings of name, password, attributes (a list, such "
                   "as CREATEDB) and groups (roles that it is a member of). If the password is "
                   "unknown, give password_hash instead: the MD5 hash from pg_authid."},
    Setting{.key = "pgmahout_databases",
            .scope = Scope::cluster,
            .type = DatabasesType{[](Target& t, std::vector<model::Database> v) {
              t.cluster->postgresql.databases = std::move(v);
            }},
            .default_text = "[]",
            .doc = "Databases to create: mappings of name and owner (default: the superuser), and "
                   "optionally locale (such as de_DE.UTF-8; generated on every node), encoding and "
                   "template. The last three apply only at creation; an existing database is not "
                   "changed. readers and writers list the roles that may read, or also change, the "
                   "rows of all its tables."},
    Setting{.key = "pgmahout_extensions",
            .scope = Scope::cluster,
            .type = ExtensionsType{set_extensions},
            .default_text = "[]",
            .doc = "Extensions to create: mappings of name and database. Well-known ones also get "
                   "their package, and are preloaded if they need that. The database postgres "
                   "always gets pg_stat_statements.",
            .derive = [](Target& t) { set_extensions(t, {}); }},
};

}  // namespace

std::span<const Setting> postgresql_server_rows() { return kServerRows; }
std::span<const Setting> postgresql_limit_rows() { return kLimitRows; }
std::span<const Setting> postgresql_content_rows() { return kContentRows; }

}  // namespace pgmahout::settings
