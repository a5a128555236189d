#include "controller/decide/preflight/preflight.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <string>
#include <vector>

using namespace pgmahout;
using model::Verdict;

namespace {

model::MachineProbe fit_machine(const model::Cluster& cluster, const model::Node& node) {
  model::MachineProbe probe{.user = "debian",
                            .python = "3.11",
                            .os_id = "debian",
                            .os_version = "12",
                            .os_name = "Debian GNU/Linux 12 (bookworm)",
                            .architecture = "x86_64",
                            .init = "systemd",
                            .machine_id = "id of " + node.name,
                            .host_name = node.name,
                            .addresses = {{"lo", "127.0.0.1"}, {"eth0", node.address}},
                            .clock_offset_ms = 1000 + node.id,
                            .time_services = {"chrony"},
                            .memory_mb = 2000,
                            .free_mb = {{"/data", 20000}},
                            .sockets = {{"tcp", "0.0.0.0", 22, "sshd"}},
                            .privilege = model::Privilege::sudo,
                            .data = model::DataState::none,
                            .host_name_resolves = true,
                            .sockets_known = true,
                            .obstacles_known = true};
  probe.packages = {.manager = "apt",
                    .available = {{"postgresql-15", {"15.20-0+deb12u1"}},
                                  {"pgpool2", {"4.3.21-1"}},
                                  {"libpgpool2", {"4.3.21-1"}},
                                  {"postgresql-15-pgpool2", {"4.3.21-1"}}}};
  for (const auto& other : cluster.nodes)
    if (other.name != node.name) probe.peers[other.address] = "";
  return probe;
}

/// Three machines that are fit for a cluster. Each test breaks one thing.
struct Fleet {
  model::Cluster cluster{.name = "zoo", .vip = "10.0.0.100"};
  model::Preflight seen;

