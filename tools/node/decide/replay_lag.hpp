#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "model/wal_position.hpp"

namespace pgmahout::decide {

/// How far a standby is behind. It compares positions, so the hosts' clocks need not agree, and the
/// standby of an idle primary is not behind. Times are milliseconds of any one clock.
class ReplayLag {
 public:
  void primary_was_at(model::Lsn position, std::int64_t when);
  void standby_is_at(model::Lsn replayed);

  [[nodiscard]] std::optional<std::int64_t> bytes() const;
  /// It grows while either side is not heard.
  [[nodiscard]] std::optional<std::int64_t> age(std::int64_t now) const;
  /// False: the standby has reached no position yet, so it may be far older than age() says.
  [[nodiscard]] bool has_reached_one() const { return has_reached_one_; }

 private:
  struct Mark {
    model::Lsn position;
    std::int64_t when = 0;
  };

  std::deque<Mark> pending_;  ///< not replayed yet, oldest first
  std::optional<std::int64_t> complete_until_;
  std::optional<model::Lsn> replayed_;
  bool has_reached_one_ = false;
};

}  // namespace pgmahout::decide
