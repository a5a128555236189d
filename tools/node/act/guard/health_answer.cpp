#include "node/act/guard/health_answer.hpp"

#include "node/observe/server.hpp"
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
  const auto now = context.deadline.clock().now();
  const auto postmaster = context.server.postmaster();
  return decide::offer(
      path,
      {.runs = postmaster.has_value(),
       .known = postmaster == observed.postmaster && now - observed.when <= patience,
       .is_primary = observed.is_primary,
       .is_accepted = observed.is_accepted,
       .behind = observed.behind,
       .is_fresh = last_observation.is_fresh(observed.postmaster, now),
       .serves_reads = context.self.serves_reads()},
      most_behind);
}

// It takes as long as HAProxy's own check of a silent host would.
std::optional<decide::Offer> answer_for_other(const Context& context, std::string_view name) {
  constexpr ports::Duration kStandInTimeout{1000};
  constexpr const char* kCommits =
      "SELECT NOT pg_is_in_recovery() AND (current_setting('synchronous_standby_names') = '' OR"
      " EXISTS (SELECT FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')))";
  const auto node = std::ranges::find(context.cluster.nodes, name, &model::Node::slot_name);
  if (node == context.cluster.nodes.end() || !node->has_server()) return std::nullopt;
  const auto rows = ports::query(context.sql, superuser_at(context, *node), {.text = kCommits},
                                 context.deadline.within(kStandInTimeout));
  if (rows) return rows->rows.at(0).at(0) == "t" ? decide::Offer::yes : decide::Offer::no;
  return observe::is_refused(rows.error()) ? decide::Offer::no : decide::Offer::unknown;
}

}  // namespace pgmahout::act
