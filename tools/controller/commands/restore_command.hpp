#pragma once

#include <fmt/format.h>

#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "change_dialogue.hpp"
#include "decide/backup/abandoned_timelines.hpp"
#include "model/json.hpp"
#include "status_line.hpp"

// Shared by the kinds of restore: whole cluster, --aside and --database.
namespace pgmahout::cli {

/// Value of --of: the newest cluster in the repository that was created before the current one.
inline constexpr const char* kLastCluster = "last";

struct RestoreOptions {
  ChangeOptions change;
  std::string directory;  ///< of --aside; empty: no separate server is started
  std::string node;
  std::string time;
  std::string name;
  std::string lsn;
  bool latest = false;
  std::string lost;  ///< system identifier of another cluster, or kLastCluster
  /// Refuses to replace a cluster that was created before this time; seconds since 1970.
  std::int64_t only_if_made_after = 0;
  std::string database;             ///< database to dump; empty: none
  std::vector<std::string> tables;  ///< tables to dump, as pg_dump patterns; empty: all
  std::string out;                  ///< file for the dump; "-": standard output
  bool undo = false;
  bool cancel = false;
};

/// The recovery target for an agent's request: "by", "target", "marked" and "timeline". `node`
/// reads the backups of `cluster`, or of its own cluster if that is empty.
[[nodiscard]] model::Result<nlohmann::json> target_of(const RestoreOptions& options, Access& access,
                                                      const model::Node& node,
                                                      const std::string& cluster,
                                                      const std::stop_token& stop);

/// Prints a node's restore progress: one line per step, and a percentage on a terminal.
class RestoreSteps {
 public:
  RestoreSteps(std::string node, bool silent) : node_(std::move(node)), silent_(silent) {}

  void print(const nlohmann::json& progress) {
    if (silent_) return;
    const auto step = model::field<std::string>(progress, "step", "");
    line_.reset();
    if (!step.empty()) {
      step_ = step;
      std::cerr << node_ << ": " << step << "\n" << std::flush;
    } else {
      line_.emplace(
          fmt::format("{}: {}, {} %", node_, step_, model::field(progress, "percent", 0)));
    }
  }

 private:
  std::string node_;
  bool silent_;
  std::string step_;
  std::optional<StatusLine> line_;
};

/// Restores into a directory on one node and starts a separate server there.
[[nodiscard]] model::ExitCode restore_aside(const RestoreOptions& options, Access& access);

/// Writes a dump of one database as it was at the recovery target.
[[nodiscard]] model::ExitCode restore_dump(const RestoreOptions& options, Access& access);

/// Restores the whole cluster, undoes such a restore, or cancels an interrupted one.
[[nodiscard]] model::ExitCode restore_whole(const RestoreOptions& options, Access& access);

/// The timelines that a cluster has abandoned through restores.
struct Restores {
  std::string cluster;  ///< its system identifier
  std::vector<decide::AbandonedTimeline> links;
};

/// Collects them from the backups, which `node` reads, and from the journals of all nodes.
[[nodiscard]] model::Result<Restores> ask_abandoned_timelines(Access& access,
                                                              const model::Node& node,
                                                              const std::string& cluster,
                                                              const std::stop_token& stop);

}  // namespace pgmahout::cli
