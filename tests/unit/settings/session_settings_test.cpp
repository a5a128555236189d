#include "settings/session_settings.hpp"

#include <doctest/doctest.h>

TEST_CASE("no value of a setting begins a second option of the session") {
  using pgmahout::settings::as_option;
  CHECK(as_option("search_path=a, b") == "-c search_path=a,\\ b");
  CHECK(as_option("search_path=\t-cjit=on") == "-c search_path=\\\t-cjit=on");
  CHECK(as_option("search_path=\"a\nb\\\"") == "-c search_path=\"a\\\nb\\\\\"");
}
