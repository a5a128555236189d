#include <algorithm>
#include <array>
#include <set>

#include "controller/decide/verify/logins.hpp"
#include "controller/decide/verify/verify_situation.hpp"
#include "model/entrance.hpp"

namespace pgmahout::decide {

namespace {

using model::LoginKind;
using model::LoginState;
using model::Verdict;

constexpr std::string_view kReadProxyJournal =
    "read the journals of pgmahout-proxy and pgmahout-guard on that node; run site.yml";

bool holds(const Answered& answered, const model::Cluster& cluster) {
  if (cluster.vip.empty()) return answered.state.report.holds_vip;
  return std::ranges::contains(answered.state.addresses, cluster.vip);
}

Outcome judge_vip(const Situation& situation) {
  const model::Cluster& cluster = situation.cluster;
  if (!model::entrance_moves(cluster)) return ok_because("no address moves between the nodes");
  Outcome outcome = each_node(situation, [](const Answered&) { return Outcome{}; });
  const std::string& vip = model::entrance_address(cluster);
  std::vector<std::string> holders;
  for (const Answered& answered : answered_nodes(situation)) {
    if (!holds(answered, cluster)) continue;
    holders.push_back(answered.node.address);
    outcome.note(vip + " is on " + answered.node.name);
  }
  if (holders.size() > 1) outcome.fail(vip + " is on more than one host");
  if (holders.empty() && outcome.verdict != Verdict::no_answer)
    outcome.fail(vip + " is on no host");
  const std::set<std::string> leaders = leader_hosts(situation);
  if (model::entrance_follows_leader(cluster) && holders.size() == 1 && leaders.size() == 1 &&
      !leaders.contains(holders[0]))
    outcome.fail("the watchdog's leader is " + *leaders.begin());
  return outcome;
}

Outcome judge_vip_login(const Situation& situation, const Answered& answered) {
  Outcome outcome;
  const std::string& host = model::entrance_seen_from(situation.cluster, answered.node);
  std::vector<std::string> roles = pool_roles(situation.cluster);
  std::erase_if(roles,
                [&](const auto& name) { return !is_tried_by_password(situation.cluster, name); });
  for (const std::string& user : roles)
    judge_login(find_login(answered.state, LoginKind::vip, user, host), user, outcome);
  if (outcome.evidence.empty())
    outcome.note(std::to_string(roles.size()) + " users through " + host);
  return outcome;
}

// Only a warning: some load balancers and floating addresses cannot be reached from behind.
Outcome judge_entry_address(const Situation& situation) {
  const model::Cluster& cluster = situation.cluster;
  const std::string& address = cluster.entrance.address;
  if (address.empty()) return ok_because("pgmahout_entry_address is not set");
  return each_node(situation, [&](const Answered& answered) {
    const auto* login = find_login(answered.state, LoginKind::vip, cluster.pgpool.user, address);
    if (login != nullptr && login->accepted) return ok_because(address + " leads to the cluster");
    Outcome outcome;
    outcome.add(Verdict::warn, "no login at " + address + ": " +
                                   (login == nullptr ? "no answer" : login->failure));
    return outcome;
  });
}

Outcome judge_vip_logins(const Situation& situation) {
  return each_node(situation,
                   [&](const Answered& answered) { return judge_vip_login(situation, answered); });
}

Outcome judge_wrong_password(const Situation& situation) {
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    const model::Cluster& cluster = situation.cluster;
    const LoginState* login =
        find_login(answered.state, LoginKind::wrong_password, cluster.pgpool.user,
                   model::entrance_seen_from(cluster, answered.node));
    if (login == nullptr)
      add_untried(cluster.pgpool.user, outcome);
    else if (login->accepted)
      outcome.fail(cluster.pgpool.user + " was let in with a wrong password");
    else if (!login->password_asked)
      outcome.add(model::Verdict::skipped, "no login came as far as the password");
    return outcome;
  });
}

std::string port_route(const model::PortState& state) {
  return "port " + std::to_string(state.port) + " leads to " + state.server;
}

Outcome judge_port(const Situation& situation, std::uint16_t port, bool must_write) {
  if (!situation.cluster.proxy.wanted) return ok_because("pgmahout_haproxy is false");
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    const auto& ports = answered.state.ports;
    const auto state = std::ranges::find(ports, port, &model::PortState::port);
    if (state == ports.end())
      outcome.add(model::Verdict::skipped, "port " + std::to_string(port) + " was not tested");
    else if (state->server.empty())
      outcome.fail("port " + std::to_string(port) + " leads nowhere: " + state->failure);
    else if (must_write && !state->writes)
      outcome.fail(port_route(*state) + ", which is no primary");
    else
      outcome.note(port_route(*state));
    return outcome;
  });
}

Outcome judge_write_port(const Situation& situation) {
  return judge_port(situation, situation.cluster.proxy.write_port, true);
}

// The read port leads to the primary while no standby is available.
Outcome judge_read_port(const Situation& situation) {
  return judge_port(situation, situation.cluster.proxy.read_port, false);
}

Outcome judge_pooler_port(const Situation& situation) {
  if (!situation.cluster.pooler.wanted) return ok_because("pgmahout_pgbouncer is false");
  return judge_port(situation, situation.cluster.pooler.port, true);
}

constexpr auto kClientChecks = std::to_array<Rule>({
    {"vip.holder", "the clients' address is on one host; without HAProxy, on the leader",
     "read the journal of pgmahout-guard; remove a second one with ip addr del", judge_vip,
     InDiagnose::covered},
    {"vip.logins", "every user logs in through the client endpoint by SCRAM", kHba,
     judge_vip_logins},
    {"vip.wrong_password", "a wrong password is refused at the client endpoint",
     "enable_pool_hba must be on and pool_hba.conf must ask for scram-sha-256",
     judge_wrong_password},
    {"ports.write", "HAProxy's write port leads to the primary, on every node", kReadProxyJournal,
     judge_write_port},
    {"ports.read", "HAProxy's read port leads to a server, on every node", kReadProxyJournal,
     judge_read_port},
    {"ports.pooler", "PgBouncer's port leads to the primary, on every node",
     "read the journal of pgmahout-pooler on that node; run site.yml", judge_pooler_port},
    {"ports.entry", "the write port of the load balancer or the moved address leads to the cluster",
     "check the balancer's targets or the hook, and that pgmahout_client_networks admits the "
     "balancer",
     judge_entry_address},
});

}  // namespace

std::span<const Rule> client_checks() { return kClientChecks; }

}  // namespace pgmahout::decide
