#include "controller/inventory/skim.hpp"

#include <doctest/doctest.h>

#include <array>
#include <random>

#include "controller/inventory/to_json.hpp"

using namespace pgmahout;

namespace {

// These values follow "name:". Many look as if they held a setting, or never ended.
constexpr auto kSkimmedValues = std::to_array<std::string_view>({
    "\n",
    " it's plain # and \"a comment\n",
    " http://a/b?c&d#e\n",
    " plain\n  \"and goes on\n",
    " plain\n  [and goes on\n",
    " \"a \\\" b\\\\\"\n",
    " 'it''s'\n",
    " \"two\n  pg_inside: lines\"\n",
    " \"two\npg_inside: lines\"\n",
    " 'two\napp_inside: lines'\n",
    " [1, \"]\", {a: '}'}]\n",
    " [it's, b]\n",
    " {\n  pg_inside: 1,\n}\n",
    " [1, # ]\n  2]\n",
    " |\n  it's \"open [\n\n  pg_inside: 1\n",
    " |+\n  kept\n\n",
    " !unsafe >-\n  {{ x\n",
    "\n- a: |\n    'text\n  b: 2\n- - c\n",
    "\n  pg_inside: 1\n# a comment\n\n  'b c': [80, 443]\n",
    " &shared {a: 1}\n",
    "\n  deep: &shared\n    app: 2\n",
    " [&shared 3]\n",
    " *shared\n",
});

std::string random_variables(std::mt19937& random, const std::string& indent) {
  std::string text = indent + "first: &shared 0\n";
  for (int n = 0; n < 6; ++n) {
    text += indent + (random() % 2 == 0 ? "pg_" : "app_") + std::to_string(n) + ":";
    for (const char c : kSkimmedValues.at(random() % kSkimmedValues.size())) {
      if (text.back() == '\n') text += indent;
      text += c;
    }
  }
  return text;
}

nlohmann::json parsed_yaml(const std::string& text) {
  inventory::Diagnostics diagnostics;
  const auto value = inventory::read_yaml({text, "all.yml"}, diagnostics);
  return value ? inventory::to_json(**value) : nlohmann::json();
}

}  // namespace

TEST_CASE("a skimmed file means what the whole one means, less the variables that are named") {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases in each run
  std::size_t cut = 0;
  for (int round = 0; round < 1000; ++round) {
    const bool hosts = round % 2 == 0;
    const std::string text = hosts ? "all:\n  vars:\n" + random_variables(random, "    ") +
                                         "  hosts:\n    web: {app: 1}\n"
                                   : "---\n" + random_variables(random, "");
    CAPTURE(text);
    auto whole = parsed_yaml(text);
    if (whole.is_null()) continue;
    std::set<std::string> names;
    const auto part = hosts ? inventory::Part::hosts_settings : inventory::Part::settings;
    const auto less = inventory::skimmed({text, "all.yml", part}, names);
    for (const auto& name : names) {
      REQUIRE(name.starts_with("app_"));
      cut += (hosts ? whole["all"]["vars"] : whole).erase(name);
    }
    REQUIRE(parsed_yaml(less) == whole);
    REQUIRE(std::ranges::count(less, '\n') == std::ranges::count(text, '\n'));
  }
  CHECK(cut > 500);
}
