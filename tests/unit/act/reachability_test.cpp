// Checks that a node can receive and send orders, without a real order.
#include "node/act/self_check/reachability.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>

#include "../temporary_directory.hpp"
#include "fake_node.hpp"
#include "model/json.hpp"
#include "node/act/guard/reachability_watch.hpp"
#include "node/act/self_check/rehearse.hpp"
#include "node/act/self_check/report_self.hpp"
#include "ports/agent/wire.hpp"

using namespace pgmahout;
using ports::Duration;

namespace {

// Fakes sudo -l: the commands that it lists, and those that it allows without listing them.
struct Sudo : ports::Shell {
  std::string listed;
  std::string allowed;
  bool stalls = false;
  int asked = 0;

  model::Result<ports::ShellResult> run(const ports::Target& /*target*/,
                                        const ports::Command& command,
                                        const ports::Deadline& /*deadline*/) override {
    const std::vector<std::string> question{"sudo", "-n", "-l"};
    REQUIRE(std::ranges::equal(question, std::span(command.argv).first(3)));
    ++asked;
    if (stalls) return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer});
    const bool about_one = command.argv.size() > question.size();
    if (listed.empty() || (about_one && !command.argv.at(3).contains(allowed)))
      return ports::ShellResult{.exit_status = 1, .errors = "sudo: a password is required\n"};
    return ports::ShellResult{.output = listed};
  }
};

// The agents of other nodes, by their address: what each answers to a rehearsal.
struct ReachableAgents : ports::Shell {
  std::map<std::string, model::Error> refusals;
  std::map<std::string, int> only_so_often;  // then it succeeds
  int asked = 0;

  model::Result<ports::ShellResult> run(const ports::Target& target, const ports::Command& command,
                                        const ports::Deadline& /*deadline*/) override {
    ++asked;
    const auto refusal = refusals.find(target.ssh->host);
    const bool refuses = refusal != refusals.end() && (!only_so_often.contains(target.ssh->host) ||
                                                       only_so_often[target.ssh->host]-- > 0);
    if (refuses && refusal->second.kind != model::ErrorKind::invalid)
      return std::unexpected(refusal->second);
    command.on_output_line(refuses
                               ? nlohmann::json{{"error", agent::to_json(refusal->second)}}.dump()
                               : R"({"result":{}})");
    return ports::ShellResult{};
  }
};

// This node with another store and shell.
act::Context with(FakeNode& node, ports::Store& store, ports::Shell& shell) {
  return {.cluster = node.cluster,
          .self = node.cluster.nodes.front(),
          .layout = node.layout,
          .shell = shell,
          .sql = node.sql,
          .server = node.server,
          .pgpool = node.pgpool,
          .watchdog = node.watchdog,
          .addresses = node.addresses,
          .store = store,
          .runner = node.runner,
          .manager = act::manager_of(node.cluster),
          .deadline = {node.clock, std::chrono::hours(24)},
          .log = node.log};
}

// What the node's rendered sudoers file allows.
std::string rights_of(const FakeNode& node) {
  std::string listed = "User postgres may run the following commands on n0:\n";
  for (const auto& unit : {node.layout.postgresql_service, node.layout.pgpool_service})
    for (const std::string verb : {"start", "stop", "restart", "reload"})
      listed += "    (root) NOPASSWD: /bin/systemctl " + verb + " " + unit + "\n";
  for (const std::string verb : {"add", "del"})
    listed += "    (root) NOPASSWD: /bin/ip addr " + verb + " 192.0.2.9/24 dev eth0\n";
  for (const std::string verb : {"-U", "-D"})
    listed += "    (root) NOPASSWD: /bin/arping " + verb + " 192.0.2.9 -w 1 -I eth0\n";
  for (const std::string address : {"192.0.2.2", "192.0.2.3"})
    listed += "    (root) NOPASSWD: /bin/ss -K dst " + address + "\n";
  return listed;
}

