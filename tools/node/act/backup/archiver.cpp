#include "node/act/backup/archiver.hpp"

#include <algorithm>
#include <filesystem>
#include <span>

#include "model/amounts.hpp"
#include "model/control_data.hpp"
#include "model/wal_file.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "node/decide/backup/fate.hpp"
#include "node/observe/server.hpp"
#include "ports/clock.hpp"
#include "ports/files.hpp"
#include "render/subject.hpp"

namespace pgmahout::act {

namespace fs = std::filesystem;

namespace {

constexpr ports::Duration kArchiverQueryTimeout{2000};
constexpr ports::Duration kRepositorySetupTimeout{60000};
constexpr ports::Duration kPushTimeout{120000};
constexpr ports::Duration kPushRetryDelay{10000};
constexpr ports::Duration kQueueInterval{5000};

}  // namespace

struct Archiver::Server {
  model::ServerState state;
  model::ControlData control;
  bool accepted = false;
};

// A manually promoted server counts as accepted as soon as another node streams from it.
bool Archiver::is_accepted(const model::ServerState& state) const {
  if (state.in_recovery) return state.receiving;
  if (state.elected) return true;
  const auto seen = poll_servers(context_, kArchiverQueryTimeout);
  return std::ranges::any_of(seen.nodes, [&](const model::NodeState& node) {
    return node.streams_from(context_.self.name);
  });
}

std::optional<Archiver::Server> Archiver::ask_server() const {
  const auto bounded = context_.deadline.within(kArchiverQueryTimeout);
  auto state = observe::ask_server(context_.sql, local_superuser(context_), bounded);
  if (!state) return std::nullopt;
  const auto control = context_.server.control_data(bounded);
  if (!control) return std::nullopt;
  const bool accepted = is_accepted(*state);
  return Server{.state = *std::move(state), .control = *control, .accepted = accepted};
}

void Archiver::poll() {
  const std::string directory = waiting_directory(context_);
  if (const auto done = ports::make_directories(directory); !done) return failed(done.error());
  const auto& clock = context_.deadline.clock();
  const bool has_wal = !archived_in(directory).empty();
  if ((!has_wal && !note_.is_due(false)) || clock.now() < again_) return;
  const auto server = ask_server();
  const bool may_push = server && server->accepted;
  if (!may_push || server->state.in_recovery) note_.skip();
  if (!may_push && has_wal) again_ = clock.now() + kPushRetryDelay;
  if (!may_push || !prepared(*server)) return;
  fetch_wal_of_last_primary(*server);
  // Listed first: the note then knows of every table in these files.
  const auto files = archived_in(directory);
  if (!server->state.in_recovery && note_.is_due(!files.empty()))
    note_.write(server->state.system_identifier);
  for (std::span left(files); !left.empty(); watch_queue()) {
    const auto together = bring_together(left, *server);
    if (context_.deadline.over() || (together == 0 && !bring(left.front(), *server))) return;
    left = left.subspan(std::max<std::size_t>(together, 1));
    if (!server->state.in_recovery && note_.is_due(false))
      note_.write(server->state.system_identifier);
  }
  works();
  log_dropped();
}

// Only the primary can initialize the repository. A standby relies on it having done so.
bool Archiver::prepared(const Server& server) {
  if (prepared_for_ == server.state.system_identifier || server.state.in_recovery) return true;
  const auto done = backups_.prepare(server.state.system_identifier,
                                     context_.deadline.within(kRepositorySetupTimeout));
  if (!done) failed(done.error());
  if (!done || !bring_history(server)) return false;
  prepared_for_ = server.state.system_identifier;
  return true;
}

// The history file was archived when its timeline began, possibly before a repository was
// configured. A restore cannot follow the timeline without it.
bool Archiver::bring_history(const Server& server) {
  const fs::path file = fs::path(context_.cluster.postgresql.data_directory) / "pg_wal" /
                        history_file_name(server.state.timeline);
  if (!fs::exists(file)) return true;
  const auto done =
      backups_.push(server.state.system_identifier, file, context_.deadline.within(kPushTimeout));
  if (!done) failed(done.error());
  return done.has_value();
}

// The old primary may have died with WAL that it had archived locally but not pushed. Without that
// WAL no restore gets past the failover, so archive this node's copy. A queued history file shows
// that the timeline has just begun.
void Archiver::fetch_wal_of_last_primary(const Server& server) {
  constexpr std::size_t kMost = 4;
  const auto& history = server.state.history;
  const fs::path waiting = waiting_directory(context_);
  if (server.state.in_recovery || history.ancestors.empty() ||
      !fs::exists(waiting / history_file_name(history.timeline)))
    return;
  const auto& left = history.ancestors.back();
  const fs::path wal = fs::path(context_.cluster.postgresql.data_directory) / "pg_wal";
  auto files = archived_in(wal);
  std::erase_if(files, [&](const std::string& name) {
    const auto file = model::parse_wal_name(name, server.control.wal_segment_bytes);
    return !file || file->timeline != left.from ||
           file->number >= left.at.bytes / server.control.wal_segment_bytes;
  });
  files.erase(files.begin(),
              files.end() - static_cast<std::ptrdiff_t>(std::min(files.size(), kMost)));
  for (const auto& file : files) {
    const ports::Target here{.node = context_.self.name};
    const ports::Command archive{
        .argv = {render::archive_script(context_.layout), wal / file, file}};
    const auto deadline = context_.deadline.within(kPushTimeout);
    const auto done = ports::run_checked(context_.shell, here, archive, deadline);
    if (!done) context_.log.warn("the backups may lack {}: {}", file, to_string(done.error()));
  }
}

// Returns how many of the first files are done with.
std::size_t Archiver::bring_together(std::span<const std::string> files, const Server& server) {
  const fs::path waiting = waiting_directory(context_);
  const auto is_segment_to_push = [&](const std::string& file) {
    return file.size() == model::kWalNameLength && fs::exists(waiting / file) &&
           decide::fate_of(file, server.state, server.accepted, server.control.wal_segment_bytes) ==
               decide::WalFate::push;
  };
  files = files.first(std::min(files.size(), kMostPushedTogether));
  files = {files.begin(), std::ranges::find_if_not(files, is_segment_to_push)};
  if (files.size() < 2) return 0;
  const auto leave_queue = [&](const std::string& file) {
    std::error_code failure;
    fs::remove(waiting / file, failure);
    watch_queue();
  };
  return backups_.push_together(server.state.system_identifier, waiting, files, leave_queue,
                                context_.deadline.within(kPushTimeout));
}

bool Archiver::bring(const std::string& file, const Server& server) {
  const fs::path path = fs::path(waiting_directory(context_)) / file;
  const auto fate =
      decide::fate_of(file, server.state, server.accepted, server.control.wal_segment_bytes);
  if (fate == decide::WalFate::wait) return false;
  if (fate == decide::WalFate::discard)
    context_.log.warn("{} is not sent to the backups: it is unfinished, or on an abandoned branch",
                      file);
  // A missing file was pushed by a restore, or dropped by archive_wal. The survey finds that gap.
  if (fate == decide::WalFate::push && fs::exists(path)) {
    const auto done =
        backups_.push(server.state.system_identifier, path, context_.deadline.within(kPushTimeout));
    if (!done && (fs::exists(path) || fs::exists(path.parent_path() / kDroppedWal))) {
      failed(done.error());
      return false;
    }
  }
  std::error_code failure;
  fs::remove(path, failure);
  return !failure;
}

void Archiver::failed(const model::Error& error) {
  const auto& clock = context_.deadline.clock();
  again_ = clock.now() + kPushRetryDelay;
  prepared_for_ = {};  // the repository may be gone with its node
  if (failing_since_.empty()) failing_since_ = ports::timestamp(clock);
  note_waiting_wal(context_, failing_since_, error.what, measure_queue(context_));
  if (error.what == failure_) return;
  failure_ = error.what;
  context_.log.error("cannot send WAL to the backups, it is queued on this node: {}",
                     to_string(error));
}

void Archiver::works() {
  if (!failure_.empty()) context_.log.info("WAL reaches the backups again");
  failure_.clear();
  failing_since_.clear();
  next_measure_ = {};
  watch_queue();
}

// A push that is only slow is a success, and yet the queue may outgrow the archive.
void Archiver::watch_queue() {
  const auto& clock = context_.deadline.clock();
  if (clock.now() < next_measure_) return;
  next_measure_ = clock.now() + kQueueInterval;
  const auto queue = measure_queue(context_);
  if (!queue.long_since) return note_waiting_wal(context_, "", "", {});
  note_waiting_wal(context_,
                   ports::timestamp(std::chrono::system_clock::from_time_t(*queue.long_since)),
                   "it is sent too slowly, and " +
                       model::human_bytes(static_cast<std::uint64_t>(queue.bytes)) + " are waiting",
                   queue);
}

// A survey finds the gap only after later WAL has been pushed.
void Archiver::log_dropped() {
  const fs::path file = fs::path(waiting_directory(context_)) / kDroppedWal;
  std::error_code failure;
  if (!fs::exists(file, failure)) return;
  context_.log.error(
      "the backups lack WAL that this node had no disk space to keep: a backup is due");
  if (survey_own(context_, backups_)) fs::remove(file, failure);
}

}  // namespace pgmahout::act
