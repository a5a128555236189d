#include "node/act/backup/last_wal.hpp"

#include <functional>
#include <set>
#include <utility>

#include "model/repositories.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/late_wal.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/local_wal.hpp"
#include "node/decide/backup/wal_reach.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kArchiveCatchUpTimeout{90000};
constexpr ports::Duration kFirstAnswerTimeout{20000};
constexpr ports::Duration kQueuePoll{250};

namespace fs = std::filesystem;

/// Saves the WAL of one node.
struct WalRescue {
  const Context& context;
  std::function<model::Result<void>(const fs::path&)> save;
  model::WalEnd end;
  std::uint64_t segment_bytes;
  model::TimelineHistory history = local_history(context, end.position.timeline);
  fs::path pg_wal = fs::path(context.cluster.postgresql.data_directory) / "pg_wal";

  [[nodiscard]] model::Result<void> push(const fs::path& file) const {
    auto done = save(file);
    if (done) context.deadline.note_progress();
    return done;
  }

  [[nodiscard]] model::Result<void> push_all_but(const std::set<std::string>& there) const {
    model::Result<void> done;
    if (const auto name = history_file_name(history.timeline);
        !history.ancestors.empty() && !there.contains(name))
      done = push(pg_wal / name);
    if (done) done = push_whole_files(there);
    return done ? push_beginning(there) : done;
  }

  // Files past the end are recycled ones with new names.
  [[nodiscard]] model::Result<void> push_whole_files(std::set<std::string> there) const {
    for (const fs::path& directory : {fs::path(waiting_directory(context)), pg_wal})
      for (const auto& name : archived_in(directory)) {
        const auto file = model::parse_wal_name(name, segment_bytes);
        if (!file || *file != model::file_on(history, file->number, segment_bytes) ||
            file->number >= end.position.lsn.bytes / segment_bytes || !there.insert(name).second)
          continue;
        // The archiver may have pushed it meanwhile.
        if (auto done = push(directory / name); !done && fs::exists(directory / name)) return done;
      }
    return {};
  }

  [[nodiscard]] model::Result<void> push_beginning(const std::set<std::string>& there) const {
    const auto name = decide::name_of_beginning(history, end.position.lsn, segment_bytes);
    const auto whole = decide::whole_name_of(name);
    const auto length = end.position.lsn.bytes % segment_bytes;
    if (length == 0 || there.contains(name) || there.contains(whole)) return {};
    const fs::path copy = fs::path(context.layout.state) / "unfinished_wal" / name;
    auto done = ports::remove_tree(copy.parent_path());
    if (done) done = ports::make_directories(copy.parent_path());
    if (done) done = ports::copy_file(pg_wal / whole, copy);
    std::error_code failure;  // a longer file does no harm
    if (done) fs::resize_file(copy, length, failure);
    if (done) done = push(copy);
    const auto gone = ports::remove_tree(copy.parent_path());
    return done ? gone : done;
  }
};

model::Result<void> push_queue(const Context& context, ports::Backups& backups) {
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  const fs::path waiting = waiting_directory(context);
  for (const auto& file : archived_in(waiting)) {
    // The archiver may have pushed it meanwhile.
    const auto done = backups.push(*cluster, waiting / file, context.deadline);
    if (!done && fs::exists(waiting / file)) return std::unexpected(done.error());
    if (auto gone = ports::remove_tree(waiting / file); !gone) return gone;
    context.deadline.note_progress();
  }
  return {};
}

model::Lsn oldest_own_wal(const Context& context, std::uint64_t segment_bytes) {
  auto oldest = model::kLastLsn;
  for (const auto& directory :
       {waiting_directory(context), context.cluster.postgresql.data_directory + "/pg_wal"})
    for (const auto& name : archived_in(directory))
      if (const auto file = model::parse_wal_name(name, segment_bytes))
        oldest = std::min(oldest, {file->number * segment_bytes});
  return oldest;
}

std::vector<std::string> segments_in_queue(const Context& context) {
  auto names = archived_in(waiting_directory(context));
  std::erase_if(names,
                [](const std::string& name) { return name.size() != model::kWalNameLength; });
  return names;
}

// pgBackRest waits a minute for the file that it has finished. A long queue takes longer, and files
// before that one may arrive after it.
model::Result<void> await_own_wal(const Context& context, ports::Backups& backups,
                                  const model::SystemIdentifier& cluster) {
  const auto oldest = [&] {
    const auto names = segments_in_queue(context);
    return names.empty() ? "" : names.front();
  };
  const std::string first = oldest();
  Context watched = context;
  watched.deadline = context.deadline.watching([&, before = first]() mutable {
    const auto now = oldest();
    return std::exchange(before, now) != now;
  });
  auto done = backups.catch_up(cluster, watched.deadline);
  const auto queued = segments_in_queue(context);
  if (queued.empty() || (!done && (first.empty() || oldest() == first))) return done;
  const auto has_arrived = [&] {
    const auto now = oldest();
    return now.empty() || now > queued.back();
  };
  if (ports::wait_until(has_arrived, watched.deadline, kQueuePoll)) return {};
  return std::unexpected(
      model::Error{.what = "the WAL file " + oldest() + " does not get to the backups",
                   .node = context.self.name,
                   .hint = "see pgmahout status"});
}

