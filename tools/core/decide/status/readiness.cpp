#include "decide/status/readiness.hpp"

#include "decide/failover_decision.hpp"
#include "decide/status/findings.hpp"
#include "model/entrance.hpp"
#include "model/layout.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::Finding;
using model::Hinders;

std::string as_cause(const Finding& finding) {
  return (finding.node.empty() ? "" : finding.node + ": ") + finding.what;
}

template <typename Test>
std::string first_cause(const std::vector<Finding>& findings, const Test& test) {
  const auto found = std::ranges::find_if(findings, test);
  return found == findings.end() ? "" : as_cause(*found);
}

// Why a failover could not count on that standby, or empty. A standby that does not stream
// still counts for the proof.
std::string standby_obstacle(const Evidence& evidence, const std::vector<Finding>& findings,
                             const model::Node& node) {
  auto cause = first_cause(findings, [&](const Finding& each) {
    return each.node == node.name &&
           (each.hinders == Hinders::failover || each.id == "patroni.silent");
  });
  if (!cause.empty() || evidence.seen.at(node.id).is_standby()) return cause;
  return node.name + (evidence.is_silent(node) ? " does not answer" : " does not run as a standby");
}

// The primary's own vote is gone then.
std::string missing_votes(const Evidence& evidence) {
  const auto voters = model::traits_of(evidence.cluster).arbiters;
  const auto votes = std::ranges::count_if(voters, [&](const model::Node& node) {
    const auto* report = evidence.report(node);
    const auto service = model::layout_of(evidence.cluster, node).arbiter_service;
    return &node != evidence.primary && report != nullptr && report->watchdog &&
           report->watchdog->quorum && std::ranges::none_of(report->units, [&](const auto& unit) {
             return unit.name == service && unit.active != "active";
           });
  });
  if (2 * votes > std::ssize(voters)) return "";
  return "the other nodes would have " + std::to_string(votes) + " of " +
         std::to_string(voters.size()) + " votes, which is no quorum";
}

// Only most of the guards together move the clients' address away from a lost node.
std::string missing_guards(const Evidence& evidence) {
  if (!model::guards_move_entrance(evidence.cluster) || !evidence.holds_vip(*evidence.primary))
    return "";
  const auto guards = evidence.nodes_where([](const Evidence& all, const model::Node& node) {
    return &node != all.primary &&
           all.runs_unit(node, model::layout_of(all.cluster, node).guard_service);
  });
  if (2 * guards.size() >= evidence.cluster.nodes.size()) return "";
  return "too few of the other nodes run pgmahout-guard to move the clients' address";
}

std::string no_failover(const Evidence& evidence, const std::vector<Finding>& findings) {
  if (const auto* silent = evidence.silent_primary()) return silent->name + " does not answer";
  if (const auto* full = evidence.full_primary()) return full->name + " has no free connection";
  if (evidence.primary == nullptr) return "there is no primary";
  if (!evidence.nodes_where(&Evidence::is_paused).empty()) return "automatic failover is paused";
  if (std::ranges::contains(findings, "clients.cannot_write", &Finding::id))
    return "clients cannot write, and no failover has ended that";
  if (auto cause =
          first_cause(findings, [](const Finding& each) { return each.id == "logins.broken"; });
      !cause.empty())
    return cause;
  if (evidence.cluster.replication.is_strict() &&
      evidence.report(*evidence.primary)->trouble(model::kAloneTrouble) != nullptr)
    return evidence.primary->name + " may have commits that no standby has";
  std::vector<std::string> obstacles;
  std::string no_way = "there is no standby";
  bool has_candidate = false;
  for (const model::Node& node : evidence.cluster.nodes) {
    if (&node == evidence.primary || !evidence.cluster.confirms(node)) continue;
    auto cause = standby_obstacle(evidence, findings, node);
    const auto* shut_in =
        cause.empty() ? evidence.report(node)->trouble(model::kHandoverTrouble) : nullptr;
    if (shut_in != nullptr) no_way = node.name + ": " + shut_in->what;
    const bool sorts_otherwise =
        cause.empty() && evidence.report(node)->trouble(model::kSortingTrouble) != nullptr;
    if (sorts_otherwise) no_way = node.name + " may sort text differently";
    has_candidate = has_candidate ||
                    (cause.empty() && shut_in == nullptr && !sorts_otherwise && node.may_lead());
    if (!cause.empty()) obstacles.push_back(std::move(cause));
  }
  const int others = evidence.cluster.confirmers_beside(evidence.primary->id);
  if (!has_candidate || too_few_standbys(others - static_cast<int>(obstacles.size()), others,
                                         evidence.cluster.replication))
    return obstacles.empty() ? no_way : obstacles.front();
  const auto votes = missing_votes(evidence);
  return votes.empty() ? missing_guards(evidence) : votes;
}

