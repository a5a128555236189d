#include "controller/decide/changes/reboot_proposal.hpp"

#include <doctest/doctest.h>

#include "reported.hpp"

using namespace pgmahout;

namespace {

model::Proposal reboot_of(Reported reported, const decide::RebootRequest& request = {}) {
  for (auto& report : reported.reports.nodes)
    if (report) report->units.push_back({"pgpool2", "active", "enabled", ""});
  return decide::propose_reboot(decide::gather(reported.cluster, reported.reports), request);
}

std::string rebooted(const model::Proposal& proposal) {
  std::string names;
  for (const auto& each : proposal.update->nodes) names += each.node;
  return names;
}

}  // namespace

TEST_CASE("in a reboot of all the primary changes once, and the address moves once") {
  Reported reported;
  CHECK(rebooted(reboot_of(reported)) == "n1n2n0");
  reported.node(0).holds_vip = false;
  reported.node(1).holds_vip = true;
  CHECK(rebooted(reboot_of(reported)) == "n2n0n1");
  CHECK(reboot_of(reported).to == "n2");
  reported.cluster.nodes.at(2).never_promote = true;
  CHECK(rebooted(reboot_of(reported)) == "n2n1n0");
  CHECK(reboot_of(reported).to == "n1");
}

TEST_CASE("only the named or the waiting hosts reboot") {
  Reported reported;
  CHECK_FALSE(reboot_of(reported, {.only_waiting = true}).nothing_to_do.empty());
  reported.node(2).troubles = {{.topic = model::kRebootTrouble, .what = "a new kernel"}};
  CHECK(rebooted(reboot_of(reported, {.only_waiting = true})) == "n2");
  CHECK(reboot_of(reported, {.names = {"n1"}}).from.empty());
  CHECK_FALSE(reboot_of(reported, {.names = {"nobody"}}).allowed());
}

TEST_CASE("no host reboots unless the cluster can spare it") {
  Reported reported;
  REQUIRE(reboot_of(reported).allowed());
  SUBCASE("a node is silent") { reported.silence(2); }
  SUBCASE("a standby does not stream") { reported.forget(2); }
  SUBCASE("a standby lags") { reported.server(0).standbys.back().lag_bytes = 1 << 30; }
  SUBCASE("a node has no vote yet") { reported.node(2).watchdog->quorum = false; }
  CHECK_FALSE(reboot_of(reported, {.names = {"n1"}}).allowed());
}
