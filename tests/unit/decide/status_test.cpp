#include "decide/status/status.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <tuple>

#include "reported.hpp"

using namespace pgmahout;
using model::Severity;

namespace {

model::ClusterStatus judged(const Reported& reported) {
  return decide::judge_status(reported.cluster, reported.reports);
}

// The finding's severity, if it exists. Its node must match too.
std::optional<Severity> severity_of(const model::ClusterStatus& status, const std::string& id,
                                    const std::string& node = "") {
  const auto found = std::ranges::find_if(status.findings, [&](const model::Finding& each) {
    return each.id == id && each.node == node;
  });
  if (found == status.findings.end()) return std::nullopt;
  CHECK_FALSE(found->what.empty());
  CHECK_FALSE(found->next.empty());
  return found->severity;
}

const model::NodeStatus& node_in(const model::ClusterStatus& status, int id) {
  return status.nodes.at(static_cast<std::size_t>(id));
}

}  // namespace

TEST_CASE("a healthy cluster is reported as healthy") {
  const auto status = judged({});
  CHECK(status.findings.empty());
  CHECK(verdict(status) == "all is well");
  CHECK(status.primary == "n0");
  CHECK(status.leader == "n0");
  CHECK(status.vip_holder == "n0");
  CHECK(status.quorum);
  CHECK(node_in(status, 0).role == model::Role::primary);
  CHECK(node_in(status, 0).state == "writable");
  CHECK(node_in(status, 1).state == "streaming");
  CHECK(node_in(status, 1).sync == "quorum");
  CHECK(node_in(status, 1).slot == "active");
  CHECK(node_in(status, 1).pgpool == "up standby");
  CHECK(node_in(status, 1).lag_bytes == 0);
}

TEST_CASE("a silent host does not hide the other nodes' answers") {
  Reported reported;
  reported.silence(2);
  reported.forget(2);
  const auto status = judged(reported);
  CHECK(severity_of(status, "node.silent", "n2") == Severity::warning);
  CHECK(status.primary == "n0");
  CHECK(node_in(status, 2).state == "silent");
  CHECK(node_in(status, 2).role == model::Role::unknown);
  CHECK(node_in(status, 2).expected == model::Role::standby);
}

TEST_CASE("a primary that only we cannot reach is no outage") {
  Reported reported;
  reported.silence(0);
  const auto status = judged(reported);
  CHECK(status.findings.size() == 1);
  CHECK(severity_of(status, "node.silent", "n0") == Severity::warning);
  SUBCASE("unless a node's ports are closed") {
    reported.node(2).troubles.push_back({.topic = model::kDoorTrouble, .what = "port 5000"});
  }
  SUBCASE("unless nobody tests the ports") {
    for (const int id : {1, 2}) reported.node(id).units.clear();
  }
  SUBCASE("unless the probes are turned away") {
    for (const int id : {1, 2}) reported.node(id).troubles = {{.topic = model::kUntestedTrouble}};
  }
  SUBCASE("unless the standbys have lost it") {
    for (const int id : {1, 2}) reported.server(id).state.receiving = false;
  }
  CHECK(severity_of(judged(reported), "primary.none") == Severity::critical);
  CHECK(severity_of(judged(reported), "vip.nowhere") == Severity::critical);
}

TEST_CASE("a silent standby that streams may have the address") {
  Reported reported;
  reported.node(0).holds_vip = false;
  reported.silence(1);
  CHECK_FALSE(severity_of(judged(reported), "vip.nowhere"));
  reported.forget(1);
  CHECK(severity_of(judged(reported), "vip.nowhere") == Severity::critical);
}

TEST_CASE("the status is unknown when no node answers") {
  Reported reported;
  for (int id = 0; id < 3; ++id) reported.silence(id);
  const auto status = judged(reported);
  CHECK(status.findings.size() == 3);
  CHECK(worst(status) == Severity::unknown);
}

TEST_CASE("a cluster without a primary is reported") {
  Reported reported;
  reported.stop(0);
  const auto status = judged(reported);
  CHECK(severity_of(status, "primary.none") == Severity::critical);
  CHECK(severity_of(status, "server.stopped", "n0") == Severity::warning);
  CHECK(status.findings.front().severity == Severity::critical);
  CHECK(node_in(status, 1).expected == model::Role::unknown);
}

