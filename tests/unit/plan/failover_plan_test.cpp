#include "plan/failover_plan.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;

// The simulation cannot see these steps missing: the guards thaw a standby too, only later.
TEST_CASE(
    "a failover that gives up thaws the standbys that answer, before it lets the primary back") {
  using plan::StepKind;
  using plan::Weight;
  const model::Observation seen{
      {{.name = "lost", .id = 0},
       {.name = "frozen", .id = 1, .server = model::ServerState{.in_recovery = true}},
       {.name = "silent", .id = 2}}};
  const plan::Step thaw{StepKind::unfreeze, 1, Weight::helpful};
  const plan::Step release{StepKind::release, 0, Weight::helpful};
  CHECK(plan::give_up(0, false, seen) == plan::Plan{{thaw}});
  CHECK(plan::give_up(0, true, seen) == plan::Plan{{thaw, release}});
}
