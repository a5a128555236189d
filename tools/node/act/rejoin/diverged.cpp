#include "node/act/rejoin/diverged.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/records/confirmed.hpp"
#include "ports/clock.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::rejoin {

namespace {

// The LSN after that word, e.g. "lsn: 0/3000060, prev ...".
std::optional<model::Lsn> lsn_behind(std::string_view text, std::string_view word) {
  const auto found = text.find(word);
  if (found == std::string_view::npos) return std::nullopt;
  text.remove_prefix(found + word.size());
  const auto lsn =
      model::parse_lsn(text.substr(0, text.find_first_not_of("0123456789ABCDEFabcdef/")));
  return lsn ? std::optional(*lsn) : std::nullopt;
}

std::vector<std::string> waldump_argv(const Context& context, const TimelineRange& stretch,
                                      model::Lsn start) {
  std::vector<std::string> argv{context.layout.postgresql_bin + "/pg_waldump",
                                "--path=" + context.cluster.postgresql.data_directory + "/pg_wal",
                                "--timeline=" + std::to_string(stretch.timeline.number),
                                "--start=" + to_string(start), "--rmgr=Transaction"};
  if (stretch.to) argv.push_back("--end=" + to_string(*stretch.to));
  return argv;
}

// pg_waldump always exits with an error at the end of WAL, unless it was given an earlier --end.
Scan scan(const Context& context, const TimelineRange& stretch, model::Lsn start) {
  Scan found;
  const auto confirmed = recorded_confirmed(context);
  const auto visible = visible_commits(context);
  std::string words;
  const ports::Command command{
      .argv = waldump_argv(context, stretch, start),
      .environment = {{"LC_ALL", "C"}},
      .on_output_line =
          [&](std::string_view line) {
            if (!is_commit(line, stretch.from)) return;
            ++found.commits;
            if (ends_by(line, visible) ||
                (confirmed.timeline == stretch.timeline && ends_by(line, confirmed.lsn)))
              ++found.confirmed;
          },
      .on_error_line = [&](std::string_view line) { words.append(line).append("\n"); },
      .output_limit = 4096};
  const auto result = context.shell.run({.node = context.self.name}, command, context.deadline);
  if (!result) context.log.warn("WAL was not read: {}", to_string(result.error()));
  if (result && result->exit_status == 0)
    found.end = stretch.to;
  else
    found.end = wal_end_from_error(words);
  return found;
}

// Starts at a record that is known to exist, so that the record chain validates the rest. Stale
// content in a recycled WAL file can look like a valid record on its own.
model::Lsn start_of(const TimelineRange& stretch, const model::ControlData& control) {
  const auto& checkpoint = control.checkpoint;
  if (checkpoint.timeline == stretch.timeline) return std::min(checkpoint.lsn, stretch.from);
  return stretch.from;
}

// If the WAL ends with a file, as after a switch, pg_waldump misses the next and names no position.
std::optional<model::Lsn> end_of_last_file(const Context& context, const model::WalPosition& start,
                                           std::uint64_t segment_bytes) {
  const auto end = context.server.wal_end(start, segment_bytes);
  return end > start.lsn && end.bytes % segment_bytes == 0 ? std::optional(end) : std::nullopt;
}

// pg_waldump waits five seconds for a file that is not there.
bool has_file_of(const Context& context, model::Timeline timeline, model::Lsn position,
                 std::uint64_t segment_bytes) {
  std::error_code failure;
  return std::filesystem::exists(
      context.cluster.postgresql.data_directory + "/pg_wal/" +
          model::wal_name({timeline, position.bytes / segment_bytes}, segment_bytes),
      failure);
}

model::WalPosition known_end(const model::ControlData& control) {
  const auto& recovery = control.min_recovery;
  if (recovery.timeline > control.checkpoint.timeline) return recovery;
  if (recovery.timeline == control.checkpoint.timeline && recovery.lsn > control.checkpoint.lsn)
    return recovery;
  return control.checkpoint;
}

}  // namespace

std::vector<TimelineRange> ranges_after_fork(const model::WalPosition& fork,
                                             const model::TimelineHistory& history) {
  std::vector<TimelineRange> stretches;
  model::Lsn from = fork.lsn;
  const auto last = history.ancestors.end();
  for (auto left = history.ancestors.begin(); left != last; ++left) {
    if (left->from < fork.timeline) continue;
    // A history may list a switch that its server never reached. A later one is then lower.
    const auto at = std::ranges::min_element(left, last, {}, &model::TimelineSwitch::at)->at;
    if (at > from) stretches.push_back({left->from, from, at});
    from = std::max(from, at);
  }
  stretches.push_back({history.timeline, from, std::nullopt});
  return stretches;
}

