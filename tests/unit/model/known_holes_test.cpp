#include "controller/model/known_holes.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;
using model::open_holes;
using model::Program;

namespace {

std::string only(Program program, const char* version,
                 const std::vector<std::string>& in_changelog = {}) {
  const auto open = open_holes(program, version, in_changelog);
  return open.size() == 1 ? open.front().text : std::to_string(open.size());
}

}  // namespace

TEST_CASE("a vulnerable version is reported with the release that fixes it") {
  CHECK(only(Program::pgpool, "4.3.5").contains("repaired in 4.3.21;"));
  CHECK(only(Program::pgpool, "4.7.2-1.pgdg12+1").contains("repaired in 4.7.3;"));
  CHECK(only(Program::pgpool, "4.1.4-3").contains("no release of this series repairs it"));
  CHECK(only(Program::postgresql, "15.18 (Debian 15.18-0+deb12u1)").contains("repaired in 15.20;"));
  CHECK(
      only(Program::postgresql, "15.18 (Debian 15.18-0+deb12u1)").starts_with("PostgreSQL 15.18:"));
  CHECK(only(Program::postgresql, "13.23-0+deb11u2").contains("no release of this series"));
}

TEST_CASE("a version without a known vulnerability is not reported") {
  for (const char* version : {"4.3.21", "4.6.8", "4.7.3-1", "4.8.0", "5.0", ""})
    CHECK_MESSAGE(open_holes(Program::pgpool, version, {}).empty(), version);
  for (const char* version : {"15.20", "1:17.12-0+deb13u1", "18.7", "19~rc2"})
    CHECK_MESSAGE(open_holes(Program::postgresql, version, {}).empty(), version);
}

TEST_CASE("a vulnerability named in the package's changelog counts as fixed") {
  std::vector<std::string> names(model::known_holes()[1].names.begin(),
                                 model::known_holes()[1].names.end());
  CHECK(open_holes(Program::pgpool, "4.3.5-1+deb12u2", names).empty());
  names.pop_back();
  const auto left = only(Program::pgpool, "4.3.5-1+deb12u2", names);
  CHECK(left.contains("(CVE-2026-92873, published"));
}

TEST_CASE("PgBouncer's holes are closed by a changelog, and its crash only by a release") {
  std::vector<std::string> names{"CVE-2026-107350", "CVE-2026-145683", "CVE-2026-145678",
                                 "CVE-2026-145680"};
  CHECK(only(Program::pgbouncer, "1.24.1-1+deb13u2", names).contains("repaired in 1.26.1;"));
  names.append_range(
      std::array{"CVE-2026-6664", "CVE-2026-6668", "CVE-2026-19888", "CVE-2026-107349"});
  CHECK(only(Program::pgbouncer, "1.24.1-1+deb13u3", names) == "0");
  CHECK(only(Program::pgbouncer, "1.18.0-1+deb12u2", names).contains("cancels a query"));
  CHECK(only(Program::pgbouncer, "1.16.1", names) == "0");
  CHECK(only(Program::pgbouncer, "1.26.2-1") == "0");
}

TEST_CASE("a hole between PgBouncer's roles needs two of them") {
  const auto hole = open_holes(Program::pgbouncer, "1.26.1", {}).at(0);
  REQUIRE(hole.crosses_roles);
  model::Cluster cluster;
  cluster.pooler.admits_all = false;
  cluster.pooler.users = {"shop"};
  CHECK(exposure_in(cluster, Program::pgbouncer, hole) == model::Exposure::nobody);
  cluster.pooler.users.emplace_back("reports");
  CHECK(exposure_in(cluster, Program::pgbouncer, hole) == model::Exposure::clients);
}

TEST_CASE("a hole is exposed to those who reach its port") {
  using model::Exposure;
  model::Cluster cluster;
  const auto exposure = [&](Program program, const char* version) {
    return exposure_in(cluster, program, open_holes(program, version, {}).at(0));
  };
  CHECK(exposure(Program::haproxy, "2.6.12-1+deb12u4") == Exposure::nobody);
  CHECK(exposure(Program::etcd, "3.4.23-4+b4") == Exposure::nodes);
  CHECK(exposure(Program::pgpool, "4.3.5") == Exposure::clients);
  cluster.pgpool.is_for_nodes_only = true;
  CHECK(exposure(Program::pgpool, "4.3.5") == Exposure::nodes);
}

TEST_CASE("an outdated list of vulnerabilities is reported") {
  CHECK(model::age_of_holes(0).empty());
  CHECK(model::age_of_holes(20827 + 179).empty());
  CHECK(model::age_of_holes(20827 + 200).contains("200 days old"));
}
