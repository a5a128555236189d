#include <doctest/doctest.h>

#include "node/decide/backup/room.hpp"

using namespace pgmahout;

TEST_CASE("a first backup that had to be ended is begun again only with clearly more space") {
  constexpr std::uint64_t kGigabyte = std::uint64_t{1} << 30U;
  const auto fits = [](std::uint64_t free, std::uint64_t outgrown) {
    return decide::has_room_for(
        {.size = 100 * kGigabyte, .free = free * kGigabyte, .outgrown = outgrown * kGigabyte}, {},
        model::BackupKind::full);
  };
  CHECK(fits(28, 0));
  CHECK_FALSE(fits(28, 20));
  CHECK_FALSE(fits(30, 20));
  CHECK(fits(40, 20));
}
