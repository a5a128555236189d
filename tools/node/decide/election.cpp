#include "node/decide/election.hpp"

#include <algorithm>
#include <functional>
#include <tuple>

#include "decide/failover_decision.hpp"
#include "decide/present_primary.hpp"

namespace pgmahout::decide {

namespace {

using model::Lineage;
using model::NodeState;

using Standbys = std::vector<const NodeState*>;

Standbys standbys_of(const ElectionQuestion& question) {
  Standbys found;
  for (const auto& node : question.frozen.nodes)
    if (node.is_confirmer() && node.id != question.lost_id) found.push_back(&node);
  return found;
}

Lineage lineage_to(const NodeState& node, const NodeState& newest) {
  return lineage_of(node.server->position(), node.server->history, newest.server->history);
}

const NodeState* on_newest_timeline(const Standbys& standbys) {
  return *std::ranges::max_element(standbys, {},
                                   [](const NodeState* node) { return node->server->timeline; });
}

// Finds a second promotion that knew nothing of the newest timeline. Choosing either would lose the
// other's commits. An old primary is no rival: the newest timeline descends from its own.
const NodeState* rival_of(const NodeState& newest, const ElectionQuestion& question) {
  const auto& nodes = question.frozen.nodes;
  const auto found = std::ranges::find_if(nodes, [&](const NodeState& node) {
    return (node.is_confirmer() || node.accepts_writes()) && node.id != question.lost_id &&
           lineage_to(node, newest) == Lineage::unknown;
  });
  return found == nodes.end() ? nullptr : &*found;
}

const NodeState* unrelated_standby(const NodeState& newest, const Standbys& standbys) {
  const auto found = std::ranges::find_if(standbys, [&](const NodeState* node) {
    return node->server->system_identifier != newest.server->system_identifier;
  });
  return found == standbys.end() ? nullptr : *found;
}

std::string timeline_of(const NodeState& node) {
  return node.name + " (timeline " + std::to_string(node.server->timeline.number) + ")";
}

Election without_promotion(Election election, std::string reason) {
  election.promote = false;
  election.reason = std::move(reason);
  return election;
}

Standbys take_out_diverged(Standbys standbys, const NodeState& newest,
                           std::vector<Excluded>& excluded) {
  std::erase_if(standbys, [&](const NodeState* node) {
    if (lineage_to(*node, newest) != Lineage::diverged) return false;
    excluded.push_back({node->id, "its WAL went past the fork of timeline " +
                                      std::to_string(newest.server->timeline.number)});
    return true;
  });
  return standbys;
}

// A standby that could not be frozen may still confirm commits, so the end of its WAL is unknown.
Standbys take_out_fed(Standbys standbys, std::vector<Excluded>& excluded) {
  std::erase_if(standbys, [&](const NodeState* node) {
    if (!node->server->receiving) return false;
    excluded.push_back({node->id, "it still receives WAL"});
    return true;
  });
  return standbys;
}

std::vector<int> best_first(Standbys standbys, const ElectionQuestion& question) {
  std::ranges::sort(standbys, std::greater{}, [&](const NodeState* node) {
    const auto position = node->server->position();
    const bool is_proposed = node->id == question.proposed_id;
    const auto backlog =
        static_cast<std::int64_t>(node->server->backlog() / model::kNotableBacklog);
    // All share one history, so the LSN comes first: a standby may know a timeline without having
    // its WAL. The rest breaks ties.
    const bool is_wished = is_proposed && question.is_wish;
    return std::tuple(position.lsn, position.timeline, is_wished || !node->server->sorts_otherwise,
                      node->server->is_sound(), is_wished, -backlog, is_proposed, -node->id);
  });
  std::vector<int> ids;
  for (const auto* node : standbys) ids.push_back(node->id);
  return ids;
}

model::WalPosition position_of(const ElectionQuestion& question, int id) {
  const auto found = std::ranges::find(question.frozen.nodes, id, &NodeState::id);
  return found->server->position();
}

bool reaches(const model::WalPosition& best, const model::WalPosition& end) {
  return best.timeline == end.timeline && best.lsn >= end.lsn;
}

// The proof by R + W > N: see judge_loss().
model::LossVerdict judge_by_confirmations(const ElectionQuestion& question, int answered) {
  const auto& replication = question.replication;
  if (replication.synchronous == model::Synchronous::off)
    return {model::Loss::unknown,
            "replication is asynchronous: the old primary acknowledged commits by itself"};
  if (replication.standbys_lost == model::StandbysLost::degrade)
    return {model::Loss::unknown,
            "a primary that lost its standbys goes on alone (standbys_lost is degrade)"};
  if (auto doubt = committed_alone(question.frozen); !doubt.empty())
    return {model::Loss::unknown, std::move(doubt)};
  const int others = question.frozen.confirmers_beside(question.lost_id);
  const std::string count = std::to_string(answered) + " of " + std::to_string(others) +
                            " standbys answered and each commit was acknowledged by " +
                            std::to_string(replication.confirmations);
  if (answered + replication.confirmations > others)
    return {model::Loss::none, count + ": one that answered has every commit"};
  return {model::Loss::unknown, count + ": the unreachable standbys may have more"};
}

Election choose_among(Standbys standbys, int answered, const ElectionQuestion& question,
                      Election election) {
  auto best = position_of(question, best_first(standbys, question).front());
  std::erase_if(standbys, [](const NodeState* node) { return !node->may_lead; });
  if (standbys.empty())
    return without_promotion(election, "only the witness is left, and it cannot be promoted");
  election.candidates = best_first(standbys, question);
  const auto winner = position_of(question, election.candidates.front());
  election.lacks_wal = winner.lsn < best.lsn;
  if (!election.lacks_wal) best = winner;
  election.verdict = judge_loss(question, best, answered);
  election.has_all_wal = question.old_primary_end && reaches(best, *question.old_primary_end);
  if (election.verdict.loss != model::Loss::none &&
      question.replication.durability == model::Durability::required)
    return without_promotion(election, "it cannot be proven that nothing acknowledged is lost: " +
                                           election.verdict.reason);
  const auto& first = **std::ranges::find(standbys, election.candidates.front(), &NodeState::id);
  if (first.server->sorts_otherwise && !(question.is_wish && first.id == question.proposed_id))
    return without_promotion(election, needs_consent(first.name));
  election.promote = true;
  election.reason = "it has the most WAL of the standbys that answered";
  return election;
}

// A stopped server on a newer timeline may start again. The winner would take the same number.
std::string promoted_before(const VetoQuestion& question) {
  if (!question.just_started.empty())
    return question.just_started + " has just been started, and may have been promoted before";
  const auto known = question.before.at(question.election.candidates.front()).server->timeline;
  for (const auto& node : question.before.nodes) {
    if (node.id == question.lost_id || !node.stopped) continue;
    if (node.stopped->has_data && !node.stopped->fenced && node.stopped->timeline > known)
      return node.name + " does not run, and is on timeline " +
             std::to_string(node.stopped->timeline.number) + ": it was promoted before";
  }
  return "";
}

// A majority must store the claim, or the next failover could miss it.
std::string claim_objection(const VetoQuestion& question) {
  const auto& nodes = question.frozen.nodes;
  const int others = question.frozen.confirmers_beside(question.lost_id);
  if (!needs_claims(others, question.replication)) return "";
  if (const auto* claimant = open_claim(question))
    return "an earlier failover set out to promote " + claimant->name +
           ", and no standby has heard from it since: another would take the same timeline; "
           "start it; if it is gone for good, run on each standby: "
           "ALTER SYSTEM SET pgmahout.claimed = '', then SELECT pg_reload_conf()";
  const auto standbys = std::ranges::count_if(nodes, &NodeState::is_confirmer);
  // Those are most of the standbys, or with the fenced primary most of the nodes.
  const auto lost = question.lost_is_fenced ? 1 : 0;
  return 2 * standbys + lost > others
             ? ""
             : "most nodes take no part in this failover, and could run another";
}

// These nodes know nothing of the failover, and would tell the old primary's gate that there was
// none. A standby that answered at first and is silent now is among them.
std::set<int> uninformed_nodes(const VetoQuestion& question) {
  std::set<int> uninformed = question.unfrozen;
  uninformed.insert(question.silent_hosts.begin(), question.silent_hosts.end());
  const bool proven = question.election.verdict.loss == model::Loss::none;
  for (const auto& node : question.before.nodes) {
    const bool has_left = node.is_standby() && question.frozen.at(node.id).silence;
    const bool is_unknown = !proven && node.id != question.lost_id && node.silence && !node.stopped;
    if (has_left || is_unknown) uninformed.insert(node.id);
  }
  if (question.lost_is_fenced) uninformed.erase(question.lost_id);
  // The gate does not go by the others.
  std::erase_if(uninformed, [&](int id) { return !question.before.at(id).confirms; });
  return uninformed;
}

}  // namespace

// After a clean shutdown the old primary may have more WAL than any standby, all of it
// unacknowledged: the shutdown disconnected the clients that waited for a confirmation.
model::LossVerdict judge_loss(const ElectionQuestion& question, const model::WalPosition& best,
                              int answered) {
  const auto& end = question.old_primary_end;
  if (end && reaches(best, *end))
    return {model::Loss::none, "the old primary was shut down cleanly at " + to_string(end->lsn) +
                                   ", and the new one has come as far"};
  auto verdict = judge_by_confirmations(question, answered);
  if (!end || (end->timeline == best.timeline && verdict.loss == model::Loss::none)) return verdict;
  return {model::Loss::certain, "the old primary was shut down cleanly at " + to_string(end->lsn) +
                                    ", and the new one has only come to " + to_string(best.lsn)};
}

std::string needs_consent(const std::string& node) {
  return node + " has the most WAL, but may sort text differently; pgmahout failover --to " + node +
         " --allow-other-sorting promotes it";
}

Election elect(const ElectionQuestion& question) {
  Election election;
  auto standbys = standbys_of(question);
  if (standbys.empty())
    return without_promotion(election, "no standby answers: nobody can be promoted");
  if (const auto* primary =
          present_primary(question.frozen, question.replication, question.lost_id))
    return without_promotion(election, primary->name + " is primary already");
  if (const auto* next = being_promoted(question.frozen, question.lost_id))
    return without_promotion(election, next->name + " has been told to promote itself already");
  const NodeState& newest = *on_newest_timeline(standbys);
  if (const auto* stranger = unrelated_standby(newest, standbys))
    return without_promotion(election, "one of " + newest.name + " and " + stranger->name +
                                           " is a server of another cluster");
  if (const auto* rival = rival_of(newest, question))
    return without_promotion(election,
                             timeline_of(newest) + " and " + timeline_of(*rival) +
                                 " do not descend from one another: two were promoted at once");
  if (const auto* writer = writer_beside(question.frozen, question.lost_id))
    return without_promotion(
        election,
        timeline_of(*writer) + " accepts writes and lacks what standbys have acknowledged");
  if (lacks_what_was_confirmed(newest, question.frozen, question.replication))
    return without_promotion(
        election, timeline_of(newest) +
                      " lacks what standbys of another have acknowledged: it was promoted by hand");
  standbys = take_out_fed(std::move(standbys), election.excluded);
  const auto answered = static_cast<int>(standbys.size());
  standbys = take_out_diverged(std::move(standbys), newest, election.excluded);
  if (standbys.empty())
    return without_promotion(election, "the standbys on the newest timeline still receive WAL");
  return choose_among(standbys, answered, question, std::move(election));
}

bool needs_claims(int standbys, const model::Replication& replication) {
  return standbys > 2 && replication.is_strict();
}

const NodeState* open_claim(const VetoQuestion& question) {
  const auto& nodes = question.before.nodes;
  const auto& winner = question.frozen.at(question.election.candidates.front());
  for (const auto& standby : question.frozen.nodes) {
    if (!standby.server || standby.server->claimed <= winner.server->timeline) continue;
    const auto claimant = std::ranges::find(nodes, standby.server->claimant, &NodeState::name);
    if (claimant == nodes.end() || question.dropped.contains(claimant->id)) continue;
    const bool stayed_behind =
        claimant->stopped && claimant->stopped->timeline < standby.server->claimed;
    if (!question.frozen.at(claimant->id).is_standby() && !stayed_behind) return &*claimant;
  }
  return nullptr;
}

std::string veto(const VetoQuestion& question) {
  if (auto reason = claim_objection(question); !reason.empty()) return reason;
  if (question.election.verdict.loss != model::Loss::none)
    if (auto reason = promoted_before(question); !reason.empty()) return reason;
  auto reason = too_few_hosts(
      question.replication, uninformed_nodes(question).size(),
      static_cast<std::size_t>(question.before.confirmers_beside(question.lost_id)) + 1);
  if (!reason.empty()) return reason;
  // With proof this does no harm: a successor acknowledges nothing without the standbys seen here.
  const bool another_is_silent =
      question.silent_hosts.size() > question.silent_hosts.count(question.lost_id);
  if (question.election.verdict.loss != model::Loss::none && question.lost_was_fenced_before &&
      another_is_silent)
    return "the old primary had been fenced before, and may have been replaced by a node that does "
           "not answer here";
  return "";
}

}  // namespace pgmahout::decide
