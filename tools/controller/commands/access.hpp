#pragma once

#include <CLI/CLI.hpp>
#include <expected>
#include <memory>
#include <mutex>

#include "controller/agent/reach.hpp"
#include "controller/inventory/load.hpp"
#include "controller/model/change.hpp"
#include "model/node_report.hpp"
#include "ports/machine_shell.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::cli {

/// Selects the cluster that a command works on.
struct AccessOptions {
  inventory::LoadOptions load;  ///< without an inventory: the cluster of the local node
  bool with_second_repository = false;
};

/// Adds the options that name an inventory.
void add_access(CLI::App& command, AccessOptions& options);

/// Adds --second.
void add_repository_option(CLI::App& command, AccessOptions& options);

/// A cluster and the connections to its nodes. There are two modes:
/// - On the controller, the inventory is read and the nodes are reached as Ansible reaches them.
/// - On a node, its cluster.json is read, and root permanently becomes the OS user postgres.
/// Open it before starting any thread. It cannot be moved or copied, because reach() refers to it.
class Access {
 public:
  [[nodiscard]] static std::expected<std::unique_ptr<Access>, model::Errors> open(
      const AccessOptions& options);
  Access(const Access&) = delete;
  Access& operator=(const Access&) = delete;

  [[nodiscard]] const model::Cluster& cluster() const { return cluster_; }
  [[nodiscard]] agent::Reach reach();
  /// Polls every node; a node that does not answer within `patience` counts as silent. The first
  /// call updates cluster() with the settings that the nodes actually run with.
  [[nodiscard]] model::Reports poll(std::stop_token stop,
                                    ports::Duration patience = ports::Duration{5000});
  /// Makes a change under the cluster's lease. Refused if another change has been at work since the
  /// last poll began.
  [[nodiscard]] model::Result<model::ChangeResult> alone(
      const std::string& purpose, const std::stop_token& stop,
      const std::function<model::Result<model::ChangeResult>()>& make);

  [[nodiscard]] ports::Clock& clock() { return clock_; }
  [[nodiscard]] ports::TaskRunner& runner() { return runner_; }

 private:
  Access() = default;
  [[nodiscard]] model::Result<void> open_here();

  model::Cluster cluster_;
  bool here_ = false;          // running on a node
  const model::Node* self_{};  // the local node; null if its address is down
  std::once_flag settled_;
  ports::SystemClock clock_;
  ports::MachineShell shell_;
  ports::ThreadRunner runner_;
  std::mutex poll_mutex_;
  ports::TimePoint polled_ = clock_.now();
  std::vector<bool> answered_;  // in the last poll, by id
};

}  // namespace pgmahout::cli
