#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

/// Fetches WAL from the backups into a data directory's pg_wal. PostgreSQL and pg_rewind read it
/// there and never contact the repository, so a hanging repository cannot delay a promotion.
class OldWal {
 public:
  /// `most`: the limit in bytes for all fetches together; beyond it a full copy is cheaper.
  OldWal(const Context& context, ports::Backups& backups, std::string data,
         const model::SystemIdentifier& cluster, std::uint64_t segment_bytes, std::uint64_t most)
      : context_(context),
        backups_(backups),
        data_(std::move(data)),
        cluster_(cluster),
        segment_bytes_(segment_bytes),
        most_(most) {}

  /// Fetches the segments [first, end) of that timeline history. They replace files of the same
  /// name, which may be half written or recycled.
  [[nodiscard]] model::Result<void> fetch(const model::TimelineHistory& history,
                                          std::uint64_t first, std::uint64_t end);
  /// Like fetch(), but only the missing segments, newest first.
  [[nodiscard]] model::Result<void> fetch_absent(const model::TimelineHistory& history,
                                                 std::uint64_t first, std::uint64_t end);
  /// Fetches the WAL from that position on that the primary has already removed.
  [[nodiscard]] model::Result<void> reach(const model::Node& primary,
                                          const model::TimelineHistory& history, model::Lsn from);

 private:
  [[nodiscard]] std::vector<std::string> names_on(const model::TimelineHistory& history,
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

/// The first segment number from which the primary has all WAL of its timeline history. Empty if
/// the primary does not answer.
[[nodiscard]] std::optional<std::uint64_t> oldest_wal_of(const Context& context,
                                                         const model::Node& primary,
                                                         const model::TimelineHistory& history,
                                                         std::uint64_t segment_bytes);

}  // namespace pgmahout::act
