#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "act/context.hpp"
#include "ports/backups.hpp"

namespace pgmahout::act {

/// Puts WAL from the backups into pg_wal of a data directory. PostgreSQL and pg_rewind find it
/// there and never ask the backups themselves, so no promotion waits for a place that hangs.
class OldWal {
 public:
  /// `most`: bytes beyond which it is not worth it.
  OldWal(const Context& context, ports::Backups& backups, std::string data,
         const model::SystemIdentifier& cluster, std::uint64_t segment_bytes, std::uint64_t most)
      : context_(context),
        backups_(backups),
        data_(std::move(data)),
        cluster_(cluster),
        segment_bytes_(segment_bytes),
        most_(most) {}

  /// The files of that way from number `first` up to, and without, `end`. They replace those of the
  /// same name, which may be half written or recycled.
  [[nodiscard]] model::Result<void> fetch(const model::TimelineHistory& way, std::uint64_t first,
                                          std::uint64_t end);
  /// The same for those that are not there, the newest first.
  [[nodiscard]] model::Result<void> fetch_absent(const model::TimelineHistory& way,
                                                 std::uint64_t first, std::uint64_t end);
  /// Fetches from that position on what the primary does not have any more.
  [[nodiscard]] model::Result<void> reach(const model::Node& primary,
                                          const model::TimelineHistory& way, model::Lsn from);

 private:
  [[nodiscard]] std::vector<std::string> names_on(const model::TimelineHistory& way,
                                                  std::uint64_t first, std::uint64_t end) const;
  [[nodiscard]] model::Result<void> fetch_all(const std::vector<std::string>& names);
  [[nodiscard]] model::Result<void> fetch_one(const std::string& name) const;

  const Context& context_;
  ports::Backups& backups_;
  std::string data_;
  model::SystemIdentifier cluster_;
  std::uint64_t segment_bytes_;
  std::uint64_t most_;
};

/// The number of the file from which on the primary has all WAL of its way; nothing when it does
/// not tell.
[[nodiscard]] std::optional<std::uint64_t> oldest_wal_of(const Context& context,
                                                         const model::Node& primary,
                                                         const model::TimelineHistory& way,
                                                         std::uint64_t segment_bytes);

}  // namespace pgmahout::act
