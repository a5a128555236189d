#include <doctest/doctest.h>

#include "settings/derived.hpp"
#include "settings/disk_limits.hpp"

using namespace pgmahout;

namespace {

model::Cluster three_servers() {
  model::Cluster cluster;
  for (int id = 0; id < 3; ++id) cluster.nodes.emplace_back().id = id;
  return cluster;
}

}  // namespace

TEST_CASE("the limits of WAL follow the smallest disk, if the inventory says auto") {
  auto cluster = three_servers();
  cluster.nodes.at(0).disk_mb = 4000L * 1024;
  cluster.nodes.at(1).disk_mb = 2000L * 1024;
  CHECK(settings::slot_wal_limit(cluster) == "10GB");
  CHECK(settings::archive_limit(cluster) == "-1");
  cluster.postgresql.max_slot_wal_keep_size = cluster.postgresql.archive_size = "auto";
  CHECK(settings::slot_wal_limit(cluster) == "200GB");
  CHECK(settings::archive_limit(cluster) == "100GB");
  cluster.nodes.at(2).disk_mb = 8L * 1024;
  CHECK(settings::slot_wal_limit(cluster) == "1GB");
  CHECK(settings::largest_wal_mb(cluster) == 1024);
}

TEST_CASE("with shared sessions neither databases nor roles raise max_connections") {
  for (const std::int64_t memory_mb : {2048, 4096, 65536}) {
    auto cluster = three_servers();
    for (auto& node : cluster.nodes) node.memory_mb = memory_mb;
    cluster.pgpool.num_init_children = 0;
    cluster.pgpool.max_pool = 1;
    cluster.pooler = {.wanted = true, .shares_sessions = true};
    const int before = settings::max_connections(cluster);
    const auto pool = settings::pooler_pool_size(cluster);
    cluster.postgresql.databases.resize(300);
    CHECK(settings::pooler_sessions_of_role(cluster) == pool);
    cluster.postgresql.users.resize(300);
    CHECK(settings::max_connections(cluster) == before);
    CHECK(settings::pool_connections(cluster) + settings::pooler_connections(cluster) < before);
    cluster.pooler.shares_sessions = false;
    CHECK(settings::max_connections(cluster) > 9000);
  }
}
