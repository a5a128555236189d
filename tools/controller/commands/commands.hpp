#pragma once

#include <CLI/CLI.hpp>
#include <functional>

#include "model/error.hpp"
#include "model/exit_code.hpp"

namespace pgmahout::cli {

/// The function that main() runs after parsing; the chosen command's callback sets it.
using Action = std::function<model::ExitCode()>;

/// Prints the errors to standard error; the exit code is that of the first.
[[nodiscard]] model::ExitCode refuse(const model::Errors& errors);

// Each adds one subcommand, whose callback sets `action`. Each command has its own file.
void add_answer_role(CLI::App& app, Action& action);
void add_apply(CLI::App& app, Action& action);
void add_attach(CLI::App& app, Action& action);
void add_backup(CLI::App& app, Action& action);
void add_bootstrap(CLI::App& app, Action& action);
void add_checks(CLI::App& app, Action& action);
void add_clone(CLI::App& app, Action& action);
void add_connection_string(CLI::App& app, Action& action);
void add_copy(CLI::App& app, Action& action);
void add_drill(CLI::App& app, Action& action);
void add_completion(CLI::App& app, Action& action);
void add_diagnose(CLI::App& app, Action& action);
void add_exit_codes(CLI::App& app, Action& action);
void add_failover(CLI::App& app, Action& action);
void add_fence(CLI::App& app, Action& action);
void add_go_alone(CLI::App& app, Action& action);
void add_history(CLI::App& app, Action& action);
void add_init(CLI::App& app, Action& action);
void add_inventory(CLI::App& app, Action& action);
void add_passwords(CLI::App& app, Action& action);
void add_machines(CLI::App& app, Action& action);
void add_manual(CLI::App& app, Action& action);
void add_status_page(CLI::App& app, Action& action);
void add_monitoring(CLI::App& app, Action& action);
void add_pause(CLI::App& app, Action& action);
void add_preflight(CLI::App& app, Action& action);
void add_psql(CLI::App& app, Action& action);
void add_queries(CLI::App& app, Action& action);
void add_reboot(CLI::App& app, Action& action);
void add_reindex(CLI::App& app, Action& action);
void add_rejoin(CLI::App& app, Action& action);
void add_reload(CLI::App& app, Action& action);
void add_render(CLI::App& app, Action& action);
void add_restart(CLI::App& app, Action& action);
void add_restore(CLI::App& app, Action& action);
void add_resume(CLI::App& app, Action& action);
void add_settings(CLI::App& app, Action& action);
void add_status(CLI::App& app, Action& action);
void add_move(CLI::App& app, Action& action);
void add_site(CLI::App& app, Action& action);
void add_switchover(CLI::App& app, Action& action);
void add_unfence(CLI::App& app, Action& action);
void add_update(CLI::App& app, Action& action);
void add_upgrade(CLI::App& app, Action& action);
void add_verify(CLI::App& app, Action& action);

}  // namespace pgmahout::cli
