#include "controller/decide/site.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;

namespace {

using Probed = model::ProbedNode;
using SiteNames = std::vector<std::string>;

Probed stopped_standby(std::uint32_t timeline = 2) {
  Probed node;
  node.data = model::DataState::cluster;
  node.standby_signal = true;
  node.control = model::ControlData{.system_identifier = {71}, .checkpoint = {{timeline}, {}}};
  return node;
}

Probed stopped_primary() {
  Probed node = stopped_standby();
  node.record = model::PrimaryRecord{{71}, {2}};
  return node;
}

Probed running_standby(std::uint32_t timeline = 2) {
  Probed node = stopped_standby(timeline);
  node.server = model::ProbedServer{.in_recovery = true, .timeline = {timeline}};
  return node;
}

Probed running_primary(const SiteNames& streaming = {}) {
  Probed node = stopped_primary();
  node.server = model::ProbedServer{.timeline = {2}, .streaming = streaming};
  return node;
}

template <typename Value>
Probed probed_with(Probed node, Value Probed::* field, const std::type_identity_t<Value>& value) {
  node.*field = value;
  return node;
}

model::SiteRun site_run(std::vector<Probed> nodes) {
  model::SiteRun run{.nodes = std::move(nodes), .initial_primary = "p1"};
  run.cluster.name = "shop";
  run.cluster.replication.confirmations = 1;
  for (std::size_t index = 0; index < run.nodes.size(); ++index) {
    run.nodes[index].name = "p" + std::to_string(index + 1);
    run.ids[run.nodes[index].name] = static_cast<int>(index);
  }
  return run;
}

// The primary, or the refusal.
std::string site_verdict(const model::SiteRun& run) {
  const auto plan = decide::plan_site(run);
  return plan ? plan->primary : to_string(plan.error());
}

void site_refuses(const model::SiteRun& run, const std::string& words) {
  const auto verdict = site_verdict(run);
  CAPTURE(verdict);
  CHECK(verdict.contains(words));
}

}  // namespace

TEST_CASE("the playbooks take the running primary, else the last one, else the inventory's") {
  CHECK(site_verdict(site_run({running_standby(), running_primary()})) == "p2");
  CHECK(site_verdict(site_run({stopped_primary(), running_primary()})) == "p2");
  CHECK(site_verdict(site_run({running_standby(), stopped_primary()})) == "p2");
  CHECK(site_verdict(site_run(
            {{}, probed_with(stopped_standby(), &Probed::standby_signal, false)})) == "p2");
  CHECK(site_verdict(site_run({{}, {}})) == "p1");
  const auto plan =
      decide::plan_site(site_run({stopped_primary(), running_primary(), stopped_standby(), {}}))
          .value();
  CHECK(plan.holders == SiteNames{"p1", "p2", "p3"});
  CHECK(plan.standbys == SiteNames{"p3"});
}

TEST_CASE("the playbooks refuse where the primary is not certain") {
  site_refuses(site_run({running_primary(), running_primary()}), "p1 and p2 are primaries");
  site_refuses(site_run({stopped_standby(), running_standby()}),
               "every node that holds data is a standby");
  site_refuses(site_run({stopped_primary(), stopped_primary()}), "p1 and p2 would each come up");
  site_refuses(site_run({stopped_primary(), stopped_standby(3)}), "older timeline");
  site_refuses(
      site_run({probed_with(stopped_primary(), &Probed::fence, "cut off"), stopped_standby()}),
      "is fenced: cut off");
}

TEST_CASE("a primary's record is void once its server was cloned or ran as a standby") {
  Probed demoted = stopped_primary();
  demoted.control.value().was_standby = true;
  for (const Probed& node :
       {demoted, probed_with(stopped_primary(), &Probed::is_fresh_copy, true),
        probed_with(stopped_standby(3), &Probed::record, stopped_primary().record)})
    site_refuses(site_run({node, stopped_standby()}), "every node that holds data is a standby");
}

TEST_CASE("the playbooks refuse a writer that was left behind, unless it keeps its standbys") {
  site_refuses(site_run({running_primary(), running_standby(3), running_standby(3)}),
               "have WAL that it lacks");
  CHECK(site_verdict(site_run({running_primary({"p2"}), running_standby(), running_standby(3)})) ==
        "p1");
}

TEST_CASE("the playbooks refuse foreign servers and data") {
  site_refuses(site_run({running_primary(),
                         probed_with(running_primary(), &Probed::obstacles, {"Move it."})}),
               "p2: Move it.");
  site_refuses(
      site_run({running_primary(), probed_with({}, &Probed::data, model::DataState::foreign)}),
      "holds no PostgreSQL data on p2");
  site_refuses(site_run({running_primary(),
                         probed_with(stopped_standby(), &Probed::server_error, "starting")}),
               "status query failed: starting");
  Probed other = stopped_standby();
  other.control.value().system_identifier = {72};
  site_refuses(site_run({running_primary(), other}), "system identifiers 71, 72");
}

TEST_CASE("an adoption needs its server, and a standby is adopted only with its primary") {
  const auto adopting = [](std::vector<Probed> nodes) {
    auto run = site_run(std::move(nodes));
    run.cluster.adopt = "p1";
    return run;
  };
  const Probed primary = probed_with(running_primary(), &Probed::adopting, true);
  const Probed standby = probed_with(running_standby(), &Probed::adopting, true);
  CHECK(decide::plan_site(adopting({primary, standby, {}})).value().adopting ==
        SiteNames{"p1", "p2"});
  site_refuses(adopting({{}, {}}), "is to be made from the PostgreSQL on p1");
  site_refuses(adopting({running_primary(), standby}), "the standby on p2 was made by hand");
  auto run = adopting({primary, {}});
  run.cluster.stack = model::Stack::patroni;
  site_refuses(run, "adopt it with the stack pgpool");
}