// Any standby may be the next primary, from which the old one is rewound.
std::string no_rejoin(const Evidence& evidence, const std::vector<Finding>& findings) {
  if (evidence.primary == nullptr) return "";
  if (evidence.cluster.rejoin == model::Rejoin::manual) return "pgmahout_rejoin is manual";
  return first_cause(findings, [&](const Finding& each) {
    const bool is_of_primary = each.node == evidence.primary->name;
    return each.hinders == Hinders::rejoin ||
           (is_of_primary && (each.id == "node.unguarded" || each.id == "server.config_errors"));
  });
}

struct ReplayTime {
  std::int64_t ms = 0;
  const model::Node* node = nullptr;
};

// The quickest first.
std::vector<ReplayTime> replay_times(const Evidence& evidence) {
  std::vector<ReplayTime> times;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* server = evidence.server(node);
    if (&node == evidence.primary || !evidence.cluster.confirms(node) || server == nullptr)
      continue;
    const auto* row = evidence.row(node);
    const auto* primary = evidence.server(*evidence.primary);
    std::int64_t backlog = 0;
    if (row != nullptr)
      backlog = row->lag_bytes.value_or(0);
    else if (primary != nullptr)
      backlog = static_cast<std::int64_t>(primary->state.write.bytes - server->state.replay.bytes);
    const auto speed =
        evidence.report(node)->replay_bytes_per_second.value_or(model::kUsualReplayBytesPerSecond);
    times.push_back({node.witness ? 0
                                  : std::max<std::int64_t>(backlog, 0) * 1000 /
                                        std::max<std::int64_t>(speed, 1),
                     &node});
  }
  std::ranges::stable_sort(times, {}, &ReplayTime::ms);
  return times;
}

// A standby serves, and confirms the commits of another, only when it has replayed all that it has.
void add_failover_time(const Evidence& evidence, model::Readiness& readiness) {
  const auto takeover = evidence.report(*evidence.primary)->takeover_ms;
  auto times = replay_times(evidence);
  const auto winner =
      std::ranges::find_if(times, [](const auto& each) { return each.node->may_lead(); });
  if (!takeover || winner == times.end()) return;
  ReplayTime longest = *winner;
  times.erase(winner);
  const auto& replication = evidence.cluster.replication;
  if (const auto needed = std::min<std::ptrdiff_t>(replication.confirmations, std::ssize(times));
      replication.is_strict() && needed > 0)
    longest = std::ranges::max(longest, *(times.begin() + needed - 1), {}, &ReplayTime::ms);
  readiness.failover_seconds = (*takeover + longest.ms + 500) / 1000;
  if (longest.ms >= *takeover) readiness.waits_for = longest.node->name;
}

}  // namespace

model::Readiness judge_readiness(const Evidence& evidence, const std::vector<Finding>& findings) {
  model::Readiness readiness{.no_failover = no_failover(evidence, findings),
                             .no_rejoin = no_rejoin(evidence, findings)};
  if (readiness.no_failover.empty()) add_failover_time(evidence, readiness);
  return readiness;
}

std::vector<Finding> obstacles_seen_by(const model::Cluster& cluster, const model::Node& node,
                                       const model::NodeReport& report) {
  model::Reports reports{{cluster.nodes.size(), std::unexpected(model::not_asked())}};
  reports.nodes.at(static_cast<std::size_t>(node.id)) = report;
  auto findings = status_findings(gather(cluster, reports), {});
  std::erase_if(findings, [](const Finding& each) { return each.hinders == Hinders::nothing; });
  return findings;
}

}  // namespace pgmahout::decide
