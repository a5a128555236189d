#include "controller/decide/known_holes.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;
using decide::open_holes;
using decide::Program;

namespace {

std::string only(Program program, const char* version,
                 const std::vector<std::string>& in_changelog = {}) {
  const auto open = open_holes(program, version, in_changelog);
  return open.size() == 1 ? open.front() : std::to_string(open.size());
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
  std::vector<std::string> names(decide::known_holes().back().names.begin(),
                                 decide::known_holes().back().names.end());
  CHECK(open_holes(Program::pgpool, "4.3.5-1+deb12u2", names).empty());
  names.pop_back();
  const auto left = only(Program::pgpool, "4.3.5-1+deb12u2", names);
  CHECK(left.contains("(CVE-2026-92873, published"));
}

TEST_CASE("an outdated list of vulnerabilities is reported") {
  CHECK(decide::age_of_holes(0).empty());
  CHECK(decide::age_of_holes(20807 + 179).empty());
  CHECK(decide::age_of_holes(20807 + 200).contains("200 days old"));
}
