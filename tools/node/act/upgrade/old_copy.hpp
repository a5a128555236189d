#pragma once

#include <string>

#include "node/act/upgrade/both_versions.hpp"

// For an upgrade by links, each node makes a copy of its data while clients write. The copy follows
// the node's own server. The switch converts the copies, so the old data are never touched.
namespace pgmahout::act::upgrade {

/// The replication slot of the copy, on the node's own server.
inline constexpr const char* kOldCopySlot = "pgmahout_upgrade_copy";

class OldCopy {
 public:
  OldCopy(const BothVersions& both, const Record& record)
      : serving_(both.serving(record.from)), copy_(both.old_copy()) {}

  /// Makes it, unless there is one that follows. Returns when it has caught up.
  [[nodiscard]] Done make() const;

  /// Waits until it has replayed what the node has now, and has written that to its disk.
  [[nodiscard]] Done catch_up() const;

  /// The same, when it has also come as far as the primary is now.
  [[nodiscard]] Done reach(const model::Node& primary) const;

  /// Stops it for good, when it has replayed the primary's last checkpoint, which begins there.
  [[nodiscard]] Done seal(const std::string& checkpoint) const;

  /// Whether it can go on following.
  [[nodiscard]] bool is_intact() const;

  /// Starts one that is intact, and removes any other.
  [[nodiscard]] Done tidy() const;

  [[nodiscard]] Done remove() const;

 private:
  [[nodiscard]] const std::string& directory() const;
  [[nodiscard]] Done copy_data() const;
  [[nodiscard]] Done start() const;
  [[nodiscard]] Done await_replay(const std::string& condition, const std::string& lsn) const;
  [[nodiscard]] Done drop_slot() const;

  Context serving_;
  Context copy_;
};

/// Replaying CREATE TABLESPACE would give a copy the node's own files. After this it fails instead.
[[nodiscard]] Done forbid_new_tablespaces(const std::string& data_directory);

}  // namespace pgmahout::act::upgrade
