#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "fake_node.hpp"
#include "model/json.hpp"
#include "node/act/cluster_restore/lead.hpp"
#include "node/act/cluster_restore/prepare.hpp"
#include "node/act/fence.hpp"
#include "ports/files.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

using Orders = std::vector<std::string>;

/// The agents of the other nodes.
struct Agents : ports::Shell {
  Orders orders;
  std::string silent_at;  ///< the order that gets no answer
  std::function<void(const std::string& order)> on_order = [](const std::string&) {};

  model::Result<ports::ShellResult> run(const ports::Target& target, const ports::Command& command,
                                        const ports::Deadline& /*deadline*/) override {
    const auto request = model::parse_json(command.input);
    const auto operation = model::field<std::string>(request, "operation", "");
    orders.push_back(operation + " " + target.node);
    on_order(orders.back());
    if (orders.back() == silent_at)
      return std::unexpected(
          model::Error{.kind = model::ErrorKind::no_answer, .what = "it did not answer"});
    nlohmann::json result{
        {"owner", model::kByRestore}, {"was_running", true}, {"was_fenced", false}};
    if (target.node == "n1")  // only a primary reports an end position
      result.update({{"end_timeline", 1}, {"end_lsn", "0/3000000"}, {"system_identifier", "77"}});
    const nlohmann::json answer{{"result", result}};
    command.on_output_line(answer.dump());
    return ports::ShellResult{};
  }
};

/// n2 has the data of yesterday ready; n1 is primary.
struct Ready {
  FakeNode node;
  Agents agents;
  test::TemporaryDirectory data;
  std::filesystem::path history = data.write("pg_wal/00000002.history", "1\t0/2000000\tbefore\n");

  Ready() {
    node.cluster.postgresql.data_directory = data.path();
    node.self = 2;
    node.server.runs = false;
    node.layout.state = "/nonexistent/state";
    node.server.control.system_identifier = {7000000000000000001U};
    node.server.control.checkpoint.timeline = {2};
    node.store.records["going_back.json"] = R"({"moment":"yesterday","ready":true})";
    node.store.records["fence.json"] = R"({"reason":"its data go back","held":true})";
  }

  model::Result<void> lead(const std::string& moment = "yesterday") {
    const auto fake = node.context();
    const act::Context context{.cluster = fake.cluster,
                               .self = fake.self,
                               .layout = fake.layout,
                               .shell = agents,
                               .sql = fake.sql,
                               .server = fake.server,
                               .pgpool = fake.pgpool,
                               .watchdog = fake.watchdog,
                               .addresses = fake.addresses,
                               .store = fake.store,
                               .runner = fake.runner,
                               .manager = act::manager_of(fake.cluster),
                               .deadline = fake.deadline,
                               .log = fake.log};
    return act::cluster_restore::lead(context, &node.cluster.nodes[1], moment,
                                      [](const std::string&) {});
  }
};

}  // namespace

TEST_CASE("the primary is stopped and its last WAL is saved before the restored node is promoted") {
  Ready ready;
  const auto done = ready.lead();
  REQUIRE_MESSAGE(done.has_value(), done.error().what);
  CHECK(ready.agents.orders == Orders{"pause n1", "pause n0", "fence n1", "last-wal n1",
                                      "observe n1", "fence n0", "resume n1", "resume n0"});
  CHECK(ready.node.server.done == Orders{"start"});
  CHECK(ready.node.store.records["journal.jsonl"].contains(R"("gave_up":1,"gave_up_of":"77")"));
  CHECK(decide::timeline_of(decide::given_up_in(ports::read_file(ready.history).value()), "77",
                            0) == model::Timeline{1});
  CHECK(!ready.node.store.records.contains("going_back.json"));
  CHECK(!ready.node.store.records.contains("paused.json"));
}

TEST_CASE("a node that does not stop aborts the restore, and the cluster runs as before") {
  Ready ready;
  ready.agents.silent_at = "fence n0";
  CHECK(!ready.lead().has_value());
  CHECK(ready.agents.orders == Orders{"pause n1", "pause n0", "fence n1", "last-wal n1",
                                      "observe n1", "fence n0", "unfence n1", "start n1",
                                      "unfence n0", "start n0", "resume n1", "resume n0"});
  // Its data are still ready, and it is still kept down.
  CHECK(ready.node.store.records.contains("going_back.json"));
  CHECK(model::parse_fence(ready.node.store.records["fence.json"]).held);
}

TEST_CASE("an unreachable standby is skipped, an unreachable primary is not") {
  Ready ready;
  ready.agents.silent_at = "pause n0";
  REQUIRE(ready.lead().has_value());
  CHECK(ready.agents.orders ==
        Orders{"pause n1", "pause n0", "fence n1", "last-wal n1", "observe n1", "resume n1"});
  Ready worse;
  worse.agents.silent_at = "pause n1";
  CHECK(!worse.lead().has_value());
  CHECK(worse.node.server.done.empty());
}

TEST_CASE("the other nodes stay down while the restored node may be primary") {
  Ready ready;
  ready.agents.on_order = [&](const std::string& order) {
    if (order != "fence n0") return;
    ready.node.sql.silent = true;  // it starts, but does not report that it is primary
    ready.node.store.full = true;  // and its fence cannot be stored
  };
  CHECK(!ready.lead().has_value());
  CHECK(std::ranges::find(ready.agents.orders, "start n1") == ready.agents.orders.end());
}

TEST_CASE("an interrupted restore completes when it is repeated, and lifts its own pause") {
  Ready ready;
  ready.node.store.records["paused.json"] =
      R"({"reason":"the cluster goes back to yesterday","since":"2026-12-21"})";
  REQUIRE(ready.lead().has_value());
  CHECK(!ready.node.store.records.contains("paused.json"));
  Ready paused;  // by a person
  paused.node.store.records["paused.json"] = R"({"reason":"a new switch","since":"2026-12-21"})";
  REQUIRE(paused.lead().has_value());
  CHECK(paused.node.store.records.contains("paused.json"));
}

TEST_CASE("a node is not promoted if its data are not ready or another node was promoted") {
  Ready ready;
  ready.node.store.records["going_back.json"] = R"({"moment":"yesterday","ready":false})";
  CHECK(ready.lead().error().kind == model::ErrorKind::refused);
  Ready late;
  late.node.server.control.checkpoint.timeline = {1};  // as the primary's by now
  CHECK(late.lead().error().what.contains("another node was promoted"));
  CHECK(late.agents.orders.empty());
}

TEST_CASE("a node is not promoted with data that another user has prepared meanwhile") {
  Ready ready;
  CHECK(ready.lead("this morning").error().kind == model::ErrorKind::refused);
  CHECK(ready.agents.orders.empty());
}

TEST_CASE("a restore interrupted after the promotion stops no node, and can still be undone") {
  Ready ready;
  ready.node.server.runs = true;
  ready.node.store.records["going_back.json"] =
      R"({"moment":"yesterday","ready":true,"left":4,"of":"77"})";
  REQUIRE(ready.lead().has_value());
  CHECK(ready.agents.orders == Orders{"pause n1", "pause n0", "resume n1", "resume n0"});
  CHECK(ready.node.store.records["journal.jsonl"].contains(R"("gave_up":4,"gave_up_of":"77")"));
  CHECK(!ready.node.store.records.contains("going_back.json"));
}
