#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/bootstrap.hpp"
#include "model/error.hpp"
#include "ports/file_descriptor.hpp"
#include "ports/shell.hpp"

namespace pgmahout::act {

/// The numbered log of one run, readable by its owner only. The newest ten are kept.
class RunLog {
 public:
  /// Creates the next log in that directory, and the directory if needed.
  [[nodiscard]] static model::Result<RunLog> make(const std::filesystem::path& folder);

  /// Appends a line. Ignores write errors (a full disk), because the run matters more than its log.
  void add(std::string_view line);
  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  RunLog(std::filesystem::path path, ports::FileDescriptor file)
      : path_(std::move(path)), file_(std::move(file)) {}

  std::filesystem::path path_;
  ports::FileDescriptor file_;
};

/// Which playbook runs, and how.
struct PlaybookTask {
  std::filesystem::path playbook;  ///< site.yml
  std::string instead;             ///< another of our playbooks, relative to site.yml; or empty
  std::filesystem::path inventory;
  std::filesystem::path state;  ///< directory for logs and timings; created if needed
  std::optional<std::filesystem::path> vault_password_file;
  std::string known_hosts_file;
  bool check = false;                ///< --check --diff: changes nothing
  bool may_restart_adopted = false;  ///< allows a restart of the adopted server
  std::vector<std::string> words;    ///< extra options for ansible-playbook
};

/// Milliseconds that each play took in the last complete run, by play name.
using PlayTimes = std::map<std::string, std::int64_t>;

/// Progress callback. `left_ms` is an estimate, and empty if there is no earlier run.
using OnPlaybookProgress = std::function<void(const model::PlaybookProgress&, std::int64_t took_ms,
                                              std::optional<std::int64_t> left_ms)>;

/// The playbook given on the command line. Otherwise pgmahout's site.yml, searched next to and
/// above the inventory, in the working directory, then relative to this program. Errors: usage.
[[nodiscard]] model::Result<std::filesystem::path> find_playbook(
    const std::filesystem::path& given, const std::filesystem::path& inventory);

/// The state directory for an inventory, under $XDG_STATE_HOME or ~/.local/state.
[[nodiscard]] std::filesystem::path state_folder(const std::filesystem::path& inventory);

/// Runs the playbook. Its output goes to a new log (mode 0600; the last ten are kept). On a stop
/// request, forwards SIGINT and waits for Ansible to exit. Errors: another run is active for that
/// inventory (refused), Ansible cannot be started, or the log cannot be created.
[[nodiscard]] model::Result<model::PlaybookRun> run_playbook(ports::Shell& shell,
                                                             const PlaybookTask& task,
                                                             const ports::Deadline& deadline,
                                                             const OnPlaybookProgress& on_progress);

/// Estimates the remaining milliseconds from earlier timings. Empty if a play has no timing.
[[nodiscard]] std::optional<std::int64_t> time_left(const model::PlaybookProgress& progress,
                                                    const PlayTimes& before,
                                                    std::int64_t play_took_ms);

}  // namespace pgmahout::act
