#include "node/act/pgpool/follow.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;

TEST_CASE("follow_primary takes no standby away from another primary") {
  const auto orders_n2_to_follow_n0 = [](const std::string& sender,
                                         const std::set<std::string>& standbys) {
    FakeNode node;
    node.sql.standbys = standbys;
    if (!sender.empty()) node.sql.senders["n2"] = sender;
    const auto done = act::follow_primary(node.context(), {.node_id = 2, .new_main_id = 0});
    const bool ordered = !node.shell.ran.empty();
    CHECK((ordered || done.has_value()));
    return ordered;
  };
  const std::string n1 = "192.0.2.2";
  CHECK_FALSE(orders_n2_to_follow_n0(n1, {"n2"}));
  CHECK(orders_n2_to_follow_n0(n1, {"n1", "n2"}));
  CHECK(orders_n2_to_follow_n0("", {"n2"}));
}
