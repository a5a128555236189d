#include "node/act/replication/slots.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;

namespace {

struct SessionBesidePatroni : ports::SqlSession {
  int races = 0;  ///< so many slots are made by Patroni between our look and our making

  model::Result<ports::Rows> run(const ports::Query& query,
                                 const ports::Deadline& /*deadline*/) override {
    if (query.text.contains("pg_create_physical_replication_slot") && races-- > 0)
      return std::unexpected(model::Error{.what = "it already exists", .sqlstate = "42710"});
    return ports::Rows{};
  }
};

}  // namespace

TEST_CASE("a promotion does not fail for slots that Patroni makes at the same moment") {
  FakeNode node;
  SessionBesidePatroni session;
  session.races = 2;
  CHECK(act::make_peer_slots(node.context(), session, node.cluster.nodes[0]).has_value());
  session.races = 100;
  CHECK_FALSE(act::make_peer_slots(node.context(), session, node.cluster.nodes[0]).has_value());
}
