#include "node/act/backup/private_server.hpp"

#include <fmt/format.h>

#include <array>
#include <filesystem>
#include <ranges>

#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "node/act/long_work.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/observe/log_tail.hpp"
#include "node/ports/local/no_network.hpp"
#include "node/ports/local/pgbackrest.hpp"
#include "node/ports/local/proc_files.hpp"
#include "ports/files.hpp"
#include "render/memory.hpp"
#include "render/quote.hpp"
#include "render/template.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPrivateQueryTimeout{60000};
constexpr ports::Duration kPrivateServerPoll{200};
constexpr ports::Duration kClearTimeout{120000};
constexpr const char* kLog = "/log";
constexpr const char* kPidFile = "/postmaster.pid";
constexpr const char* kFetchedWal = ".pgmahout-fetched";
constexpr const char* kWalCheckScript = "pgmahout_judge_wal";
constexpr const char* kWalCheckMark = "the restore ends: ";
constexpr const char* kSeal = "# From here on: the seal of pgmahout's private server.\n";
constexpr const char* kSealedSettings = R"(listen_addresses = ''
unix_socket_permissions = '0700'
external_pid_file = ''
cluster_name = 'restored'
ssl = off
# No subscription takes what was meant for the cluster, and no extension runs its jobs.
max_logical_replication_workers = 0
max_worker_processes = 0
autovacuum = off
archive_mode = off
archive_cleanup_command = ''
recovery_end_command = ''
synchronous_standby_names = ''
# The commit guard then leaves it alone.
pgmahout.data_directory = ''
primary_conninfo = ''
primary_slot_name = ''
recovery_min_apply_delay = 0
# This also accepts data from a time when the primary had a higher max_connections.
hot_standby = off
# pg_rewind would copy each recycled file to the other nodes.
wal_recycle = off
# pgmahout reads the log.
logging_collector = off
log_destination = 'stderr'
log_min_messages = warning
lc_messages = 'C'
)";

// The text after the last `mark` up to the end of its line; empty if the mark is absent.
std::string behind(std::string_view mark, const std::string& log) {
  const auto at = log.rfind(mark);
  if (at == std::string::npos) return "";
  return log.substr(at + mark.size(), log.find('\n', at) - at - mark.size());
}

// Beside the data, because pgBackRest may fetch on for a moment after the server's last request.
model::Result<void> remove_fetched_wal(const std::string& data) {
  std::error_code unknown;
  return ports::remove_tree(std::filesystem::weakly_canonical(data, unknown).string() +
                            kFetchedWal);
}

std::string last_commit_in(const std::string& log) {
  return behind("last completed transaction was at log time ", log);
}

}  // namespace

std::string unsealed(const std::string& auto_conf) {
  return auto_conf.substr(0, auto_conf.find(kSeal));
}

// The node's configuration, minus what makes a server part of the cluster. The seal is at the end
// of postgresql.auto.conf, where it wins over every restored setting.
model::Result<void> PrivateServer::write_configuration() const {
  const auto included =
      render::quote_postgresql(context_.layout.postgresql_conf + "/postgresql.conf");
  const auto data = render::quote_postgresql(data_);
  const auto home = render::quote_postgresql(home_);
  const auto rules = render::quote_postgresql(home_ + "/pg_hba.conf");
  for (const auto* quoted : {&included, &data, &home, &rules})
    if (!*quoted) return std::unexpected(quoted->error());
  const auto restored = ports::read_file(data_ + "/postgresql.auto.conf");
  // Beside the data the node's own server needs the memory.
  const auto buffers =
      render::memory_settings(is_in_place() ? context_.self.memory_mb : 0, 1).shared_buffers;
  const std::string sealed =
      unsealed(restored.value_or("")) + kSeal + kSealedSettings +
      fmt::format("unix_socket_directories = {}\nhba_file = {}\nport = {}\nshared_buffers = {}MB\n",
                  *home, *rules, context_.cluster.postgresql.port, buffers);
  const std::string own = fmt::format("include {}\ndata_directory = {}\n", *included, *data);
  return ports::replace_files({{home_ + "/postgresql.conf", own},
                               {data_ + "/postgresql.auto.conf", sealed},
                               // Only postgres and root can use the socket.
                               {home_ + "/pg_hba.conf", "local all all trust\n"}});
}

