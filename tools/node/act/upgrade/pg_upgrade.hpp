#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/act/upgrade/both_versions.hpp"

namespace pgmahout::act::upgrade {

/// initdb must repeat the old cluster's superuser and options.
struct Beginnings {
  std::string superuser;
  std::vector<std::string> initdb_options;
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

/// Runs initdb and pg_upgrade. An error has pg_upgrade's reason and its list of objects.
[[nodiscard]] Done run_pg_upgrade(const Conversion& conversion);

}  // namespace pgmahout::act::upgrade
