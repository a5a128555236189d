#include "controller/decide/changes/update_proposal.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "reported.hpp"

using namespace pgmahout;

namespace {

constexpr const char* kOld = "15.18-0+deb12u1";
constexpr const char* kNew = "15.20-0+deb12u1";

/// A healthy cluster whose nodes have the latest packages of their sources.
struct Sources {
  Reported reported;
  model::PackageReports package_reports;
  model::NodePackage own{.version = "0.1.0-2", .sha256 = "ours"};
  bool of_system = false;

  Sources() {
    for (const auto& node : reported.cluster.nodes) package_reports.emplace(node.name, report());
  }
  model::PackageReport& at(const std::string& node) { return *package_reports.at(node); }
  void offer(const std::string& node, const std::string& package, const std::string& version) {
    at(node).changes.push_back({package, at(node).installed[package], version, "Debian"});
  }
  void offer_all(const std::string& package, const std::string& version) {
    for (const char* node : {"n0", "n1", "n2"}) offer(node, package, version);
  }
  [[nodiscard]] model::Proposal propose() const {
    return decide::propose_update(
        {reported.cluster, reported.reports, package_reports, own, of_system});
  }
  [[nodiscard]] std::string why_not() const {
    const auto proposal = propose();
    const auto first =
        std::ranges::find(proposal.preconditions, false, &model::Precondition::holds);
    return first == proposal.preconditions.end() ? "" : first->what + ": " + first->evidence;
  }

 private:
  static model::PackageReport report() {
    return {.manager = "apt",
            .is_root = true,
            .installed = {{"postgresql-15", kOld},
                          {"pgpool2", "4.3.5-1"},
                          {"pgmahout-node", "0.1.0-2"}},
            .free_kb = {{"/usr", 1 << 20}},
            .marker = "ours",
            .postgresql = {.runs = true, .packages = {"postgresql-15", "postgresql-15-cron"}},
            .arbiter = {.runs = true, .packages = {"pgpool2"}},
            .pgmahout = {.runs = true, .packages = {"pgmahout-node"}},
            .whole = true};
  }
};

std::vector<std::string> order_of(const model::Proposal& proposal) {
  std::vector<std::string> names;
  for (const auto& node : proposal.update->nodes) names.push_back(node.node);
  return names;
}

}  // namespace

TEST_CASE("there is nothing to update") {
  const auto proposal = Sources().propose();
  CHECK(!proposal.nothing_to_do.empty());
  CHECK(proposal.update->nodes.empty());
}

TEST_CASE("the standbys are updated first, then the primary switches over") {
  Sources sources;
  sources.offer_all("postgresql-15", kNew);
  const auto proposal = sources.propose();
  CHECK(proposal.allowed());
  CHECK(proposal.nothing_to_do.empty());
  CHECK(order_of(proposal) == std::vector<std::string>{"n1", "n2", "n0"});
  CHECK(proposal.update->gives_place == "n0");
  CHECK(std::ranges::all_of(proposal.update->nodes, &model::NodeUpdate::postgresql));
  CHECK(std::ranges::none_of(proposal.update->nodes, &model::NodeUpdate::arbiter));
  REQUIRE(proposal.steps.size() == 4);
  CHECK(proposal.steps[2].starts_with("make n1 primary instead of n0"));
}

TEST_CASE("the system's packages may need a reboot, and stay within their release") {
  Sources sources;
  sources.of_system = true;
  sources.reported.node(2).troubles = {{.topic = model::kRebootTrouble, .what = "a new kernel"}};
  CHECK(order_of(sources.propose()) == std::vector<std::string>{"n2"});
  sources.at("n0").installed["libc6"] = "2.36-9";
  sources.offer("n0", "libc6", "2.36-10");
  CHECK(sources.why_not() == "");
  CHECK(sources.propose().steps.back() == "reboot if it needs that now, after a switchover: n0");
  sources.offer("n0", "libc6", "2.41-1");
  CHECK(sources.why_not().contains("libc6 would become 2.41-1"));
}

TEST_CASE("only what was started from a package restarts for it") {
  Sources sources;
  sources.offer_all("pgpool2", "4.3.20-1");
  auto proposal = sources.propose();
  CHECK(proposal.allowed());
  CHECK(proposal.update->gives_place.empty());
  CHECK(std::ranges::none_of(proposal.update->nodes, &model::NodeUpdate::postgresql));
  CHECK(proposal.steps.back().starts_with("restart Pgpool-II one node at a time"));

  sources = Sources();
  sources.own.sha256 = "another build";
  proposal = sources.propose();
  CHECK(proposal.allowed());
  CHECK(proposal.update->gives_place.empty());
  CHECK(proposal.update->nodes.size() == 3);
  CHECK(std::ranges::all_of(proposal.update->nodes, &model::NodeUpdate::pgmahout));
  CHECK(std::ranges::none_of(proposal.update->nodes, &model::NodeUpdate::postgresql));

  sources = Sources();
  sources.offer_all("postgresql-15-cron", "2");  // preloaded
  CHECK(sources.propose().update->gives_place == "n0");
}

