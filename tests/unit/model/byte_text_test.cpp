#include "model/byte_text.hpp"

#include <doctest/doctest.h>

using namespace pgmahout;

TEST_CASE("base64 keeps bytes of any length, zeros included") {
  CHECK(model::to_base64("node") == "bm9kZQ==");
  const std::string bytes("\0a\xff\0\0b\0", 7);
  for (std::size_t size = 0; size <= bytes.size(); ++size)
    CHECK(model::from_base64(model::to_base64(bytes.substr(0, size))) == bytes.substr(0, size));
}

TEST_CASE("a text that is not base64 has no bytes") {
  for (const char* text : {"bm9", "bm9!", "====", "="}) CHECK_FALSE(model::from_base64(text));
}

TEST_CASE("a byte is two hexadecimal digits") {
  CHECK(model::to_hex(std::string("\0\x0a\xff", 3)) == "000aff");
}
