#include <doctest/doctest.h>

#include "decide/backup/abandoned_timelines.hpp"
#include "decide/backup/backup_node.hpp"
#include "decide/backup/choice.hpp"
#include "decide/backup/due.hpp"
#include "decide/backup/holes.hpp"
#include "model/moment.hpp"
#include "node/decide/backup/fate.hpp"
#include "observed.hpp"

using namespace pgmahout;
using decide::WalFate;

namespace {

constexpr std::uint64_t kSegment = 16U << 20U;

// On timeline 3, which left 2 in the middle of its file 8, which left 1 at the begin of file 5.
const model::ServerState& led_server() {
  static const auto state =
      *observed::primary(0, observed::history(3, {{1, 5 * kSegment}, {2, 8 * kSegment + 99}}))
           .server;
  return state;
}

WalFate fate(const char* file, bool is_accepted = true) {
  return decide::fate_of(file, led_server(), is_accepted, kSegment);
}

model::NodeState streaming(int id) {
  auto node = observed::hearing(id, 900, 0, 10);
  node.server->system_identifier = {7};
  return node;
}

model::NodeState writing(int id) {
  auto node = observed::primary(id);
  node.server->system_identifier = {7};
  return node;
}

std::int64_t wall(std::int64_t seconds) { return seconds / 60; }

std::int64_t at(const char* moment) { return model::parse_moment(moment).value(); }

std::optional<model::BackupKind> due(const model::StoredBackups& there, const char* now,
                                     const char* full = "Sun 01:00") {
  return decide::due_backup({.target = "/mnt",
                             .full = model::parse_schedule(full).value(),
                             .difference = model::parse_schedule("Mon..Sat 01:00").value()},
                            there, wall(at(now)), wall);
}

}  // namespace

TEST_CASE("WAL of the cluster's timeline history is archived") {
  for (const char* file :
       {"000000030000000000000009", "00000003.history", "00000002.history",
        "000000010000000000000004", "000000020000000000000007",
        "000000020000000000000006.00000028.backup", "000000020000000000000008.00000028.backup"})
    CHECK_MESSAGE(fate(file) == WalFate::push, file);
}

TEST_CASE("WAL of another timeline history is not archived") {
  for (const char* file :
       {"000000010000000000000005",  // written after the first failover, by who was left behind
        "000000020000000000000008",  // whole, so it goes on where the cluster did not
        "00000004.history",          // of a promotion that was undone
        "000000040000000000000009", "000000020000000000000009.partial", "something"})
    CHECK_MESSAGE(fate(file) == WalFate::discard, file);
}

TEST_CASE("the unfinished segment of a promotion is not archived: two promotions differ in it") {
  for (const char* file : {"000000020000000000000008.partial", "000000030000000000000009.partial"})
    CHECK_MESSAGE(fate(file) == WalFate::discard, file);
}

TEST_CASE("WAL that the cluster has not accepted is held back") {
  CHECK(fate("000000030000000000000009", false) == WalFate::wait);
  CHECK(fate("00000003.history", false) == WalFate::wait);
}

TEST_CASE("the standby with the highest number makes the backup, else the primary") {
  CHECK(decide::choose_for_backup({{writing(0), streaming(1), streaming(2)}}, {}).value() ==
        decide::BackupPair{.maker = "n2", .primary = "n0"});
  CHECK(decide::choose_for_backup({{writing(0), streaming(1), observed::silent(2)}}, {}).value() ==
        decide::BackupPair{.maker = "n1", .primary = "n0"});
  auto stranger = streaming(2);
  stranger.server->system_identifier = {8};
  CHECK(decide::choose_for_backup({{writing(0), observed::standby(1, 5), stranger}}, {}).value() ==
        decide::BackupPair{.maker = "n0", .primary = "n0"});
}

TEST_CASE("no node makes a backup while the primary is unclear") {
  CHECK(!decide::choose_for_backup({{streaming(1), streaming(2)}}, {}).has_value());
  CHECK(!decide::choose_for_backup({{writing(0), writing(1)}}, {}).has_value());
}

