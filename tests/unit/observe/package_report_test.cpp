#include <doctest/doctest.h>

#include "controller/observe/package_updates.hpp"

using namespace pgmahout;

TEST_CASE("a machine's report of its packages is parsed") {
  const auto report = observe::read_package_report(
      "user=debian\nprivilege=sudo\nmanager=apt\n"
      "installed=postgresql-15 15.18-0+deb12u1\ninstalled=libpgpool2 4.3.5-1\nheld=libpgpool2\n"
      "marker=abc\nruns=postgresql\nuses=postgresql postgresql-15\noutdated=postgresql\n"
      "runs=arbiter\nuses=arbiter pgpool2\nfree_kb=2048 /usr\nneeds_kb=77\n"
      "change=Inst postgresql-15 [15.18-0+deb12u1] (15.20-0+deb12u1 Debian:12.9/stable, "
      "Debian-Security:12/stable-security [amd64]) []\n"
      "change=Inst libnew1 (1.0 Debian:12.9/stable [amd64])\n"
      "change=Remv old [0.9]\nend=yes\n");
  CHECK(report.manager == "apt");
  CHECK(report.is_root);
  CHECK(report.whole);
  CHECK(!report.interrupted);
  CHECK(report.installed.at("postgresql-15") == "15.18-0+deb12u1");
  CHECK(report.held == std::vector<std::string>{"libpgpool2"});
  CHECK(report.marker == "abc");
  CHECK(report.postgresql.runs);
  CHECK(report.postgresql.outdated);
  CHECK(report.postgresql.packages.contains("postgresql-15"));
  CHECK(report.arbiter.packages.contains("pgpool2"));
  CHECK(!report.arbiter.outdated);
  CHECK(!report.pgmahout.runs);
  CHECK(report.needs_kb == 77);
  CHECK(report.free_kb.at("/usr") == 2048);
  CHECK(report.changes == std::vector<model::PackageChange>{
                              {"postgresql-15", "15.18-0+deb12u1", "15.20-0+deb12u1",
                               "Debian:12.9/stable, Debian-Security:12/stable-security"},
                              {"libnew1", "", "1.0", "Debian:12.9/stable"},
                              {"old", "0.9", "", ""}});
}

TEST_CASE("unparsable lines about packages are ignored") {
  const auto report = observe::read_package_report(
      "=\nno equals sign\nprivilege=refused\nchange=\nchange=Inst\nchange=Inst a\nchange=Inst a (\n"
      "uses=\nuses=ssh openssh\nruns=god\noutdated=\nfree_kb=\nfree_kb=many /a\nneeds_kb=-3\nend=");
  CHECK(!report.is_root);
  CHECK(report.changes.empty());
  CHECK(report.free_kb.at("/a") == 0);
  CHECK(report.needs_kb == 0);
  CHECK(!report.whole);
}

TEST_CASE("a machine is asked about its own services") {
  model::Cluster cluster;
  cluster.nodes = {{.name = "n0"}};
  const auto question = observe::package_question(cluster, cluster.nodes.front());
  const std::vector<std::string> last(question.argv.end() - 9, question.argv.end());
  CHECK(last == std::vector<std::string>{"15", "postgresql@15-main", "pgpool2", "pgmahout-guard",
                                         "pgmahout-heal", "pgpool2", "-", "-", "servers"});
}
