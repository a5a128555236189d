#pragma once

#include <array>
#include <string_view>

#include "settings/types.hpp"

// The defaults that depend on the hosts. Each reads only settings of earlier rows.
namespace pgmahout::settings {

/// Their settings. A command that has not asked the hosts can only guess these.
inline constexpr auto kOfHosts = std::to_array<std::string_view>(
    {"pgmahout_postgresql_version", "pgmahout_postgresql_data_directory", "pgmahout_repository",
     "pgmahout_pgpool_version", "pgmahout_pgbouncer", "pgmahout_pgbouncer_users",
     "pgmahout_vip_follows_primary", "pgmahout_backup_target"});

void default_postgresql_version(Target& target);
void default_repository(Target& target);
void default_pgpool_version(Target& target);
void default_pgpool_networks(Target& target);
void default_pooler(Target& target);
void default_pooler_users(Target& target);
void default_shared_sessions(Target& target);
void default_monitoring(Target& target);
void default_backup_target(Target& target);

/// Also notes the node that the target names. An empty text takes the default.
void set_backup_target(Target& target, std::string text);

/// Turns PgBouncer on or off, and notes which release it is.
void set_pooler(Target& target, bool is_wanted);

}  // namespace pgmahout::settings
