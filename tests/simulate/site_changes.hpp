#pragma once

#include "day.hpp"

namespace pgmahout::simulate {

/// From this day on, two sites of three hosts change places.
inline constexpr std::uint64_t kFirstDayOfSites = 7'000'000'000;

/// The product's site_change.cpp and site_lead.cpp run against the model of two_sites.hpp.
[[nodiscard]] Day live_sites(std::uint64_t number, const Telling& telling);

}  // namespace pgmahout::simulate
