#include <algorithm>
#include <array>
#include <set>

#include "controller/decide/verify/verify_situation.hpp"

namespace pgmahout::decide {

namespace {

constexpr std::string_view kReadPatroniJournal =
    "journalctl -u pgmahout-patroni -u pgmahout-guard on that node";

Outcome judge_patroni_answers(const Situation& situation) {
  return each_server_node(situation, [](const Answered& answered) {
    const auto& patroni = answered.state.patroni;
    if (!patroni) return failed_request(patroni.error());
    Outcome outcome;
    outcome.note("Patroni " + patroni->version);
    if (model::parse_version(patroni->version).value_or(model::Version{}).major_number < 4)
      outcome.fail("it is older than 4.0, and knows no quorum commit");
    return outcome;
  });
}

// The rule patroni.answers reports the nodes that are skipped here.
Outcome each_patroni(
    const Situation& situation,
    const std::function<void(const Answered&, const model::PatroniState&, Outcome&)>& judge) {
  return each_server_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    if (answered.state.patroni)
      judge(answered, *answered.state.patroni, outcome);
    else
      outcome.add(model::Verdict::skipped, "Patroni could not be asked");
    return outcome;
  });
}

Outcome judge_patroni_members(const Situation& situation) {
  return each_patroni(situation, [&](const Answered&, const auto& state, Outcome& outcome) {
    for (const auto& node : situation.cluster.backends())
      if (!std::ranges::contains(state.members, node.name))
        outcome.fail(node.name + " neither leads nor streams");
  });
}

Outcome judge_patroni_leader(const Situation& situation) {
  const auto& cluster = situation.cluster;
  return each_patroni(situation,
                      [&](const Answered& answered, const auto& state, Outcome& outcome) {
                        const auto& server = answered.state.report.server;
                        const bool leads = state.leader == answered.node.name;
                        if (state.leader.empty())
                          return outcome.fail("nobody holds the leader's key");
                        if (server && server->state.in_recovery == leads)
                          outcome.fail(state.leader + " holds the key, and this server is " +
                                       (leads ? "in recovery" : "a primary"));
                        if (leads && !cluster.vip.empty() && cluster.entrance.follows_primary &&
                            !std::ranges::contains(answered.state.addresses, cluster.vip))
                          outcome.fail("it holds the key and lacks the virtual IP");
                      });
}

Outcome judge_patroni_settings(const Situation& situation) {
  return each_patroni(situation, [](const Answered&, const auto& state, Outcome& outcome) {
    for (const auto& name : state.differing) outcome.fail(name + " differs");
    if (state.paused) outcome.fail("Patroni is paused");
  });
}

Outcome judge_etcd_members(const Situation& situation) {
  const auto members = model::traits_of(situation.cluster).arbiters;
  std::set<std::string> leaders;
  Outcome all = each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    const auto& etcd = answered.state.etcd;
    if (answered.node.id >= std::ssize(members)) return outcome;
    if (!etcd) return failed_request(etcd.error());
    leaders.insert(etcd->leader);
    if (etcd->leader.empty()) outcome.fail("it sees no leader");
    for (const auto& node : members)
      if (!std::ranges::contains(etcd->voters, node.slot_name))
        outcome.fail(node.name + " does not vote");
    if (etcd->voters.size() > members.size())
      outcome.fail("it has members that the inventory lacks");
    return outcome;
  });
  if (leaders.size() > 1) all.fail("the members see different leaders");
  return all;
}

Outcome judge_etcd_disk(const Situation& situation) {
  constexpr std::int64_t kHalfOfQuota = std::int64_t{1} << 30U;
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const auto& etcd = answered.state.etcd;
    if (!etcd) return outcome;
    for (const auto& alarm : etcd->alarms) outcome.fail(alarm);
    if (etcd->bytes > kHalfOfQuota) outcome.fail("its database fills more than half of its 2 GiB");
    if (100 * etcd->slow_syncs > etcd->syncs)
      outcome.add(model::Verdict::warn, std::to_string(etcd->slow_syncs) + " of " +
                                            std::to_string(etcd->syncs) +
                                            " writes took longer than 16 ms");
    return outcome;
  });
}

constexpr auto kPatroniChecks = std::to_array<Rule>({
    {"patroni.answers", "Patroni 4 or later answers on every node", kReadPatroniJournal,
     judge_patroni_answers, InDiagnose::inventory_differs, model::Stack::patroni},
    {"patroni.members", "every Patroni counts all nodes as members", kReadPatroniJournal,
     judge_patroni_members, InDiagnose::covered, model::Stack::patroni},
    {"patroni.leader", "the node with the leader key is the primary", kReadPatroniJournal,
     judge_patroni_leader, InDiagnose::inventory_differs, model::Stack::patroni},
    {"patroni.settings", "the settings in etcd match the inventory, and Patroni is not paused",
     "pgmahout-heal on the leader sets them: see its journal", judge_patroni_settings,
     InDiagnose::inventory_differs, model::Stack::patroni},
    {"etcd.members", "every member of etcd answers, votes, and sees the same leader",
     "journalctl -u pgmahout-etcd on that node; check the ports of etcd in the firewall",
     judge_etcd_members, InDiagnose::inventory_differs, model::Stack::patroni},
    {"etcd.disk", "etcd has no alarm, under 1 GiB of data, and 99 % of its writes within 16 ms",
     "mount a disk of its own at /var/lib/pgmahout-etcd; after an alarm: etcdctl defrag, then "
     "etcdctl alarm disarm",
     judge_etcd_disk, InDiagnose::inventory_differs, model::Stack::patroni},
});

}  // namespace

std::span<const Rule> patroni_checks() { return kPatroniChecks; }

}  // namespace pgmahout::decide