bool is_commit(std::string_view line, model::Lsn from) {
  if (line.find("desc: COMMIT") == std::string_view::npos) return false;
  const auto lsn = lsn_behind(line, "lsn: ");
  return lsn && *lsn >= from;
}

// "rmgr: Transaction len (rec/tot):     34/    34, tx: ..., lsn: 0/03000060, ..."
bool ends_by(std::string_view line, model::Lsn position) {
  const auto lsn = lsn_behind(line, "lsn: ");
  const auto slash = line.find('/', line.find("):"));
  if (!lsn || slash == std::string_view::npos) return false;
  line.remove_prefix(std::min(line.find_first_not_of(' ', slash + 1), line.size()));
  return lsn->bytes + model::leading_number<std::uint32_t>(line).value_or(0) <= position.bytes;
}

std::optional<model::Lsn> wal_end_from_error(std::string_view errors) {
  constexpr std::string_view kLastRecord = "error in WAL record at ";
  const auto found = errors.find(kLastRecord);
  if (found == std::string_view::npos) return std::nullopt;
  errors.remove_prefix(found);
  const auto last = lsn_behind(errors, kLastRecord);
  if (!last) return std::nullopt;
  // Most errors about the next record include its position, which is the end of WAL.
  errors.remove_prefix(kLastRecord.size());
  const auto next = lsn_behind(errors, " at ");
  return std::max(model::Lsn{last->bytes + 1}, next.value_or(model::Lsn{}));
}

Diverged measure(const Context& context, const model::ControlData& control,
                 const model::TimelineHistory& own, const model::TimelineHistory& primary) {
  Diverged diverged{.end = known_end(control), .transactions = 0};
  const auto fork = model::fork_of(own, primary);
  if (!fork) return diverged;
  diverged.fork = *fork;
  for (const auto& stretch : ranges_after_fork(*fork, own)) {
    const auto start = start_of(stretch, control);
    auto found = has_file_of(context, stretch.timeline, start, control.wal_segment_bytes)
                     ? scan(context, stretch, start)
                     : Scan{};
    if (!found.end)
      found.end = end_of_last_file(context, {stretch.timeline, start}, control.wal_segment_bytes);
    const bool known = found.end.has_value();
    if (known && *found.end > diverged.end.lsn) diverged.end = {stretch.timeline, *found.end};
    if (diverged.transactions) *diverged.transactions += found.commits;
    diverged.acknowledged += found.confirmed;
    // The WAL ends further on, but the part in between is unreadable.
    if (!known && diverged.end.lsn > stretch.from) diverged.transactions.reset();
  }
  if (diverged.end.lsn > fork->lsn) diverged.bytes = diverged.end.lsn.bytes - fork->lsn.bytes;
  return diverged;
}

namespace fs = std::filesystem;

namespace {

constexpr const char* kUnfinished = ".new";

// History files are saved too: only they show where these timelines came from.
bool is_history(const std::string& name, const std::vector<TimelineRange>& stretches) {
  return std::ranges::any_of(stretches, [&](const TimelineRange& stretch) {
    return name == history_file_name(stretch.timeline);
  });
}

bool belongs(const std::string& name, const Diverged& diverged,
             const std::vector<TimelineRange>& stretches, std::uint64_t segment_bytes) {
  const auto file = model::parse_wal_name(name, segment_bytes);
  if (!file) return is_history(name, stretches);
  // Files past the end of WAL are only waiting to be written.
  if (file->number > diverged.end.lsn.bytes / segment_bytes) return false;
  return std::ranges::any_of(stretches, [&](const TimelineRange& stretch) {
    return file->timeline == stretch.timeline && file->number >= stretch.from.bytes / segment_bytes;
  });
}

model::Result<std::vector<fs::path>> find_files(const Context& context, const Diverged& diverged,
                                                const model::TimelineHistory& own,
                                                std::uint64_t segment_bytes) {
  const fs::path directory = fs::path(context.cluster.postgresql.data_directory) / "pg_wal";
  const auto stretches = ranges_after_fork(diverged.fork, own);
  std::vector<fs::path> files;
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(directory, failure))
    if (belongs(entry.path().filename().string(), diverged, stretches, segment_bytes))
      files.push_back(entry.path());
  if (!failure) return files;
  return std::unexpected(
      model::Error{.what = "cannot list " + directory.string() + ": " + failure.message()});
}

