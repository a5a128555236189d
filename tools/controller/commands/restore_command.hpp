#pragma once

#include <fmt/format.h>

#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "change_dialogue.hpp"
#include "controller/decide/backup/lost.hpp"
#include "decide/backup/abandoned_timelines.hpp"
#include "model/json.hpp"
#include "ports/agent/restore_messages.hpp"
#include "status_line.hpp"

// Shared by the kinds of restore: whole cluster, --aside and --database.
namespace pgmahout::cli {

struct RestoreOptions {
  ChangeOptions change;
  std::string directory;  ///< of --aside; empty: no separate server is started
  std::string node;
  std::string time;
  std::string name;
  std::string lsn;
  bool latest = false;
  std::string lost;            ///< system identifier of another cluster, or decide::kLastCluster
  bool only_if_empty = false;  ///< refuses to replace a cluster that has tables
  bool allow_data_loss = false;
  std::string original;             ///< for a copy: the name of the cluster that is copied
  agent::SourceOptions source;      ///< for a copy: the original's repository
  std::string database;             ///< database to dump; empty: none
  std::vector<std::string> tables;  ///< tables to dump, as pg_dump patterns; empty: all
  std::string out;                  ///< file for the dump; "-": standard output
  std::string as;                   ///< name of the earlier table in the live database
  bool undo = false;
  bool cancel = false;

  /// Whether the cluster itself is restored, and not a private server.
  [[nodiscard]] bool is_whole() const {
    return directory.empty() && database.empty() && as.empty();
  }
};

[[nodiscard]] model::Error wrong_target(std::string what, std::string hint = "");

/// Adds --to-time, --to-name, --to-lsn and --latest to a command.
void add_target_options(CLI::App& command, RestoreOptions& options);

/// Refuses a recovery target or a node that cannot be meant.
[[nodiscard]] model::Result<void> check_target(const RestoreOptions& options, const Access& access);

/// The system identifier that --of means; empty without that option. With a refusal it prints the
/// repository's clusters. `present` is no candidate.
[[nodiscard]] model::Result<std::string> cluster_of(const RestoreOptions& options, Access& access,
                                                    const std::string& present,
                                                    const std::stop_token& stop);

/// The cluster's system identifier; empty if no server answers.
[[nodiscard]] std::string identifier_in(const model::Reports& reports);

/// The recovery target for an agent's request. `node` reads the backups of `cluster`, or of its own
/// cluster if that is empty.
[[nodiscard]] model::Result<agent::RecoveryTarget> target_of(const RestoreOptions& options,
                                                             Access& access,
                                                             const model::Node& node,
                                                             const std::string& cluster,
                                                             const std::stop_token& stop);

/// Prints a node's restore progress: one line per step, and on a terminal how far it has come.
class RestoreSteps {
 public:
  RestoreSteps(std::string node, bool silent) : node_(std::move(node)), silent_(silent) {}

  void print(const nlohmann::json& progress) {
    if (silent_) return;
    const auto step = model::field<std::string>(progress, "step", "");
    if (!step.empty()) {
      line_.reset();
      std::cerr << node_ << ": " << step << "\n" << std::flush;
    } else if (progress.contains("work")) {
      line_.emplace(node_ + ": " + model::field<std::string>(progress, "work", ""));
    }
  }

 private:
  std::string node_;
  bool silent_;
  std::optional<StatusLine> line_;
};

/// Restores into a directory on one node and starts a separate server there.
[[nodiscard]] model::ExitCode restore_aside(const RestoreOptions& options, Access& access);

/// Writes a dump of one database as it was at the recovery target.
[[nodiscard]] model::ExitCode restore_dump(const RestoreOptions& options, Access& access);

/// Puts one table as it was at the recovery target into the live database, under another name.
[[nodiscard]] model::ExitCode restore_table(const RestoreOptions& options, Access& access);

/// Restores the whole cluster, undoes such a restore, or cancels an interrupted one.
[[nodiscard]] model::ExitCode restore_whole(const RestoreOptions& options, Access& access);

/// The timelines that a cluster has abandoned through restores.
struct Restores {
  std::string cluster;  ///< its system identifier
  std::vector<decide::AbandonedTimeline> links;
};

/// Collects them from the backups, which `node` reads, and from the journals of all nodes.
[[nodiscard]] model::Result<Restores> ask_abandoned_timelines(const RestoreOptions& options,
                                                              Access& access,
                                                              const model::Node& node,
                                                              const std::string& cluster,
                                                              const std::stop_token& stop);

}  // namespace pgmahout::cli
