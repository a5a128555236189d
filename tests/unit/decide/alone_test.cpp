#include <doctest/doctest.h>

#include "node/decide/alone_decision.hpp"

using namespace pgmahout;

TEST_CASE("a primary that was told to go on alone commits again after it has run as a standby") {
  decide::AloneQuestion question{
      .is_empty = true, .is_guarded = true, .is_promised = true, .is_recorded = true};
  CHECK(decide::decide_alone(question) == decide::AloneDecision{.restores = true});
  question.is_ordered = true;
  CHECK(decide::decide_alone(question) ==
        decide::AloneDecision{.records = true, .withdraws = true});
}
