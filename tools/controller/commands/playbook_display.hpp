#pragma once

#include <filesystem>
#include <string>

#include "controller/act/bootstrap/playbook.hpp"
#include "controller/inventory/load.hpp"
#include "model/bootstrap.hpp"
#include "model/error.hpp"

namespace pgmahout::cli {

/// The task that runs site.yml on the inventory of a command.
[[nodiscard]] act::PlaybookTask playbook_task(const std::filesystem::path& site,
                                              const inventory::LoadOptions& load,
                                              const model::Cluster& cluster);

/// Runs the playbook and, unless `quiet`, shows its progress on standard error: one redrawn line on
/// a terminal, otherwise one line per play. Errors: those of act::run_playbook().
[[nodiscard]] model::Result<model::PlaybookRun> run_with_progress(ports::Shell& shell,
                                                                  const act::PlaybookTask& task,
                                                                  const ports::Deadline& deadline,
                                                                  bool quiet);

/// The error for a failed or interrupted playbook run. With `check` the run has changed nothing.
[[nodiscard]] model::Error exit_reason(const std::string& playbook, const model::PlaybookRun& run,
                                       bool check);

}  // namespace pgmahout::cli