TEST_CASE("a new Patroni restarts with its server, and a new etcd alone") {
  const auto offered = [](const std::string& package, const std::string& version) {
    Sources sources;
    sources.reported.cluster.stack = model::Stack::patroni;
    for (const char* node : {"n0", "n1", "n2"}) {
      sources.at(node).postgresql.packages.insert("patroni");
      sources.at(node).arbiter.packages = {"etcd-server"};
    }
    sources.offer_all(package, version);
    return sources;
  };
  const auto patroni = offered("patroni", "4.1.0-1");
  CHECK(patroni.why_not() == "");
  CHECK(patroni.propose().update->gives_place == "n0");
  CHECK(patroni.propose().steps.front().contains("Patroni uses it: n1"));

  const auto etcd = offered("etcd-server", "3.5.20-1");
  CHECK(etcd.why_not() == "");
  CHECK(etcd.propose().update->gives_place.empty());
  CHECK(etcd.propose().update->arbiter == "etcd");
  CHECK(etcd.propose().steps.back() == "restart etcd one member at a time: n1, n2 and n0");

  CHECK(offered("patroni", "5.0.0-1").why_not().starts_with("Patroni stays at 4"));
}

TEST_CASE("a service that was updated but not restarted is restarted") {
  Sources sources;
  sources.at("n2").postgresql.outdated = true;
  sources.at("n1").arbiter.outdated = true;
  const auto proposal = sources.propose();
  CHECK(order_of(proposal) == std::vector<std::string>{"n1", "n2"});
  CHECK(proposal.update->nodes.back().postgresql);
  CHECK(proposal.update->nodes.front().arbiter);
  CHECK(proposal.update->gives_place.empty());
}

TEST_CASE("a new HAProxy or PgBouncer restarts on each node, and no server does") {
  Sources sources;
  sources.at("n0").pooler.outdated = true;
  sources.at("n1").proxy.outdated = sources.at("n1").pooler.outdated = true;
  const auto proposal = sources.propose();
  CHECK(order_of(proposal) == std::vector<std::string>{"n1", "n0"});
  CHECK(proposal.update->gives_place.empty());
  CHECK(proposal.steps.at(1) == "restart HAProxy and PgBouncer, whose clients must reconnect: n1");
}

TEST_CASE("a standby may be away when its update had begun") {
  Sources sources;
  sources.offer_all("postgresql-15", kNew);
  sources.reported.stop(2);
  sources.reported.forget(2);
  CHECK(sources.why_not() == "every other node streams from the primary: n2 does not stream");
  sources.at("n2").installed["postgresql-15"] = "15.19-0+deb12u1";
  CHECK(sources.why_not().empty());
  CHECK(order_of(sources.propose()) == std::vector<std::string>{"n2", "n1", "n0"});
  // It has the newest already, and only has to be started.
  sources.at("n2").installed["postgresql-15"] = kNew;
  sources.at("n2").changes.clear();
  sources.at("n2").postgresql = {};
  CHECK(sources.why_not().empty());
  CHECK(sources.propose().update->nodes.front().postgresql);
}

TEST_CASE("an interrupted installation is completed") {
  Sources sources;
  sources.at("n2").interrupted = true;
  sources.at("n2").apt_error = "E: Unmet dependencies";
  const auto proposal = sources.propose();
  CHECK(proposal.allowed());
  CHECK(order_of(proposal) == std::vector<std::string>{"n2"});
  CHECK(proposal.update->nodes.front().completes);
}

TEST_CASE("an update is refused before anything is touched") {
  const auto refused = [](const auto& spoil) {
    Sources sources;
    sources.offer_all("postgresql-15", kNew);
    CHECK(sources.why_not().empty());
    spoil(sources);
    return sources.why_not();
  };
  CHECK(refused([](Sources& s) { s.reported.forget(2); }).contains("streams"));
  CHECK(refused([](Sources& s) { s.reported.silence(2); }).contains("answers"));
  CHECK(refused([](Sources& s) {
          s.reported.server(0).standbys.at(1).lag_bytes = 1 << 30;
        }).contains("n2 is close behind"));
  CHECK(refused([](Sources& s) {
          s.at("n1").changes.clear();
        }).contains("postgresql-15 would be 15.18-0+deb12u1 on n1 and 15.20-0+deb12u1 on n0"));
  CHECK(refused([](Sources& s) {
          s.offer("n1", "openssh-server", "9");
        }).contains("n1: openssh-server would become 9"));
  CHECK(refused([](Sources& s) { s.offer("n1", "postgis", ""); }).contains("would be removed"));
  CHECK(refused([](Sources& s) { s.at("n1").held = {"postgresql-15"}; }).contains("held"));
  CHECK(refused([](Sources& s) {
          s.at("n1").source_error = "W: Failed to fetch";
        }).contains("n1: W: Failed to fetch"));
  CHECK(refused([](Sources& s) { s.at("n1").apt_error = "E: broken"; }).contains("n1: E: broken"));
  CHECK(refused([](Sources& s) { s.at("n1").needs_kb = 2 << 20; }).contains("there is space"));
  CHECK(refused([](Sources& s) {
          s.offer_all("pgpool2", "4.7.2-1");
        }).contains("Pgpool-II stays at 4.3: n0: it would become 4.7.2-1"));
  CHECK(refused([](Sources& s) { s.at("n1").manager = "dnf"; }).contains("n1: it has dnf"));
  CHECK(refused([](Sources& s) { s.at("n1").is_root = false; }).contains("become root"));
  CHECK(refused([](Sources& s) { s.at("n1").whole = false; }).contains("report is incomplete"));
  CHECK(refused([](Sources& s) {
          s.at("n1").installed["pgmahout-node"] = "0.10.0-1";
        }).contains("n1: it has 0.10.0-1, this machine has 0.1.0-2"));
  CHECK(refused([](Sources& s) {
          s.package_reports.at("n1") = std::unexpected(model::Error{.what = "no route"});
        }).contains("n1: no route"));
}
