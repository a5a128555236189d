#include "node/act/backup/note.hpp"

#include "model/json.hpp"
#include "model/moment.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

namespace {

// Separate records, because different programs write them.
constexpr const char* kWaitingRecord = "waiting_wal.json";
constexpr const char* kLateRecord = "late_wal.json";
constexpr const char* kWindowRecord = "backup_window.json";
constexpr const char* kShortenedRecord = "backups_shortened.json";

std::string record_of_repository(const Context& context, std::string name) {
  return name.insert(name.find('.'), context.cluster.backup.suffix());
}

nlohmann::json read_record(const Context& context, const char* name) {
  const auto text = context.store.read(record_of_repository(context, name));
  const auto json = model::parse_json(text ? text->value_or("{}") : "{}");
  return json.is_object() ? json : nlohmann::json::object();
}

void write_record(const Context& context, const char* name, const nlohmann::json& record) {
  if (read_record(context, name) == record) return;
  if (const auto done =
          context.store.write(record_of_repository(context, name), model::to_line(record));
      !done)
    context.log.warn("{}", to_string(done.error()));
}

std::string text_in(const nlohmann::json& record, const char* name) {
  return model::field<std::string>(record, name, "");
}

}  // namespace

model::BackupNote noted_backups(const Context& context) {
  const auto backup = read_record(context, model::kBackupRecord);
  auto waiting = read_record(context, kWaitingRecord);
  if (text_in(waiting, "since").empty()) waiting.update(read_record(context, kLateRecord));
  const auto window = read_record(context, kWindowRecord);
  return {.kind = text_in(backup, "kind"),
          .ended = text_in(backup, "ended"),
          .failing_since = text_in(backup, "failing_since"),
          .why = text_in(backup, "why"),
          .wal_waits_since = text_in(waiting, "since"),
          .why_it_waits = text_in(waiting, "why"),
          .waiting_bytes = model::field<std::int64_t>(waiting, "bytes", 0),
          .room_ends = text_in(waiting, "room_ends"),
          .dropped = model::field(waiting, "dropped", false),
          .surveyed = text_in(window, "at"),
          .since = text_in(window, "since"),
          .hole_from = text_in(window, "hole_from"),
          .hole_to = text_in(window, "hole_to"),
          .cluster = text_in(window, "cluster"),
          .timeline = model::field<std::uint32_t>(window, "timeline", 0),
          .now = ports::timestamp(context.deadline.clock()),
          .shortened = text_in(read_record(context, kShortenedRecord), "at")};
}

void note_late_wal(const Context& context, const std::string& why) {
  auto record = read_record(context, kLateRecord);
  record.emplace("since", ports::timestamp(context.deadline.clock()));
  record["why"] = why;
  write_record(context, kLateRecord, why.empty() ? nlohmann::json::object() : record);
}

void note_shortened(const Context& context) {
  write_record(context, kShortenedRecord, {{"at", ports::timestamp(context.deadline.clock())}});
}

void note_last_backup(const Context& context, const model::StoredBackups& there) {
  nlohmann::json record = nlohmann::json::object();
  if (!there.empty()) {
    const auto& last = there.back();
    record["kind"] = model::kBackupKinds.at(static_cast<std::size_t>(last.kind));
    record["ended"] = ports::timestamp(std::chrono::system_clock::from_time_t(last.ended));
  }
  write_record(context, model::kBackupRecord, record);
}

void note_missing_backup(const Context& context, const std::string& why) {
  auto record = read_record(context, model::kBackupRecord);
  if (text_in(record, "failing_since").empty())
    record["failing_since"] = ports::timestamp(context.deadline.clock());
  record["why"] = why;
  write_record(context, model::kBackupRecord, record);
}

void note_no_backup_here(const Context& context) {
  auto record = read_record(context, model::kBackupRecord);
  record.erase("failing_since");
  record.erase("why");
  write_record(context, model::kBackupRecord, record);
}

std::optional<model::TestRestoreNote> noted_test_restore(const Context& context) {
  const auto record = read_record(context, model::kTestRestoreRecord);
  if (text_in(record, "at").empty()) return std::nullopt;
  return model::TestRestoreNote{.at = text_in(record, "at"),
                                .moment = text_in(record, "moment"),
                                .seconds = model::field(record, "seconds", 0),
                                .wrong = text_in(record, "wrong")};
}

void note_test_restore(const Context& context, const model::TestRestoreNote& test_restore) {
  write_record(context, model::kTestRestoreRecord,
               {{"at", test_restore.at},
                {"moment", test_restore.moment},
                {"seconds", test_restore.seconds},
                {"wrong", test_restore.wrong}});
}

void note_window(const Context& context, const model::SystemIdentifier& cluster,
                 const model::BackupSurvey& survey) {
  nlohmann::json record{{"at", ports::timestamp(context.deadline.clock())},
                        {"cluster", to_string(cluster)},
                        {"timeline", survey.newest.number}};
  if (!survey.backups.empty())
    record["since"] = model::moment_in_words(survey.backups.front().first_moment());
  if (!survey.holes.empty()) {
    const auto& hole = survey.holes.back();
    record["hole_from"] = model::moment_in_words(hole.from);
    record["hole_to"] = hole.is_open() ? "" : model::moment_in_words(hole.to);
  }
  // The last file is listed again, so that the next survey knows where the WAL ends.
  auto checked = survey.reach.end.bytes - std::min(survey.reach.end.bytes, survey.segment_bytes);
  for (const auto& hole : survey.holes) {
    if (hole.is_open())
      checked = std::min(checked, hole.begin.bytes - survey.segment_bytes);
    else
      record["closed_hole"] = {{"from", hole.from},
                               {"to", hole.to},
                               {"begin", hole.begin.bytes},
                               {"end", hole.end.bytes}};
  }
  if (!survey.backups.empty() && checked > 0)
    record["checked"] = {{"timeline", survey.history.timeline.number}, {"lsn", checked}};
  write_record(context, kWindowRecord, record);
}

EarlierSurvey noted_survey(const Context& context, const model::SystemIdentifier& cluster) {
  const auto record = read_record(context, kWindowRecord);
  EarlierSurvey earlier;
  if (text_in(record, "cluster") != to_string(cluster)) return earlier;
  if (const auto part = record.find("checked"); part != record.end())
    earlier.checked = {{model::field<std::uint32_t>(*part, "timeline", 0)},
                       {model::field<std::uint64_t>(*part, "lsn", 0)}};
  if (const auto part = record.find("closed_hole"); part != record.end())
    earlier.hole = {.from = model::field<std::int64_t>(*part, "from", 0),
                    .to = model::field<std::int64_t>(*part, "to", 0),
                    .begin = {model::field<std::uint64_t>(*part, "begin", 0)},
                    .end = {model::field<std::uint64_t>(*part, "end", 0)}};
  return earlier;
}

void note_waiting_wal(const Context& context, const std::string& since, const std::string& why,
                      const WalQueue& queue) {
  write_record(context, kWaitingRecord,
               {{"since", since},
                {"why", why},
                {"bytes", queue.bytes},
                {"room_ends", queue.room_ends ? model::moment_in_words(*queue.room_ends) : ""},
                {"dropped", queue.dropped}});
}

}  // namespace pgmahout::act
