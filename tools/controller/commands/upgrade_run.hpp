#pragma once

#include <filesystem>

#include "change_dialogue.hpp"
#include "controller/decide/changes/upgrade_proposal.hpp"
#include "model/exit_code.hpp"

namespace pgmahout::cli {

struct UpgradeOptions {
  ChangeOptions change;
  decide::UpgradeWish wish;
  std::filesystem::path playbook;  ///< site.yml
  int limit_seconds = 5;
  bool end_transactions = false;
};

/// Shows the plan, asks, and runs its phases.
[[nodiscard]] model::ExitCode run_upgrade(const UpgradeOptions& options, Access& access);

}  // namespace pgmahout::cli
