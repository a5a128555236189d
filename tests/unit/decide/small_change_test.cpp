#include <doctest/doctest.h>

#include "controller/decide/site.hpp"
#include "inventory/fixture.hpp"
#include "model/description.hpp"

using namespace pgmahout;

namespace {

// Empty if it is a small change.
std::string why_not_small(const std::string& variables) {
  const auto before = inventory::test::load_sample({});
  const auto wanted = inventory::test::load_sample({.variables = "    " + variables + "\n"});
  REQUIRE(wanted);
  std::map<std::string, model::Cluster> deployed;
  for (const auto& node : before->cluster.nodes)
    deployed[node.name] = model::from_json(model::to_json(before->cluster)).value();
  const auto is_small = decide::is_small_change(wanted->cluster, deployed);
  return is_small ? "" : is_small.error().what;
}

}  // namespace

TEST_CASE("users, databases, extensions and parameters are small changes, and nothing else is") {
  for (const char* variables : {"pgmahout_users: [{name: app, password: Of-the-app-1}]",
                                "pgmahout_databases: [{name: app}]",
                                "pgmahout_extensions: [{name: pg_cron, database: postgres}]",
                                "pgmahout_postgresql_settings: {work_mem: 8MB}"})
    CHECK(why_not_small(variables) == "");
  CHECK(why_not_small("pgmahout_postgresql_port: 5433").contains("port differs on postgres1"));
  CHECK(why_not_small("pgmahout_vip: 10.0.0.170").contains("vip"));
  CHECK_FALSE(decide::is_small_change(inventory::test::load_sample({})->cluster, {}));
}
