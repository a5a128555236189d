#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::act::clone {

/// What a run has created outside its own directories, so that a later run can undo it.
struct UndoList {
  std::string slot;                      ///< the slot that it created; empty: none
  std::string slot_node;                 ///< the node with that slot
  std::vector<std::string> tablespaces;  ///< locations that are being filled
};

[[nodiscard]] std::string to_text(const UndoList& undo_list);

/// Parses the output of to_text(). Empty if it is damaged: a guess could leave behind a slot that
/// retains WAL forever.
[[nodiscard]] std::optional<UndoList> parse_undo_list(const std::string& text);

/// The paths of a clone: the data directory and its temporary siblings. They share a filesystem, so
/// that a finished copy can be renamed into place.
class Workplace {
 public:
  /// Resolves symbolic links in `data_directory`. The major version selects the files that may be
  /// removed from a tablespace location.
  Workplace(const std::string& data_directory, int major_version);

  [[nodiscard]] const std::string& data() const { return data_; }
  [[nodiscard]] const std::string& copy() const { return copy_; }

  /// Only one clone or rejoin at a time.
  [[nodiscard]] model::Result<ports::FileDescriptor> lock() const;
  /// What an interrupted run left to undo; empty after a clean run.
  [[nodiscard]] model::Result<UndoList> read_undo_list() const;
  [[nodiscard]] model::Result<void> write_undo_list(const UndoList& undo_list) const;
  [[nodiscard]] model::Result<void> remove_undo_list() const;
  /// Restores the old data directory if a run stopped between the two renames. Removes every
  /// unfinished or replaced copy, and the tablespaces that only they use.
  [[nodiscard]] model::Result<void> clean(const UndoList& undo_list) const;
  /// Renames the data directory for good, and leaves an empty one. Returns the new path.
  [[nodiscard]] model::Result<std::string> set_aside(const std::string& moment) const;

  /// Deletes the data and their tablespaces, and leaves an empty directory.
  [[nodiscard]] model::Result<void> discard() const;
  /// The directories that set_aside() has left.
  [[nodiscard]] std::vector<std::string> kept_directories() const;

  /// Makes the finished copy the data directory. This cannot be undone.
  [[nodiscard]] model::Result<void> swap_in() const;

 private:
  [[nodiscard]] model::Result<void> remove_cluster(const std::string& directory) const;

  int major_;
  std::string data_;
  std::string copy_;       ///< <data>.pgmahout-new
  std::string aside_;      ///< <data>.pgmahout-old
  std::string undo_list_;  ///< <data>.pgmahout-journal
  std::string lock_;       ///< <data>.pgmahout-lock
};

}  // namespace pgmahout::act::clone
