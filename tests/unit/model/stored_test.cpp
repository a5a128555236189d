#include <doctest/doctest.h>

#include <fstream>
#include <sstream>

#include "model/fence_record.hpp"
#include "model/json.hpp"
#include "model/kubernetes.hpp"
#include "model/pause_record.hpp"
#include "model/two_sites.hpp"
#include "model/upgrade.hpp"
#include "node/model/witness_record.hpp"
#include "observe/sites_json.hpp"
#include "source_directory.hpp"

using namespace pgmahout;

namespace {

// The codecs of those releases have written these files.
std::string left_open_by(const std::string& release, const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(source_directory() + "/tests/release/" + release + "/stored/open/" + name)
              .rdbuf();
  return text.str();
}

}  // namespace

TEST_CASE("an upgrade that 0.3.0 has left open is read whole") {
  const auto stored = model::parse_json(left_open_by("0.3.0", model::kUpgradeRecord));
  const auto record = model::parse_upgrade_record(stored).value();
  CHECK(record.is_switched());
  CHECK_FALSE(record.links);
  const auto again = to_json(record);
  for (const auto& field : stored.items()) CHECK(again.at(field.key()) == field.value());
}

TEST_CASE("a move that 0.3.0 has left open is still a move") {
  const auto fence = model::parse_fence(left_open_by("0.3.0", model::kFenceRecord));
  CHECK(fence.held);
  CHECK(fence.operation == model::kMoveOperation);
  CHECK(fence.reason == std::string(model::kMovedAt) + "0/5000028");
  CHECK(model::parse_pause(left_open_by("0.3.0", model::kPauseRecord)).owner == model::kByMove);
}

// A node replaces these two only if the file has the text that it would write itself.
TEST_CASE("the records of a witness and of a site keep their text") {
  const auto witness = left_open_by("0.3.0", model::kWitnessRecord);
  CHECK(model::parse_witness_record(witness).bars("postgres1", {1}));
  CHECK(to_text(model::parse_witness_record(witness)) == witness);
  const auto site = left_open_by("0.4.0", model::kSiteRecord);
  const auto record = observe::site_from_json<model::SiteRecord>(model::parse_json(site)).value();
  CHECK(record.is_down);
  CHECK(model::to_line(observe::site_to_json(record)) == site);
}