TEST_CASE("an old primary is back beside the new one") {
  Reported reported;
  auto& left = reported.server(1).state;
  left = *observed::primary(1, observed::history(1)).server;
  for (const int id : {0, 2}) {
    reported.server(id).state.timeline = {2};
    reported.server(id).state.history = observed::history(2, {{1, 500}});
  }
  const auto status = judged(reported);
  CHECK(severity_of(status, "primary.two") == Severity::critical);
  CHECK(status.primary == "n0");
  CHECK(node_in(status, 1).role == model::Role::primary);
  CHECK(node_in(status, 1).expected == model::Role::standby);
}

TEST_CASE("a fenced node reports the reason") {
  Reported reported;
  reported.stop(2);
  reported.forget(2);
  reported.node(2).fence =
      model::Fence{.reason = "replaced by n0", .since = "2026-03-01T12:00:00Z"};
  const auto status = judged(reported);
  CHECK(severity_of(status, "node.fenced", "n2") == Severity::warning);
  CHECK_FALSE(severity_of(status, "server.stopped", "n2"));
  CHECK(node_in(status, 2).state == "fenced");
  CHECK(node_in(status, 2).fence == "replaced by n0");
  reported.node(2).fence->held = true;
  CHECK(severity_of(judged(reported), "node.held", "n2") == Severity::warning);
}

TEST_CASE("a server that runs but does not answer is reported") {
  Reported reported;
  reported.stop(2);
  reported.node(2).postmaster = true;
  reported.node(2).server = std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer, .what = "no answer in time"});
  const auto status = judged(reported);
  CHECK(severity_of(status, "server.silent", "n2") == Severity::warning);
  CHECK(node_in(status, 2).state == "not answering");
}

TEST_CASE("why a standby does not stream") {
  Reported reported;
  reported.forget(2);
  auto& standby = reported.server(2).state;
  standby.receiving = false;
  const auto what = [&] {
    const auto status = judged(reported);
    CHECK(severity_of(status, "standby.not_streaming", "n2") == Severity::warning);
    return status.findings.front().what;
  };
  CHECK(what().find("not connected to n0") != std::string::npos);
  standby.follows = "n1";
  CHECK(what().find("follows n1 and not n0") != std::string::npos);
  standby.frozen = true;
  CHECK(what().find("its WAL receipt is stopped") != std::string::npos);
  standby.frozen = false;
  reported.server(0).state.timeline = {2};
  reported.server(0).state.history = observed::history(2, {{1, 500}});
  CHECK(what().find("must be rewound") != std::string::npos);
}

TEST_CASE("commits that wait, and commits that no standby confirms") {
  Reported waiting;
  for (auto& row : waiting.server(0).standbys) row.state = "catchup";
  CHECK(severity_of(judged(waiting), "synchronous.blocked", "n0") == Severity::critical);
  Reported alone;
  alone.server(0).synchronous_names.clear();
  CHECK(severity_of(judged(alone), "synchronous.off", "n0") == Severity::warning);
  alone.cluster.replication.synchronous = model::Synchronous::off;
  CHECK(judged(alone).findings.empty());
}

TEST_CASE("a standby that is behind") {
  Reported reported;
  reported.server(0).standbys.front().lag_bytes = std::int64_t{17} << 20U;
  CHECK(severity_of(judged(reported), "standby.behind", "n1") == Severity::warning);
  const decide::StatusLimits patient{.lag_bytes = std::int64_t{18} << 20U};
  CHECK(decide::judge_status(reported.cluster, reported.reports, patient).findings.empty());
  reported.server(1).replay_paused = true;
  CHECK(severity_of(judged(reported), "standby.replay_paused", "n1") == Severity::warning);
}

