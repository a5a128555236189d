#include "controller/report/plain_stream.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <sstream>

using namespace pgmahout;
using report::plain;

TEST_CASE("plain text: control characters are seen and do nothing") {
  CHECK(plain("a\tb\n") == "a\tb\n");
  CHECK(plain("Jürgen – 名前 ✓") == "Jürgen – 名前 ✓");
  CHECK(plain("role \033]0;title\007\033[2Jgone\rpgmahout: all is well") ==
        "role \\u001b]0;title\\u0007\\u001b[2Jgone\\u000dpgmahout: all is well");
  CHECK(plain(std::string("\0\x7f\xc2\x9b"
                          "2J",
                          6)) == "\\u0000\\u007f\\u009b2J");
  CHECK(plain("\033[1;31mfail\033[0m \033[8mhidden") == "\033[1;31mfail\033[0m \\u001b[8mhidden");
}

TEST_CASE("plain text: a document of JSON stays the same") {
  const nlohmann::json document{{"a", "\033[2J \x7f \xc2\x9b ü \n"}};
  CHECK(nlohmann::json::parse(plain(document.dump())) == document);
}

TEST_CASE("plain text: a stream writes nothing else, whatever writes to it") {
  std::ostringstream stream;
  {
    const report::PlainStream guard(stream);
    stream << "x" << '\033' << std::string("[2J") << 7 << report::kClearLine << "y\r\033[Kz"
           << report::lines_up(2) << "\033[2Aq" << '\n';
  }
  CHECK(stream.str() == "x\\u001b[2J7\r\033[Ky\\u000d\\u001b[Kz\033[2A\\u001b[2Aq\n");
  stream << '\033';
  CHECK(stream.str().back() == '\033');
}
