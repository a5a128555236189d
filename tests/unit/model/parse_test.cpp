#include "model/parse.hpp"

#include <doctest/doctest.h>

#include <cstdint>

TEST_CASE("a whole number has no rest, and fits its type") {
  using pgmahout::model::parse_number;
  CHECK(parse_number<int>("-12") == -12);
  CHECK(parse_number<std::uint32_t>("1F", 16) == 31U);
  CHECK(parse_number<double>("0.5") == 0.5);
  for (const char* wrong : {"", " 1", "1 ", "+1", "-1", "1kB", "1.0", "65536"})
    CHECK_MESSAGE(!parse_number<std::uint16_t>(wrong), wrong);
}

TEST_CASE("a leading number may have a rest") {
  using pgmahout::model::leading_number;
  CHECK(leading_number<int>("16 kB") == 16);
  CHECK(leading_number<double>("0.25 0.50") == 0.25);
  for (const char* wrong : {"", "kB", " 1", "65536 kB"})
    CHECK_MESSAGE(!leading_number<std::uint16_t>(wrong), wrong);
}

TEST_CASE("a switch may be abbreviated while it is unambiguous") {
  using pgmahout::model::parse_flag;
  for (const char* yes : {"on", "ON", "t", "tru", "True", "y", "ye", "1"})
    CHECK_MESSAGE(parse_flag(yes) == true, yes);
  for (const char* no : {"of", "Off", "f", "fal", "n", "no", "0"})
    CHECK_MESSAGE(parse_flag(no) == false, no);
  for (const char* wrong : {"", "o", "onn", "10", "none"}) CHECK_MESSAGE(!parse_flag(wrong), wrong);
}

TEST_CASE("trimming keeps the white space within") {
  CHECK(pgmahout::model::trimmed("\t a b\r\n") == "a b");
  CHECK(pgmahout::model::trimmed(" \n").empty());
}
