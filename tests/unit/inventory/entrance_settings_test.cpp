#include <doctest/doctest.h>

#include "controller/report/connection.hpp"
#include "inventory/fixture.hpp"
#include "model/description.hpp"
#include "model/entrance.hpp"
#include "model/server_certificate.hpp"
#include "settings/derived.hpp"

using namespace pgmahout;

namespace {

const std::string kWithProxy = "    pgmahout_pgbouncer: false\n";
const std::string kWithPooler = "    pgmahout_pgbouncer: true\n";
const std::string kWithoutVip = kWithProxy + "    pgmahout_vip: ''\n";

model::Cluster cluster_with(const inventory::test::Sample& sample) {
  REQUIRE(inventory::test::errors_of(sample) == "");
  return inventory::test::load_sample(sample)->cluster;
}

model::Cluster as_0_2_0_wrote(const model::Cluster& cluster) {
  auto description = model::to_json(cluster);
  REQUIRE(description.erase("entrance") == 1);
  return *model::from_json(description);
}

}  // namespace

TEST_CASE("Pgpool-II moves the virtual IP without HAProxy, and until site.yml has told it not to") {
  CHECK(model::pgpool_moves_vip(cluster_with({.variables = "    pgmahout_haproxy: false\n"})));
  const auto cluster = cluster_with({.variables = kWithProxy});
  CHECK(model::guards_move_entrance(*model::from_json(model::to_json(cluster))));
  CHECK_FALSE(model::entrance_follows_leader(cluster));
  CHECK(model::pgpool_moves_vip(as_0_2_0_wrote(cluster)));
}

TEST_CASE("with Patroni the virtual IP follows the primary until there is a PgBouncer") {
  const std::string patroni = "    pgmahout_stack: patroni\n";
  const auto released = cluster_with({.variables = patroni + kWithProxy});
  CHECK(released.entrance.follows_primary);
  CHECK(as_0_2_0_wrote(released).entrance.follows_primary);
  CHECK_FALSE(cluster_with({.variables = patroni + kWithPooler}).entrance.follows_primary);
  CHECK_FALSE(cluster_with({.variables = patroni + "    pgmahout_vip_follows_primary: false\n"})
                  .entrance.follows_primary);
}

TEST_CASE("clients of a list get all nodes, and every certificate names them") {
  const auto cluster =
      cluster_with({.hosts = "    a: {ansible_host: 10.0.0.1}\n    b: {ansible_host: 10.0.1.2}\n",
                    .variables = kWithoutVip + "    pgmahout_network: 10.0.0.0/24, 10.0.1.0/24\n"});
  const auto text = report::connection_text(cluster, {});
  CHECK(text.psql.contains("host=10.0.0.1,10.0.1.2 port=5000 "));
  CHECK(text.jdbc.starts_with("jdbc:postgresql://10.0.0.1:5000,10.0.1.2:5000/"));
  CHECK(text.node.empty());
  CHECK(model::server_names(cluster, cluster.nodes[0]).names ==
        std::vector<std::string>{"a", "10.0.0.1", "10.0.1.2", "localhost", "127.0.0.1", "::1"});
  CHECK(model::from_json(model::to_json(cluster))->networks() == cluster.networks());
}

TEST_CASE("PgBouncer's pools fit beside Pgpool-II's, and a new one restarts no server") {
  const auto cluster = cluster_with({.variables = kWithPooler});
  CHECK(settings::max_connections(cluster) ==
        settings::max_connections(cluster_with({.variables = kWithProxy})));
  CHECK(settings::pooler_pool_size(cluster) == 38);
  std::string many =
      kWithPooler + "    pgmahout_pgbouncer_shares_sessions: false\n    pgmahout_databases:\n";
  for (int count = 0; count < 30; ++count) many += "      - name: d" + std::to_string(count) + "\n";
  const auto crowded = cluster_with({.variables = many});
  CHECK(settings::pooler_pool_size(crowded) == 8);
  CHECK(settings::pooler_connections(crowded) + settings::pool_connections(crowded) <
        settings::max_connections(crowded));
}
