#include "node/act/storage/own_places.hpp"

#include <doctest/doctest.h>

#include "../temporary_directory.hpp"
#include "fake_node.hpp"
#include "ports/files.hpp"

using namespace pgmahout;

namespace {

constexpr const char* kPlacedSegment = "000000010000000000000001";

/// A stopped node with one WAL file, and a disk for it.
struct PlacedNode : FakeNode {
  test::TemporaryDirectory top;
  std::filesystem::path data = top / "data";
  std::filesystem::path disk = top / "disk";

  PlacedNode() {
    top.write(std::string("data/pg_wal/") + kPlacedSegment, "commits");
    std::filesystem::create_directory(disk);
    cluster.postgresql.data_directory = data;
    cluster.postgresql.wal_directory = disk;
    layout.state = top.path();
    server.control.consistent = true;
  }

  [[nodiscard]] std::string wal() const {
    return ports::read_file(data / "pg_wal" / kPlacedSegment).value_or("");
  }
};

}  // namespace

TEST_CASE("the WAL moves to its disk, whatever an interrupted move has left") {
  PlacedNode node;
  SUBCASE("there was none") {}
  SUBCASE("half a file was copied") {
    std::filesystem::create_directory_symlink(node.disk, node.data / "pgsql_tmp.pg_wal");
    node.top.write(std::string("disk/") + kPlacedSegment, "comm");
  }
  SUBCASE("the old directory was not removed") {
    REQUIRE(act::arrange_wal(node.context()));
    node.top.write(std::string("data/pgsql_tmp.pg_wal/") + kPlacedSegment, "commits");
  }
  REQUIRE(act::arrange_wal(node.context()));
  CHECK(act::wal_link_in(node.data) == node.disk);
  CHECK(node.wal() == "commits");
  CHECK_FALSE(exists(node.data / "pgsql_tmp.pg_wal"));
}

TEST_CASE("a crashed server starts without waiting for a move of its WAL") {
  PlacedNode node;
  node.server.control.consistent = false;
  REQUIRE(act::arrange_wal(node.context()));
  CHECK(act::is_wal_elsewhere(node.context()));
}

TEST_CASE("a node remembers the disk of its WAL, where other programs' files stay") {
  PlacedNode node;
  REQUIRE(act::arrange_wal(node.context()));
  node.cluster.postgresql.wal_directory.clear();
  const auto theirs = node.top.write("disk/notes.txt", "");
  CHECK(act::free_wal_place(node.context()) == (node.disk / "pgmahout-a").string());
  REQUIRE(act::remove_linked_wal(node.data));
  std::filesystem::remove_all(node.data);
  CHECK(act::own_places(node.context()).wal == node.disk);
  CHECK(exists(theirs));
  CHECK_FALSE(exists(node.disk / kPlacedSegment));
}

TEST_CASE("a user's files beside the WAL outlast its move and its removal") {
  PlacedNode node;
  const auto names = {"20270101.dump", "RECOVERY.txt", "notes.txt"};
  for (const std::string name : names) node.top.write("data/pg_wal/" + name, "");
  REQUIRE(act::arrange_wal(node.context()));
  REQUIRE(act::remove_linked_wal(node.data));
  for (const std::string name : names) CHECK_MESSAGE(exists(node.disk / name), name);
  CHECK_FALSE(exists(node.disk / kPlacedSegment));
}

TEST_CASE("an old tablespace is named only in a folder of ours") {
  PlacedNode node;
  node.cluster.postgresql.version = {15, 0, 0};
  for (const char* place : {"disk", "disk/pgmahout-a", "disk/pgmahout-b"})
    node.top.write(std::string(place) + "/PG_15_1/5/6", "rows");
  std::filesystem::create_directory(node.data / "pg_tblspc");
  std::filesystem::create_symlink(node.disk / "pgmahout-b", node.data / "pg_tblspc/7");
  CHECK(act::other_tablespaces(node.context()) ==
        std::vector<std::string>{node.disk / "pgmahout-a/PG_15_1"});
}
