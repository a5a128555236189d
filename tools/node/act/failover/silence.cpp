#include "node/act/failover/silence.hpp"

#include <algorithm>

namespace pgmahout::act {

namespace {

// Once the receiver is gone, the guard knows the time.
std::optional<ports::Duration> silence_at(const model::ServerState& standby,
                                          ports::Duration longest) {
  if (standby.silent_ms) return ports::Duration{*standby.silent_ms};
  if (!standby.heard_ms_ago) return std::nullopt;
  return std::clamp(ports::Duration{*standby.heard_ms_ago}, ports::Duration::zero(), longest);
}

}  // namespace

void Silence::add_observation(const model::Observation& seen, ports::TimePoint at) {
  asked_ = at;
  heard_.clear();
  noted_.reset();
  for (const auto& node : seen.nodes) {
    if (!node.is_confirmer()) continue;
    const auto silence = silence_at(*node.server, longest_);
    heard_[node.id] = silence ? std::optional(at - *silence) : std::nullopt;
    if (const auto longest = node.server->longest_silence_ms; longest && !silence)
      noted_ = std::max(noted_, std::optional(at - ports::Duration{*longest}));
  }
}

void Silence::fill_in(const model::Observation& seen, ports::TimePoint at) {
  for (const auto& node : seen.nodes) {
    const auto heard = heard_.find(node.id);
    if (heard == heard_.end() || heard->second || !node.is_standby()) continue;
    if (node.server->silent_ms) heard->second = at - ports::Duration{*node.server->silent_ms};
  }
}

bool Silence::is_doubtful() const {
  return std::ranges::any_of(heard_, [](const auto& each) { return !each.second; });
}

ports::TimePoint Silence::since() const {
  if (heard_.empty()) return asked_;
  const auto when = [&](const auto& each) { return each.second.value_or(asked_); };
  return when(*std::ranges::max_element(heard_, {}, when));
}

std::optional<ports::TimePoint> Silence::last_heard() const {
  auto last = noted_;
  for (const auto& [id, heard] : heard_) last = std::max(last, heard);
  return last;
}

}  // namespace pgmahout::act
