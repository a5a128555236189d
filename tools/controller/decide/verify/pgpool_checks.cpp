#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include "controller/decide/verify/heartbeat.hpp"
#include "controller/decide/verify/logins.hpp"
#include "controller/decide/verify/same_value.hpp"
#include "controller/decide/verify/verify_situation.hpp"
#include "model/lower_case.hpp"
#include "model/private_value.hpp"

namespace pgmahout::decide {

namespace {

using model::PgpoolState;
using model::shown_value;
using model::Verdict;
using model::WatchdogState;

Outcome judge_pgpool_answers(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    const auto& state = answered.state.pgpool;
    return state ? Outcome{} : failed_request(state.error());
  });
}

// The release "4.3.5" belongs to the branch 4.3; a configured patch level must match whole.
bool same_version(const model::Version& wanted, const std::string& running) {
  const auto version = model::parse_version(running);
  if (!version) return false;
  if (version->major_number != wanted.major_number) return false;
  if (version->minor_number != wanted.minor_number) return false;
  return wanted.patch == 0 || version->patch == wanted.patch;
}

Outcome judge_pgpool_version(const Situation& situation) {
  const model::Version& wanted = situation.cluster.pgpool.version;
  std::string first;
  return each_pgpool(situation, [&](const Answered&, const PgpoolState& state) {
    Outcome outcome;
    if (first.empty()) first = state.version;
    if (!same_version(wanted, state.version))
      outcome.fail("Pgpool-II " + state.version + " runs, not " + model::to_string(wanted));
    if (state.version != first)
      outcome.fail("Pgpool-II " + state.version + " runs, but " + first + " on another node");
    if (outcome.evidence.empty()) outcome.note("Pgpool-II " + state.version);
    return outcome;
  });
}

Outcome judge_pgpool_node_id(const Situation& situation) {
  if (situation.cluster.pgpool.version < model::Version{4, 2, 0}) {
    Outcome outcome;
    outcome.note("this version has no node ids");
    return outcome;
  }
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const std::string wanted = std::to_string(answered.node.id);
    if (answered.state.pgpool_node_id != wanted)
      outcome.fail("pgpool_node_id holds \"" + answered.state.pgpool_node_id + "\", not " + wanted);
    return outcome;
  });
}

Outcome judge_pgpool_settings(const Situation& situation) {
  return each_pgpool(situation, [](const Answered& answered, const model::PgpoolState& state) {
    Outcome outcome;
    int hidden = 0;
    for (const auto& [name, rendered] : answered.expected.pgpool) {
      const auto live = state.parameters.find(model::lower_case(name));
      if (live == state.parameters.end())
        outcome.fail(name + " is in the file, but this Pgpool-II has no such parameter");
      else if (!same_pgpool_value(model::lower_case(name), rendered, live->second))
        outcome.fail(name + " is \"" + shown_value(name, live->second) + "\", the file says \"" +
                     shown_value(name, rendered) + "\"");
      else if (live->second == "*****")
        ++hidden;
    }
    if (outcome.evidence.empty())
      outcome.note(std::to_string(answered.expected.pgpool.size()) + " parameters as rendered, " +
                   std::to_string(hidden) + " of them hidden");
    return outcome;
  });
}

Outcome judge_pool_passwords(const Situation& situation) {
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    for (const std::string& user : pool_roles(situation.cluster)) {
      const auto entry = answered.state.pool_passwords.find(user);
      if (entry == answered.state.pool_passwords.end())
        outcome.fail("pool_passwd has no entry for " + user);
      else if (has_hash_only(situation.cluster, user) != (entry->second == "md5"))
        outcome.fail("the entry of " + user + " is " + entry->second +
                     ": useless for how its password is stored");
    }
    return outcome;
  });
}

// "waiting" also means up: no child process has connected since the node was attached, and those
// with pooled connections need not connect (manual page of pcp_node_info).
bool is_up(const std::string& status) { return status == "up" || status == "waiting"; }

void judge_backend(const model::BackendRow& row, const std::string& truth, Outcome& outcome) {
  const std::string who = "backend " + std::to_string(row.id) + " (" + row.host + ")";
  if (!is_up(row.status)) outcome.fail(who + " is " + row.status);
  if (!row.live_status.empty() && row.live_status != "up")
    outcome.fail(who + " is " + row.live_status + " when asked directly");
  if (truth.empty()) return;
  if (row.role != truth) outcome.fail(who + " is called " + row.role + ", but is " + truth);
  // Pgpool-II asks for it only where it compares the servers (sr_check_period).
  const bool was_asked = !row.live_role.empty() && row.live_role != "unknown";
  if (was_asked && row.live_role != truth)
    outcome.fail(who + " has pg_role " + row.live_role + ", but is " + truth);
}

