#include "node/ports/local/systemd_server.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <ranges>
#include <set>
#include <vector>

#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "node/ports/local/proc_files.hpp"
#include "node/ports/local/wal_end.hpp"
#include "ports/files.hpp"
#include "ports/process.hpp"

namespace pgmahout::ports::local {

namespace fs = std::filesystem;

bool works_in(int process, const std::string& data_directory) {
  std::error_code failure;
  return fs::equivalent("/proc/" + std::to_string(process) + "/cwd", data_directory, failure) &&
         !failure;
}

std::optional<int> find_postmaster(const std::string& data_directory) {
  std::ifstream file(fs::path(data_directory) / "postmaster.pid");
  int pid = 0;
  if (!(file >> pid) || pid <= 0 || !works_in(pid, data_directory)) return std::nullopt;
  return pid;
}

// Called many times a second, so the cached pid is checked first.
std::optional<int> SystemdServer::postmaster() {
  if (const int known = known_postmaster_; known > 0 && works_in(known, place_.data_directory))
    return known;
  const auto found = find_postmaster(place_.data_directory);
  known_postmaster_ = found.value_or(0);
  return found;
}

bool SystemdServer::ends_within(const Deadline& deadline) {
  constexpr Duration kProcessPoll{50};
  const auto pid = postmaster();
  if (!pid) return true;
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): the C library of EL 9 has no wrapper
  const FileDescriptor process(static_cast<int>(syscall(SYS_pidfd_open, *pid, 0)));
  pollfd entry{.fd = process.get(), .events = POLLIN, .revents = 0};
  // A watched deadline looks for progress only while it is asked.
  const auto first = std::min(deadline.remaining(), Duration{1000});
  if (process.is_open() && poll(&entry, 1, static_cast<int>(in_real_time(first).count())) > 0)
    return true;
  return wait_until([&] { return !postmaster(); }, deadline, kProcessPoll);
}

bool SystemdServer::is_held() {
  const auto pid = postmaster();
  return pid && std::string_view("TtD").contains(process_state(*pid));
}

// In single-user mode postmaster.pid has the negative id. The first children are the oldest.
std::optional<ServerProcess> SystemdServer::replayer() {
  constexpr std::size_t kBackgroundProcesses = 12;
  const auto pid = postmaster();
  if (!pid) {
    const int single = -model::leading_number<int>(data_file("postmaster.pid")).value_or(0);
    if (single <= 0 || !works_in(single, place_.data_directory)) return std::nullopt;
    return describe_process(single);
  }
  for (const int child : children_of(*pid) | std::views::take(kBackgroundProcesses))
    if (const auto title = process_title(child);
        title.contains(": startup ") || title.ends_with(": startup"))
      return describe_process(child);
  return std::nullopt;
}

WorkMarks SystemdServer::work_marks() {
  const auto pid = postmaster();
  return pid ? work_marks_of(*pid) : WorkMarks{};
}

// Such a backend is not in pg_stat_activity yet. Only its title names its role.
std::vector<ServerProcess> SystemdServer::waiting_logins() {
  constexpr std::size_t kNewest = 32;
  std::vector<ServerProcess> found;
  const auto pid = postmaster();
  const auto children = pid ? children_of(*pid) : std::vector<int>{};
  for (const int child : children | std::views::reverse | std::views::take(kNewest))
    if (auto title = process_title(child);
        title.ends_with(" startup waiting") && !title.ends_with(": startup waiting"))
      found.push_back({.pid = child, .title = std::move(title)});
  return found;
}

void SystemdServer::end_backend(int pid) {
  if (works_in(pid, place_.data_directory)) kill(pid, SIGTERM);
}

std::int64_t SystemdServer::wal_activity() {
  std::error_code failure;
  const auto file = fs::path(place_.data_directory) / "pg_wal" / newest_wal_file();
  return fs::last_write_time(file, failure).time_since_epoch().count();
}

model::Result<model::ControlData> SystemdServer::control_data(const Deadline& deadline) {
  const Target here{.node = place_.node};
  const Command command{.argv = {place_.binaries + "/pg_controldata", "-D", place_.data_directory},
                        .environment = {{"LC_ALL", "C"}}};
  const auto done = run_checked(shell_, here, command, deadline);
  if (!done) return std::unexpected(done.error());
  return model::parse_control_data(done->output);
}

// sudoers allows exactly this command line.
model::Result<void> SystemdServer::systemctl(const std::string& verb, const Deadline& deadline) {
  const Target here{.node = place_.node};
  const Command command{.argv = {"sudo", "-n", place_.systemctl, verb, place_.unit}};
  auto done = run_checked(shell_, here, command, deadline);
  if (done) return {};
  done.error().hint = "see: journalctl -u " + place_.unit;
  return std::unexpected(done.error());
}

