#pragma once

#include <filesystem>
#include <string>

#include "node/act/upgrade/upgrade_record.hpp"

// pg_upgrade --link, on every node. It runs once, on the primary's copy. Its links are then
// replaced by a list of them, so the new cluster is small, and the standbys copy it as any other.
// At last each node makes the links to its own copy. No server runs on `old_data` or `copy`
// meanwhile.
namespace pgmahout::act::upgrade {

using Path = std::filesystem::path;

/// Gives the primary's copy what only the primary has: its control file, the rows of unlogged
/// tables, the exact values of sequences, and the logical slots with their WAL. `oldest_wal` and
/// `newest_wal` name the files that the slots need; the first is empty without slots.
[[nodiscard]] Done complete_copy(const Path& old_data, const Path& copy,
                                 const std::string& oldest_wal, const std::string& newest_wal);

/// After pg_upgrade: moves the new tablespaces from the copy's places to the usual ones, and
/// replaces the links by their list.
[[nodiscard]] Done list_links(const Path& copy, const Path& new_data);

/// Makes the links of that list, and removes it. A server may run on the new data if it has no
/// clients: each relation appears whole.
[[nodiscard]] Done make_links(const Path& copy, const Path& new_data);

}  // namespace pgmahout::act::upgrade
