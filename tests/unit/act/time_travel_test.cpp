#include "node/act/guard/time_travel.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/ask_nodes.hpp"

using namespace pgmahout;

namespace {

// The primary has written up to 0/3000000, and a standby has replayed up to 0/4000000.
bool is_stopped_if_it_has_reserved(const char* end) {
  FakeNode node;
  node.sql.standbys = {"n1", "n2"};
  node.sql.reserved = end;
  auto seen = act::poll_servers(node.context());
  seen.nodes.at(1).server.value().replay = {0x4000000};
  act::stop_if_gone_back(node.context(), seen);
  return !node.server.runs;
}

}  // namespace

TEST_CASE("a primary that is still filling a switched WAL file has not gone back in time") {
  CHECK_FALSE(is_stopped_if_it_has_reserved("0/4000028"));
  CHECK(is_stopped_if_it_has_reserved("0/3000100"));
}