FakeNode a_node() {
  FakeNode node;
  node.cluster.vip = "192.0.2.9";
  node.cluster.network_prefix = 24;
  node.cluster.vip_interface = "eth0";
  node.layout.postgresql_service = "postgresql@15-main";
  node.layout.pgpool_service = "pgpool2";
  node.layout.systemctl_command = "/bin/systemctl";
  node.layout.ip_command = "/bin/ip";
  node.layout.arping_command = "/bin/arping";
  node.layout.ss_command = "/bin/ss";
  return node;
}

const model::Link& way_to(const std::vector<model::Link>& links, const std::string& to) {
  return *std::ranges::find_if(links,
                               [&](const auto& way) { return way.to == to && way.by == "ssh"; });
}

const model::Error kTurnedAway{.what = "the key is not accepted"};

}  // namespace

TEST_CASE("a rehearsal leaves everything as it was, and asks sudo once") {
  const test::TemporaryDirectory directory;
  auto node = a_node();
  ports::FileStore store(directory.path());
  Sudo sudo;
  sudo.listed = rights_of(node);
  const auto done = act::rehearse(with(node, store, sudo));
  CHECK_MESSAGE(done.has_value(), (done ? "" : done.error().what));
  CHECK(sudo.asked == 1);
  CHECK(node.server.done.empty());
  CHECK(std::filesystem::is_empty(directory.path()));
}

TEST_CASE("a rehearsal reports every obstacle to receiving orders") {
  auto node = a_node();
  node.layout.state = "/var/lib/pgmahout";
  ports::FileStore store("/nonexistent/state");
  Sudo sudo;
  const auto done = act::rehearse(with(node, store, sudo));
  REQUIRE_FALSE(done);
  CHECK(done.error().what.contains("/var/lib/pgmahout: No such file or directory"));
  CHECK(done.error().what.contains("sudo /bin/systemctl start postgresql@15-main"));
  CHECK(done.error().what.contains("a password is required"));
  CHECK(done.error().hint.contains("sudoers.d/pgmahout"));
}

TEST_CASE("a rehearsal that stalls blames no missing right") {
  auto node = a_node();
  Sudo sudo;
  sudo.stalls = true;
  const auto done = act::rehearse(with(node, node.store, sudo));
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::no_answer);
  CHECK_FALSE(done.error().hint.contains("sudoers"));
}

TEST_CASE(
    "one command that sudo refuses fails the rehearsal, but an unlisted command may be allowed") {
  auto node = a_node();
  Sudo sudo;
  sudo.listed = rights_of(node);
  const auto stop = sudo.listed.find("/bin/systemctl stop postgresql");
  sudo.listed.replace(stop, 14, "/bin/false");
  sudo.allowed = "nothing";
  const auto done = act::rehearse(with(node, node.store, sudo));
  REQUIRE_FALSE(done);
  CHECK(done.error().what.contains("sudo /bin/systemctl stop postgresql@15-main"));
  sudo.allowed = "systemctl";
  CHECK(act::rehearse(with(node, node.store, sudo)));
}

TEST_CASE("a node can send orders to every node that accepts its login") {
  auto node = a_node();
  ReachableAgents agents;
  agents.refusals["192.0.2.2"] = kTurnedAway;
  const auto context = with(node, node.store, agents);
  const auto links = act::test_reachability(context);
  REQUIRE(links.size() == 6);
  CHECK(way_to(links, "n0").is_open());
  CHECK(way_to(links, "n1").obstacle == kTurnedAway.what);
  CHECK(way_to(links, "n1").next.contains("AllowUsers"));
  CHECK_FALSE(way_to(links, "n1").silent);
  CHECK(way_to(links, "n2").is_open());
  const auto ready = act::check_agents_reachable(context);
  REQUIRE_FALSE(ready);
  CHECK(ready.error().kind == model::ErrorKind::refused);
  CHECK(ready.error().what == "n0 cannot send requests to n1: the key is not accepted");
}

TEST_CASE("a rejected password is an obstacle, a server that is down is not") {
  auto node = a_node();
  node.sql.sessions_end = "FATAL:  password authentication failed for user \"postgres\"";
  node.cluster.postgresql.port = FakeNode::kPgpoolPort;
  const auto context = node.context();
  const auto closed = act::test_sql_login(context, node.cluster.nodes[1]);
  CHECK(closed.obstacle == node.sql.sessions_end);
  CHECK_FALSE(closed.silent);
  node.sql.sessions_end = "connection to server failed: Connection refused";
  CHECK(act::test_sql_login(context, node.cluster.nodes[1]).is_open());
}

