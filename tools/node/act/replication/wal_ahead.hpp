#pragma once

#include <filesystem>

#include "model/wal_file.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Fetches the WAL that this node will need, while it cannot stream yet. A standby connects only
/// when it has replayed all that it has. Its slot stands still meanwhile, and a busy primary would
/// drop it.
///
/// The files wait beside the data directory. They confirm no commit.
class WalAhead {
 public:
  WalAhead(const Context& context, const model::Node& primary);

  /// If the slot has used half of its limit: fetches some whole files, and moves the slot past
  /// them.
  void fetch();

  /// Moves the files into pg_wal. No rewind or copy may be at work there.
  void deliver();

 private:
  [[nodiscard]] model::Result<void> fetch_files();
  [[nodiscard]] model::Result<void> receive(const model::WalFile& first, model::Lsn end,
                                            std::uint64_t segment_bytes) const;
  [[nodiscard]] model::Result<void> deliver_files() const;
  void report(const model::Result<void>& outcome);

  const Context& context_;
  const model::Node& primary_;
  std::filesystem::path directory_;
  ports::TimePoint next_look_;
  std::string failure_;  ///< the last one, so that it is logged once
};

}  // namespace pgmahout::act