// The role that the backend's PostgreSQL reports; empty if it did not answer.
std::string true_role(const Situation& situation, const std::string& address) {
  for (const Answered& answered : answered_nodes(situation))
    if (answered.node.address == address && answered.state.report.server)
      return answered.state.report.server->state.in_recovery ? "standby" : "primary";
  return {};
}

Outcome judge_rows(const Situation& situation, const PgpoolState& state) {
  Outcome outcome;
  auto backends = situation.cluster.backends();
  for (const model::Node& node : backends) {
    const auto row = std::ranges::find(state.backends, node.id, &model::BackendRow::id);
    if (row == state.backends.end() || row->host != node.address)
      outcome.fail("backend " + std::to_string(node.id) + " is not " + node.address);
    else
      judge_backend(*row, true_role(situation, node.address), outcome);
  }
  if (std::ssize(state.backends) > std::ranges::distance(backends))
    outcome.fail("more backends than nodes: " + std::to_string(state.backends.size()));
  return outcome;
}

Outcome judge_backends(const Situation& situation) {
  return each_pgpool(situation, [&](const Answered&, const PgpoolState& state) {
    Outcome outcome = judge_rows(situation, state);
    if (outcome.evidence.empty())
      outcome.note(std::to_string(state.backends.size()) + " backends up, roles correct");
    return outcome;
  });
}

Outcome judge_watchdog_answers(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const auto& watchdog = answered.state.watchdog;
    if (watchdog) return outcome;
    const bool silent = watchdog.error().kind == model::ErrorKind::no_answer;
    if (!answered.state.pgpool && !silent)
      outcome.add(Verdict::skipped, "Pgpool-II does not run");
    else
      outcome.add(silent ? Verdict::no_answer : Verdict::fail, watchdog.error().what);
    return outcome;
  });
}

void judge_member(const model::Node& node, const WatchdogState& state, Outcome& outcome) {
  const auto member = std::ranges::find(state.members, node.address, &model::WatchdogMember::host);
  if (member == state.members.end()) return outcome.fail(node.name + " is not a member");
  const bool serves =
      member->status == "LEADER" || member->status == "STANDBY" || member->status == "MASTER";
  if (!serves) outcome.fail(node.name + " is " + member->status);
  if (!member->membership.empty() && member->membership != "MEMBER")
    outcome.fail(node.name + " has membership status " + member->membership);
}

Outcome judge_members(const Situation& situation) {
  return each_watchdog(situation, [&](const Answered&, const WatchdogState& state) {
    Outcome outcome;
    for (const model::Node& node : situation.cluster.nodes) judge_member(node, state, outcome);
    return outcome;
  });
}

Outcome judge_quorum(const Situation& situation) {
  return each_watchdog(situation, [](const Answered&, const WatchdogState& state) {
    Outcome outcome;
    if (state.quorum == "QUORUM IS ON THE EDGE")
      outcome.add(Verdict::warn, "the quorum is on the edge: half of the votes");
    else if (state.quorum != "QUORUM EXIST")
      outcome.fail("quorum state: " + state.quorum);
    return outcome;
  });
}

int leader_count(const WatchdogState& state) {
  return static_cast<int>(std::ranges::count_if(state.members, [](const auto& member) {
    return member.status == "LEADER" || member.status == "MASTER";  // MASTER up to 4.1
  }));
}

Outcome judge_leader(const Situation& situation) {
  Outcome outcome = each_watchdog(situation, [](const Answered&, const WatchdogState& state) {
    Outcome one;
    const int count = leader_count(state);
    if (count != 1) one.fail("sees " + std::to_string(count) + " leaders");
    return one;
  });
  const std::set<std::string> hosts = leader_hosts(situation);
  for (const std::string& host : hosts) outcome.note("leader " + host);
  if (hosts.size() > 1) outcome.fail("the nodes name different leaders");
  return outcome;
}

// Whether one of the sockets on the heartbeat port hears what is sent to the node's address.
bool hears_address(const model::HeartbeatState& heartbeat, const std::string& address) {
  return std::ranges::any_of(heartbeat.bound_to, [&](const std::string& bound) {
    return bound == "0.0.0.0" || bound == "::" || bound == address;
  });
}

