#include "controller/act/bootstrap/playbook.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <condition_variable>
#include <cstdlib>
#include <cstring>
#include <mutex>
#include <numeric>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "controller/inventory/configuration.hpp"
#include "controller/observe/playbook_event.hpp"
#include "model/json.hpp"
#include "observe/sha256.hpp"
#include "ports/files.hpp"
#include "ports/process.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLogBefore = "run-";
constexpr std::string_view kLogBehind = ".log";
constexpr std::size_t kLogsKept = 10;

// The number in a log's name; empty for other files.
std::optional<int> log_number(const fs::path& file) {
  const std::string name = file.filename().string();
  if (!name.starts_with(kLogBefore) || !name.ends_with(kLogBehind)) return std::nullopt;
  const char* begin = name.data() + kLogBefore.size();
  const char* end = name.data() + name.size() - kLogBehind.size();
  int number = 0;
  const auto [stop, failure] = std::from_chars(begin, end, number);
  if (failure != std::errc{} || stop != end || number < 0) return std::nullopt;
  return number;
}

std::vector<int> logs_in(const fs::path& folder) {
  std::vector<int> numbers;
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(folder, failure))
    if (const auto number = log_number(entry.path())) numbers.push_back(*number);
  std::ranges::sort(numbers);
  return numbers;
}

fs::path log_path(const fs::path& folder, int number) {
  return folder / fmt::format("{}{:04}{}", kLogBefore, number, kLogBehind);
}

namespace fs = std::filesystem;

constexpr const char* kCollection = "ansible/collections/ansible_collections/pgmahout/cluster";
// Longer than the current task may take to finish after a stop request.
constexpr ports::Duration kPlaybookExitGrace{60000};

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string() : std::string(value);
}

fs::path times_file(const PlaybookTask& task) { return task.state / "times.json"; }

PlayTimes read_times(const PlaybookTask& task) {
  PlayTimes times;
  const auto text = ports::read_file(times_file(task));
  const auto json = text ? model::parse_json(*text) : nlohmann::json();
  if (!json.is_object()) return times;
  for (const auto& [play, took] : json.items())
    if (const auto ms = model::exactly<std::int64_t>(took); ms && *ms >= 0) times[play] = *ms;
  return times;
}

// The timings only feed an estimate, so a failed write is ignored.
void keep_times(const PlaybookTask& task, const PlayTimes& times) {
  [[maybe_unused]] const auto kept =
      ports::write_file(times_file(task), model::to_line(nlohmann::json(times)));
}

// Quoted twice: Ansible splits the variable like a shell, and ssh needs double quotes around a file
// name with spaces.
std::string trust_option(const std::string& known_hosts_file) {
  const std::vector<std::string> words{"-o", "UserKnownHostsFile=\"" + known_hosts_file + "\""};
  return ports::quote(words);
}

// Progress comes from our own callback plugin instead of the default output. So a task name, a
// multi-line message or another Ansible version cannot be mistaken for an event, and the log gets
// the default output intact.
std::map<std::string, std::string> environment_for(const PlaybookTask& task) {
  const fs::path root = task.playbook.parent_path();
  std::map<std::string, std::string> set{
      // Not left to ansible.cfg, because the user may have their own.
      {"ANSIBLE_ROLES_PATH", (root / "roles").string()},
      {"ANSIBLE_CALLBACK_PLUGINS", (root / "callback_plugins").string()},
      {"ANSIBLE_CALLBACKS_ENABLED", "pgmahout_progress"},
      {"ANSIBLE_STDOUT_CALLBACK", "default"},
      {"ANSIBLE_NOCOLOR", "1"},
      {"LC_ALL", "C.UTF-8"},  // Ansible refuses to run in any other encoding
      {"ANSIBLE_FORCE_COLOR", "0"},
      {"PYTHONUNBUFFERED", "1"}};
  if (variable("ANSIBLE_CONFIG").empty() && fs::exists(root / "ansible.cfg"))
    set["ANSIBLE_CONFIG"] = (root / "ansible.cfg").string();
  // Tasks on this machine run in the playbook's directory.
  if (task.vault_password_file)
    set["ANSIBLE_VAULT_PASSWORD_FILE"] = fs::absolute(*task.vault_password_file).string();
  // Our option goes after the user's, because ssh uses the first value. ansible_ssh_common_args in
  // the inventory overrides the first variable only, so set all four.
  for (const auto& [name, key] : {std::pair("ANSIBLE_SSH_COMMON_ARGS", "ssh_common_args"),
                                  std::pair("ANSIBLE_SSH_EXTRA_ARGS", "ssh_extra_args"),
                                  std::pair("ANSIBLE_SFTP_EXTRA_ARGS", "sftp_extra_args"),
                                  std::pair("ANSIBLE_SCP_EXTRA_ARGS", "scp_extra_args")}) {
    const std::string theirs = inventory::configured(name, key, "[ssh_connection]");
    set[name] = theirs + (theirs.empty() ? "" : " ") + trust_option(task.known_hosts_file);
  }
  return set;
}

