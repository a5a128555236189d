#include "node/act/guard/health_answer.hpp"

#include "settings/timers.hpp"

namespace pgmahout::act {

// An observation expires after the pause that a failover tolerates: a server silent for longer is
// about to be declared lost.
std::optional<decide::Offer> answer_health_check(const Context& context,
                                                 const LastObservation& last_observation,
                                                 std::string_view path, std::int64_t most_behind) {
  const auto timers = settings::effective_timers(context.cluster);
  const auto patience = timers ? settings::tolerated_pause(*timers) : std::chrono::seconds{0};
  const auto observed = last_observation.get();
  const auto postmaster = context.server.postmaster();
  return decide::offer(path,
                       {.runs = postmaster.has_value(),
                        .known = postmaster == observed.postmaster &&
                                 context.deadline.clock().now() - observed.when <= patience,
                        .is_primary = observed.is_primary,
                        .is_accepted = observed.is_accepted,
                        .behind = observed.behind,
                        .without_primary_ms = observed.without_primary_ms,
                        .serves_reads = context.self.serves_reads()},
                       most_behind);
}

}  // namespace pgmahout::act
