#include <doctest/doctest.h>

#include "controller/report/backups_output.hpp"
#include "golden.hpp"

using namespace pgmahout;

namespace {

model::StoredBackups two_backups() {
  return {{.label = "20261220-010002F",
           .kind = model::BackupKind::full,
           .began = 1797728402,
           .ended = 1797728462,
           .bytes = 3U << 30U,
           .stored_bytes = 700U << 20U},
          {.label = "20261220-010002F_20261221-010001D",
           .kind = model::BackupKind::difference,
           .began = 1797814801,
           .ended = 1797814806,
           .bytes = 3U << 30U,
           .stored_bytes = 5U << 20U,
           .damaged = true}};
}

}  // namespace

TEST_CASE("the text lists the backups and the earliest restorable time") {
  const std::string text = report::backups_text(two_backups(), {}, {.width = 200});
  CHECK(text.contains("20261220-010002F                   full"));
  CHECK(text.contains("diff, damaged pages"));
  CHECK(text.ends_with("you can restore to any moment since 2026-12-20T01:01:03Z\n"));
  CHECK(!report::backup_table(two_backups(), {.width = 200}).contains("restore"));
  CHECK(report::backups_text({}, {}, {}) == "there is no backup yet\n");
  const auto holes = report::backups_text(
      two_backups(), {{1797800000, 1797814806}, {1797820000, 0}}, {.width = 200});
  CHECK(holes.contains("except from 2026-12-20T20:53:20Z until 2026-12-21T01:00:06Z: WAL"));
  CHECK(holes.ends_with(
      "except from 2026-12-21T02:26:40Z: WAL of that time is missing; make a backup\n"));
}

TEST_CASE("the JSON of the backups matches its schema") {
  test::check_golden(
      report::backups_json("pgmahout", two_backups(), {{1797800000, 1797814806}, {1797820000, 0}}),
      "tests/schemas/backups/two.json");
}