ports::Command ansible_playbook(const PlaybookTask& task) {
  const fs::path playbook =
      task.instead.empty() ? task.playbook : task.playbook.parent_path() / task.instead;
  ports::Command command{
      .argv = {"ansible-playbook", "-i", task.inventory.string(), playbook.string()},
      .environment = environment_for(task),
      .output_limit = 0,
      .to_end = kPlaybookExitGrace,
      .is_long = true};
  if (task.check) command.argv.insert(command.argv.end(), {"--check", "--diff"});
  if (task.may_restart_adopted)
    command.argv.insert(command.argv.end(), {"-e", "pgmahout_adopt_restart=true"});
  command.argv.append_range(task.words);
  return command;
}

/// Tracks one run: its log, its progress and each play's duration. Reports progress at each event,
/// and once a second because a task may take minutes.
class PlaybookTracker {
 public:
  PlaybookTracker(RunLog& log, PlayTimes before, const ports::Clock& clock,
                  const OnPlaybookProgress& on_progress)
      : log_(log),
        before_(std::move(before)),
        clock_(clock),
        on_progress_(on_progress),
        begun_(clock.now()),
        play_begun_(begun_),
        ticking_([this](const std::stop_token& stop) { tick(stop); }) {}

  void read_line(std::string_view line) {
    const std::lock_guard lock(mutex_);
    if (!observe::is_playbook_event(line)) return log_.add(line);
    const std::size_t plays = progress_.begun;
    const std::string play = progress_.play;
    observe::read_playbook_event(line, progress_);
    if (progress_.begun != plays) end_play(play);
    report_progress();
  }
  /// Stops the progress reports.
  void finish() {
    ticking_.request_stop();
    ticking_.join();
  }
  [[nodiscard]] std::int64_t took_ms() const { return since(begun_); }
  [[nodiscard]] const model::PlaybookProgress& progress() const { return progress_; }
  [[nodiscard]] const PlayTimes& times() {
    end_play(progress_.play);
    return took_;
  }

 private:
  void tick(const std::stop_token& stop) {
    constexpr std::chrono::seconds kTickInterval{1};
    std::unique_lock lock(mutex_);
    while (!ending_.wait_for(lock, stop, kTickInterval, [&] { return stop.stop_requested(); }))
      report_progress();
  }
  void report_progress() const {
    on_progress_(progress_, since(begun_), time_left(progress_, before_, since(play_begun_)));
  }
  [[nodiscard]] std::int64_t since(ports::TimePoint moment) const {
    return clock_.since(moment).count();
  }
  void end_play(const std::string& play) {
    if (!play.empty()) took_[play] = since(play_begun_);
    play_begun_ = clock_.now();
  }

  RunLog& log_;
  PlayTimes before_;
  const ports::Clock& clock_;
  const OnPlaybookProgress& on_progress_;
  ports::TimePoint begun_;
  ports::TimePoint play_begun_;
  PlayTimes took_;
  model::PlaybookProgress progress_;
  std::mutex mutex_;  // guards all mutable state
  std::condition_variable_any ending_;
  std::jthread ticking_;  // declared last, because it uses the other members
};

// Users may have their own site.yml and roles, which must not be run instead of ours.
bool is_ours(const fs::path& playbook) {
  std::error_code failure;
  return fs::is_regular_file(playbook, failure) &&
         fs::is_directory(playbook.parent_path() / "roles/cluster_facts", failure);
}

// This program's own playbook: in its checkout, or next to bin, where "cmake --install" and the
// packages put it.
std::vector<fs::path> own_playbooks() {
  std::error_code failure;
  const fs::path folder = fs::read_symlink("/proc/self/exe", failure).parent_path();
  return {folder.parent_path().parent_path().parent_path() / "site.yml",
          folder.parent_path() / "share" / kCollection / "site.yml"};
}

}  // namespace