TEST_CASE("a restore starts from the last earlier backup in its timeline history") {
  using By = model::RestoreTarget::By;
  const auto way = observed::history(3, {{1, 500}, {2, 800}});
  const model::StoredBackups there{
      {.label = "first", .ended = at("2026-12-20 01:00Z"), .end = {{1}, {400}}},
      {.label = "second", .ended = at("2026-12-21 01:00Z"), .end = {{2}, {700}}},
      {.label = "left behind", .ended = at("2026-12-22 01:00Z"), .end = {{2}, {900}}}};
  const auto chosen = [&](By by, const char* text = "") {
    const auto backup = decide::choose_backup(there, way, {by, text});
    return backup ? backup->label : backup.error().what;
  };
  CHECK(chosen(By::latest) == "second");
  CHECK(chosen(By::time, "2026-12-23 01:00Z") == "second");
  CHECK(chosen(By::time, "2026-12-20 02:00+01:00") ==
        "2026-12-20 02:00+01:00 is before the oldest backup");
  CHECK(chosen(By::time, "2026-12-20 01:00:01Z") == "first");
  CHECK(chosen(By::lsn, "0/2BC") == "second");  // 700
  CHECK(chosen(By::lsn, "0/2BB") == "first");
  CHECK(!decide::choose_backup({there.back()}, way, {}).has_value());
}

TEST_CASE("a backup is due when its last moment has brought none") {
  const model::StoredBackup full{.kind = model::BackupKind::full, .began = at("2026-12-20 01:02Z")};
  const model::StoredBackup diff{.kind = model::BackupKind::difference,
                                 .began = at("2026-12-21 01:02Z")};
  CHECK(due({}, "2026-12-16 12:00Z") == model::BackupKind::full);
  CHECK(due({full}, "2026-12-20 23:00Z") == std::nullopt);
  CHECK(due({full}, "2026-12-21 01:00Z") == model::BackupKind::difference);
  CHECK(due({full, diff}, "2026-12-21 12:00Z") == std::nullopt);
  CHECK(due({full, diff}, "2026-12-22 01:00Z") == model::BackupKind::difference);
  CHECK(due({full, diff}, "2026-12-27 01:00Z") == model::BackupKind::full);
}

TEST_CASE("without scheduled full backups, neither full nor differential backups are due") {
  CHECK(due({}, "2026-12-21 12:00Z", "never") == std::nullopt);
}

TEST_CASE("missing WAL makes a hole, up to the next backup behind it") {
  const auto way = observed::history(2, {{1, 5 * kSegment + 9}});
  const auto backup = [](std::int64_t ended, std::uint64_t segment, std::uint32_t timeline) {
    return model::StoredBackup{.began = ended - 1,
                               .ended = ended,
                               .begin = {segment * kSegment},
                               .end = {{timeline}, {segment * kSegment + 1}}};
  };
  const model::StoredBackups there{backup(20, 2, 1), backup(90, 9, 2)};
  std::vector<model::ArchivedWal> wal{
      {"000000010000000000000002", 20}, {"000000010000000000000003", 30},
      {"000000010000000000000004", 40}, {"000000010000000000000005", 49},  // left there: not whole
      {"000000020000000000000005", 50}, {"000000020000000000000006", 60},
      {"000000020000000000000009", 90}, {"00000002000000000000000A", 100}};
  using Times = std::vector<std::pair<std::int64_t, std::int64_t>>;
  const auto holes = [&] {
    Times times;
    for (const auto& hole : decide::holes_in(there, wal, way, kSegment))
      times.emplace_back(hole.from, hole.to);
    return times;
  };
  CHECK(holes() == Times{{60, 90}});
  CHECK(decide::holes_in(there, wal, way, kSegment, {9 * kSegment}).empty());
  CHECK(decide::holes_in(there, wal, way, kSegment, {6 * kSegment}).size() == 1);
  wal.push_back({"000000020000000000000007", 70});
  wal.push_back({"000000020000000000000008", 80});
  CHECK(holes().empty());
  std::erase_if(wal, [](const auto& file) { return file.name == "000000020000000000000005"; });
  CHECK(holes() == Times{{40, 90}});
  wal.push_back({"00000002000000000000000C", 120});
  CHECK(holes() == Times{{40, 90}, {100, 0}});
  wal.erase(wal.begin());  // the first backup's own
  CHECK(holes() == Times{{19, 90}, {100, 0}});
  wal.clear();
  CHECK(holes() == Times{{19, 0}});
}