TEST_CASE("the lag of a standby that does not stream comes from the WAL positions") {
  Reported reported;
  reported.forget(2);
  reported.server(0).state.write = {5000};
  reported.server(2).state.receive = {1000};
  reported.server(2).state.replay = {900};
  CHECK(node_in(judged(reported), 2).lag_bytes == 4100);
  CHECK_FALSE(node_in(judged(reported), 2).lag_ms);
  reported.server(0).state.write = {800};  // asked a moment before
  CHECK(node_in(judged(reported), 2).lag_bytes == 0);
  reported.server(0).state.write = {5000};
  reported.server(0).state.timeline = {2};
  reported.server(0).state.history = observed::history(2, {{1, 999}});
  CHECK_FALSE(node_in(judged(reported), 2).lag_bytes);
  reported.server(0).state.history = observed::history(2, {{1, 1000}});
  CHECK(node_in(judged(reported), 2).lag_bytes == 4100);
  reported.server(2).state.system_identifier = {8};
  CHECK_FALSE(node_in(judged(reported), 2).lag_bytes);
}

TEST_CASE("the lag is split into sent, written and flushed WAL") {
  Reported reported;
  auto& row = reported.server(0).standbys.front();
  std::tie(row.sent_lag_bytes, row.write_lag_bytes, row.flush_lag_bytes) = std::tuple{1, 2, 3};
  const auto status = judged(reported);
  CHECK(node_in(status, 1).sent_lag_bytes == 1);
  CHECK(node_in(status, 1).write_lag_bytes == 2);
  CHECK(node_in(status, 1).flush_lag_bytes == 3);
}

TEST_CASE("slots") {
  Reported reported;
  reported.server(0).slots.front().active = false;
  CHECK(severity_of(judged(reported), "slot.inactive", "n1") == Severity::note);
  reported.server(0).slots.front().wal_status = "lost";
  CHECK(severity_of(judged(reported), "slot.lost", "n1") == Severity::warning);
  reported.server(0).slots.clear();
  CHECK(severity_of(judged(reported), "slot.missing", "n1") == Severity::warning);
  CHECK(severity_of(judged(reported), "slot.missing", "n2") == Severity::warning);
  CHECK_FALSE(severity_of(judged(reported), "slot.missing", "n0"));
}

TEST_CASE("Pgpool-II is wrong") {
  Reported reported;
  reported.node(1).beliefs->at(2).up = false;
  CHECK(severity_of(judged(reported), "pgpool.calls_down", "n2") == Severity::warning);
  reported.node(0).beliefs->at(0).up = false;
  CHECK(severity_of(judged(reported), "pgpool.calls_down", "n0") == Severity::critical);
  reported.node(2).beliefs->at(1).primary = true;
  CHECK(severity_of(judged(reported), "pgpool.wrong_primary", "n1") == Severity::warning);
  reported.node(0).beliefs->at(1).primary = true;
  CHECK(severity_of(judged(reported), "pgpool.wrong_primary", "n1") == Severity::critical);
}

TEST_CASE("a node that is down may be called down") {
  Reported reported;
  reported.stop(2);
  reported.forget(2);
  for (int id = 0; id < 3; ++id) reported.node(id).beliefs->at(2).up = false;
  CHECK_FALSE(severity_of(judged(reported), "pgpool.calls_down", "n2"));
}

TEST_CASE("watchdogs") {
  Reported reported;
  reported.node(2).watchdog = std::unexpected(model::Error{.what = "Connection refused"});
  CHECK(severity_of(judged(reported), "pgpool.silent", "n2") == Severity::warning);
  reported.node(1).watchdog->quorum = false;
  CHECK(severity_of(judged(reported), "watchdog.no_quorum") == Severity::critical);
  reported.node(1).watchdog->leader_host = "192.0.2.2";
  CHECK(severity_of(judged(reported), "watchdog.two_leaders") == Severity::critical);
}

TEST_CASE("a Pgpool-II whose configuration cannot be read is not to be restarted") {
  Reported reported;
  reported.node(2).units.push_back({"pgpool2", "active", "enabled", ""});
  reported.node(2).watchdog = std::unexpected(
      model::Error{.what = "cannot open /etc/pgpool2/pgpool.conf: Permission denied"});
  const auto status = judged(reported);
  CHECK(std::ranges::any_of(status.findings, [](const auto& finding) {
    return finding.next == "run site.yml: it writes pgpool.conf there";
  }));
}

TEST_CASE("a node that etcd does not let in says why") {
  Reported reported;
  reported.cluster.stack = model::Stack::patroni;
  reported.node(2).watchdog = std::unexpected(model::Error{.what = "certificate has expired"});
  const auto findings = judged(reported).findings;
  const auto found = std::ranges::find(findings, "etcd.no_quorum", &model::Finding::id);
  REQUIRE(found != findings.end());
  CHECK(found->what.ends_with("n2 reaches no member: certificate has expired"));
}

