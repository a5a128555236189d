#pragma once

#include <cstdint>
#include <optional>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Measures how quickly this standby replays. Only a backlog shows that: a standby that is current
/// replays as fast as the primary writes.
class ReplaySpeed {
 public:
  void poll(const Context& context, const model::ServerState& standby);

 private:
  std::optional<ports::TimePoint> since_;
  model::Lsn from_;
};

/// In bytes a second; nothing if it has had no backlog since the host's start.
[[nodiscard]] std::optional<std::int64_t> noted_replay_speed(const Context& context);

}  // namespace pgmahout::act
