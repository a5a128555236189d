#include "node/act/replication/streaming.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;

TEST_CASE("the wait for a standby ends when it streams from a new primary") {
  FakeNode node;
  node.sql.standbys = {"n1"};
  node.sql.senders["n1"] = "192.0.2.3";
  const auto done =
      act::wait_until_streaming(node.context(), node.cluster.nodes[1], node.cluster.nodes[0]);
  CHECK(done.error().what == "the standby streams from n2, and not from n0");
}

TEST_CASE("a standby that has fallen silent no longer counts as streaming from another node") {
  FakeNode node;
  node.sql.standbys = {"n1"};
  node.sql.senders["n1"] = "192.0.2.3";
  node.sql.most_logins = 10;
  const auto done =
      act::wait_until_streaming(node.context(), node.cluster.nodes[1], node.cluster.nodes[0]);
  CHECK_FALSE(done.error().what.contains("streams from n2"));
}