TEST_CASE("the virtual IP") {
  Reported reported;
  reported.node(1).holds_vip = true;
  CHECK(severity_of(judged(reported), "vip.twice") == Severity::critical);
  reported.node(0).holds_vip = false;
  CHECK(severity_of(judged(reported), "vip.elsewhere", "n1") == Severity::warning);
  reported.node(1).holds_vip = false;
  CHECK(severity_of(judged(reported), "vip.nowhere") == Severity::critical);
}

TEST_CASE("a node that is not guarded, and another version") {
  Reported reported;
  reported.node(1).units.front().active = "failed";
  CHECK(severity_of(judged(reported), "node.unguarded", "n1") == Severity::warning);
  CHECK_FALSE(node_in(judged(reported), 1).guarded);
  reported.node(2).agent_version = "2";
  CHECK(severity_of(judged(reported), "node.versions") == Severity::warning);
  reported.server(2).version = "15.10";
  CHECK(severity_of(judged(reported), "server.versions") == Severity::note);
}

TEST_CASE("the latest change of all journals is reported") {
  Reported reported;
  reported.node(1).last_change = model::ChangeNote{"2026-03-01T12:00:00.000Z", "n2", "n1", "none"};
  reported.node(2).last_change = model::ChangeNote{"2026-03-01T13:00:00.000Z", "n1", "n0", "none"};
  REQUIRE(judged(reported).last_change);
  CHECK(judged(reported).last_change->to == "n0");
}

TEST_CASE("a node that others cannot reach over SSH is reported, with the nodes and the reason") {
  const model::Link closed{.to = "n1",
                           .by = "ssh",
                           .obstacle = "the key is not accepted",
                           .next = "look for AllowUsers",
                           .since = "2026-03-01T12:00:00.000Z"};
  Reported reported;
  reported.node(0).links = {{.to = "n0", .by = "ssh"}, closed};
  reported.node(2).links = {closed};
  const auto status = judged(reported);
  CHECK(severity_of(status, "way.orders", "n1") == Severity::warning);
  REQUIRE(status.findings.size() == 1);
  CHECK(status.findings.front().what.contains("n0 and n2"));
  CHECK(status.findings.front().what.contains("the key is not accepted"));
  CHECK(status.findings.front().next == "look for AllowUsers");
  // sshd's configuration matters only if it refused a login.
  reported.node(1).keeps_out = {"/etc/ssh/sshd_config:3: AllowUsers ann: add postgres"};
  CHECK(judged(reported).findings.front().next == "look for AllowUsers");
  for (const int id : {0, 2}) reported.node(id).links.back().turned_away = true;
  CHECK(judged(reported).findings.front().next.contains("sshd_config:3: AllowUsers ann"));
}

TEST_CASE("an unreachable host or a stopped server causes no findings about routes") {
  Reported reported;
  const model::Link dark{
      .to = "n1", .by = "ssh", .obstacle = "no answer", .next = "?", .silent = true};
  model::Link question{
      .to = "n1", .by = "sql", .obstacle = "no answer", .next = "?", .silent = true};
  reported.node(0).links = {dark, question};
  CHECK(judged(reported).findings.empty());
  // Its port is closed to this node alone.
  reported.node(0).links = {dark, {.to = "n1", .by = "sql"}};
  CHECK(severity_of(judged(reported), "way.orders", "n1"));
  question.silent = false;
  reported.node(0).links = {question};
  CHECK(severity_of(judged(reported), "way.questions", "n1"));
  reported.stop(1);
  CHECK_FALSE(severity_of(judged(reported), "way.questions", "n1"));
}

TEST_CASE("a refused PCP login is reported, and a PCP process that is being replaced is not") {
  Reported reported;
  reported.node(1).beliefs = std::unexpected(model::Error{.what = "Connection refused"});
  CHECK_FALSE(severity_of(judged(reported), "pgpool.silent", "n1"));
  reported.node(1).beliefs =
      std::unexpected(model::Error{.what = "FATAL:  authentication failed for user"});
  CHECK(severity_of(judged(reported), "pgpool.silent", "n1"));
}

