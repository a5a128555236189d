#include <algorithm>
#include <array>
#include <set>

#include "controller/decide/verify/logins.hpp"
#include "controller/decide/verify/verify_situation.hpp"

namespace pgmahout::decide {

namespace {

using model::LoginKind;
using model::LoginState;
using model::Verdict;

constexpr std::string_view kReadProxyJournal =
    "read the journals of pgmahout-proxy and pgmahout-guard on that node; run site.yml";

bool holds(const Answered& answered, const std::string& address) {
  return std::ranges::find(answered.state.addresses, address) != answered.state.addresses.end();
}

Outcome judge_vip(const Situation& situation) {
  Outcome outcome = each_node(situation, [](const Answered&) { return Outcome{}; });
  const std::string& vip = situation.cluster.vip;
  std::vector<std::string> holders;
  for (const Answered& answered : answered_nodes(situation)) {
    if (!holds(answered, vip)) continue;
    holders.push_back(answered.node.address);
    outcome.note(vip + " is on " + answered.node.name);
  }
  if (holders.size() > 1) outcome.fail(vip + " is on more than one host");
  if (holders.empty() && outcome.verdict != Verdict::no_answer)
    outcome.fail(vip + " is on no host");
  const std::set<std::string> leaders = leader_hosts(situation);
  if (holders.size() == 1 && leaders.size() == 1 && !leaders.contains(holders[0]))
    outcome.fail("the watchdog's leader is " + *leaders.begin());
  return outcome;
}

Outcome judge_vip_login(const Situation& situation, const Answered& answered) {
  Outcome outcome;
  std::vector<std::string> roles = pool_roles(situation.cluster);
  std::erase_if(roles, [&](const auto& name) { return has_hash_only(situation.cluster, name); });
  for (const std::string& user : roles)
    judge_login(find_login(answered.state, LoginKind::vip, user, situation.cluster.vip), user,
                outcome);
  if (outcome.evidence.empty())
    outcome.note(std::to_string(roles.size()) + " users through " + situation.cluster.vip);
  return outcome;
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
        find_login(answered.state, LoginKind::wrong_password, cluster.pgpool.user, cluster.vip);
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
  Outcome without;
  without.note("pgmahout_haproxy is false");
  if (!situation.cluster.proxy.wanted) return without;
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

constexpr auto kClientChecks = std::to_array<Rule>({
    {"vip.holder", "the virtual IP is on one host, and that is the leader",
     "remove it with ip addr del from the host that is not the leader", judge_vip,
     InDiagnose::covered},
    {"vip.logins", "every user logs in through the virtual IP by SCRAM", kHba, judge_vip_logins},
    {"vip.wrong_password", "a wrong password is refused through the virtual IP",
     "enable_pool_hba must be on and pool_hba.conf must ask for scram-sha-256",
     judge_wrong_password},
    {"ports.write", "HAProxy's write port leads to the primary, on every node", kReadProxyJournal,
     judge_write_port},
    {"ports.read", "HAProxy's read port leads to a server, on every node", kReadProxyJournal,
     judge_read_port},
});

}  // namespace

std::span<const Rule> client_checks() { return kClientChecks; }

}  // namespace pgmahout::decide
