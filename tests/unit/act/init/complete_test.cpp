#include "controller/act/init/complete.hpp"

#include <doctest/doctest.h>

#include "ports/fake_terminal.hpp"
#include "text.hpp"

using namespace pgmahout;
using inventory::InitInput;
using pgmahout::ports::test::FakeTerminal;

namespace {

const std::string kNodes = "postgres1=10.0.0.181,postgres2=10.0.0.182,postgres3=10.0.0.183";

}  // namespace

TEST_CASE("the user is asked for missing values, and Enter accepts the suggestion") {
  FakeTerminal terminal({"shop", kNodes, "10.0.0.180", "", "16", ""});
  const auto said = act::complete({}, terminal);
  REQUIRE(said);
  CHECK(said->cluster_name == "shop");
  CHECK(said->network == "10.0.0.0/24");
  CHECK(said->postgresql_version == "16");
  CHECK(said->profile == "fast");
  CHECK(said->synchronous == "quorum");
  CHECK(said->ssh_user == "root");
  REQUIRE(terminal.asked.size() == 6);
  CHECK(contains(terminal.asked[0], "[pgmahout]"));
  CHECK(contains(terminal.asked[3], "[10.0.0.0/24]"));
  CHECK(contains(terminal.asked[5], "fast, balanced or safe [fast]: "));
}

TEST_CASE("a value given as an option is not asked for") {
  FakeTerminal terminal({"", "", ""});
  const auto said = act::complete(
      {.nodes = kNodes, .vip = "10.0.0.180", .network = "10.0.0.0/16", .ssh_user = "ops"},
      terminal);
  REQUIRE(said);
  CHECK(terminal.asked.size() == 3);
  CHECK(said->network == "10.0.0.0/16");
  CHECK(said->ssh_user == "ops");
}

TEST_CASE("after an invalid answer the question is repeated with the reason") {
  FakeTerminal terminal({"", "a=10.0.0.1", kNodes, "", "10.0.0.182", "10.0.0.180", "10.1.0.0/16",
                         "10.0.0.0/24", "12", "15", "quick", "fast"});
  const auto said = act::complete({}, terminal);
  REQUIRE(said);
  CHECK(said->profile == "fast");
  REQUIRE(terminal.asked.size() == 12);
  CHECK(terminal.asked[2].starts_with("  a cluster has 2 to 15 nodes, not 1\n"));
  CHECK(terminal.asked[5].starts_with("  10.0.0.182 is the address of postgres2"));
  CHECK(contains(terminal.asked[7], "is not in the network 10.1.0.0/16"));
  CHECK(contains(terminal.asked[9], "must be one of 13"));
  CHECK(contains(terminal.asked[11], "must be one of fast"));
}

TEST_CASE("the end of input aborts the questions") {
  FakeTerminal terminal({"shop", kNodes});
  const auto said = act::complete({}, terminal);
  REQUIRE_FALSE(said);
  CHECK(said.error().front().kind == model::ErrorKind::interrupted);
}

TEST_CASE("without a terminal a missing value is reported by its option, with an example") {
  FakeTerminal nobody;
  const auto said = act::complete({}, nobody);
  REQUIRE_FALSE(said);
  REQUIRE(said.error().size() == 2);
  CHECK(said.error()[0].kind == model::ErrorKind::usage);
  CHECK(said.error()[0].what.starts_with("--nodes is missing"));
  CHECK(contains(said.error()[0].hint, "--nodes postgres1=10.0.0.181,"));
  CHECK(said.error()[1].what.starts_with("--vip is missing"));
  CHECK(nobody.asked.empty());
}

TEST_CASE("without a terminal the other values take their defaults") {
  FakeTerminal nobody;
  const auto said = act::complete({.nodes = kNodes, .vip = "10.0.0.180"}, nobody);
  REQUIRE(said);
  CHECK(said->cluster_name == "pgmahout");
  CHECK(said->network == "10.0.0.0/24");
  CHECK(said->postgresql_version == "17");
}

TEST_CASE("the suggested PostgreSQL is that of the nodes' system") {
  FakeTerminal terminal({"", kNodes, "10.0.0.180", "", "", ""});
  const auto said = act::complete(
      {}, terminal, [](const InitInput& input) { return input.nodes == kNodes ? "debian12" : ""; });
  REQUIRE(said);
  CHECK(contains(terminal.asked[4], "[15]"));
  CHECK(inventory::new_inventory(*said).system == "debian12");
  CHECK(inventory::new_inventory(*said).cautions.empty());
}

TEST_CASE("all invalid options are reported at once, before any question") {
  FakeTerminal terminal({"shop"});
  const auto said =
      act::complete({.nodes = kNodes, .vip = "10.0.0.181", .profile = "slow"}, terminal);
  REQUIRE_FALSE(said);
  REQUIRE(said.error().size() == 2);
  CHECK(said.error()[0].kind == model::ErrorKind::invalid);
  CHECK(said.error()[0].what.starts_with("--vip: 10.0.0.181 is the address of postgres1"));
  CHECK(said.error()[1].what.starts_with("--profile: must be one of"));
  CHECK(terminal.asked.empty());
}
