#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <span>

#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/report/backups_output.hpp"
#include "controller/report/plain_stream.hpp"
#include "decide/backup/backup_node.hpp"
#include "ports/agent/wire.hpp"
#include "ports/shell.hpp"
#include "ports/signal_stop.hpp"
#include "restore_command.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kNodeChoiceTimeout{15000};
constexpr std::chrono::hours kAsideRestoreTimeout{24};

model::Error cannot_write(const std::string& name) {
  return {.kind = model::ErrorKind::failed, .what = "cannot write " + name};
}

/// Restores on one node without changing the cluster. If there is no primary, it uses only the WAL
/// that the backups already have.
class AsideRestore {
 public:
  AsideRestore(const RestoreOptions& options, Access& access) : options_(options), access_(access) {
    const auto pair =
        decide::choose_for_backup(agent::ask_servers(access.reach(), access.runner(),
                                                     access.cluster(), within(kNodeChoiceTimeout)),
                                  access.cluster().replication);
    if (pair) primary_ = pair->primary;
    node_ = options.node;
    if (node_.empty()) node_ = pair ? pair->maker : access.cluster().last_successor().name;
  }

  [[nodiscard]] const std::string& node() const { return node_; }

  template <typename Request>
  [[nodiscard]] model::Result<nlohmann::json> order(
      Request request, const std::function<void(const std::string&)>& on_line = {}) {
    const auto& node = *access_.cluster().find(node_);
    if (node.witness)
      return std::unexpected(
          wrong_target(node_ + " is the witness, which has no backups", "name another node"));
    const auto present = options_.lost.empty() ? "" : identifier_in(access_.poll(stop_.token()));
    const auto lost = cluster_of(options_, access_, present, stop_.token());
    if (!lost) return std::unexpected(lost.error());
    auto target = target_of(options_, access_, node, *lost, stop_.token());
    if (!target) return std::unexpected(target.error());
    static_cast<agent::PrivateRequest&>(request) = {*target, primary_, *lost};
    RestoreSteps steps(node_, false);
    return agent::call(access_.reach(), node, to_wire(request), within(kAsideRestoreTimeout),
                       [&](const nlohmann::json& progress) {
                         if (on_line && progress.contains("line"))
                           return on_line(model::field<std::string>(progress, "line", ""));
                         steps.print(progress);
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

/// The file that takes a dump, or standard output for "-". It bypasses std::cout, which escapes
/// control characters and would change the table data. The file appears whole or not at all, and
/// only its owner can ever open it.
class DumpOutput {
 public:
  explicit DumpOutput(const std::string& name) : name_(name) {
    if (name == "-") return;
    std::string unfinished = name + ".part.XXXXXX";
    const int descriptor = mkstemp(unfinished.data());
    file_ = descriptor < 0 ? nullptr : fdopen(descriptor, "w");
    if (descriptor >= 0) unfinished_ = unfinished;
  }
  ~DumpOutput() {
    if (file_ != nullptr && file_ != stdout) (void)std::fclose(file_);
    if (!unfinished_.empty()) (void)std::remove(unfinished_.c_str());
  }
  DumpOutput(const DumpOutput&) = delete;
  DumpOutput& operator=(const DumpOutput&) = delete;

  [[nodiscard]] bool is_good() const { return file_ != nullptr && std::ferror(file_) == 0; }

  void write(const std::string& bytes) {
    const auto& text = file_ == stdout && on_terminal_ ? report::plain(bytes) : bytes;
    (void)std::fwrite(text.data(), 1, text.size(), file_);
  }

  [[nodiscard]] bool finish() {
    if (std::fflush(file_) != 0 || !is_good()) return false;
    if (unfinished_.empty()) return true;
    if (fsync(fileno(file_)) != 0 || std::rename(unfinished_.c_str(), name_.c_str()) != 0)
      return false;
    unfinished_.clear();
    return true;
  }

 private:
  std::string name_;
  std::string unfinished_;
  std::FILE* file_ = stdout;
  bool on_terminal_ = isatty(STDOUT_FILENO) == 1;
};

}  // namespace

model::ExitCode restore_aside(const RestoreOptions& options, Access& access) {
  AsideRestore beside(options, access);
  const auto answer = agent::from_wire<agent::AsideAnswer>(
      beside.order(agent::AsideRequest{{}, options.directory}));
  if (!answer) return refuse({answer.error()});
  std::cout << report::aside_text(beside.node(), ports::quote(std::span(&answer->directory, 1)),
                                  answer->last_commit, answer->pg_ctl);
  return model::ExitCode::ok;
}

model::ExitCode restore_dump(const RestoreOptions& options, Access& access) {
  DumpOutput out(options.out);
  if (!out.is_good()) return refuse({cannot_write(options.out)});
  AsideRestore beside(options, access);
  // Beside a table that exists, psql would go on and set its sequence back.
  out.write("\\set ON_ERROR_STOP on\n");
  std::string tables;
  for (const auto& table : options.tables) tables += table + "\n";
  const auto answer = agent::from_wire<agent::RestoredAnswer>(
      beside.order(agent::DumpRequest{{}, options.database, tables},
                   [&](const std::string& line) { out.write(agent::text_to_bytes(line) + "\n"); }));
  if (!answer) return refuse({answer.error()});
  if (!out.finish()) return refuse({cannot_write(options.out)});
  const auto& last = answer->last_commit;
  std::cerr << "dumped" << (last.empty() ? "" : ", up to the commit of " + last) << "\n";
  return model::ExitCode::ok;
}

model::ExitCode restore_table(const RestoreOptions& options, Access& access) {
  AsideRestore beside(options, access);
  const auto answer = agent::from_wire<agent::TableAnswer>(
      beside.order(agent::TableRequest{{}, options.database, options.tables.front(), options.as}));
  if (!answer) return refuse({answer.error()});
  std::cout << answer->made
            << (answer->last_commit.empty() ? "" : "; up to the commit of " + answer->last_commit)
            << "\n";
  return model::ExitCode::ok;
}

}  // namespace pgmahout::cli
