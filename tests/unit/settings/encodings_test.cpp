#include "settings/encodings.hpp"

#include <doctest/doctest.h>

using namespace pgmahout::settings;

TEST_CASE("an encoding is found by every spelling") {
  CHECK(encoding_named("utf-8") == "UTF8");
  CHECK(encoding_named("Unicode") == "UTF8");
  CHECK(encoding_named("ISO-8859-15") == "LATIN9");
  CHECK(encoding_named("iso_8859_5") == "ISO_8859_5");
  CHECK(encoding_named("CP1251") == "WIN1251");
  CHECK_FALSE(encoding_named("SJIS"));
  CHECK_FALSE(encoding_named(""));
}

TEST_CASE("a locale determines its encoding, except C") {
  CHECK(encoding_of_locale("de_DE.utf8") == "UTF8");
  CHECK(encoding_of_locale("de_DE.ISO-8859-15@euro") == "LATIN9");
  CHECK_FALSE(encoding_of_locale("POSIX"));
  for (const char* name : {"C", "POSIX", "C.UTF-8", "sr_RS.UTF-8@latin", "ja_JP.eucjp"})
    CHECK_MESSAGE(is_locale(name), name);
  for (const char* name : {"de_DE", "zh_CN.GB18030", "x y.UTF-8", "/etc/x.UTF-8", "-.UTF-8"})
    CHECK_MESSAGE(!is_locale(name), name);
}
