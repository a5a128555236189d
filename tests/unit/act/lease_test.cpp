#include "node/act/lease.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;

namespace {

// Three nodes with one clock.
struct LeasedCluster {
  std::array<FakeNode, 3> nodes;
  std::set<int> silent;
  int changes = 0;

  FakeClock& clock() { return nodes.front().clock; }

  model::Result<nlohmann::json> ask(int id, const agent::LeaseRequest& request) {
    if (silent.contains(id))
      return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer});
    auto context = nodes.at(static_cast<std::size_t>(id)).context();
    context.deadline = {clock(), std::chrono::hours{1}};
    return act::answer_lease(context, request);
  }

  model::Result<void> change(
      const std::string& owner, ports::TimePoint looked,
      const std::function<void()>& meanwhile = [] {}) {
    agent::LeaseWish wish{
        .owner = owner,
        .purpose = owner + "'s change",
        .looked = looked,
        .ask = [this](const model::Node& node, const agent::LeaseRequest& request,
                      const ports::Deadline& /*deadline*/) { return ask(node.id, request); }};
    for (const auto& node : nodes.front().cluster.nodes) wish.nodes.push_back(&node);
    return agent::with_lease(wish, nodes.front().runner, {clock(), std::chrono::hours{1}}, [&] {
      ++changes;
      meanwhile();
    });
  }

  ports::TimePoint in_a_second() {
    clock().sleep_for(std::chrono::seconds{1});
    return clock().now();
  }
};

}  // namespace

TEST_CASE_FIXTURE(LeasedCluster, "changes one after the other do not wait") {
  CHECK(change("first", in_a_second()));
  const auto looked = in_a_second();
  CHECK(change("second", looked));
  CHECK(clock().now() == looked);
  CHECK(changes == 2);
}

TEST_CASE_FIXTURE(LeasedCluster,
                  "a change is refused if another has begun since it checked the cluster") {
  const auto looked = in_a_second();
  model::Result<void> second;
  SUBCASE("and is still at work") {
    REQUIRE(change("first", in_a_second(), [&] { second = change("second", looked); }));
  }
  SUBCASE("and has ended") {
    REQUIRE(change("first", in_a_second()));
    second = change("second", looked);
  }
  SUBCASE("and they share only one node") {
    silent = {0};
    REQUIRE(change("first", in_a_second()));
    silent = {1};
    second = change("second", looked);
  }
  REQUIRE_FALSE(second);
  CHECK(second.error().kind == model::ErrorKind::refused);
  CHECK(second.error().what.contains("first's change"));
  CHECK(changes == 1);
}

TEST_CASE_FIXTURE(LeasedCluster, "the lease of an owner that was killed runs out") {
  const auto killed = in_a_second();
  REQUIRE(ask(0, {.owner = "killed", .lasts_ms = 3'600'000}));
  CHECK(change("next", in_a_second()));
  CHECK(clock().since(killed) == agent::kLeaseTime);
}
