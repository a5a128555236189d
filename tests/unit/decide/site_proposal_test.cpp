#include "controller/decide/changes/site_proposal.hpp"

#include <doctest/doctest.h>

#include "reported.hpp"

using namespace pgmahout;

namespace {

Reported second_site() {
  Reported site;
  site.cluster.other_site = {.addresses = {"192.0.2.1", "192.0.2.2", "192.0.2.3"},
                             .begins_as_follower = true};
  return site;
}

}  // namespace

TEST_CASE("site.yml lets a second site follow only while that has no tables") {
  const auto site = second_site();
  const auto evidence = decide::gather(site.cluster, site.reports);
  CHECK(decide::nodes_to_follow(evidence, {.is_empty = true, .only_if_new = true}).size() == 3);
  CHECK(decide::nodes_to_follow(evidence, {.is_empty = false, .only_if_new = true}).empty());
  CHECK(decide::nodes_to_follow(evidence, {.is_empty = false}).size() == 3);
}

TEST_CASE("a site that is held down is promoted only by force") {
  auto site = second_site();
  for (int id = 0; id < 3; ++id) {
    site.node(id).site = {.record = model::SiteRecord{.is_down = true}};
    site.stop(id);
  }
  const auto evidence = decide::gather(site.cluster, site.reports);
  CHECK_FALSE(decide::propose_site_promotion(evidence, {}, false).allowed());
  CHECK(decide::propose_site_promotion(evidence, {}, true).allowed());
}

TEST_CASE("two sites of one name share no repository") {
  auto one = second_site().cluster;
  auto other = one;
  one.backup.target = "/near";
  other.backup.target = "/elsewhere";
  CHECK(decide::why_no_pair(one, other).empty());
  one.second_repository.target = other.second_repository.target = "/far";
  CHECK(decide::why_no_pair(one, other).contains("backup target"));
}