TEST_CASE("a Pgpool-II without a free session is reported") {
  Reported reported;
  reported.node(1).pool_free = 1;
  CHECK_FALSE(severity_of(judged(reported), "pgpool.full", "n1"));
  reported.node(1).pool_free = 0;
  CHECK(severity_of(judged(reported), "pgpool.full", "n1") == Severity::warning);
}

TEST_CASE("a closed port is critical where clients come, and a warning elsewhere") {
  const model::Trouble door{.topic = model::kDoorTrouble,
                            .what = "no client can commit at port 6432"};
  Reported reported;
  reported.node(1).troubles = {door};
  CHECK(severity_of(judged(reported), "entrance.closed", "n1") == Severity::warning);
  CHECK(worst(judged(reported)) == Severity::warning);
  reported.node(0).troubles = {door};
  CHECK(severity_of(judged(reported), "clients.cannot_write", "n0") == Severity::critical);
}

TEST_CASE("a primary at which nobody commits is named once, with its ports") {
  Reported reported;
  for (int id = 0; id < 3; ++id)
    reported.node(id).troubles = {{.topic = model::kDoorTrouble, .what = "closed"}};
  reported.node(0).troubles.push_back({.topic = model::kServerTrouble, .what = "commits wait"});
  const auto status = judged(reported);
  REQUIRE(status.findings.size() == 1);
  CHECK(status.findings.front().what ==
        "no client can commit at the ports 5432 and 9999: commits wait");
}

TEST_CASE("without a primary all ports are named, whichever has failed first") {
  Reported reported;
  reported.stop(0);
  reported.node(1).troubles = {{.topic = model::kDoorTrouble, .what = "closed"}};
  CHECK(std::ranges::count(judged(reported).findings,
                           "no client can commit at the ports 5432 and 9999: there is no primary",
                           &model::Finding::what) == 1);
}

TEST_CASE("a primary with a damaged page should be switched over") {
  Reported reported;
  reported.node(0).troubles = {{.topic = model::kPagesTrouble, .what = "a damaged page"}};
  CHECK(judged(reported).findings.at(0).next.starts_with(
      "pgmahout-heal switches over after a minute, if that loses nothing; by hand: pgmahout "
      "switchover"));
}

TEST_CASE("while an operation has stopped the primary, all advice is to finish it") {
  Reported reported;
  reported.stop(0);
  for (int id = 0; id < 3; ++id) reported.node(id).pause = model::Pause{.owner = model::kByRestore};
  const auto findings = judged(reported).findings;
  CHECK(findings.front().next.contains("run the restore again"));
  CHECK(findings.front().severity == Severity::critical);
  for (const auto& finding : findings)
    for (const char* harmful : {"pgmahout failover", "pgmahout resume", "pgmahout rejoin"})
      CHECK_FALSE(finding.next.contains(harmful));
}

TEST_CASE("a primary without a free connection is named, and so is the role") {
  Reported reported;
  reported.node(0).server = std::unexpected(model::Error{.what = "too many clients already"});
  reported.node(0).ran_as_primary = reported.node(0).rejects = true;
  reported.node(0).troubles = {{.topic = model::kConnectionsTrouble, .what = "the role app"}};
  const auto status = judged(reported);
  CHECK(status.primary == "n0");
  CHECK(status.findings.front().what == "the role app");
  for (const auto& finding : status.findings)
    CHECK_FALSE(finding.next.contains("pgmahout failover"));
}

TEST_CASE("a slot that nobody uses is named with the WAL and the rows that it keeps") {
  Reported reported;
  auto& slot = reported.server(0).slots.emplace_back(
      model::SlotUse{.name = "barman", .retained_bytes = 3 << 20, .xmin_age = 7});
  reported.server(1).slots.push_back(slot);
  REQUIRE(judged(reported).findings.size() == 1);
  CHECK(judged(reported).findings.front().what.contains(
      "physical slot barman: it keeps 3 MiB of WAL, and in all tables the dead rows of 7"));
  CHECK(severity_of(judged(reported), "slot.unused", "n0") == Severity::note);
  slot.xmin_age = 20'000'000;
  CHECK(severity_of(judged(reported), "slot.unused", "n0") == Severity::warning);
}
