#pragma once

#include <cstdint>

#include "model/backup.hpp"

// Backups that lie on a node give way to its data.
namespace pgmahout::decide {

struct RepositoryDisk {
  std::uint64_t size = 0;  ///< what is used, and what postgres may still use
  std::uint64_t free = 0;
  std::uint64_t outgrown = 0;  ///< the size of the last backup, if that had to be ended or deleted

  /// Below so much free space the history is shortened.
  [[nodiscard]] std::uint64_t wanted() const;
  /// And below so much, the last backup goes too.
  [[nodiscard]] std::uint64_t least() const;
};

enum class ForRoom : std::uint8_t {
  nothing,
  expire_oldest,  ///< full backup, with its WAL
  new_full,       ///< so that the only one can expire with its WAL
  delete_all,
};

/// `taken`: the bytes of the whole repository.
[[nodiscard]] ForRoom make_room(const RepositoryDisk& disk, const model::StoredBackups& there,
                                std::uint64_t taken);

/// Whether a backup fits that is as large as the last of its kind, and clearly larger than one that
/// had to go.
[[nodiscard]] bool has_room_for(const RepositoryDisk& disk, const model::StoredBackups& there,
                                model::BackupKind kind);

}  // namespace pgmahout::decide
