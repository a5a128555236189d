#include "node/act/switchover.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "fake_node.hpp"
#include "ports/process.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

// n0 is primary, and this node's Pgpool-II leads.
struct Leading : FakeNode {
  test::TemporaryDirectory home;

  Leading() {
    layout.postgres_home = home.path().string();
    watchdog.status = "LEADER";
    sql.standbys = {"n1", "n2"};
  }
  // Switches over from n0 to n1.
  [[nodiscard]] model::Result<const model::Node*> switch_over() {
    return act::switch_over(context(), cluster.nodes[0], &cluster.nodes[1], [](const auto&) {});
  }
  [[nodiscard]] bool told_pgpool() const {
    return std::ranges::any_of(shell.ran, [](const std::string& line) {
      return line.starts_with("pcp_promote_node") || line.starts_with("pcp_detach_node");
    });
  }
};

}  // namespace

TEST_CASE("Pgpool-II goes on serving a primary that cannot be stopped") {
  Leading node;
  const auto done = node.switch_over();
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(done.error().what.contains("cannot be stopped"));
  CHECK_FALSE(node.told_pgpool());
}

TEST_CASE("a switchover from a node that is no longer primary is refused") {
  Leading node;
  node.sql.standbys = {"n0", "n2"};
  const auto done = node.switch_over();
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(done.error().what == "n0 is not primary any more, n1 is");
  CHECK_FALSE(node.told_pgpool());
}

TEST_CASE("a primary that is slow to answer is not called gone") {
  Leading node;
  node.sql.slow["n0"] = 3;
  CHECK(node.switch_over().error().what.contains("cannot be stopped"));
}

TEST_CASE("a new primary that is slow to answer counts, and the history has it") {
  Leading node;
  auto manager = act::manager_of(node.cluster);
  manager.hand_over = [](const act::Context& context, const model::Node& /*from*/,
                         const model::Node* /*to*/, const act::OnStep& /*on_step*/) {
    auto& servers = dynamic_cast<FakeNode::Sql&>(context.sql);
    servers.standbys = {"n0", "n2"};
    servers.slow["n1"] = 3;
    return act::Manager::Done{};
  };
  const auto done = act::switch_over(node.context(manager), node.cluster.nodes[0],
                                     &node.cluster.nodes[1], [](const auto&) {});
  // These standbys never stream.
  CHECK(done.error().what == "n1 is primary, but n0 is not back in the cluster yet");
  CHECK(node.store.records["journal.jsonl"].contains("\"began\":1"));
}

TEST_CASE("nobody waits for standbys to follow a new primary that was replaced meanwhile") {
  Leading node;
  auto manager = act::manager_of(node.cluster);
  manager.hand_over = [](const act::Context& context, const model::Node& /*from*/,
                         const model::Node* /*to*/, const act::OnStep& /*on_step*/) {
    dynamic_cast<FakeNode::Sql&>(context.sql).standbys = {"n0", "n2"};
    return act::Manager::Done{};
  };
  const auto fail_over = [&](const std::string& step) {
    if (step == "n1 is primary") node.sql.standbys = {"n0", "n1"};
  };
  const auto done = act::switch_over(node.context(manager), node.cluster.nodes[0],
                                     &node.cluster.nodes[1], fail_over);
  CHECK(done.error().kind == model::ErrorKind::incomplete);
  CHECK(done.error().what == "n1 was primary, but n2 has replaced it since");
}

TEST_CASE("the old primary makes a checkpoint before clients have to wait") {
  Leading node;
  CHECK_FALSE(node.switch_over());
  REQUIRE(!node.sql.ordered.empty());
  CHECK(node.sql.ordered.front() == "CHECKPOINT");
}

TEST_CASE("a primary whose checkpoint fails stays primary") {
  Leading node;
  node.sql.disk_fails = "No space left on device";
  const auto done = node.switch_over();
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(done.error().what.ends_with("No space left on device"));
  CHECK(node.server.done.empty());
}

TEST_CASE("of two switchovers at once the second is refused") {
  Leading node;
  const auto first =
      ports::lock_file((node.home / ".pgmahout-switchover.lock").string(), "switchover");
  REQUIRE(first);
  const auto done = node.switch_over();
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(done.error().what.starts_with("another switchover is running"));
  CHECK_FALSE(node.told_pgpool());
}