model::Result<void> PrivateServer::write_judge() const {
  constexpr std::string_view kEndOfFetch = R"(archive-get %f "%p")";
  const std::string conf = data_ + "/postgresql.auto.conf";
  auto text = ports::read_file(conf).value_or("");
  const auto at = text.rfind(kEndOfFetch);
  if (at == std::string::npos)
    return std::unexpected(model::Error{.what = "pgBackRest's restore_command is not in " + conf,
                                        .node = context_.self.name});
  text.insert(at + kEndOfFetch.size(), fmt::format("; sh ./{} $? %f %p", kWalCheckScript));
  // pgBackRest fetches the next files meanwhile. Its lock is also that of the node's own pushes,
  // unless the restore has handed one down. The server runs the command in its data directory,
  // whose path might need quoting.
  const auto line = text.rfind('\n', at) + 1;
  const bool has_own_lock = std::string_view(text).substr(line, at - line).contains("--lock-path=");
  if (!has_own_lock) text.insert(at, fmt::format(R"(--lock-path="$PWD{}" )", kFetchedWal));
  text.insert(at, fmt::format(R"(--archive-async --process-max={} --archive-get-queue-max=512MB )"
                              R"(--archive-timeout=600 --spool-path="$PWD{}" )",
                              ports::local::kWalProcesses, kFetchedWal));
  const auto word = [](const std::string& value) { return ports::quote(std::array{value}); };
  render::TemplateData data;
  data.set("aside", !is_in_place());
  data.set("mark", word(kWalCheckMark));
  data.set("new_tablespace", word(kNewTablespace));
  data.set("pg_waldump", word(context_.layout.postgresql_bin + "/pg_waldump"));
  return ports::replace_files(
      {{conf, text}, {data_ + "/" + kWalCheckScript, render::fill("judge_wal", data)}});
}

model::Result<void> PrivateServer::order(std::vector<std::string> words,
                                         const ports::Deadline& deadline) const {
  ports::Command command{.argv = {context_.layout.postgresql_bin + "/pg_ctl", "--pgdata=" + home_,
                                  "--log=" + home_ + kLog, "--wait"}};
  command.argv.emplace_back("--timeout=31536000");
  command.argv.append_range(words);
  const ports::Target here{.node = context_.self.name};
  const auto look = [&] { return ports::local::work_marks_of(postmaster()); };
  const auto work =
      words.back() == "stop" ? observe::ServerWork::shutdown : observe::ServerWork::recovery;
  return model::without_value(ports::run_checked(
      context_.shell, here, command, deadline.watching(observe::server_works(work, look))));
}

int PrivateServer::postmaster() const {
  return model::leading_number<int>(ports::read_file(data_ + kPidFile).value_or("")).value_or(0);
}

// After a reboot the PID in the file may belong to another process.
bool PrivateServer::runs() const {
  std::error_code failure;
  return std::filesystem::equivalent(fmt::format("/proc/{}/cwd", postmaster()), data_, failure);
}

bool PrivateServer::is_in_place() const {
  return data_ == context_.cluster.postgresql.data_directory;
}

Context PrivateServer::while_at_work() const {
  Context watched = context_;
  watched.deadline = context_.deadline.watching(ports::local::family_works(postmaster()));
  return watched;
}

std::string PrivateServer::log() const { return ports::read_file(home_ + kLog).value_or(""); }

// If the target is past the end of the WAL, the server starts, replays everything and exits.
model::Error PrivateServer::exit_reason() const {
  const std::string text = log();
  const std::string judged = behind(kWalCheckMark, text);
  if (judged == kNewTablespace)
    return {.kind = model::ErrorKind::refused,
            .what = judged,
            .node = context_.self.name,
            .hint = "name a moment before the tablespace was created, or after the next backup"};
  if (!judged.empty())
    return {.what = judged + ": " + ports::local::explain_failure(text).what,
            .node = context_.self.name};
  std::string fatal;
  for (const auto line : std::views::split(text, '\n'))
    if (auto said = observe::fatal_in(std::string_view(line)); !said.empty()) fatal = said;
  const std::string last = last_commit_in(text);
  return {.what = "the server with the restored data exited: " +
                  (fatal.empty() ? "its log does not say why" : fatal),
          .node = context_.self.name,
          .hint = last.empty() ? "" : "the last transaction in the backups is from " + last};
}

