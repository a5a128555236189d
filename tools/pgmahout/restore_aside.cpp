#include <filesystem>
#include <fstream>

#include "agent/controller.hpp"
#include "commands.hpp"
#include "decide/backup/place.hpp"
#include "ports/agent/bytes.hpp"
#include "ports/signal_stop.hpp"
#include "restore.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kToLookAround{15000};
constexpr std::chrono::hours kToRestore{24};

void tell_aside(const std::string& node, const nlohmann::json& answer) {
  const auto directory = model::field<std::string>(answer, "directory", "");
  const auto last = model::field<std::string>(answer, "last_commit", "");
  std::cout << "on " << node << " a server is running with the restored data"
            << (last.empty() ? "" : " up to the commit of " + last) << "\n"
            << "connect there:     sudo -u postgres psql -h " << directory << "\n"
            << "stop it:           sudo -u postgres "
            << model::field<std::string>(answer, "pg_ctl", "pg_ctl") << " -D " << directory
            << " stop\n"
            << "and remove it:     sudo rm -r " << directory << "\n";
}

model::Error cannot_write(const std::string& name) {
  return {.kind = model::ErrorKind::failed, .what = "cannot write " + name};
}

/// Restores on one node without changing the cluster. If there is no primary, it uses only the WAL
/// that the backups already have.
class BesideCluster {
 public:
  BesideCluster(const RestoreOptions& options, Access& access)
      : options_(options), access_(access) {
    const auto pair = decide::choose_for_backup(
        agent::observe_all(access.reach(), access.cluster(), within(kToLookAround)));
    if (pair) primary_ = pair->primary;
    node_ = options.node;
    if (node_.empty()) node_ = pair ? pair->maker : access.cluster().nodes.back().name;
  }

  [[nodiscard]] const std::string& node() const { return node_; }

  [[nodiscard]] model::Result<nlohmann::json> order(
      nlohmann::json request, const std::function<void(const std::string&)>& on_line = {}) {
    const auto& node = *access_.cluster().find(node_);
    auto target = target_of(options_, access_, node, options_.lost, stop_.token());
    if (!target) return target;
    request.update(*target);
    request["primary"] = primary_;
    request["lost"] = options_.lost;
    RestoreSteps steps(node_, false);
    return agent::call(access_.reach(), node, request, within(kToRestore),
                       [&](const nlohmann::json& progress) {
                         if (on_line && progress.contains("line"))
                           return on_line(model::field<std::string>(progress, "line", ""));
                         steps.tell(progress);
                       });
  }

 private:
  [[nodiscard]] ports::Deadline within(ports::Duration time) {
    return {access_.clock(), time, stop_.token()};
  }

  const RestoreOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  std::string node_;
  std::string primary_;
};

}  // namespace

model::ExitCode restore_aside(const RestoreOptions& options, Access& access) {
  BesideCluster beside(options, access);
  const auto answer =
      beside.order({{"operation", "restore-aside"}, {"directory", options.directory}});
  if (!answer) return refuse({answer.error()});
  tell_aside(beside.node(), *answer);
  return model::ExitCode::ok;
}

model::ExitCode restore_dump(const RestoreOptions& options, Access& access) {
  const bool to_file = options.out != "-";
  const std::string unfinished = options.out + ".part";
  std::ofstream file;
  // Only the owner may read the dump.
  const auto own = std::filesystem::perms::owner_read | std::filesystem::perms::owner_write;
  std::error_code failure;
  if (to_file) file.open(unfinished, std::ios::binary | std::ios::trunc);
  if (to_file) std::filesystem::permissions(unfinished, own, failure);
  std::ostream& out = to_file ? file : std::cout;
  BesideCluster beside(options, access);
  std::string tables;
  for (const auto& table : options.tables) tables += table + "\n";
  if (!out) return refuse({cannot_write(options.out)});
  const auto answer = beside.order(
      {{"operation", "restore-dump"}, {"database", options.database}, {"tables", tables}},
      [&](const std::string& line) { out << agent::text_to_bytes(line) << "\n"; });
  out.flush();
  const bool written = !out.fail();
  if (to_file && answer && written) std::filesystem::rename(unfinished, options.out, failure);
  if (to_file && (!answer || !written)) std::filesystem::remove(unfinished, failure);
  if (!answer) return refuse({answer.error()});
  if (!written || failure) return refuse({cannot_write(options.out)});
  const auto last = model::field<std::string>(*answer, "last_commit", "");
  std::cerr << "dumped" << (last.empty() ? "" : ", up to the commit of " + last) << "\n";
  return model::ExitCode::ok;
}

}  // namespace pgmahout::cli