TEST_CASE("a test restore is due on schedule, and at once if there was none") {
  const auto saturdays = model::parse_schedule("Sat 03:00").value();
  const auto minute = [](const char* time) { return wall(at(time)); };
  CHECK(decide::is_due(saturdays, std::nullopt, minute("2026-12-21 12:00Z")));
  CHECK(!decide::is_due(saturdays, minute("2026-12-19 03:10Z"), minute("2026-12-21 12:00Z")));
  CHECK(decide::is_due(saturdays, minute("2026-12-19 02:10Z"), minute("2026-12-21 12:00Z")));
  CHECK(!decide::is_due(model::parse_schedule("never").value(), std::nullopt, 0));
}

TEST_CASE("neither a restore nor a test restore targets a gap in the WAL") {
  using By = model::RestoreTarget::By;
  model::BackupSurvey survey{
      .backups = {{.label = "first", .ended = at("2026-12-20 01:00Z"), .end = {{1}, {0x100}}},
                  {.label = "second", .ended = at("2026-12-21 01:00Z"), .end = {{2}, {0x900}}}},
      .history = observed::history(2, {{1, 0x700}}),
      .holes = {{at("2026-12-20 12:00Z"), at("2026-12-21 01:00Z"), {0x500}, {0x900}}}};
  const auto source = [&](By by, const char* text = "") {
    return decide::choose_source(survey, {by, text});
  };
  CHECK(source(By::time, "2026-12-20 13:00Z").error().hint ==
        "the last moment before it is --to-lsn 0/500, the first after it --to-time '2026-12-21 "
        "01:00:01Z'");
  CHECK(source(By::lsn, "0/500").value().target.by == By::latest);
  CHECK(source(By::lsn, "0/500").value().timeline == model::Timeline{1});
  CHECK(!source(By::lsn, "0/501").has_value());
  CHECK(!source(By::time, "2026-12-20 11:00Z").value().has_all_since);
  CHECK(source(By::time, "2026-12-21 01:00:01Z").value().has_all_since);
  const auto now = at("2026-12-22 01:00Z");
  for (std::uint64_t chance = 0; chance < 1'000'000; chance += 9973) {
    const auto moment = decide::moment_to_try(survey, now, chance);
    CHECK((moment <= now && source(By::time, model::moment_in_words(moment).c_str()).has_value()));
  }
  survey.holes.push_back({.from = at("2026-12-21 12:00Z"), .begin = {0xA00}});
  CHECK(!source(By::latest).has_value());
}

TEST_CASE("a cluster that went back over a failover has left the backups between behind") {
  // PostgreSQL keeps timeline 2 in the history, though 3 begins before it.
  const auto way = observed::history(3, {{1, 800}, {2, 500}});
  const model::StoredBackups there{{.end = {{1}, {400}}}, {.end = {{1}, {700}}}};
  CHECK(decide::backups_on_history(there, way) == model::StoredBackups{there.front()});
}

TEST_CASE("a point in time is on the timeline that the cluster used then") {
  const std::vector<decide::AbandonedTimeline> links{
      {300, {5}, "7"}, {100, {1}, "8"}, {200, {2}, "7"}};
  CHECK(decide::timeline_of(links, "7", 50) == model::Timeline{2});
  CHECK(decide::timeline_of(links, "7", 250) == model::Timeline{5});
  CHECK(decide::timeline_of(links, "7", 350) == std::nullopt);
}

TEST_CASE("a history lists each abandoned timeline once, and stays valid") {
  const std::string plain = "1\t0/3000000\tno recovery target specified\n";
  const decide::AbandonedTimeline first{100, {1}, "7"};
  const decide::AbandonedTimeline second{200, {12}, "8"};
  const auto text = decide::with_given_up(decide::with_given_up(plain, {first}), {first, second});
  CHECK(decide::given_up_in(text) == std::vector{second, first});
  CHECK(model::parse_history({2}, text).value().ancestors.size() == 1);
}

TEST_CASE("something is overdue when it was missed twice") {
  const auto overdue = [](const char* schedule, std::int64_t hours) {
    return decide::is_overdue(model::parse_schedule(schedule).value().days, 0, hours * 3600);
  };
  CHECK((!overdue("daily 01:00", 48) && overdue("daily 01:00", 49)));
  CHECK((!overdue("Mon..Fri 01:00", 144) && overdue("Mon..Fri 01:00", 145)));
  CHECK(!overdue("never", 100000));
}
