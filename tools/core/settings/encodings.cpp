#include "settings/encodings.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <string>
#include <utility>

namespace pgmahout::settings {

namespace {

constexpr std::array<std::string_view, 35> kEncodings{
    "UTF8",       "SQL_ASCII",    "LATIN1",  "LATIN2",  "LATIN3",       "LATIN4",
    "LATIN5",     "LATIN6",       "LATIN7",  "LATIN8",  "LATIN9",       "LATIN10",
    "WIN1250",    "WIN1251",      "WIN1252", "WIN1253", "WIN1254",      "WIN1255",
    "WIN1256",    "WIN1257",      "WIN1258", "WIN866",  "WIN874",       "KOI8R",
    "KOI8U",      "ISO_8859_5",   "EUC_JP",  "EUC_CN",  "ISO_8859_6",   "ISO_8859_7",
    "ISO_8859_8", "EUC_JIS_2004", "EUC_KR",  "EUC_TW",  "MULE_INTERNAL"};

// Aliases, reduced to letters and digits.
constexpr std::array<std::pair<std::string_view, std::string_view>, 13> kOtherNames{
    {{"unicode", "UTF8"},
     {"iso88591", "LATIN1"},
     {"iso88592", "LATIN2"},
     {"iso88593", "LATIN3"},
     {"iso88594", "LATIN4"},
     {"iso88599", "LATIN5"},
     {"iso885910", "LATIN6"},
     {"iso885913", "LATIN7"},
     {"iso885914", "LATIN8"},
     {"iso885915", "LATIN9"},
     {"iso885916", "LATIN10"},
     {"gb2312", "EUC_CN"},
     {"koi8", "KOI8R"}}};

// As PostgreSQL compares such names.
std::string letters_and_digits(std::string_view text) {
  std::string plain;
  for (const char each : text)
    if (const auto byte = static_cast<unsigned char>(each); std::isalnum(byte) != 0)
      plain += static_cast<char>(std::tolower(byte));
  for (const std::string_view maker : {"windows", "cp"})
    if (plain.starts_with(maker)) return "win" + plain.substr(maker.size());
  return plain;
}

}  // namespace

std::span<const std::string_view> encodings() { return kEncodings; }

std::optional<std::string_view> encoding_named(std::string_view text) {
  const std::string plain = letters_and_digits(text);
  for (const std::string_view name : kEncodings)
    if (letters_and_digits(name) == plain) return name;
  for (const auto& [other, name] : kOtherNames)
    if (other == plain) return name;
  return std::nullopt;
}

std::optional<std::string_view> encoding_of_locale(std::string_view locale) {
  const std::size_t dot = locale.find('.');
  if (dot == std::string_view::npos) return std::nullopt;
  return encoding_named(locale.substr(dot + 1, locale.find('@') - dot - 1));
}

bool is_locale(std::string_view text) {
  const bool is_plain = std::ranges::all_of(text, [](unsigned char each) {
    return std::isalnum(each) != 0 || std::string_view("_-.@").contains(static_cast<char>(each));
  });
  return text == "C" || text == "POSIX" ||
         (is_plain && std::isalpha(static_cast<unsigned char>(text.front())) != 0 &&
          encoding_of_locale(text));
}

}  // namespace pgmahout::settings
