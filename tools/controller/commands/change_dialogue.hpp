#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <stop_token>
#include <string>

#include "access.hpp"
#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"
#include "model/exit_code.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::cli {

/// Options common to all commands that change a cluster.
struct ChangeOptions {
  AccessOptions access;
  bool dry_run = false;
  bool yes = false;
  bool json = false;
};

/// Adds these options to a command.
void add_change_options(CLI::App& command, ChangeOptions& options);

/// A change as a command defines it: the proposal, the confirmation question and the action.
struct Change {
  model::Proposal proposal;
  std::string question;
  std::function<model::Result<model::ChangeResult>()> make;
  std::stop_token stop;  ///< cancels the wait for the user's answer
  std::string word;      ///< the user must type this to confirm; empty: y or yes
};

/// Shows the proposal and refuses if a precondition fails. Otherwise asks for confirmation, makes
/// the change and reports the result. --yes skips the question; with neither --yes nor a terminal
/// it is a usage error. --dry-run only shows the proposal.
[[nodiscard]] model::ExitCode confirm_and_apply(const ChangeOptions& options, const Change& change);

/// Tests whether `node` can send commands to all other nodes now, and adds the result as a
/// precondition. Skipped if the proposal is already refused or has nothing to do.
void rehearse_from(Access& access, const model::Node& node, const std::stop_token& stop,
                   model::Proposal& proposal);

/// The same for whether PostgreSQL on `node` can be stopped and started now.
void rehearse_at(Access& access, const model::Node& node, const std::stop_token& stop,
                 model::Proposal& proposal);

/// Has those servers try their next start, and adds the long work that their stop would end. No
/// names: all servers.
void foresee_restarts(Access& access, const decide::Evidence& evidence,
                      const std::vector<std::string>& names, const std::stop_token& stop,
                      model::Proposal& proposal);

/// The same for the servers that the proposal's update or reboot stops.
void foresee_update(Access& access, const decide::Evidence& evidence, const std::stop_token& stop,
                    model::Proposal& proposal);

/// How a command changes the primary.
struct PrimaryChange {
  bool is_orderly = true;  ///< the old primary sends all its WAL before it stops
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
  bool allow_missing_libraries = false;  ///< at another site
};

/// Adds --allow-slot-loss to a command that changes the primary.
void add_slot_loss_option(CLI::App& command, bool& allowed);

/// Adds --allow-unlogged-loss to such a command.
void add_unlogged_loss_option(CLI::App& command, bool& allowed);

/// Whether the primary must keep its role through a restart, because it has rows in unlogged tables
/// or cannot say.
[[nodiscard]] bool has_unlogged_rows(Access& access, const decide::Evidence& evidence,
                                     const std::stop_token& stop);

/// Adds --allow-other-sorting.
void add_other_sorting_option(CLI::App& command, bool& allowed);

/// Adds --end-transactions.
void add_end_transactions_option(CLI::App& command, bool& allowed);

/// Asks what will not arrive on the new primary, and adds it to the proposal.
void ask_what_stays(Access& access, const decide::Evidence& evidence, const PrimaryChange& change,
                    const std::stop_token& stop, model::Proposal& proposal);

/// Prints the proposal, except with --json. Errors: refused, if a precondition fails.
[[nodiscard]] model::Result<void> show_proposal(const ChangeOptions& options,
                                                const model::Proposal& proposal);

/// Asks the user on the terminal. Returns an error unless the answer is yes, or `word` if given.
[[nodiscard]] model::Result<void> ask(const std::string& question, const std::stop_token& stop,
                                      const std::string& word = "");

/// Prints a progress message, except with --json.
void print_step(const ChangeOptions& options, const std::string& step);

/// For an agent's progress: prints each step, and every ten seconds how far long work has come. The
/// options must outlive it.
[[nodiscard]] agent::OnProgress progress_printer(const ChangeOptions& options);

}  // namespace pgmahout::cli
