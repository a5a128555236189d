#include "node/decide/rejoin_decision.hpp"

#include <algorithm>

#include "decide/refuse.hpp"
#include "node/decide/went_back.hpp"

namespace pgmahout::decide {

namespace {

using Decision = model::Result<RejoinDecision>;

Decision decision(RejoinAction action, std::string reason) {
  return RejoinDecision{action, std::move(reason)};
}

// A standby that has replayed past the fork may still receive the primary's WAL, which it cannot
// replay. Then only its control file tells where it is.
model::WalPosition position_of(const RejoinFacts& facts) {
  if (!facts.server) return facts.end;
  const auto& replayed = facts.control->min_recovery;
  const bool is_past_the_fork =
      facts.server->in_recovery && facts.server->timeline == facts.primary.timeline &&
      lineage_of(replayed, facts.primary.history) == model::Lineage::diverged;
  return is_past_the_fork ? replayed : facts.server->position();
}

const model::TimelineHistory& history_of(const RejoinFacts& facts) {
  return facts.server ? facts.server->history : facts.history;
}

model::SystemIdentifier identifier_of(const RejoinFacts& facts) {
  return facts.server ? facts.server->system_identifier : facts.control->system_identifier;
}

std::string where(const model::WalPosition& position) {
  return to_string(position.lsn) + " on timeline " + std::to_string(position.timeline.number);
}

model::Lineage lineage(const RejoinFacts& facts) {
  return lineage_of(position_of(facts), history_of(facts), facts.primary.history);
}

bool on_its_timeline(const RejoinFacts& facts) {
  return position_of(facts).timeline == facts.primary.timeline;
}

// Two promotions that took the same number. pg_rewind compares numbers only, and would find
// nothing to do.
bool is_rival(const RejoinFacts& facts) {
  return on_its_timeline(facts) && lineage(facts) == model::Lineage::unknown;
}

// Unknown for a stopped server: pg_rewind may have copied WAL that the primary has not flushed yet.
bool is_ahead(const RejoinFacts& facts) {
  return facts.server && on_its_timeline(facts) && position_of(facts).lsn > facts.primary.write;
}

bool can_follow(const RejoinFacts& facts) {
  return lineage(facts) == model::Lineage::ancestor && !is_ahead(facts);
}

bool ends_at_the_fork(const RejoinFacts& facts) {
  return fork_of(history_of(facts), facts.primary.history) == position_of(facts);
}

bool streams_from_it(const RejoinFacts& facts) {
  return facts.server->receiving && facts.server->sender_host == facts.primary_host &&
         facts.server->sender_port == facts.primary_port;
}

Decision copy(const RejoinFacts& facts, const std::string& why) {
  if (facts.policy == model::Rejoin::clone)
    return decision(RejoinAction::clone, why + ": it is copied afresh");
  return refuse(why + ", and pgmahout_rejoin does not let it be copied afresh",
                "look at it; to throw its data away: pgmahout clone, with --replace");
}

// For a node that has not diverged.
Decision follow(const RejoinFacts& facts, RejoinAction action, std::string reason) {
  // Its own files may still hold the fault that the restore was to end.
  if (facts.failed_after_restore) return copy(facts, "it does not follow the restored primary");
  if (!facts.wal_is_gone) return decision(action, std::move(reason));
  return copy(facts, facts.primary_name + " does not have the WAL any more that it needs next");
}

// Whether that timeline was left earlier than its own line in the history says.
bool misstates_end(const model::TimelineHistory& history, model::Timeline timeline) {
  const auto line = std::ranges::find(history.ancestors, timeline, &model::TimelineSwitch::from);
  return line != history.ancestors.end() &&
         lineage_of({timeline, line->at}, history) == model::Lineage::diverged;
}

// pg_rewind believes the line, and would undo too little or nothing.
bool fork_is_misstated(const RejoinFacts& facts) {
  const auto fork = fork_of(history_of(facts), facts.primary.history);
  return fork && (misstates_end(facts.primary.history, fork->timeline) ||
                  misstates_end(history_of(facts), fork->timeline));
}

// Why pg_rewind cannot help, or empty.
std::string no_way_to_rewind(const RejoinFacts& facts) {
  if (facts.rewind_cut_off) return "an earlier rewind was interrupted";
  if (facts.rewind_failed) return "it could not be rewound";
  if (facts.unused_copy) return "it is a copy of WAL that the primary does not have";
  if (is_rival(facts)) return "another promotion took the primary's timeline for itself here";
  if (on_its_timeline(facts)) return "it is ahead of the primary on the primary's own timeline";
  if (fork_is_misstated(facts)) return "a timeline history names a later fork than the true one";
  if (!facts.control->checksums && !facts.control->hint_bits_logged)
    return "it has neither data checksums nor wal_log_hints, and pg_rewind needs one of them";
  return "";
}

// A rewind would bring a delayed standby up to date.
bool can_be_trimmed(const RejoinFacts& facts) {
  const auto fork = fork_of(history_of(facts), facts.primary.history);
  if (!facts.is_delayed || !facts.control->was_standby || facts.rewind_cut_off || !fork)
    return false;
  const auto written = std::max(facts.control->min_recovery.lsn, facts.control->checkpoint.lsn);
  return written <= fork->lsn && position_of(facts).lsn > fork->lsn;
}

// A delayed standby that has restarted since it last streamed tells only how far it has replayed.
bool may_hide_diverged_wal(const RejoinFacts& facts) {
  return facts.is_delayed && !on_its_timeline(facts) &&
         facts.server->receive < facts.server->replay &&
         facts.server->follows_host != facts.primary_host;
}

// A crashed primary may have ended exactly at the fork. Only pg_rewind can tell.
Decision about_diverged(const RejoinFacts& facts) {
  const std::string what = "it came to " + where(position_of(facts)) +
                           (lineage(facts) == model::Lineage::ancestor
                                ? " as a primary"
                                : ", which is not in " + facts.primary_name + "'s history");
  if (facts.policy == model::Rejoin::manual)
    return refuse(what + ", and pgmahout_rejoin is manual",
                  "look at what it has; then let it be rewound or copied afresh");
  if (is_ahead(facts) && falls_short(facts.primary.write, position_of(facts).lsn) &&
      !is_rival(facts) && !facts.gives_way)
    return refuse("it came to " + where(position_of(facts)) + ", and " + facts.primary_name +
                      " only to " + to_string(facts.primary.write) +
                      ": the primary went back in time",
                  "its guard stops it; if it has not, find out which has the right data");
  if (can_be_trimmed(facts)) return decision(RejoinAction::trim, what);
  const std::string obstacle = no_way_to_rewind(facts);
  if (!obstacle.empty()) return copy(facts, obstacle);
  return decision(RejoinAction::rewind, what);
}

Decision about_writable(const RejoinFacts& facts) {
  const std::string what =
      "it accepts writes on timeline " + std::to_string(facts.server->timeline.number);
  if (facts.server->timeline < facts.primary.timeline)
    return decision(RejoinAction::fence,
                    what + ", which " + facts.primary_name + " has left behind");
  if (facts.server->timeline > facts.primary.timeline || facts.primary_keeps_its_standbys)
    return decision(RejoinAction::fence,
                    what + ", and the standbys stayed with " + facts.primary_name);
  return refuse("PostgreSQL accepts writes here on timeline " +
                    std::to_string(facts.server->timeline.number) + ", as on " +
                    facts.primary_name + ": nothing says which of the two is right",
                "find that out, and stop the other one");
}

Decision about_running(const RejoinFacts& facts) {
  if (facts.server->promoting)
    return refuse("it has been told to promote itself",
                  "find out who requested that, and wait until it is done");
  if (streams_from_it(facts))
    return decision(RejoinAction::nothing, "it streams from " + facts.primary_name);
  if (may_hide_diverged_wal(facts))
    return decision(RejoinAction::start, "the end of its WAL shows only while it is stopped");
  if (can_follow(facts))
    return follow(facts, RejoinAction::repoint,
                  "all that it has (" + where(position_of(facts)) + ") the primary has too");
  return about_diverged(facts);
}

// A copy's control file shows the state of its source. A clean shutdown ends with a checkpoint and
// leaves no page newer than that, so after a planned change there is nothing to undo.
Decision about_stopped(const RejoinFacts& facts) {
  if (facts.control->was_standby || facts.unused_copy) {
    if (can_follow(facts))
      return follow(facts, RejoinAction::start, "a stopped standby whose WAL the primary has too");
    return about_diverged(facts);
  }
  if (on_its_timeline(facts) && !is_rival(facts))
    return refuse("it was a primary on " + facts.primary_name +
                      "'s very timeline: nothing says which of the two is right",
                  "find that out; to throw the data of this one away: pgmahout clone, with "
                  "--replace");
  if (facts.control->shut_down && ends_at_the_fork(facts))
    return follow(
        facts, RejoinAction::start,
        "it was shut down cleanly at " + where(position_of(facts)) + ", where the primary went on");
  return about_diverged(facts);
}

// Nothing tells whether this node was promoted last, so the primary must be beyond doubt.
Decision about_unreadable(const RejoinFacts& facts) {
  if (facts.server && !facts.server->in_recovery) return about_writable(facts);
  if (facts.primary.elected || facts.primary_keeps_its_standbys)
    return copy(facts, "its control file cannot be read");
  return refuse("its control file cannot be read, and " + facts.primary_name +
                    " was promoted by hand and has no standby yet",
                "if that primary is right: pgmahout clone, with --replace");
}

Decision about_cluster(const RejoinFacts& facts) {
  const bool is_foreign = identifier_of(facts) != facts.primary.system_identifier;
  if (is_foreign && facts.gives_way)
    return copy(facts, "the cluster went back to the data of another");
  if (is_foreign)
    return refuse("the data directory belongs to another cluster (its system identifier is " +
                      to_string(identifier_of(facts)) + ", the primary's is " +
                      to_string(facts.primary.system_identifier) + ")",
                  "if its data are not needed, move the directory away by hand");
  if (position_of(facts).timeline > facts.primary.timeline && !facts.primary_keeps_its_standbys)
    return refuse("it is on timeline " + std::to_string(position_of(facts).timeline.number) +
                      ", and " + facts.primary_name + " only on " +
                      std::to_string(facts.primary.timeline.number),
                  "another node was promoted since: name the newest primary");
  if (facts.server && !facts.server->in_recovery) return about_writable(facts);
  // pg_rewind would find nothing to do, and leave what it has written since in the others' WAL.
  if (facts.went_back) return copy(facts, "it went back in time as a primary");
  if (facts.is_stuck) return copy(facts, "its server makes no progress with these data");
  if (facts.rewind_cut_off) return about_diverged(facts);
  return facts.server ? about_running(facts) : about_stopped(facts);
}

}  // namespace

model::Result<RejoinDecision> decide_rejoin(const RejoinFacts& facts) {
  if (facts.primary.in_recovery)
    return refuse(facts.primary_name + " is in recovery: it is no primary",
                  "name the primary, or promote a standby first");
  if (facts.other_files)
    return refuse("the data directory holds files, but no database cluster",
                  "look at them, and move them away by hand");
  if (facts.control) return about_cluster(facts);
  if (facts.is_unreadable) return about_unreadable(facts);
  return copy(facts, "there is no database cluster");
}

bool may_hold_only_copy(const RejoinFacts& facts) {
  if (!facts.is_stuck || !facts.control) return false;
  return !facts.control->was_standby || lineage(facts) != model::Lineage::ancestor ||
         (on_its_timeline(facts) && position_of(facts).lsn > facts.primary.write);
}

std::string to_string(RejoinAction action) {
  switch (action) {
    case RejoinAction::nothing:
      return "nothing";
    case RejoinAction::repoint:
      return "repoint";
    case RejoinAction::start:
      return "start";
    case RejoinAction::fence:
      return "fence";
    case RejoinAction::trim:
      return "trim";
    case RejoinAction::rewind:
      return "rewind";
    case RejoinAction::clone:
      return "clone";
  }
  return "";
}

}  // namespace pgmahout::decide
