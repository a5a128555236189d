#pragma once

#include <optional>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/decide/crash.hpp"

namespace pgmahout::act {

/// Whether the disks of data and WAL have room for one more WAL file, or do not say.
[[nodiscard]] bool has_room(const Context& context, const model::ControlData& control);

/// How much WAL the stopped server of this node has to replay before it is up again: from the redo
/// position of its last checkpoint to the file that was written last.
[[nodiscard]] std::uint64_t bytes_to_replay(const Context& context,
                                            const model::ControlData& control);

/// Estimates the replay time from the speed measured after the last crash.
[[nodiscard]] ports::Duration time_to_replay(const Context& context, std::uint64_t bytes);

/// Records the replay speed of a server that has just come up after replaying `bytes`.
void note_replay(const Context& context, std::uint64_t bytes);

/// Restarts a crashed local server, or has it replaced, without waiting for health checks.
class CrashWatch {
 public:
  CrashWatch(const Context& context, const LastObservation& last_observation)
      : context_(context), last_observation_(last_observation) {}

  /// One poll. Costs next to nothing while the server runs.
  void poll();

 private:
  [[nodiscard]] std::optional<decide::CrashQuestion> question();
  void add_control_data(const Context& bounded, decide::CrashQuestion& question);
  void learn_last_start();
  [[nodiscard]] ports::Duration time_to_restart(const Context& bounded) const;
  [[nodiscard]] model::Restart policy() const;
  [[nodiscard]] bool may_be_replaced() const;
  [[nodiscard]] bool is_replaceable() const;
  [[nodiscard]] bool was_replaceable() const;
  [[nodiscard]] bool had_time_to_be_replaced() const;
  void act_on(const decide::CrashDecision& decision, bool may_be_quicker_elsewhere);
  void start(bool may_be_quicker_elsewhere);
  void hand_over();
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  const LastObservation& last_observation_;
  ports::TimePoint next_poll_;
  ports::TimePoint next_question_of_start_;
  std::optional<ports::Duration> last_start_;  ///< duration of the server's last start
  bool ran_ = false;                           ///< at the last poll
  std::optional<ports::TimePoint> handed_over_;
  bool ended_ = false;           ///< stopped by this guard because recovery took too long
  std::uint64_t to_replay_ = 0;  ///< bytes of WAL
  BackOff back_off_{ports::Duration{500}, ports::Duration{30000}};
};

}  // namespace pgmahout::act