TEST_CASE("with the profile balanced a node logs in to one node every three minutes") {
  auto node = a_node();
  ReachableAgents agents;
  const auto context = with(node, node.store, agents);
  const act::ReachabilityWatch watch(context);
  watch.poll(agents);
  agents.asked = 0;
  for (int minute = 0; minute < 18; ++minute) {
    node.clock.sleep_for(Duration{60000});
    watch.poll(agents);
  }
  CHECK(agents.asked == 6);
}

TEST_CASE("an obstacle is recorded with its time, and cleared when it is gone") {
  auto node = a_node();
  node.cluster.failover_profile = model::FailoverProfile::fast;
  ReachableAgents agents;
  const auto context = with(node, node.store, agents);
  const act::ReachabilityWatch watch(context);
  const auto noted = [&] { return act::report_self(node.context()).links; };
  // Each of three is tried once in two minutes.
  const auto look_for = [&](int rounds) {
    for (int poll = 0; poll < 3 * rounds; ++poll) {
      node.clock.sleep_for(Duration{40000});
      watch.poll(agents);
    }
  };
  watch.poll(agents);
  CHECK(way_to(noted(), "n1").is_open());
  const auto since = way_to(noted(), "n1").since;
  agents.asked = 0;
  look_for(1);
  CHECK(agents.asked == 3);
  agents.refusals["192.0.2.2"] = kTurnedAway;
  look_for(1);
  const auto closed = way_to(noted(), "n1");
  CHECK(closed.obstacle == kTurnedAway.what);
  CHECK(closed.since > since);
  CHECK(way_to(noted(), "n2").since == since);
  look_for(1);
  CHECK(way_to(noted(), "n1").since == closed.since);
  agents.refusals.clear();
  watch.poll(agents);
  // A rejected login is retried less often, because fail2ban counts the attempts.
  CHECK_FALSE(way_to(noted(), "n1").is_open());
  look_for(3);
  CHECK(way_to(noted(), "n1").is_open());
  // The results expire when the service stops checking.
  node.clock.sleep_for(Duration{91000});
  CHECK(noted().empty());
}

TEST_CASE("a machine that is briefly busy is not reported") {
  auto node = a_node();
  ReachableAgents agents;
  const auto context = with(node, node.store, agents);
  const act::ReachabilityWatch watch(context);
  agents.refusals["192.0.2.2"] = {.kind = model::ErrorKind::no_answer, .what = "not in time"};
  agents.only_so_often["192.0.2.2"] = 3;
  watch.poll(agents);
  CHECK(way_to(act::report_self(node.context()).links, "n1").is_open());
}

TEST_CASE("a host whose sshd does not listen yet is silent, and is cleared seconds later") {
  auto node = a_node();
  ReachableAgents agents;
  const auto context = with(node, node.store, agents);
  const act::ReachabilityWatch watch(context);
  const auto noted = [&] { return way_to(act::recorded_links(context), "n1"); };
  agents.refusals["192.0.2.2"] = {.what = "cannot connect to 192.0.2.2 port 22: Connection refused",
                                  .hint = "is the machine up, and does sshd listen there?"};
  watch.poll(agents);
  CHECK_FALSE(noted().is_open());
  CHECK(noted().silent);
  agents.refusals.clear();
  node.clock.sleep_for(Duration{4000});
  watch.poll(agents);
  CHECK(noted().is_open());
}

TEST_CASE("an agent that tells of a refused connection of its own is not silent") {
  auto node = a_node();
  ReachableAgents agents;
  agents.refusals["192.0.2.2"] = {.kind = model::ErrorKind::invalid,
                                  .what = "sudo: cannot reach the log server: Connection refused"};
  const auto link = way_to(act::test_reachability(with(node, node.store, agents)), "n1");
  CHECK_FALSE(link.is_open());
  CHECK_FALSE(link.silent);
}
