#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include "CLI/CLI.hpp"
#include "access.hpp"
#include "model/change.hpp"
#include "model/exit_code.hpp"

namespace pgmahout::cli {

/// What every command that changes a cluster takes.
struct ChangeOptions {
  AccessOptions access;
  bool dry_run = false;
  bool yes = false;
  bool json = false;
};

/// Adds them.
void add_change_options(CLI::App& command, ChangeOptions& options);

/// What a command brings: what it proposes, the question that is asked before, and how it is done.
struct Change {
  model::Proposal proposal;
  std::string question;
  std::function<model::Result<model::ChangeResult>()> make;
  std::stop_token stop;  ///< ends a question that waits for its answer
  std::string word;      ///< that has to be typed as the answer; empty: yes
};

/// Shows what is proposed; refuses when something that must hold does not; asks once on a terminal
/// (--yes answers, and without either it is a usage error); makes the change and tells how it
/// ended. With --dry-run it is only shown.
[[nodiscard]] model::ExitCode carry_through(const ChangeOptions& options, const Change& change);

/// Adds to a proposal in which all holds whether that node can order all the others now: it tries.
void rehearse_from(Access& access, const model::Node& node, const std::stop_token& stop,
                   model::Proposal& proposal);

/// Adds to such a one whether that node can be stopped and started now.
void rehearse_at(Access& access, const model::Node& node, const std::stop_token& stop,
                 model::Proposal& proposal);

/// Shows what is proposed; nothing with --json. Error: refused, something that must hold does not.
[[nodiscard]] model::Result<void> show_proposal(const ChangeOptions& options,
                                                const model::Proposal& proposal);

/// Asks a person on the terminal; an error unless the answer is yes, or `word` where there is one.
[[nodiscard]] model::Result<void> ask(const std::string& question, const std::stop_token& stop,
                                      const std::string& word = "");

/// A step of a change that goes on, for people who wait; not with --json.
void tell_step(const ChangeOptions& options, const std::string& step);

}  // namespace pgmahout::cli
