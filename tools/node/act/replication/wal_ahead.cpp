#include "node/act/replication/wal_ahead.hpp"

#include <algorithm>
#include <utility>

#include "node/act/ask_nodes.hpp"
#include "node/act/long_work.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/observe/sql_values.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr ports::Duration kSlotLookInterval{2000};
constexpr ports::Duration kSlotQueryTimeout{5000};
constexpr ports::Duration kReceiveStandstill{30000};
constexpr std::uint64_t kBytesAtATime = std::uint64_t{1} << 30U;
constexpr std::uint64_t kFreeBesideWal = std::uint64_t{2} << 30U;

// Without a limit, safe_wal_size is null.
constexpr const char* kAskEndangeredSlot =
    "SELECT restart_lsn, pg_current_wal_flush_lsn(),"
    "       pg_size_bytes(current_setting('wal_segment_size'))"
    "  FROM pg_replication_slots WHERE slot_name = $1 AND safe_wal_size <"
    "       pg_size_bytes(current_setting('max_slot_wal_keep_size')) * 0.5 +"
    "       pg_size_bytes(current_setting('wal_segment_size')) AND NOT active";

// The WAL may be on a file system of its own. PostgreSQL removes the draft's name at its start.
model::Result<void> move_into(const fs::path& wal, const fs::path& file) {
  std::error_code failure;
  fs::rename(file, wal / file.filename(), failure);
  if (!failure) return {};
  const auto draft = wal / "xlogtemp.pgmahout";
  auto done = ports::remove_tree(draft);
  if (done) done = ports::copy_file(file, draft);
  if (!done) return done;
  fs::rename(draft, wal / file.filename(), failure);
  if (!failure) return {};
  return std::unexpected(
      model::Error{.what = "cannot put " + file.string() + " in place: " + failure.message()});
}

}  // namespace

WalAhead::WalAhead(const Context& context, const model::Node& primary)
    : context_(context),
      primary_(primary),
      directory_(context.cluster.postgresql.data_directory + ".pgmahout-wal"),
      next_look_(context.deadline.clock().now() + kSlotLookInterval) {}

void WalAhead::fetch() {
  if (context_.deadline.clock().now() < next_look_) return;
  report(fetch_files());
  next_look_ = context_.deadline.clock().now() + kSlotLookInterval;
}

void WalAhead::deliver() {
  if (std::error_code unknown; fs::exists(directory_, unknown)) report(deliver_files());
}

void WalAhead::report(const model::Result<void>& outcome) {
  if (!outcome && std::exchange(failure_, outcome.error().what) != outcome.error().what)
    context_.log.warn("its slot may be lost before it streams: {}", to_string(outcome.error()));
}

model::Result<void> WalAhead::fetch_files() {
  const auto target = superuser_at(context_, primary_);
  const auto rows =
      ports::query(context_.sql, target, {kAskEndangeredSlot, {context_.self.slot_name}},
                   context_.deadline.within(kSlotQueryTimeout));
  if (!rows || rows->rows.empty()) return model::without_value(rows);
  observe::RowReader row(rows->rows.front());
  const auto kept = model::parse_lsn(row.text()).value_or(model::Lsn{}).bytes;
  const auto written = model::parse_lsn(row.text()).value_or(model::Lsn{}).bytes;
  const auto size = static_cast<std::uint64_t>(row.number());
  const model::Lsn end{std::min(written, kept + std::max(kBytesAtATime, size)) / size * size};
  if (end.bytes <= kept) return {};
  std::error_code unknown;
  for (const auto& place :
       {directory_.parent_path(), fs::path(context_.cluster.postgresql.data_directory) / "pg_wal"})
    if (fs::space(place, unknown).available < end.bytes - kept + kFreeBesideWal)
      return std::unexpected(
          model::Error{.what = "there is no disk space for more WAL in " + place.string()});
  const auto primary = ask_server(context_, primary_, kSlotQueryTimeout);
  if (!primary) return std::unexpected(primary.error());
  if (auto done = receive(model::file_on(primary->history, kept / size, size), end, size); !done)
    return done;
  context_.log.info("fetched the WAL up to {} ahead of its replay", to_string(end));
  return model::without_value(ports::query(
      context_.sql, target,
      {"SELECT pg_replication_slot_advance(slot_name, $2::pg_lsn) FROM pg_replication_slots"
       " WHERE slot_name = $1 AND NOT active AND restart_lsn < $2::pg_lsn",
       {context_.self.slot_name, to_string(end)}},
      context_.deadline.within(kSlotQueryTimeout)));
}

// pg_receivewal begins with the last file of its directory, and ends behind --endpos. It syncs each
// file that it completes. Without a slot it reports no position, so no commit can wait for it. Its
// work is no progress of the standby, which may hang meanwhile.
model::Result<void> WalAhead::receive(const model::WalFile& first, model::Lsn end,
                                      std::uint64_t segment_bytes) const {
  const auto batch = directory_ / "arriving";
  auto done = ports::remove_tree(batch);
  if (done) done = ports::make_directories(batch);
  if (done)
    done = ports::write_file(batch / (model::wal_name(first, segment_bytes) + ".partial"), "");
  Context aside = context_;
  aside.deadline = ports::Deadline(context_.deadline.clock(), kReceiveStandstill,
                                   context_.deadline.stop_token());
  if (done)
    done = model::without_value(run_program(
        aside,
        {.argv = {context_.layout.postgresql_bin + "/pg_receivewal", "--no-loop", "--no-password",
                  "--directory=" + batch.string(),
                  "--endpos=" + to_string(model::Lsn{end.bytes - 1}),
                  "--dbname=" + conninfo_for_long_work(context_, primary_, "pgmahout_wal_ahead")},
         .environment = {{"LC_ALL", "C"}},
         .is_long = true}));
  if (!done) return done;
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(batch, failure))
    if (entry.path().filename().string().size() == model::kWalNameLength && !failure)
      fs::rename(entry.path(), directory_ / entry.path().filename(), failure);
  if (failure)
    return std::unexpected(model::Error{.what = batch.string() + ": " + failure.message()});
  return ports::sync_directory(directory_);
}

// A run that was killed may have left the files of another primary.
model::Result<void> WalAhead::deliver_files() const {
  const auto primary = ask_server(context_, primary_, kSlotQueryTimeout);
  if (!primary) return std::unexpected(primary.error());
  const fs::path wal = fs::path(context_.cluster.postgresql.data_directory) / "pg_wal";
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(directory_, failure)) {
    const auto size = entry.is_regular_file(failure) ? entry.file_size(failure) : 0;
    const auto file = size == 0 || failure
                          ? std::nullopt
                          : model::parse_wal_name(entry.path().filename().string(), size);
    if (!file || *file != model::file_on(primary->history, file->number, size)) continue;
    if (auto done = move_into(wal, entry.path()); !done) return done;
  }
  if (auto done = ports::sync_directory(wal); !done) return done;
  return ports::remove_tree(directory_);
}

}  // namespace pgmahout::act
