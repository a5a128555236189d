#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/act/failover/silence.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// The node that a failover replaces. It is fenced, or the failover waits until it has stopped
/// itself.
class OldPrimary {
 public:
  struct Circumstances {
    bool answers = false;  ///< it accepts writes
    int frozen_standbys = 0;
    std::function<model::Observation()> observe;  ///< asks the standbys again
  };

  /// `seen` is the failover's latest observation, and must outlive this object. `operation` is the
  /// failover's id in the journal.
  OldPrimary(const Context& context, int lost_id, const model::Observation& seen,
             const settings::Timers& timers, std::string operation);

  /// Notes when the standbys heard it last. The observation was begun at `asked`.
  void note_observation(ports::TimePoint asked) { silence_.add_observation(seen_, asked); }
  /// Returns once it can acknowledge no commit.
  [[nodiscard]] model::Result<void> fence(const Circumstances& now);
  /// Starts it again, after a failover that promoted nobody.
  [[nodiscard]] model::Result<void> release();

  /// Whether this failover has stopped it.
  [[nodiscard]] bool is_fenced() const { return is_fenced_; }
  [[nodiscard]] bool was_fenced_before() const { return is_fenced_ && !fenced_first_; }
  /// The end of its WAL, if that proves anything.
  [[nodiscard]] const std::optional<model::WalPosition>& end() const { return end_; }
  [[nodiscard]] std::optional<ports::TimePoint> last_heard() const { return silence_.last_heard(); }

 private:
  [[nodiscard]] const model::Node& lost() const { return context_.cluster.at(lost_id_); }
  [[nodiscard]] bool fence_without_ssh(const nlohmann::json& request) const;
  [[nodiscard]] bool stays_down() const;
  [[nodiscard]] bool is_host_gone() const;
  [[nodiscard]] ports::Duration until_silent() const;
  [[nodiscard]] ports::Duration silent_fence_timeout(bool is_powerless) const;
  [[nodiscard]] model::Result<void> wait_until_silent(const Circumstances& now);

  const Context& context_;
  int lost_id_;  ///< Pgpool-II may name a node that the cluster lacks; the failover then does
                 ///< nothing
  const model::Observation& seen_;
  const settings::Timers& timers_;
  std::string operation_;
  Silence silence_;
  std::optional<model::WalPosition> end_;
  bool is_fenced_ = false;
  bool fenced_first_ = false;  ///< this failover was the first to fence it
};

/// Whether a server that was silent has started since, or is starting now.
[[nodiscard]] bool came_up(const Context& context, const model::Node& silent);

}  // namespace pgmahout::act
