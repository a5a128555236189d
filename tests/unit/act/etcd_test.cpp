#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "model/json.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/patroni/line.hpp"
#include "node/act/patroni/service.hpp"

using namespace pgmahout;

namespace {

/// Answers by the end of the URL. Every other request fails.
struct ScriptedEtcd : ports::Http {
  std::map<std::string, ports::HttpAnswer> answers;
  model::Error failure{.what = "SSL certificate problem: certificate has expired"};
  nlohmann::json last;

  model::Result<ports::HttpAnswer> send(const ports::HttpRequest& request,
                                        const ports::Deadline& /*deadline*/) override {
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