  Fleet() {
    cluster.repository = model::Repository::none;
    cluster.postgresql.data_directory = "/data";
    for (int id = 0; id < 3; ++id) {
      const std::string number = std::to_string(id + 1);
      cluster.nodes.push_back({.name = "n" + number, .id = id, .address = "10.0.0." + number});
    }
    for (const auto& node : cluster.nodes)
      seen.nodes.emplace(node.name, fit_machine(cluster, node));
    seen.controller = {.ansible_version = "2.14.18",
                       .collections = {{"ansible.posix", "1.5.4"},
                                       {"community.general", "6.6.2"},
                                       {"community.postgresql", "2.4.2"}}};
  }
  model::MachineProbe& at(const std::string& name) { return *seen.nodes.at(name); }
  void silence(const std::string& name, model::ErrorKind kind) {
    seen.nodes.at(name) = std::unexpected(model::Error{.kind = kind, .what = "nothing came"});
  }
  [[nodiscard]] model::Verification report() const {
    return decide::judge_preflight({cluster, seen, {}});
  }
};

std::vector<std::string> not_fit(const Fleet& fleet) {
  std::vector<std::string> found;
  for (const auto& check : fleet.report().checks)
    if (check.verdict != Verdict::ok)
      found.push_back(check.id + " " + std::string(to_string(check.verdict)));
  return found;
}

std::vector<std::string> evidence(const Fleet& fleet, const std::string& id) {
  for (const auto& check : fleet.report().checks)
    if (check.id == id) return check.evidence;
  return {};
}

struct Fault {
  std::string what;
  std::function<void(Fleet&)> act;
  std::vector<std::string> seen;
};

const std::vector<Fault>& faults() {
  static const std::vector<Fault> kFaults{
      {"no Ansible",
       [](Fleet& f) { f.seen.controller = {}; },
       {"controller.ansible fail", "controller.collections skipped"}},
      {"an old Ansible",
       [](Fleet& f) { f.seen.controller.ansible_version = "2.13.9"; },
       {"controller.ansible fail"}},
      {"a new Ansible",
       [](Fleet& f) { f.seen.controller.ansible_version = "2.22.0b1"; },
       {"controller.ansible warn"}},
      {"no collection",
       [](Fleet& f) { f.seen.controller.collections.erase("community.general"); },
       {"controller.collections fail"}},
      {"a collection that is too new",
       [](Fleet& f) { f.seen.controller.collections["ansible.posix"] = "3.0.0"; },
       {"controller.collections warn"}},
      {"a collection that is too old",
       [](Fleet& f) { f.seen.controller.collections["ansible.posix"] = "1.5.3"; },
       {"controller.collections fail"}},
      {"packages of the PostgreSQL project",
       [](Fleet& f) { f.cluster.repository = model::Repository::pgdg; },
       {"packages.tested warn"}},
      {"the newest Ubuntu",
       [](Fleet& f) {
         f.at("n2").os_id = "ubuntu";
         f.at("n2").os_version = "26.04";
       },
       {"packages.tested warn"}},
      {"sudo asks",
       [](Fleet& f) { f.at("n2").privilege = model::Privilege::refused; },
       {"node.sudo fail"}},
      {"no Python", [](Fleet& f) { f.at("n2").python.clear(); }, {"node.python fail"}},
      {"a system that needs a package of its own",
       [](Fleet& f) { f.at("n2").os_version = "11"; },
       {"node.system warn", "packages.tested warn"}},
      {"an old system",
       [](Fleet& f) { f.at("n2").os_version = "10"; },
       {"node.system fail", "packages.tested warn"}},
      {"no systemd", [](Fleet& f) { f.at("n2").init = "init"; }, {"node.system fail"}},
      {"a small machine's processor",
       [](Fleet& f) { f.at("n2").architecture = "armv7l"; },
       {"node.system fail"}},
      {"a cloned machine",
       [](Fleet& f) { f.at("n3").machine_id = f.at("n1").machine_id; },
       {"node.identity fail"}},
      {"two of a name", [](Fleet& f) { f.at("n3").host_name = "n1"; }, {"node.identity fail"}},
      {"a name that does not resolve",
       [](Fleet& f) { f.at("n1").host_name_resolves = false; },
       {"node.host_name warn"}},
      {"another address", [](Fleet& f) { f.at("n1").addresses.pop_back(); }, {"node.address fail"}},
      {"a device that is not there",
       [](Fleet& f) { f.cluster.vip_interface = "eth7"; },
       {"node.address fail"}},
      {"little memory", [](Fleet& f) { f.at("n1").memory_mb = 899; }, {"node.memory fail"}},
      {"little space", [](Fleet& f) { f.at("n1").free_mb["/data"] = 1023; }, {"node.space fail"}},
      {"a port that is taken",
       [](Fleet& f) { f.at("n1").sockets.push_back({"tcp", "*", 9999, "haproxy"}); },
       {"node.ports fail"}},
      {"a PostgreSQL of other data",
       [](Fleet& f) {
         f.at("n1").sockets.push_back({"tcp", "*", 5432, "postgres", "/var/lib/postgresql/13"});
       },
       {"node.ports fail"}},
      {"a PostgreSQL on the port of Pgpool-II",
       [](Fleet& f) { f.at("n1").sockets.push_back({"tcp", "*", 9999, "postgres", "/data"}); },
       {"node.ports fail"}},
      {"a heartbeat port that is taken",
       [](Fleet& f) { f.at("n1").sockets.push_back({"udp", "*", 9694, "corosync"}); },
       {"node.ports fail"}},
      {"a foreign directory",
       [](Fleet& f) { f.at("n1").data = model::DataState::foreign; },
       {"node.data fail"}},
      {"data of two clusters",
       [](Fleet& f) {
         for (const char* name : {"n1", "n2"}) {
           f.at(name).data = model::DataState::cluster;
           f.at(name).system_identifier = name;
         }
       },
       {"node.data fail"}},
      {"a foreign server",
       [](Fleet& f) { f.at("n1").obstacles = {"15/main is in use"}; },
       {"node.belongings fail"}},
      {"a look that only root may take",
       [](Fleet& f) { f.at("n1").obstacles_known = false; },
       {"node.belongings skipped"}},
      {"logind removes IPC",
       [](Fleet& f) { f.at("n1").remove_ipc = {"/etc/x/zz.conf"}; },
       {"node.remove_ipc warn"}},
      {"clocks that differ",
       [](Fleet& f) { f.at("n1").clock_offset_ms = 12000; },
       {"time.agree fail"}},
      {"two time services",
       [](Fleet& f) { f.at("n1").time_services = {"ntp", "chrony"}; },
       {"time.service warn"}},
      {"a wall between two",
       [](Fleet& f) { f.at("n1").peers["10.0.0.2"] = "timed out"; },
       {"network.peers fail"}},
      {"another host at the virtual IP",
       [](Fleet& f) { f.at("n1").vip_answered_by = "0a:0b"; },
       {"network.vip fail"}},
      {"packages half installed",
       [](Fleet& f) { f.at("n1").packages.half_installed = {"x"}; },
       {"packages.manager warn"}},
      {"a package installation in progress",
       [](Fleet& f) { f.at("n1").packages.locked_by = "7"; },
       {"packages.manager warn"}},
      {"an old package",
       [](Fleet& f) { f.at("n1").packages.available["pgpool2"] = {"4.1.4-3"}; },
       {"packages.source fail"}},
      {"a library of another name",
       [](Fleet& f) { f.cluster.pgpool.version = {4, 1, 0}; },
       {"packages.source fail", "packages.tested warn"}},
      {"an extension that is missing",
       [](Fleet& f) { f.at("n1").packages.available.erase("postgresql-15-pgpool2"); },
       {"packages.source fail"}},
      {"a source that is silent",
       [](Fleet& f) {
         f.at("n1").packages.available.clear();
         f.at("n1").packages.source_error = "E: no route";
       },
       {"packages.source warn"}},
      {"nightly upgrades",
       [](Fleet& f) { f.at("n1").packages.upgrades_itself = true; },
       {"packages.upgrades warn"}},
      {"a release with a known hole that would be installed",
       [](Fleet& f) {
         f.at("n1").packages.installed.clear();
         f.at("n1").packages.available["pgpool2"] = {"4.3.5-1+deb12u1"};
       },
       {"packages.holes warn"}},
      {"a release with a known hole that is installed",
       [](Fleet& f) { f.at("n1").packages.installed["pgpool2"] = "4.3.5-1+deb12u1"; },
       {"packages.holes warn"}},
  };
  return kFaults;
}

}  // namespace

