#pragma once

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "model/error.hpp"
#include "node/ports/local_pgpool.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

/// Caches the answer to a query that costs a process and lines in Pgpool-II's log each time. The
/// answer is reused for `good_for`; errors are not cached.
template <typename Answer>
class CachedAnswer {
 public:
  template <typename Ask>
  model::Result<Answer> get(ports::TimePoint now, ports::Duration good_for, Ask&& ask) {
    if (answer_ && now - asked_ < good_for) return *answer_;
    model::Result<Answer> answer = std::forward<Ask>(ask)();
    asked_ = now;
    answer_ = answer ? std::optional(*answer) : std::nullopt;
    return answer;
  }
  [[nodiscard]] const std::optional<Answer>& last() const { return answer_; }

 private:
  std::optional<Answer> answer_;
  ports::TimePoint asked_;
};

/// The same for Pgpool-II's view of its nodes. The cache expires when Pgpool-II's status file
/// changes, which happens when a node is attached or detached. While a node is down the cache lasts
/// three seconds at most, because the loss of the last node is not written to that file
/// (write_status_file in pgpool_main.c).
template <typename Answer>
class CachedPgpoolView {
 public:
  template <typename Ask>
  model::Result<Answer> get(ports::LocalPgpool& pgpool, ports::TimePoint now,
                            ports::Duration good_for, Ask&& ask) {
    constexpr ports::Duration kDegradedCacheLifetime{3000};
    const auto noted = pgpool.noted_nodes();
    const auto change = noted ? std::optional(noted->when) : std::nullopt;
    if (std::exchange(change_, change) != change) good_for = ports::Duration{0};
    if (!noted || !noted->all_up) good_for = std::min(good_for, kDegradedCacheLifetime);
    return kept_.get(now, good_for, std::forward<Ask>(ask));
  }
  [[nodiscard]] const std::optional<Answer>& last() const { return kept_.last(); }

 private:
  CachedAnswer<Answer> kept_;
  std::optional<std::filesystem::file_time_type> change_;
};

/// How long a cached answer is used while the cluster is stable.
inline constexpr ports::Duration kStableCacheLifetime{60000};

}  // namespace pgmahout::act
