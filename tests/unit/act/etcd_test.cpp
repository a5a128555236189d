#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "model/json.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/patroni/heal.hpp"
#include "node/act/patroni/line.hpp"
#include "node/act/patroni/service.hpp"
#include "node/act/troubles.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

/// Answers by the end of the URL. Every other request fails.
struct ScriptedEtcd : ports::Http {
  std::map<std::string, ports::HttpAnswer> answers;
  model::Error failure{.what = "SSL certificate problem: certificate has expired"};
  nlohmann::json last;
  std::function<void()> on_request = [] {};

  model::Result<ports::HttpAnswer> send(const ports::HttpRequest& request,
                                        const ports::Deadline& /*deadline*/) override {
    on_request();
    last = model::parse_json(request.body);
    for (const auto& [path, answer] : answers)
      if (request.url.ends_with(path)) return answer;
    return std::unexpected(failure);
  }

  act::Context context_of(FakeNode& node) {
    node.cluster.stack = model::Stack::patroni;
    node.cluster.name = "c";
    auto context = node.context();
    context.http = this;
    return context;
  }
};

}  // namespace

TEST_CASE("a certificate that etcd refuses is not taken for a lost quorum") {
  FakeNode node;
  ScriptedEtcd etcd;
  const auto context = etcd.context_of(node);
  SUBCASE("no member lets the node in") {
    const auto view = act::patroni::ask_leadership(context);
    REQUIRE_FALSE(view);
    CHECK(view.error().what.contains("certificate has expired"));
    return;
  }
  SUBCASE("a member declines the read") {
    etcd.answers = {{"kv/range", {503, "no leader"}}, {"maintenance/status", {200, "{}"}}};
  }
  SUBCASE("the read never ends") { etcd.failure.kind = model::ErrorKind::no_answer; }
  const auto view = act::patroni::ask_leadership(context);
  REQUIRE(view);
  CHECK_FALSE(view->quorum);
}

TEST_CASE("a gate stores its timelines only while its node holds the leader key") {
  FakeNode node;
  ScriptedEtcd etcd;
  const auto context = etcd.context_of(node);
  etcd.answers = {{"kv/txn", {200, R"({"succeeded": true})"}}, {"kv/put", {200, "{}"}}};
  CHECK(act::patroni::open_line(context, {}));
  // In base64: /service/c/leader, and n0.
  CHECK(etcd.last["compare"] ==
        model::parse_json(
            R"([{"key": "L3NlcnZpY2UvYy9sZWFkZXI=", "target": "VALUE", "value": "bjA="}])"));
  etcd.answers["kv/txn"].body = "{}";
  CHECK_FALSE(act::patroni::open_line(context, {}));
}

TEST_CASE("Patroni's hook stops the server only during an announced switchover") {
  FakeNode node;
  const auto context = act::within(node.context(), ports::Duration{5000});
  const auto stops = [&] {
    node.server.done.clear();
    CHECK(act::patroni::stop_for_switchover(node.context()));
    return node.server.done == std::vector<std::string>{"ask to stop"};
  };
  CHECK_FALSE(stops());
  act::patroni::announce_switchover(context, [&] { CHECK(stops()); });
  CHECK_FALSE(stops());
  act::patroni::announce_switchover(context, [&] {
    context.deadline.sleep(ports::Duration{5000});
    CHECK_FALSE(stops());
  });
}

TEST_CASE("a Patroni that was stopped on purpose gets its whole time to start") {
  using std::chrono::seconds;
  const auto is_rejoined_after = [](seconds starting) {
    FakeNode node;
    ScriptedEtcd etcd;
    const test::TemporaryDirectory home;
    node.cluster.postgresql.data_directory = home / "data";
    auto context = etcd.context_of(node);
    // In base64: n1.
    etcd.answers = {{"kv/range", {200, R"({"kvs": [{"value": "bjE="}]})"}}};
    node.server.runs = false;
    node.sql.starting = {"n0"};
    const auto stopped = context.deadline.within(seconds{60});
    context.deadline = context.deadline.within(seconds{60} + starting);
    etcd.on_request = [&] {
      node.server.service =
          stopped.over() ? model::ServiceState::changing : model::ServiceState::stopped;
    };
    REQUIRE(act::patroni::heal(context, [] { return std::make_unique<FakeNode::Shell>(); }));
    // These fakes cannot serve a rejoin, so an attempt leaves its failure.
    return !act::trouble_since(context, model::kRejoinTrouble).empty();
  };
  CHECK_FALSE(is_rejoined_after(seconds{10}));
  CHECK(is_rejoined_after(seconds{20}));
}
