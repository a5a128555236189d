#include "model/deployed.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;

TEST_CASE("commands take the settings that the nodes run with") {
  model::Cluster written{.vip = "10.0.0.180"};
  model::Cluster deployed{.vip = "10.0.0.190", .failover_profile = model::FailoverProfile::safe};
  deployed.proxy = {.wanted = true, .write_port = 6000};
  const model::NodeReport report{.settings = model::deployed_settings(deployed)};
  model::Reports reports{{report, std::unexpected(model::Error{}), model::NodeReport{}}};

  SUBCASE("nodes that report no settings do not count") {
    CHECK(model::take_deployed_settings(written, reports).size() == 4);
    CHECK(written.vip == "10.0.0.190");
    CHECK(written.failover_profile == model::FailoverProfile::safe);
    CHECK(written.proxy.write_port == 6000);
    CHECK(model::take_deployed_settings(written, reports).empty());
  }
  SUBCASE("the inventory counts while the nodes disagree") {
    reports.nodes[2]->settings["pgmahout_vip"] = "10.0.0.191";
    CHECK(model::take_deployed_settings(written, reports).size() == 3);
    CHECK(written.vip == "10.0.0.180");
  }
  SUBCASE("another version is named once, and not as a change that site.yml would make") {
    reports.nodes[0]->settings = {{"pgmahout_postgresql_version", "17"},
                                  {"pgmahout_postgresql_data_directory", "/17"}};
    const auto sentences = model::take_deployed_settings(written, reports);
    REQUIRE(sentences.size() == 1);
    CHECK(sentences.front().starts_with("the nodes run PostgreSQL 17"));
    CHECK(written.postgresql.data_directory == "/17");
  }
  SUBCASE("an unknown value changes nothing") {
    reports.nodes[0]->settings = {{"pgmahout_failover_profile", "later"}};
    CHECK(model::take_deployed_settings(written, reports).empty());
  }
}
