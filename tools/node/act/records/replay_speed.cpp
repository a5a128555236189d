#include "node/act/records/replay_speed.hpp"

#include "model/parse.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kReplaySpeedNote = ".pgmahout-replay-speed";
constexpr ports::Duration kReplaySample{5000};

}  // namespace

// A replay that stands still waits for a reader or a delay, and a failover ends those waits.
void ReplaySpeed::poll(const Context& context, const model::ServerState& standby) {
  const auto& clock = context.deadline.clock();
  if (standby.backlog() < model::kNotableBacklog) return since_.reset();
  if (since_ && clock.since(*since_) < kReplaySample) return;
  if (since_ && standby.replay > from_) {
    const auto speed = (standby.replay.bytes - from_.bytes) * 1000 /
                       static_cast<std::uint64_t>(clock.since(*since_).count());
    std::ignore = context.server.leave_note(kReplaySpeedNote, std::to_string(speed));
  }
  since_ = clock.now();
  from_ = standby.replay;
}

std::optional<std::int64_t> noted_replay_speed(const Context& context) {
  return model::parse_number<std::int64_t>(context.server.note(kReplaySpeedNote));
}

}  // namespace pgmahout::act
