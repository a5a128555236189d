#include "act/rejoin/diverged.hpp"

#include <algorithm>
#include <filesystem>

#include "model/wal_file.hpp"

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
  std::string words;
  const ports::Command command{
      .argv = waldump_argv(context, stretch, start),
      .environment = {{"LC_ALL", "C"}},
      .on_output_line =
          [&](std::string_view line) { found.commits += is_commit(line, stretch.from) ? 1U : 0U; },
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
                                             const model::TimelineHistory& way) {
  std::vector<TimelineRange> stretches;
  model::Lsn from = fork.lsn;
  for (const auto& [timeline, at] : way.ancestors) {
    if (timeline < fork.timeline) continue;
    if (at > from) stretches.push_back({timeline, from, at});
    from = std::max(from, at);
  }
  stretches.push_back({way.timeline, from, std::nullopt});
  return stretches;
}

bool is_commit(std::string_view line, model::Lsn from) {
  if (line.find("desc: COMMIT") == std::string_view::npos) return false;
  const auto lsn = lsn_behind(line, "lsn: ");
  return lsn && *lsn >= from;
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
    const auto found = has_file_of(context, stretch.timeline, start, control.wal_segment_bytes)
                           ? scan(context, stretch, start)
                           : Scan{};
    const bool known = found.end.has_value();
    if (known && *found.end > diverged.end.lsn) diverged.end = {stretch.timeline, *found.end};
    if (diverged.transactions) *diverged.transactions += found.commits;
    // The WAL ends further on, but the part in between is unreadable.
    if (!known && diverged.end.lsn > stretch.from) diverged.transactions.reset();
  }
  if (diverged.end.lsn > fork->lsn) diverged.bytes = diverged.end.lsn.bytes - fork->lsn.bytes;
  return diverged;
}

}  // namespace pgmahout::act::rejoin
