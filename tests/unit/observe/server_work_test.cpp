#include "node/observe/server_work.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <vector>

using namespace pgmahout;
using observe::ServerWork;
using ports::WorkMarks;

namespace {

/// How many of these looks count as progress. They pass through the agent's answer.
int moves_in(ServerWork work, const std::vector<WorkMarks>& looks) {
  auto next = looks.begin();
  auto has_moved = observe::server_works(
      work, [&] { return observe::marks_from_json(observe::marks_to_json(*next++)); });
  int moves = 0;
  while (next != looks.end()) moves += static_cast<int>(has_moved());
  return moves;
}

}  // namespace

TEST_CASE("a checkpoint moves while it writes pages or its disk answers") {
  CHECK(moves_in(ServerWork::checkpoint, {{.checkpoint_bytes = 0}, {.checkpoint_bytes = 8192}}) ==
        1);
  CHECK(moves_in(ServerWork::checkpoint, {{.checkpoint_bytes = 0}, {.checkpoint_bytes = 200}}) ==
        0);
  CHECK(moves_in(ServerWork::checkpoint, {{.checkpoint_waits = 5}, {.checkpoint_waits = 9}}) == 1);
  CHECK(moves_in(ServerWork::checkpoint, {{.checkpoint_waits = 5}, {.checkpoint_waits = 5}}) == 0);
}

TEST_CASE("the work of other processes does not hide a checkpoint that hangs") {
  const std::vector<WorkMarks> looks{
      {.processes = 9, .archived_file = "1"},
      {.processes = 8, .archived_file = "2", .sent_bytes = 1U << 20U}};
  CHECK(moves_in(ServerWork::checkpoint, looks) == 0);
  CHECK(moves_in(ServerWork::shutdown, looks) == 1);
}

TEST_CASE("a server that only tries again and again stands still") {
  const WorkMarks first{.processes = 5, .replayed_file = "1"};
  const WorkMarks second{.processes = 6, .replayed_file = "2"};
  CHECK(moves_in(ServerWork::recovery, {first, second, first, second, first, second}) == 1);
  CHECK(moves_in(ServerWork::shutdown, {first, second, first, second, first, second}) == 0);
}
