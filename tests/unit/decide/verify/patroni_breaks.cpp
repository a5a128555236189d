#include "decide/verify/breaks.hpp"

namespace pgmahout::test {

std::vector<Break> patroni_breaks() {
  std::vector<Break> breaks{
      {"an old Patroni",
       [](World& w) { w.node(1).patroni->version = "3.0.2"; },
       {"patroni.answers fail"}},
      {"a member is missing",
       [](World& w) { w.node(1).patroni->members.pop_back(); },
       {"patroni.members fail"}},
      {"no node holds the key",
       [](World& w) { w.node(1).patroni->leader.clear(); },
       {"patroni.leader fail"}},
      {"a standby holds the key",
       [](World& w) { w.node(1).patroni->leader = "postgres2"; },
       {"patroni.leader fail"}},
      {"another ttl",
       [](World& w) { w.node(1).patroni->differing = {"ttl"}; },
       {"patroni.settings fail"}},
      {"paused", [](World& w) { w.node(1).patroni->paused = true; }, {"patroni.settings fail"}},
      {"etcd is stopped",
       [](World& w) { w.node(1).etcd = std::unexpected(refused()); },
       {"etcd.members fail"}},
      {"a member does not vote",
       [](World& w) { w.node(1).etcd->voters.pop_back(); },
       {"etcd.members fail"}},
      {"a foreign member votes",
       [](World& w) { w.node(1).etcd->voters.emplace_back("old"); },
       {"etcd.members fail"}},
      {"two leaders of etcd",
       [](World& w) { w.node(1).etcd->leader = "8"; },
       {"etcd.members fail"}},
      {"an alarm", [](World& w) { w.node(1).etcd->alarms = {"NOSPACE"}; }, {"etcd.disk fail"}},
      {"a large database",
       [](World& w) { w.node(1).etcd->bytes = 1200000000; },
       {"etcd.disk fail"}},
      {"a slow disk", [](World& w) { w.node(1).etcd->slow_syncs = 11; }, {"etcd.disk warn"}},
  };
  for (Break& each : breaks) each.stack = model::Stack::patroni;
  return breaks;
}

}  // namespace pgmahout::test
