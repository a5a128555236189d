#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "controller/decide/bootstrap/host_key_choice.hpp"
#include "controller/inventory/load.hpp"
#include "controller/ports/ssh/ssh_host_probe.hpp"
#include "controller/ports/terminal.hpp"
#include "model/bootstrap.hpp"
#include "ports/machine_shell.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::cli {

/// The command line of `pgmahout bootstrap`.
struct BootstrapOptions {
  inventory::LoadOptions load;
  std::vector<std::string> fingerprints;
  bool accept_new_host_keys = false;
  std::string login;  ///< user for the password login; empty: the inventory's user
  std::optional<std::filesystem::path> password_file;
  std::filesystem::path playbook;
  bool from_backups = false;
  bool check = false;
  bool yes = false;
  bool json = false;
};

/// State shared by the steps, and their results so far. Each step returns whether to continue; if
/// not, `result` holds the reason.
struct BootstrapWork {
  const BootstrapOptions& options;
  model::Cluster cluster;
  ports::Terminal& terminal;
  ports::Clock& clock;
  std::stop_token stop;
  std::vector<ports::Target> targets;  ///< Ansible's logins, in the order of the nodes
  ports::MachineShell shell;
  ports::ssh::SshHostProbe host_probe;
  ports::ThreadRunner runner;
  model::Bootstrap result;

  /// Records the errors and the exit code of the first one. Returns false, for the step to return.
  bool give_up(model::Errors errors);
  /// Prints a progress message, except with --json.
  void print(const std::string& text) const;
};

inline constexpr ports::Duration kFirstContactTimeout{30000};

/// Returns the values of the successful answers and appends the failures to `errors`.
template <typename Value>
[[nodiscard]] std::vector<Value> parted(std::vector<model::Result<Value>> answers,
                                        model::Errors& errors) {
  std::vector<Value> values;
  for (auto& each : answers)
    if (each)
      values.push_back(std::move(*each));
    else
      errors.push_back(each.error());
  return values;
}

/// The key-based SSH login that Ansible uses for each machine, according to the inventory.
[[nodiscard]] std::vector<ports::Target> login_targets(const model::Cluster& cluster);

/// Before step 1: makes the missing VMs, if the inventory names a Proxmox.
[[nodiscard]] bool provide_machines(BootstrapWork& work);
/// Step 1: pins every host key. The user has to confirm unknown keys.
[[nodiscard]] bool trust_hosts(BootstrapWork& work);
/// Step 2: ensures that Ansible's user can log in everywhere by key and become root.
[[nodiscard]] bool ensure_ansible_login(BootstrapWork& work);
/// After a failure: packs the results and the machines' logs, and names that file.
void offer_bundle(BootstrapWork& work);

}  // namespace pgmahout::cli
