#include "controller/inventory/lookalike.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/inventory/file.hpp"
#include "model/lower_case.hpp"
#include "settings/nearest.hpp"
#include "settings/settings.hpp"

namespace pgmahout::inventory {

namespace {

struct Lookalike {
  std::uint32_t first;
  std::uint32_t last;
  std::string_view name;
};

constexpr std::array<Lookalike, 12> kLookalikes{{
    {0xA0, 0xA0, "a no-break space"},
    {0xAD, 0xAD, "a soft hyphen"},
    {0x2000, 0x200A, "a space of another width"},
    {0x200B, 0x200F, "an invisible character"},
    {0x2010, 0x2015, "a typographic dash"},
    {0x2018, 0x201F, "a typographic quotation mark"},
    {0x2026, 0x2026, "an ellipsis"},
    {0x202A, 0x202F, "an invisible character or a narrow space"},
    {0x2060, 0x2064, "an invisible character"},
    {0x2212, 0x2212, "a typographic minus"},
    {0x3000, 0x3000, "a wide space"},
    {0xFF01, 0xFF5E, "a full-width letter"},
}};

// The setting that a misspelt name probably means; empty for an unrelated variable.
std::string meant_setting(std::string_view name) {
  constexpr std::string_view kOurs = "pgmahout";
  constexpr std::size_t kMostSlips = 2;
  const std::size_t end = name.find_first_of("_-");
  if (end == std::string::npos || end + kMostSlips < kOurs.size() ||
      end > kOurs.size() + kMostSlips || name.starts_with(settings::kPrefix))
    return {};
  const std::string prefix = model::lower_case(name.substr(0, end));
  if (settings::edit_distance(prefix, kOurs) > kMostSlips) return {};
  std::string rest = model::lower_case(name.substr(end + 1));
  std::ranges::replace(rest, '-', '_');
  const std::string setting = std::string(settings::kPrefix) + rest;
  return settings::find_setting(setting) ? setting : settings::nearest_setting(setting);
}

}  // namespace

void warn_of_lookalike(const settings::Entry& variable, Diagnostics& diagnostics) {
  const std::string meant = meant_setting(variable.key);
  if (!meant.empty())
    diagnostics.warn(variable.place, "this variable is not a setting; did you mean " + meant + "?");
}

std::string lookalike_in(std::string_view text) {
  while (!text.empty()) {
    const Decoded decoded = decode(text);
    if (decoded.length == 0) return {};
    const auto found = std::ranges::find_if(kLookalikes, [&](const Lookalike& each) {
      return decoded.character >= each.first && decoded.character <= each.last;
    });
    if (found != kLookalikes.end())
      return fmt::format("{} (U+{:04X})", found->name, decoded.character);
    text.remove_prefix(static_cast<std::size_t>(decoded.length));
  }
  return {};
}

}  // namespace pgmahout::inventory