model::Result<void> send_last_wal(const Context& context, ports::Backups& backups,
                                  bool is_unclean) {
  const auto done = push_queue(context, backups);
  return done && is_unclean ? model::without_value(save_wal(context, backups)) : done;
}

// The WAL of another cluster would block the queue for good.
model::Result<void> give_up_queue(const Context& context, const model::Error& why) {
  context.log.warn("the last WAL is given up: {}", to_string(why));
  const fs::path waiting = waiting_directory(context);
  for (const auto& file : archived_in(waiting))
    if (auto gone = ports::remove_tree(waiting / file); !gone) return gone;
  return {};
}

model::Result<void> keep_for_later(const Context& context, bool is_unclean) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  const auto late = late_wal_directory(context, control->system_identifier);
  if (!late) return std::unexpected(late.error());
  const fs::path waiting = waiting_directory(context);
  for (const auto& name : archived_in(waiting)) {
    std::error_code failure;
    fs::rename(waiting / name, *late / name, failure);
    // The archiver may have pushed it meanwhile.
    if (failure && fs::exists(waiting / name))
      return std::unexpected(
          model::Error{.what = "cannot move " + name + ": " + failure.message()});
  }
  if (!is_unclean) return ports::sync_directory(*late);
  const auto copy = [&](const fs::path& file) {
    return ports::read_file(file).and_then(
        [&](const std::string& wal) { return ports::write_file(*late / file.filename(), wal); });
  };
  const WalRescue rescue{context,
                         copy,
                         {control->system_identifier, newest_wal_end(context, *control)},
                         control->wal_segment_bytes};
  std::set<std::string> archived;
  for (const fs::path status : archived_in(rescue.pg_wal / "archive_status"))
    if (status.extension() == ".done") archived.insert(status.stem());
  return rescue.push_all_but(archived);
}

}  // namespace

// Clients may be waiting, so the other repository gets little time now, and the rest later.
model::Result<void> push_last_wal(const Context& context, ports::Backups& backups,
                                  const LastWal& how) {
  constexpr ports::Duration kOtherRepositoryTimeout{5000};
  if (context.server.postmaster())
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "its server is still running and writing WAL",
                                        .node = context.self.name});
  auto done = send_last_wal(context, backups, how.is_unclean);
  if (!done && how.may_lose) done = give_up_queue(context, done.error());
  for (const auto& cluster : model::by_other_repository(context.cluster)) {
    const Context other = with_cluster(context, cluster);
    auto theirs = backups_of(other);
    if (!done || send_last_wal(within(other, kOtherRepositoryTimeout), theirs, how.is_unclean))
      continue;
    if (const auto kept = keep_for_later(other, how.is_unclean); !kept)
      done = give_up_queue(other, kept.error());
  }
  return done;
}

model::Result<model::WalEnd> own_wal_end(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  return model::WalEnd{control->system_identifier, newest_wal_end(context, *control)};
}

model::Result<model::WalEnd> save_wal(const Context& context, ports::Backups& backups) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  auto end = own_wal_end(context);
  if (!end) return end;
  // pgBackRest would retry for minutes, and then again on each other node.
  if (const auto up = backups.list(end->cluster, context.deadline.within(kFirstAnswerTimeout)); !up)
    return std::unexpected(up.error());
  const auto wal = backups.wal(end->cluster, oldest_own_wal(context, control->wal_segment_bytes),
                               context.deadline);
  if (!wal) return std::unexpected(wal.error());
  std::set<std::string> there;
  for (const auto& file : wal->files) there.insert(file.name);
  const auto push = [&](const fs::path& file) {
    return backups.push(end->cluster, file, context.deadline);
  };
  const WalRescue rescue{context, push, *end, control->wal_segment_bytes};
  if (!rescue.history.ancestors.empty()) {
    const auto name = history_file_name(rescue.history.timeline);
    const auto history = backups.read(end->cluster, name, context.deadline);
    if (!history) return std::unexpected(history.error());
    if (*history) there.insert(name);
  }
  return rescue.push_all_but(there).transform([&] { return *end; });
}

model::Result<void> await_wal_of(const Context& context, ports::Backups& backups,
                                 const model::Node& primary) {
  const Context bounded = within(context, kArchiveCatchUpTimeout);
  if (primary.name != context.self.name)
    return model::without_value(ask_agent(bounded, primary, {{"operation", "wal-so-far"}}));
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  return await_own_wal(bounded, backups, *cluster);
}

}  // namespace pgmahout::act