model::Result<void> PrivateServer::start_and_replay(const decide::RestoreSource& source) {
  // An earlier run's log lines would be mistaken for this run's.
  if (auto done = ports::remove_tree(home_ + kLog); !done) return done;
  // An error in the configuration stops pg_ctl before there is a log.
  if (auto done = order({"start"}, context_.deadline); !done)
    return log().empty() ? done : std::unexpected(exit_reason());
  bool is_there = false;
  WorkReport report(context_, Work::restore, "replaying the WAL after the backup");
  const auto begin = source.backup.begin.bytes / source.segment_bytes * source.segment_bytes;
  const auto settled = [&] {
    const auto name = ports::local::work_marks_of(postmaster()).replayed_file;
    if (const auto file = model::parse_wal_name(name, source.segment_bytes))
      report.tell(std::max(file->number * source.segment_bytes, begin) - begin,
                  std::max(source.reach.end.bytes, begin) - begin);
    const auto rows = ports::query(context_.sql, login(), {.text = "SELECT pg_is_in_recovery()"},
                                   context_.deadline.within(kPrivateQueryTimeout));
    is_there = rows && rows->rows.front().front() == "f";
    return is_there || (!rows && !runs());
  };
  (void)ports::wait_until(settled, context_.deadline, kPrivateServerPoll);
  if (is_there) return {};
  return std::unexpected(exit_reason());
}

model::Result<void> PrivateServer::forget_target() const {
  const std::string conf = data_ + "/postgresql.auto.conf";
  const auto text = ports::read_file(conf);
  if (!text) return std::unexpected(text.error());
  const auto names_target = [](const std::string& name) {
    return name.starts_with("recovery_target") && name != "recovery_target_timeline";
  };
  return ports::write_file(conf, clone::without_parameters(*text, names_target));
}

// New WAL may reach the backups between the two starts, with commits past the target.
model::Result<void> PrivateServer::replay_to_the_end(const decide::RestoreSource& source) {
  const std::string before = last_commit_in(log());
  if (auto done = forget_target(); !done) return done;
  if (auto done = start_and_replay(source); !done) return done;
  const std::string after = last_commit_in(log());
  if (after.empty() || after == before) return {};
  return std::unexpected(
      model::Error{.what = "later commits reached the backups during the restore",
                   .node = context_.self.name,
                   .hint = "run it again"});
}

model::Result<std::string> PrivateServer::replay(const decide::RestoreSource& source,
                                                 bool has_all) {
  if (auto done = ports::make_directories(home_); !done) return std::unexpected(done.error());
  if (auto done = write_configuration(); !done) return std::unexpected(done.error());
  if (auto done = remove_fetched_wal(data_); !done) return std::unexpected(done.error());
  if (auto done = write_judge(); !done) return std::unexpected(done.error());
  auto done = start_and_replay(source);
  if (!done && log().contains("recovery ended before configured recovery target") && has_all)
    done = replay_to_the_end(source);
  if (done) done = ports::remove_tree(data_ + "/" + kWalCheckScript);
  if (done) done = ports::remove_tree(data_ + kUnfinishedWal);
  // Replay needed the network. From here on a trigger or an index could call a function that uses
  // it.
  if (done) done = stop(ports::StopMode::orderly, context_.deadline);
  if (done) done = start();
  if (const auto gone = remove_fetched_wal(data_); !gone)
    context_.log.warn("{}", to_string(gone.error()));
  if (!done) return std::unexpected(done.error());
  return last_commit_in(log());
}

model::Result<void> PrivateServer::start() {
  return ports::local::without_network([&]() -> model::Result<void> {
    if (order({"start"}, context_.deadline)) return {};
    return std::unexpected(exit_reason());
  });
}

ports::SqlTarget PrivateServer::login() const {
  auto server = local_superuser(context_);
  server.host = home_;
  server.spare_host.clear();
  return server;
}

// Has its own deadline, because the caller's may have expired.
model::Result<void> PrivateServer::clear() {
  ports::SystemClock clock;
  auto done = stop(ports::StopMode::immediate, ports::Deadline(clock, kClearTimeout));
  if (done) done = ports::remove_tree(data_ + kPidFile);
  return done ? ports::remove_tree(home_) : done;
}

model::Result<void> PrivateServer::stop(ports::StopMode mode, const ports::Deadline& deadline) {
  if (!runs()) return {};
  const bool in_order = mode == ports::StopMode::orderly;
  return order({in_order ? "--mode=fast" : "--mode=immediate", "stop"}, deadline);
}

}  // namespace pgmahout::act