TEST_CASE("three fit machines are fit") {
  CHECK(not_fit(Fleet{}) == std::vector<std::string>{});
  CHECK(exit_code(Fleet{}.report()) == model::ExitCode::ok);
}

TEST_CASE("each fault of a machine is seen by its check, and by no other") {
  for (const auto& fault : faults()) {
    CAPTURE(fault.what);
    Fleet fleet;
    fault.act(fleet);
    CHECK(not_fit(fleet) == fault.seen);
  }
}

TEST_CASE("every check has a unique id and a remedy") {
  std::vector<std::string> ids;
  for (const auto& rule : decide::preflight_rules()) {
    CHECK(!rule.title.empty());
    CHECK(!rule.remedy.empty());
    for (const auto& id : ids) CHECK(id != rule.id);
    ids.emplace_back(rule.id);
  }
}

TEST_CASE("a silent machine counts as no answer, a refused login as a failure") {
  Fleet fleet;
  fleet.silence("n2", model::ErrorKind::no_answer);
  CHECK(exit_code(fleet.report()) == model::ExitCode::no_answer);
  CHECK(evidence(fleet, "node.reach") == std::vector<std::string>{"n2: nothing came"});
  fleet.silence("n2", model::ErrorKind::refused);
  CHECK(exit_code(fleet.report()) == model::ExitCode::not_as_it_should_be);
}

TEST_CASE("the virtual IP may be held by one of our nodes, including a silent one") {
  Fleet fleet;
  fleet.at("n1").vip_answered_by = "0a:0b";
  fleet.at("n2").addresses.push_back({"eth0", "10.0.0.100"});
  CHECK(not_fit(fleet) == std::vector<std::string>{});
  fleet.silence("n2", model::ErrorKind::no_answer);
  for (const auto& check : fleet.report().checks)
    if (check.id == "network.vip") CHECK(check.verdict == Verdict::warn);
}

TEST_CASE("a node that takes the virtual IP during the check is not a foreign holder") {
  Fleet fleet;
  fleet.at("n1").vip_answered_by = "0a:0b";
  fleet.at("n2").link_addresses = {"0a:0c", "0a:0b"};
  CHECK(not_fit(fleet) == std::vector<std::string>{});
}

