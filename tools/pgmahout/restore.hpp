#pragma once

#include <fmt/format.h>

#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "change.hpp"
#include "decide/backup/given_up.hpp"
#include "model/json.hpp"
#include "passing_line.hpp"

// What the ways to bring data back have in common.
namespace pgmahout::cli {

/// The last cluster of these backups that was made before the present one.
inline constexpr const char* kLastCluster = "last";

struct RestoreOptions {
  ChangeOptions change;
  std::string directory;  ///< beside the cluster; empty: the whole cluster goes back
  std::string node;
  std::string time;
  std::string name;
  std::string lsn;
  bool latest = false;
  std::string lost;  ///< identifier of another cluster's data, or kLastCluster
  /// Whose data are older than that have their own, and are not given up; seconds since 1970.
  std::int64_t only_if_made_after = 0;
  std::string database;             ///< that is dumped; empty: none
  std::vector<std::string> tables;  ///< of it, as pg_dump's patterns; none: all
  std::string out;                  ///< file for the dump; "-": standard output
  bool undo = false;
  bool cancel = false;
};

/// The moment as an agent reads it: "by", "target", "marked" and "timeline". That node looks at the
/// backups of that cluster; empty: of its own.
[[nodiscard]] model::Result<nlohmann::json> target_of(const RestoreOptions& options, Access& access,
                                                      const model::Node& node,
                                                      const std::string& cluster,
                                                      const std::stop_token& stop);

/// Says what a node does: each step on a line of its own, and how far it is on a terminal.
class RestoreSteps {
 public:
  RestoreSteps(std::string node, bool silent) : node_(std::move(node)), silent_(silent) {}

  void tell(const nlohmann::json& progress) {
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
  std::optional<PassingLine> line_;
};

/// Starts a server with such data on one node, beside the cluster.
[[nodiscard]] model::ExitCode restore_aside(const RestoreOptions& options, Access& access);

/// Writes a dump of one database as it was.
[[nodiscard]] model::ExitCode restore_dump(const RestoreOptions& options, Access& access);

/// Takes the whole cluster back, undoes that, or ends one that was begun.
[[nodiscard]] model::ExitCode restore_whole(const RestoreOptions& options, Access& access);

/// The ways that one cluster has left by restores.
struct Restores {
  std::string cluster;  ///< the identifier of its data
  std::vector<decide::GivenUp> ways;
};

/// By the backups, which that node looks at, and by all journals.
[[nodiscard]] model::Result<Restores> ask_given_up(Access& access, const model::Node& node,
                                                   const std::string& cluster,
                                                   const std::stop_token& stop);

}  // namespace pgmahout::cli
