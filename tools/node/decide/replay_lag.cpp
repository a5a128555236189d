#include "node/decide/replay_lag.hpp"

#include <algorithm>

namespace pgmahout::decide {

// After a failover the primary's position may be lower than before. With too many marks the newest
// one moves, which can only make the age seem higher.
void ReplayLag::primary_was_at(model::Lsn position, std::int64_t when) {
  constexpr std::size_t kMostMarks = 100'000;
  while (!pending_.empty() &&
         (pending_.back().position >= position || pending_.size() >= kMostMarks))
    pending_.pop_back();
  pending_.push_back({position, when});
  if (!complete_until_) complete_until_ = when;
}

void ReplayLag::standby_is_at(model::Lsn replayed) {
  replayed_ = replayed;
  for (; !pending_.empty() && pending_.front().position <= replayed; pending_.pop_front()) {
    complete_until_ = pending_.front().when;
    has_reached_one_ = true;
  }
}

std::optional<std::int64_t> ReplayLag::bytes() const {
  if (!replayed_ || !complete_until_) return std::nullopt;
  const auto newest =
      pending_.empty() ? *replayed_ : std::max(*replayed_, pending_.back().position);
  return static_cast<std::int64_t>(newest.bytes - replayed_->bytes);
}

std::optional<std::int64_t> ReplayLag::age(std::int64_t now) const {
  if (!replayed_ || !complete_until_) return std::nullopt;
  return now - *complete_until_;
}

}  // namespace pgmahout::decide