TEST_CASE("a running cluster is fit: our programs on our ports, one cluster's data") {
  Fleet fleet;
  for (const char* name : {"n1", "n2", "n3"}) {
    auto& probe = fleet.at(name);
    probe.data = model::DataState::cluster;
    probe.system_identifier = "7";
    probe.sockets.push_back({"tcp", "*", 5432, "postgres", "/data"});
    probe.sockets.push_back({"tcp", "*", 9999, "pgpool"});
    probe.packages.available.clear();
    probe.packages.installed = {{"postgresql-15", "15.20-0+deb12u1"},
                                {"pgpool2", "4.3.21-1"},
                                {"libpgpool2", "4.3.21-1"},
                                {"postgresql-15-pgpool2", "4.3.21-1"}};
  }
  CHECK(not_fit(fleet) == std::vector<std::string>{});
}

TEST_CASE("a program that the host runs for itself blocks the port of ours") {
  const std::vector<std::pair<model::ListeningSocket, std::string>> programs{
      {{"tcp", "*", 5000, "haproxy"}, "pgmahout-proxy"},
      {{"tcp", "*", 9100, "prometheus-node"}, "pgmahout-node-exporter"},
      {{"tcp", "*", 2379, "etcd"}, "pgmahout-etcd"},
      {{"tcp", "*", 8009, "patroni"}, "pgmahout-patroni"}};
  for (const auto& [socket, unit] : programs) {
    Fleet fleet;
    fleet.cluster.stack = model::Stack::patroni;
    fleet.cluster.proxy.wanted = true;
    fleet.cluster.monitoring.kind = model::Monitors::exporters;
    fleet.at("n2").sockets.push_back(socket);
    CHECK(evidence(fleet, "node.ports") == std::vector{"n2: " + socket.process + " listens at " +
                                                       std::to_string(socket.port) + "/tcp"});
    fleet.at("n2").running_units = {unit};
    CHECK(evidence(fleet, "node.ports").empty());
  }
}

TEST_CASE("the role refuses for its own rules, all at once, and ignores the others") {
  Fleet fleet;
  fleet.at("n1").python.clear();
  fleet.at("n1").os_id = "Debian";
  fleet.at("n1").os_version = "11";
  CHECK(decide::machines_are_fit({fleet.cluster, fleet.seen, {}}));
  CHECK_FALSE(decide::machines_are_fit({fleet.cluster, fleet.seen, {.older_system_fails = true}}));
  fleet.at("n2").memory_mb = 100;
  fleet.at("n3").free_mb = {{"/data", 5}};
  const auto refused = decide::machines_are_fit({fleet.cluster, fleet.seen, {}});
  REQUIRE_FALSE(refused);
  CHECK(refused.error().what ==
        "n2: it has 100 MiB of memory, 900 are needed; n3: /data has 5 MiB free, 1024 are needed");
}

TEST_CASE("EL is called experimental") {
  Fleet fleet;
  fleet.at("n1").os_id = "almalinux";
  fleet.at("n1").os_version = "9.4";
  CHECK(evidence(fleet, "packages.tested") ==
        std::vector<std::string>{"n1: EL 9 is experimental: pgmahout has never run there"});
}

TEST_CASE("Patroni needs etcd 3.4") {
  Fleet fleet;
  fleet.cluster.stack = model::Stack::patroni;
  for (const char* name : {"n1", "n2", "n3"}) {
    fleet.at(name).packages.available["patroni"] = {"4.0.7-3"};
    fleet.at(name).packages.available["etcd-server"] = {"3.4.23-4"};
  }
  fleet.at("n2").packages.available["etcd-server"] = {"3.3.25+dfsg-7"};
  CHECK(evidence(fleet, "packages.source") ==
        std::vector<std::string>{
            "n2: etcd-server 3, newer than 3.3, is wanted; its sources have 3.3.25+dfsg-7"});
}

TEST_CASE("extreme clock values do not overflow") {
  Fleet fleet;
  fleet.at("n1").clock_offset_ms = INT64_MIN;
  fleet.at("n2").clock_offset_ms = INT64_MAX;
  CHECK(not_fit(fleet) == std::vector<std::string>{"time.agree fail"});
}

TEST_CASE("branches of packages") {
  CHECK(decide::is_of_branch("15.8-0+deb12u1", "15"));
  CHECK(decide::is_of_branch("1:4.3.5-1", "4.3"));
  CHECK(!decide::is_of_branch("4.30.1", "4.3"));
  CHECK(!decide::is_of_branch("150", "15"));
  CHECK(decide::is_of_branch("15", "15"));
}