model::Result<RunLog> RunLog::make(const fs::path& folder) {
  if (const auto made = ports::make_directories(folder); !made)
    return std::unexpected(made.error());
  auto numbers = logs_in(folder);
  const fs::path path = log_path(folder, numbers.empty() ? 1 : numbers.back() + 1);
  ports::FileDescriptor file(
      open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!file.is_open())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::failed,
                     .what = "cannot create the log " + path.string() + ": " + std::strerror(errno),
                     .hint = "set XDG_STATE_HOME to use another directory"});
  std::error_code ignored;
  for (std::size_t index = 0; index + kLogsKept <= numbers.size(); ++index)
    fs::remove(log_path(folder, numbers[index]), ignored);
  return RunLog(path, std::move(file));
}

void RunLog::add(std::string_view line) {
  const std::string text = std::string(line) + "\n";
  std::string_view rest = text;
  while (!rest.empty()) {
    const ssize_t written = write(file_.get(), rest.data(), rest.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return;
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
}

model::Result<fs::path> find_playbook(const fs::path& given, const fs::path& inventory) {
  std::error_code failure;
  if (!given.empty()) {
    if (fs::is_regular_file(given, failure)) return fs::absolute(given);
    return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                        .what = "there is no playbook " + given.string()});
  }
  std::vector<fs::path> candidates;
  for (fs::path folder = fs::weakly_canonical(inventory, failure); folder.has_relative_path();
       folder = folder.parent_path())
    candidates.push_back(folder / "site.yml");
  candidates.push_back(fs::current_path(failure) / "site.yml");
  for (const fs::path& each : own_playbooks()) candidates.push_back(each);
  const auto found = std::ranges::find_if(candidates, is_ours);
  if (found != candidates.end()) return *found;
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::usage,
      .what = "pgmahout's site.yml with its roles was not found: not beside the inventory or above "
              "it, not in the working directory, not at " +
              candidates.back().string(),
      .hint = "install pgmahout's package, run it in pgmahout's own directory, or name the "
              "playbook with --playbook"});
}

fs::path state_folder(const fs::path& inventory) {
  constexpr std::size_t kHashDigits = 12;
  const std::string named = variable("XDG_STATE_HOME");
  const fs::path root = named.empty() ? inventory::expand_home("~/.local/state") : fs::path(named);
  std::error_code failure;
  fs::path real = fs::weakly_canonical(fs::absolute(inventory, failure), failure);
  if (!real.has_filename()) real = real.parent_path();
  return root / "pgmahout" /
         (real.filename().string() + "-" + observe::sha256(real.string()).substr(0, kHashDigits));
}

std::optional<std::int64_t> time_left(const model::PlaybookProgress& progress,
                                      const PlayTimes& before, std::int64_t play_took_ms) {
  if (progress.begun == 0 || progress.begun > progress.plays.size()) return std::nullopt;
  const auto took_before = [&](const std::string& play) {
    const auto found = before.find(play);
    return found == before.end() ? std::int64_t{-1} : found->second;
  };
  std::int64_t left = 0;
  for (std::size_t index = progress.begun; index < progress.plays.size(); ++index) {
    const auto each = took_before(progress.plays[index]);
    if (each < 0) return std::nullopt;
    left += each;
  }
  const auto now = took_before(progress.plays[progress.begun - 1]);
  if (now < 0) return std::nullopt;
  return left + std::max<std::int64_t>(0, now - play_took_ms);
}

model::Result<model::PlaybookRun> run_playbook(ports::Shell& shell, const PlaybookTask& task,
                                               const ports::Deadline& deadline,
                                               const OnPlaybookProgress& on_progress) {
  // Two concurrent runs would undo each other's work.
  if (const auto made = ports::make_directories(task.state); !made)
    return std::unexpected(made.error());
  const auto alone =
      ports::lock_file((task.state / "lock").string(), "bootstrap or update of this inventory");
  if (!alone) return std::unexpected(alone.error());
  auto log = RunLog::make(task.state);
  if (!log) return std::unexpected(log.error());
  PlaybookTracker follower(*log, read_times(task), deadline.clock(), on_progress);
  auto command = ansible_playbook(task);
  command.on_output_line =
      command.on_error_line = [&](std::string_view line) { follower.read_line(line); };
  const auto done = shell.run({}, command, deadline);
  follower.finish();
  if (!done && done.error().kind == model::ErrorKind::failed) return std::unexpected(done.error());
  const bool succeeded = done && done->exit_status == 0;
  if (succeeded && !task.check) keep_times(task, follower.times());
  const auto& progress = follower.progress();
  return model::PlaybookRun{.exit_status = done ? done->exit_status : -1,
                            .interrupted = deadline.stopped(),
                            .log = log->path().string(),
                            .took_ms = follower.took_ms(),
                            .recap = progress.recap,
                            .changed = progress.changed,
                            .failures = progress.failures};
}

}  // namespace pgmahout::act
