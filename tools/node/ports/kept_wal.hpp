#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "model/error.hpp"
#include "model/wal_file.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// The WAL in a witness's files.
struct WalStock {
  std::optional<std::uint64_t> first;  ///< the number of the oldest segment; nothing: there is none
  /// The end of the last complete record. A timeline counts once a record ends beyond its fork.
  std::optional<model::WalPosition> end;
  model::TimelineHistory history;  ///< of that end
};

/// Where a receiver streams from.
struct WalSource {
  std::string conninfo;
  std::string slot;
};

/// A part of one WAL file.
struct WalPiece {
  model::Timeline timeline;
  model::Lsn from;
  std::uint64_t segment_bytes = 0;
  std::string bytes;
};

/// The WAL of a witness, and the process that receives it. All processes of the host see the same.
class KeptWal {
 public:
  virtual ~KeptWal() = default;

  [[nodiscard]] virtual WalStock stock(std::uint64_t segment_bytes) = 0;
  [[nodiscard]] virtual std::uint64_t free_bytes() = 0;

  [[nodiscard]] virtual bool is_receiving() = 0;
  /// Starts the receiver, which ends with the calling thread or at its first error. `may` is asked
  /// first, and no stop() comes between its answer and the start.
  [[nodiscard]] virtual model::Result<void> receive(const WalSource& source,
                                                    const std::function<bool()>& may) = 0;
  /// Returns once no receiver can confirm anything more.
  [[nodiscard]] virtual model::Result<void> stop(const Deadline& deadline) = 0;
  /// The last words of a receiver that this process started and that has ended, once.
  [[nodiscard]] virtual std::string last_error() = 0;

  /// Lets the next receiver begin with that file. Later files go, and so do those of timelines
  /// after `newest`: they hold no complete record.
  [[nodiscard]] virtual model::Result<void> resume_at(const model::WalFile& next,
                                                      model::Timeline newest,
                                                      std::uint64_t segment_bytes) = 0;
  /// Removes the segments before that one, the oldest first.
  [[nodiscard]] virtual model::Result<void> remove_before(std::uint64_t number,
                                                          std::uint64_t segment_bytes) = 0;
  /// Moves all files to a new directory. With an empty name it removes them.
  [[nodiscard]] virtual model::Result<void> clear(const std::string& aside) = 0;

  /// The bytes of that timeline's file from `from` to `to`, which lie in one segment.
  [[nodiscard]] virtual model::Result<std::string> read(const model::WalPosition& from,
                                                        model::Lsn to,
                                                        std::uint64_t segment_bytes) = 0;
  /// The text of that timeline's history file; empty if there is none.
  [[nodiscard]] virtual std::string history_text(model::Timeline timeline) = 0;

  /// On a standby: puts a witness's WAL where the server finds it. Durable on return.
  [[nodiscard]] virtual model::Result<void> give_to_server(const WalPiece& piece) = 0;
  [[nodiscard]] virtual model::Result<void> give_history(model::Timeline timeline,
                                                         const std::string& text) = 0;
};

}  // namespace pgmahout::ports
