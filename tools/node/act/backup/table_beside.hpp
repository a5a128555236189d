#pragma once

#include <string>

#include "node/act/backup/aside.hpp"

namespace pgmahout::act {

/// The rows of an earlier table, as a new table of the live database. It has no defaults, keys,
/// indexes or triggers, so it touches nothing else there. Only its owner can read it.
struct TableBeside {
  const Context& live;
  const model::Node* primary;  ///< null: there is none
  std::string database;
  std::string table;  ///< as SQL names it
  std::string name;   ///< of the new table, as it is. It gets the schema of the earlier one

  /// So that a wrong name is refused before the restore.
  [[nodiscard]] model::Result<void> check_name_is_free() const;

  /// In one transaction. `earlier` has the version of the restored data, and `search_path` is an
  /// option that finds the table there. Returns what was made, in words.
  [[nodiscard]] model::Result<std::string> copy_from(const Context& earlier, const Aside& aside,
                                                     const std::string& search_path) const;
};

}  // namespace pgmahout::act
