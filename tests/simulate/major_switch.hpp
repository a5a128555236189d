#pragma once

#include "day.hpp"

namespace pgmahout::simulate {

/// From this day on, three hosts change their major version.
inline constexpr std::uint64_t kFirstDayOfSwitches = 6'000'000'000;

/// The product's switch_protocol.cpp runs against a model of its own, which has two versions on
/// each host, and no clock.
[[nodiscard]] Day live_switches(std::uint64_t number, const Telling& telling);

}  // namespace pgmahout::simulate
