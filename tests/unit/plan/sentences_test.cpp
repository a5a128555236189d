#include "controller/plan/sentences.hpp"

#include <doctest/doctest.h>

#include "decide/observed.hpp"

using namespace pgmahout;

TEST_CASE("a plan as sentences, one for each run of steps") {
  model::Cluster cluster;
  for (const char* name : {"n0", "n1", "n2"}) cluster.nodes.push_back({.name = name});
  const plan::Plan plan{{{plan::StepKind::fence, 0},
                         {plan::StepKind::freeze, 1},
                         {plan::StepKind::freeze, 2},
                         {plan::StepKind::promote, 1}}};
  CHECK(plan::sentences(plan, cluster) ==
        std::vector<std::string>{"stop, and keep down until it is a standby: n0",
                                 "stop receiving WAL: n1, n2", "promote: n1"});
  CHECK(plan::sentences({{{plan::StepKind::settle, 9}}}, cluster) ==
        std::vector<std::string>{"make a checkpoint: node 9"});
}

TEST_CASE("a change shows the steps of its own stack") {
  model::Cluster cluster;
  model::Observation seen;
  for (int id = 0; id < 3; ++id) {
    cluster.nodes.push_back({.name = "n" + std::to_string(id), .id = id});
    seen.nodes.push_back(id == 0 ? observed::primary(id) : observed::standby(id, 100));
  }
  const auto& nodes = cluster.nodes;
  CHECK(plan::switchover_steps(cluster, seen, nodes[0], nodes[1]).front() ==
        "stop, and keep down until it is a standby: n0");
  CHECK(plan::failover_steps(cluster, seen, nodes[0], "").front() == "stop receiving WAL: n1, n2");
  cluster.stack = model::Stack::patroni;
  CHECK(plan::switchover_steps(cluster, seen, nodes[0], nodes[1]).front() ==
        "Patroni stops the server and gives up the leader key: n0");
  CHECK(plan::failover_steps(cluster, seen, nodes[0], "n2") ==
        std::vector<std::string>{"Patroni gives the leader key to a standby",
                                 "compare the WAL that the standbys have received, and promote n2, "
                                 "unless another has more"});
}