TEST_CASE(
    "the inventory must have the running cluster's nodes and ids, except for a node that leaves") {
  auto run = site_run({running_primary(), running_standby()});
  run.nodes[0].deployed = model::DeployedCluster{.ids = {{"p1", 1}, {"p2", 0}}};
  site_refuses(run, "p1, p2 would get another number");
  site_refuses(run, "p1 pgmahout_node_id: 1, p2 pgmahout_node_id: 0");
  run.nodes[0].deployed = model::DeployedCluster{.ids = {{"p1", 1}, {"p2", 2}, {"p3", 0}}};
  site_refuses(run, "the running cluster has p3");
  run.leaving = "p3";
  CHECK(decide::plan_site(run).value().missing == SiteNames{"p3"});
}

TEST_CASE("only a conversion changes the stack, and Patroni keeps its name and ports") {
  auto run = site_run({running_primary(), running_standby()});
  run.nodes[1].deployed = model::DeployedCluster{
      .name = "shop", .stack = model::Stack::patroni, .patroni = model::Patroni{}};
  site_refuses(run, "playbooks/convert.yml");
  run.converting = true;
  CHECK(site_verdict(run) == "p1");
  run.converting = false;
  run.cluster.stack = model::Stack::patroni;
  CHECK(site_verdict(run) == "p1");
  run.cluster.patroni.etcd_port = 2479;
  site_refuses(run, "pgmahout_etcd_port 2379");
  run.cluster.patroni = {};
  run.cluster.name = "store";
  site_refuses(run, "the name shop");
  run.nodes[0].converting = true;
  site_refuses(run, "not on all nodes yet");
}

TEST_CASE("a node joins a healthy cluster if it holds no data that would be lost") {
  const auto refusal = [](const std::string& name, std::vector<Probed> nodes) {
    const auto allowed = decide::may_join(name, site_run(std::move(nodes)).nodes);
    return allowed ? std::string() : to_string(allowed.error());
  };
  const Probed primary = running_primary({"p2"});
  CHECK(refusal("p3", {primary, running_standby(), {}}).empty());
  CHECK(refusal("p3", {primary, running_standby(), running_standby()}).empty());
  CHECK(refusal("p9", {primary, running_standby()}).contains("there are p1, p2"));
  CHECK(refusal("p1", {primary, running_standby()}).contains("another node must be primary"));
  CHECK(refusal("p2", {running_standby(), {}}).contains("another node must be primary"));
  CHECK(refusal("p3", {running_primary(), running_standby(), {}}).contains("do not stream: p2"));
  CHECK(refusal("p3", {primary, running_standby(), stopped_primary()}).contains("is no standby"));
  CHECK(refusal("p3", {primary, running_standby(),
                       probed_with(stopped_standby(), &Probed::fence, "by hand")})
            .contains("is fenced: by hand"));
}

TEST_CASE("a node leaves when it was retired, or is silent and declared gone") {
  const auto leaves = [](const std::optional<SiteNames>& findings, bool gone) {
    return decide::may_leave({.node = "p3", .declared_gone = gone, .findings = findings})
        .has_value();
  };
  CHECK(leaves(SiteNames{"node.held"}, false));
  CHECK(leaves(SiteNames{"node.silent"}, true));
  CHECK_FALSE(leaves(SiteNames{"node.silent"}, false));
  CHECK_FALSE(leaves(SiteNames{}, true));
  CHECK_FALSE(leaves(std::nullopt, true));
}

TEST_CASE("standbys restart first, unless the primary lowers a limit that theirs must reach") {
  const auto order = [](const model::PendingParameter& parameter, bool primary_may_restart) {
    return decide::restart_turns(
               {{"p1", {parameter}}, {"p2", {parameter}}, {"p3", {parameter}}, {"p4", {}}}, "p2",
               primary_may_restart)
        .order;
  };
  CHECK(order({"max_connections", 100, 200}, true) == SiteNames{"p1", "p3", "p2"});
  CHECK(order({"max_connections", 100, 200}, false) == SiteNames{"p1", "p3"});
  CHECK(order({"shared_buffers", 200, 100}, true) == SiteNames{"p1", "p3", "p2"});
  CHECK(order({"max_connections", 200, 100}, true) == SiteNames{"p2", "p1", "p3"});
  CHECK(order({"max_connections", 200, 100}, false).empty());
}

TEST_CASE("a new tag is refused on the primary, and waits for the other standbys elsewhere") {
  auto run = site_run({running_primary({"p2", "p3"}), running_standby(), running_standby()});
  for (const auto& [name, id] : run.ids) run.cluster.nodes.push_back({.name = name, .id = id});
  run.nodes[0].deployed = model::DeployedCluster{.ids = run.ids};
  CHECK_FALSE(decide::plan_site(run).value().narrows);
  run.cluster.nodes[2].never_promote = true;
  CHECK(decide::plan_site(run).value().narrows);
  run.nodes[0].deployed->bystanders = {"p3"};
  CHECK_FALSE(decide::plan_site(run).value().narrows);
  run.cluster.nodes[0].never_promote = true;
  site_refuses(run, "pgmahout switchover first");
  run.cluster.nodes[2].witness = true;
  site_refuses(run, "cannot become a witness");
}

TEST_CASE("nodes that a move to Kubernetes has fenced are left alone") {
  const auto fenced = probed_with(stopped_standby(), &Probed::fence, model::kMoving);
  site_refuses(site_run({fenced, stopped_standby(), stopped_standby()}), "pgmahout move --undo");
}