bool same_file(const fs::path& one, const fs::path& other) {
  std::error_code failure;
  return fs::file_size(one, failure) == fs::file_size(other, failure) && !failure &&
         fs::last_write_time(one, failure) == fs::last_write_time(other, failure) && !failure;
}

std::optional<std::string> kept_before(const fs::path& place, const std::vector<fs::path>& files) {
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(place, failure))
    if (entry.path().extension() != kUnfinished &&
        std::ranges::all_of(files, [&](const fs::path& file) {
          return same_file(file, entry.path() / file.filename());
        }))
      return entry.path().string();
  return std::nullopt;
}

void remove_unfinished(const Context& context, const fs::path& place) {
  std::error_code failure;
  std::vector<fs::path> doomed;
  for (const auto& entry : fs::directory_iterator(place, failure))
    if (entry.path().extension() == kUnfinished) doomed.push_back(entry.path());
  for (const auto& path : doomed)
    if (const auto done = ports::remove_tree(path); !done)
      context.log.warn("an unfinished copy is left: {}", done.error().what);
}

model::Result<void> check_room(const fs::path& place, const std::vector<fs::path>& files) {
  std::error_code failure;
  std::uint64_t needed = 0;
  for (const auto& file : files) needed += fs::file_size(file, failure);
  const auto space = fs::space(place, failure);
  if (failure || space.available >= needed) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::failed,
      .what = fmt::format("no disk space to keep the WAL that the primary does not have: it takes "
                          "{} MiB in {}, and {} MiB are free",
                          needed >> 20U, place.string(), space.available >> 20U),
      .hint = "nothing was changed; free some space there (WAL saved by earlier rejoins may be "
              "moved away), and run it again"});
}

model::Result<void> copy_all(const std::vector<fs::path>& files, const fs::path& draft,
                             const fs::path& whole) {
  if (auto done = ports::make_directories(draft); !done) return done;
  for (const auto& file : files)
    if (auto done = ports::copy_file(file, draft / file.filename()); !done) return done;
  if (auto done = ports::sync_directory(draft); !done) return done;
  return model::without_value(ports::exchange(draft, whole, whole));
}

}  // namespace

model::Result<std::string> keep(const Context& context, const Diverged& diverged,
                                const model::TimelineHistory& own, std::uint64_t segment_bytes) {
  const fs::path place = fs::path(context.layout.state) / "diverged";
  if (auto done = ports::make_directories(place); !done) return std::unexpected(done.error());
  remove_unfinished(context, place);
  const auto files = find_files(context, diverged, own, segment_bytes);
  if (!files) return std::unexpected(files.error());
  if (files->empty()) {
    context.log.error("cannot save the WAL that the primary does not have: it is already gone");
    return std::string();
  }
  if (const auto kept = kept_before(place, *files)) return *kept;
  if (auto done = check_room(place, *files); !done) return std::unexpected(done.error());
  // tmpfiles.conf removes only those with this mark.
  const std::string name =
      fmt::format("{}{}-timeline{}", ports::timestamp(context.deadline.clock()),
                  diverged.transactions == 0 ? "-no-commit" : "", diverged.end.timeline.number);
  auto done = copy_all(*files, place / (name + kUnfinished), place / name);
  if (done) return (place / name).string();
  remove_unfinished(context, place);
  done.error().node = context.self.name;
  return std::unexpected(done.error());
}

model::Result<void> trim(const Context& context, const Diverged& diverged,
                         const model::TimelineHistory& own, std::uint64_t segment_bytes) {
  auto files = find_files(context, diverged, own, segment_bytes);
  if (!files) return std::unexpected(files.error());
  std::ranges::sort(*files, std::greater{});
  const auto& fork = diverged.fork;
  const auto last = model::wal_name({fork.timeline, fork.lsn.bytes / segment_bytes}, segment_bytes);
  const auto offset = fork.lsn.bytes % segment_bytes;
  for (const auto& file : *files) {
    if (file.filename() == history_file_name(fork.timeline)) continue;
    auto done = file.filename() == last
                    ? ports::overwrite(file, offset, std::string(segment_bytes - offset, '\0'))
                    : ports::remove_tree(file);
    if (!done) return done;
  }
  return ports::sync_directory(fs::path(context.cluster.postgresql.data_directory) / "pg_wal");
}

}  // namespace pgmahout::act::rejoin