model::ServiceState parse_active_state(std::string_view printed) {
  while (printed.ends_with('\n')) printed.remove_suffix(1);
  if (printed == "active" || printed == "reloading") return model::ServiceState::running;
  if (printed == "failed") return model::ServiceState::failed;
  if (printed == "inactive") return model::ServiceState::stopped;
  return model::ServiceState::changing;
}

// "show" needs no privilege.
model::Result<std::string> SystemdServer::show(const std::string& properties,
                                               const Deadline& deadline) {
  const Target here{.node = place_.node};
  const Command command{
      .argv = {place_.systemctl, "show", "--property=" + properties, place_.unit}};
  const auto done = run_checked(shell_, here, command, deadline);
  if (!done) return std::unexpected(done.error());
  return done->output;
}

std::string shown_value(const std::string& shown, const std::string& property) {
  const auto found = ("\n" + shown).find("\n" + property + "=");
  if (found == std::string::npos) return "";
  const auto begin = found + property.size() + 1;
  return shown.substr(begin, shown.find('\n', begin) - begin);
}

// After a crash systemd runs the unit's stop command before it marks the service as failed.
// Debian's Perl script takes up to a second for that on a small machine. Unlike a requested stop,
// this one has no job.
model::Result<model::ServiceState> SystemdServer::service_state(const Deadline& deadline) {
  const auto shown = show("ActiveState,Job", deadline);
  if (!shown) return std::unexpected(shown.error());
  const auto state = shown_value(*shown, "ActiveState");
  if (state == "deactivating" && shown_value(*shown, "Job").empty())
    return model::ServiceState::failed;
  return parse_active_state(state);
}

std::optional<Duration> SystemdServer::last_start(const Deadline& deadline) {
  const auto shown = show("InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic", deadline);
  if (!shown) return std::nullopt;
  const auto microseconds = [&](const std::string& property) {
    return model::leading_number<std::int64_t>(shown_value(*shown, property)).value_or(0);
  };
  const auto begun = microseconds("InactiveExitTimestampMonotonic");
  const auto ended = microseconds("ActiveEnterTimestampMonotonic");
  if (begun == 0 || ended < begun) return std::nullopt;
  return Duration{(ended - begun) / 1000};
}

model::Result<void> SystemdServer::start(const Deadline& deadline) {
  return systemctl("start", deadline);
}

bool SystemdServer::gone_within(const Deadline& deadline) {
  return wait_until([&] { return !postmaster(); }, deadline, Duration{10});
}

// The signal that pg_ctl sends for a fast stop.
void SystemdServer::ask_to_stop() {
  if (const auto pid = postmaster()) kill(*pid, SIGINT);
}

// systemd cannot stop a server that was started outside it, so signal the postmaster too. Do that
// second: a unit whose server is signalled directly would count as failed, not as stopped.
model::Result<void> SystemdServer::stop_orderly(const Deadline& deadline) {
  if (auto done = systemctl("stop", deadline); !done) return done;
  ask_to_stop();
  if (gone_within(deadline)) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::failed,
      .what = fmt::format("the postmaster in {} does not stop", place_.data_directory),
      .node = place_.node,
      .hint = "its log says what it waits for; last resort: pg_ctl stop -m immediate"});
}

// SIGQUIT makes the postmaster stop its children and exit at once. If it still runs after half of
// the time, it is killed. So are its children: hung ones would keep Patroni waiting for an
// answer.
model::Result<void> SystemdServer::stop_at_once(StopMode mode, const Deadline& deadline) {
  if (const auto pid = postmaster()) {
    if (mode != StopMode::kill) kill(*pid, SIGQUIT);
    if (mode == StopMode::kill || !gone_within(deadline.within(deadline.remaining() / 2))) {
      const auto children = children_of(*pid);
      kill(*pid, SIGKILL);
      for (const int child : children) kill(child, SIGKILL);
    }
  }
  if (gone_within(deadline)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer,
                   .what = "the postmaster does not exit, even after SIGKILL",
                   .node = place_.node,
                   .hint = "it is probably waiting for a disk: power the machine off"});
}

model::Result<void> SystemdServer::stop(StopMode mode, const Deadline& deadline) {
  if (mode == StopMode::orderly) return stop_orderly(deadline);
  return stop_at_once(mode, deadline);
}

model::Result<void> SystemdServer::keep_down(const Deadline& deadline) {
  return place_.supervised ? stop_orderly(deadline) : model::Result<void>{};
}

bool SystemdServer::has_standby_signal() {
  std::error_code failure;
  return fs::exists(fs::path(place_.data_directory) / "standby.signal", failure);
}

