#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/act/upgrade/both_versions.hpp"

namespace pgmahout::act::upgrade {

/// Databases and roles may have settings that would stop pg_dump or pg_restore.
inline constexpr const char* kPlainSessions =
    "-c role=none -c statement_timeout=0 -c lock_timeout=0 -c default_transaction_read_only=off"
    " -c default_transaction_isolation=read\\ committed -c idle_in_transaction_session_timeout=0";

/// initdb must repeat the old cluster's superuser and options.
struct Beginnings {
  std::string superuser;
  std::vector<std::string> initdb_options;
  std::string oldest_wal;  ///< the first file that a logical slot needs; empty: none
};

/// Asks the running old server.
[[nodiscard]] model::Result<Beginnings> ask_beginnings(const Context& serving, int new_major);

enum class Transfer : std::uint8_t {
  check,  ///< of the running server; the new directory is scratch
  copy,   ///< the old data stay usable
  link,   ///< the old data are used up
};

/// One run of pg_upgrade.
struct Conversion {
  Context old_version;  ///< for a check the serving one; otherwise as BothVersions::beside()
  Context new_version;
  Beginnings beginnings;
  std::string old_data;
  std::string new_data;  ///< replaced
  Transfer transfer;
};

/// Runs initdb and pg_upgrade, and returns its warnings. An error has its reason and its list of
/// objects.
[[nodiscard]] model::Result<Notes> run_pg_upgrade(const Conversion& conversion);

/// The same, but drops the logical slots that pg_upgrade objects to. The notes name them.
[[nodiscard]] model::Result<Notes> run_pg_upgrade_without_late_slots(const Conversion& conversion);

}  // namespace pgmahout::act::upgrade
