#include <doctest/doctest.h>

#include "model/fence_record.hpp"

using namespace pgmahout;

TEST_CASE("a fence is read as it was written") {
  const auto fence = model::parse_fence(to_text(model::Fence{"why", "7", "today", true}));
  CHECK(fence.reason == "why");
  CHECK(fence.operation == "7");
  CHECK(fence.since == "today");
}

TEST_CASE("an unreadable record still counts as a fence") {
  for (const char* text : {"", "{", "[]", "null", R"({"reason": 7})"}) {
    CAPTURE(text);
    CHECK(model::parse_fence(text).reason == "its record cannot be read");
  }
}