// The watch is added each time, because a copy may have replaced the data directory.
void SystemdServer::rest_until_promoted(const Deadline& deadline) {
  if (!removals_.is_open()) removals_ = FileDescriptor(inotify_init1(IN_CLOEXEC | IN_NONBLOCK));
  const auto file = fs::path(place_.data_directory) / "standby.signal";
  if (inotify_add_watch(removals_.get(), file.c_str(), IN_DELETE_SELF) < 0)
    return LocalServer::rest_until_promoted(deadline);
  pollfd entry{.fd = removals_.get(), .events = POLLIN, .revents = 0};
  if (poll(&entry, 1, static_cast<int>(in_real_time(deadline.remaining()).count())) <= 0) return;
  std::array<char, 1024> events{};
  while (::read(removals_.get(), events.data(), events.size()) > 0) continue;
}

// The server renames backup_label as soon as it has read it (xlogrecovery.c).
bool SystemdServer::is_fresh_copy() {
  std::error_code failure;
  return fs::exists(fs::path(place_.data_directory) / "backup_label", failure);
}

std::optional<std::uint64_t> SystemdServer::free_bytes() {
  const fs::path data = place_.data_directory;
  std::error_code failure;
  const auto of_files = fs::space(data, failure);
  if (failure) return std::nullopt;
  const auto of_wal = fs::space(data / "pg_wal", failure);
  if (failure) return std::nullopt;
  return std::min(of_files.available, of_wal.available);
}

std::vector<std::string> SystemdServer::lacking_files() {
  std::vector<std::string> found;
  const auto look_for = [&](const char* name, int rights) {
    const auto path = fs::path(place_.data_directory) / name;
    if (access(path.c_str(), rights) != 0 && (errno == ENOENT || errno == EACCES))
      found.emplace_back(name);
  };
  for (const char* file : {"PG_VERSION", "global/pg_control", "global/pg_filenode.map"})
    look_for(file, R_OK);
  for (const char* folder :
       {"base", "pg_commit_ts", "pg_logical/mappings", "pg_logical/snapshots",
        "pg_multixact/members", "pg_multixact/offsets", "pg_notify", "pg_replslot", "pg_subtrans",
        "pg_tblspc", "pg_twophase", "pg_wal", "pg_xact"})
    look_for(folder, R_OK | X_OK);
  return found;
}

// By modification time: recycled files have the names of future segments but are old.
std::string SystemdServer::newest_wal_file() {
  std::string newest;
  fs::file_time_type written;
  std::error_code failure;
  for (fs::directory_iterator entry(fs::path(place_.data_directory) / "pg_wal", failure), end;
       !failure && entry != end; entry.increment(failure)) {
    const auto name = entry->path().filename().string();
    if (name.size() != model::kWalNameLength) continue;
    std::error_code gone;
    const auto time = entry->last_write_time(gone);
    if (gone || (!newest.empty() && time <= written)) continue;
    newest = name;
    written = time;
  }
  return newest;
}

model::Lsn SystemdServer::wal_end(const model::WalPosition& from, std::uint64_t segment_bytes) {
  return local::wal_end(fs::path(place_.data_directory) / "pg_wal", from, segment_bytes);
}

// Copies and backups leave out files with this prefix. A restore refuses a directory that has
// nothing but such a file.
void SystemdServer::write_to_disks() {
  if (access((place_.data_directory + "/PG_VERSION").c_str(), F_OK) != 0) return;
  std::set<dev_t> written;
  for (const std::string& directory : {place_.data_directory, place_.data_directory + "/pg_wal"}) {
    struct stat status{};
    if (stat(directory.c_str(), &status) != 0 || !written.insert(status.st_dev).second) continue;
    const std::string path = directory + "/pgsql_tmp.pgmahout";
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg)
    const FileDescriptor file(
        open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
    if (file.is_open() && pwrite(file.get(), "\n", 1, 0) == 1) fdatasync(file.get());
  }
}

model::Result<void> SystemdServer::set_standby_signal(bool present) {
  const fs::path file = fs::path(place_.data_directory) / "standby.signal";
  if (present) return write_file(file, "");
  if (auto done = remove_tree(file); !done) return done;
  return sync_directory(file.parent_path());
}

std::string SystemdServer::data_file(const std::string& name) {
  return read_file(fs::path(place_.data_directory) / name).value_or("");
}

model::Result<void> SystemdServer::leave_note(const std::string& name, std::string_view content) {
  return write_file(fs::path(place_.socket) / name, content);
}

model::Result<bool> SystemdServer::replace_note(const std::string& name, std::string_view before,
                                                std::string_view after) {
  const auto lock = lock_file(place_.socket + "/" + name + ".lock", "change");
  if (lock) return LocalServer::replace_note(name, before, after);
  if (lock.error().kind == model::ErrorKind::refused) return false;
  return std::unexpected(lock.error());
}

std::string SystemdServer::note(const std::string& name) {
  return read_file(fs::path(place_.socket) / name).value_or("");
}

}  // namespace pgmahout::ports::local
