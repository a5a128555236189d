#include <doctest/doctest.h>

#include "controller/decide/changes/move_proposal.hpp"
#include "controller/decide/copy_obstacles.hpp"
#include "reported.hpp"

using namespace pgmahout;

namespace {

struct Moving : Reported {
  model::MoveSource source{
      .version = "15.8",
      .system = "debian",
      .release = "bookworm",
      .architecture = "x86_64",
      .admits_replica = true,
      .replicas = 1,
      .locales = {"de_DE.UTF-8"},
      .altered = {"recovery_target_timeline", "synchronous_standby_names", "work_mem"},
      .inside = {"max_connections", "ssl_cert_file"}};

  Moving() { cluster.kubernetes.storage_gb = 1; }

  [[nodiscard]] std::string obstacles() const {
    std::string all;
    for (const auto& error : decide::copy_obstacles(cluster, source)) all += error.what + ";";
    return all;
  }
  [[nodiscard]] model::Proposal away(bool allow_slot_loss = false) const {
    return decide::propose_move(decide::gather(cluster, reports), source, allow_slot_loss);
  }
  [[nodiscard]] model::Proposal back() const {
    return decide::propose_undoing_move(decide::gather(cluster, reports), false);
  }
  void hold(int id, const std::string& reason) {
    stop(id);
    node(id).fence = {
        .reason = reason, .operation = id == 0 ? model::kMoveOperation : "7", .held = true};
  }
};

}  // namespace

TEST_CASE("move: what a physical copy could not run with is refused") {
  const std::vector<std::pair<std::string, void (*)(Moving&)>> harms{
      {"does not admit", [](Moving& m) { m.source.admits_replica = false; }},
      {"tablespace far", [](Moving& m) { m.source.tablespaces = {"far"}; }},
      {"do not fit", [](Moving& m) { m.source.bytes = 2'000'000'000; }},
      {"runs ubuntu", [](Moving& m) { m.source.system = "ubuntu"; }},
      {"on s390x", [](Moving& m) { m.source.architecture = "s390x"; }},
      {"is of trixie", [](Moving& m) { m.cluster.kubernetes.image = "a/b:15-standard-trixie"; }},
      {"locale de_DE", [](Moving& m) { m.cluster.kubernetes.image = "a/b:15-minimal-bookworm"; }},
      {"set primary_conninfo", [](Moving& m) { m.source.altered = {"primary_conninfo"}; }},
      {"has include_dir", [](Moving& m) { m.source.inside = {"include_dir"}; }},
      {"has hba_file", [](Moving& m) { m.source.inside = {"hba_file"}; }}};
  CHECK(Moving().obstacles().empty());
  for (const auto& [words, harm] : harms) {
    Moving moving;
    harm(moving);
    CHECK(moving.obstacles().contains(words));
    CHECK(std::ranges::count(moving.obstacles(), ';') == 1);
  }
}

TEST_CASE("move: it needs all nodes, one replica, and leave to lose slots") {
  Moving moving;
  CHECK(moving.away().allowed());
  SUBCASE("no replica") { moving.source.replicas = 0; }
  SUBCASE("two replicas") { moving.source.replicas = 2; }
  SUBCASE("an unreachable node") { moving.silence(2); }
  SUBCASE("a fenced node") { moving.hold(2, "by hand"); }
  SUBCASE("a slot") {
    moving.server(0).slots.push_back({.name = "feed", .logical = true});
    CHECK(moving.away(true).allowed());
  }
  CHECK_FALSE(moving.away().allowed());
}

TEST_CASE("move: the step that promotes is named only while all nodes are held down") {
  Moving moving;
  CHECK(moving.back().nothing_to_do == "no move has begun");
  moving.hold(0, std::string(model::kMovedAt) + "0/50");
  moving.hold(1, model::kMoving);
  CHECK(moving.away().allowed());
  CHECK(moving.away().nothing_to_do.empty());
  moving.hold(2, model::kMoving);
  CHECK(moving.away().nothing_to_do.ends_with("sh promote.sh 0/50"));
  CHECK(moving.back().to == "n0");
  moving.hold(0, model::kMoving);
  CHECK(moving.away().nothing_to_do.empty());
}

TEST_CASE("move: no undo starts the standbys if nobody can ask the replica") {
  Moving moving;
  for (const int id : {1, 2}) moving.hold(id, model::kMoving);
  CHECK(moving.back().allowed());
  moving.stop(0);
  CHECK_FALSE(moving.back().allowed());
  CHECK(
      decide::propose_undoing_move(decide::gather(moving.cluster, moving.reports), true).allowed());
}
