#include "node/decide/failover_now.hpp"

#include <doctest/doctest.h>

#include "reported.hpp"

using namespace pgmahout;

namespace {

model::ServerReport& primary_of(Reported& reported) { return *reported.node(0).server; }

}  // namespace

TEST_CASE("with standbys that confirm commits a failover would lose nothing") {
  Reported reported;
  primary_of(reported).standbys.at(0).flush_lag_bytes = 5000;
  primary_of(reported).standbys.at(1).flush_lag_bytes = 0;
  const auto now = decide::failover_now(reported.cluster, primary_of(reported));
  CHECK(now.possible);
  CHECK(now.loss_bytes == 0);
}

TEST_CASE("without confirmations it would lose what the best standby lacks, or not happen") {
  Reported reported;
  reported.cluster.replication.synchronous = model::Synchronous::off;
  primary_of(reported).standbys.at(0).flush_lag_bytes = 5000;
  primary_of(reported).standbys.at(1).flush_lag_bytes = 700;
  CHECK_FALSE(decide::failover_now(reported.cluster, primary_of(reported)).possible);
  reported.cluster.replication.durability = model::Durability::preferred;
  const auto now = decide::failover_now(reported.cluster, primary_of(reported));
  CHECK(now.possible);
  CHECK(now.loss_bytes == 700);
}

TEST_CASE("a standby that does not stream cannot take over") {
  Reported reported;
  for (auto& standby : primary_of(reported).standbys) standby.state = "catchup";
  CHECK_FALSE(decide::failover_now(reported.cluster, primary_of(reported)).possible);
}