Outcome judge_heard(const Answered& answered, std::int64_t senders, const model::Version& pgpool) {
  Outcome outcome;
  const model::HeartbeatState& heartbeat = answered.state.heartbeat;
  const bool hears = hears_address(heartbeat, answered.node.address);
  if (!hears && !heartbeat.bound_to.empty() && model::hears_no_heartbeat(pgpool)) {
    outcome.add(Verdict::skipped,
                "Pgpool-II 4.6.0 to 4.6.2 receive no heartbeats, whatever the firewall allows: "
                "pgmahout-guard reports lost hosts to it");
    return outcome;
  }
  if (!hears) outcome.fail("no UDP socket on the heartbeat port hears " + answered.node.address);
  const std::int64_t wanted =
      heartbeats_due(heartbeat.seconds / heartbeat_period(answered.expected.pgpool), senders);
  const std::string seen = std::to_string(heartbeat.heard) + " heartbeats in " +
                           std::to_string(std::lround(heartbeat.seconds)) + " s";
  if (heartbeat.heard < wanted)
    outcome.fail("heard " + seen + ", at least " + std::to_string(wanted) + " are due from " +
                 std::to_string(senders) + " nodes");
  if (outcome.evidence.empty()) outcome.note(seen);
  return outcome;
}

Outcome judge_heartbeat(const Situation& situation) {
  const auto senders = static_cast<std::int64_t>(situation.cluster.nodes.size()) - 1;
  return each_node(situation, [&](const Answered& answered) {
    if (answered.state.pgpool)
      return judge_heard(answered, senders, situation.cluster.pgpool.version);
    Outcome outcome;
    outcome.add(Verdict::skipped, "Pgpool-II does not run");
    return outcome;
  });
}

constexpr auto kPgpoolChecks = std::to_array<Rule>({
    {"pgpool.answers", "Pgpool-II answers on every node",
     "read Pgpool-II's log on that node, then start its service", judge_pgpool_answers,
     InDiagnose::covered, model::Stack::pgpool},
    {"pgpool.version", "Pgpool-II is the configured version, the same everywhere",
     "install the same packages on every node", judge_pgpool_version, InDiagnose::inventory_differs,
     model::Stack::pgpool},
    {"pgpool.node_id", "pgpool_node_id holds the node's id", kRunSite, judge_pgpool_node_id,
     InDiagnose::inventory_differs, model::Stack::pgpool},
    {"pgpool.settings", "Pgpool-II runs with the rendered pgpool.conf",
     "reload or restart Pgpool-II on that node; run site.yml", judge_pgpool_settings,
     InDiagnose::inventory_differs, model::Stack::pgpool},
    {"pgpool.passwords", "pool_passwd has a usable entry for every user", kRunSite,
     judge_pool_passwords, InDiagnose::inventory_differs, model::Stack::pgpool},
    {"pgpool.backends", "Pgpool-II sees every backend as up, and in its actual role",
     "attach it with pcp_attach_node once its PostgreSQL streams", judge_backends,
     InDiagnose::covered, model::Stack::pgpool},
    {"watchdog.answers", "every watchdog reports its state over PCP",
     "check pcp.conf and ~postgres/.pcppass; run site.yml", judge_watchdog_answers,
     InDiagnose::covered, model::Stack::pgpool},
    {"watchdog.members", "every node is a member of the watchdog cluster",
     "start Pgpool-II on the missing node; check the watchdog port in the firewall", judge_members,
     InDiagnose::covered, model::Stack::pgpool},
    {"watchdog.quorum", "every watchdog sees a quorum", "start Pgpool-II on enough nodes",
     judge_quorum, InDiagnose::covered, model::Stack::pgpool},
    {"watchdog.leader", "all watchdogs see the same single leader",
     "check the network between the nodes; restart Pgpool-II on the node that disagrees",
     judge_leader, InDiagnose::covered, model::Stack::pgpool},
    {"watchdog.heartbeat",
     "every node receives the others' heartbeats (skipped with Pgpool-II 4.6.0 to 4.6.2)",
     "open the heartbeat port for udp, not tcp, between the nodes", judge_heartbeat,
     InDiagnose::inventory_differs, model::Stack::pgpool},
});

}  // namespace

std::span<const Rule> pgpool_checks() { return kPgpoolChecks; }

}  // namespace pgmahout::decide
