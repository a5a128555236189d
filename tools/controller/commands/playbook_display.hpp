#pragma once

#include <CLI/CLI.hpp>
#include <filesystem>
#include <stop_token>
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

/// Runs it like that, and makes an error of a failed or interrupted run, which `name` begins.
[[nodiscard]] model::Result<model::PlaybookRun> run_to_the_end(const std::string& name,
                                                               const act::PlaybookTask& task,
                                                               const std::stop_token& stop,
                                                               bool quiet);

/// The path of site.yml for a command that runs a playbook. Errors: usage, also on a node.
[[nodiscard]] model::Result<std::filesystem::path> site_for(const std::string& work,
                                                            const std::filesystem::path& given,
                                                            const inventory::LoadOptions& load);

/// Adds --playbook.
void add_playbook_option(CLI::App& command, std::filesystem::path& playbook);

/// The error for a failed or interrupted playbook run. With `check` the run has changed nothing.
[[nodiscard]] model::Error exit_reason(const std::string& playbook, const model::PlaybookRun& run,
                                       bool check);

}  // namespace pgmahout::cli
