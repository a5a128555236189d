#include "change_dialogue.hpp"

#include <fmt/format.h>

#include <iostream>
#include <ranges>

#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/decide/changes/left_behind.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/ports/local/standard_terminal.hpp"
#include "controller/report/change_output.hpp"
#include "model/json.hpp"

namespace pgmahout::cli {

namespace {

using model::ExitCode;

constexpr ports::Duration kRehearsalTimeout{10000};

model::Error not_allowed(const model::Proposal& proposal) {
  return {
      .kind = model::ErrorKind::refused,
      .what = proposal.command + " refused, nothing was done: " + report::failed_checks(proposal),
      .hint = "each failed check above says what to do"};
}

// Reports a change that was refused, cancelled or failed.
ExitCode end_with(const ChangeOptions& options, const Change& change, const model::Error& error) {
  if (!options.json) return refuse({error});
  const auto code = exit_code(error.kind);
  std::cout << report::change_json({.proposal = change.proposal,
                                    .dry_run = options.dry_run,
                                    .error = error,
                                    .exit_code = to_int(code)});
  return code;
}

ExitCode end_successfully(const ChangeOptions& options, const Change& change,
                          const std::optional<model::ChangeResult>& result) {
  if (options.json)
    std::cout << report::change_json(
        {.proposal = change.proposal, .dry_run = options.dry_run, .result = result});
  else if (result)
    std::cout << report::result_text(*result);
  return ExitCode::ok;
}

}  // namespace

model::Result<void> ask(const std::string& question, const std::stop_token& stop,
                        const std::string& word) {
  ports::StandardTerminal terminal(stop);
  if (!terminal.is_terminal())
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::usage,
        .what = "cannot ask for confirmation without a terminal",
        .hint = "add --yes to skip the question, or --dry-run to see what would be done"});
  const auto answer = terminal.ask(question + (word.empty() ? " [y/N] " : " Type " + word + ": "));
  if (!answer) return std::unexpected(answer.error());
  if (word.empty() ? ports::means_yes(*answer) : *answer == word) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused, .what = "cancelled, nothing was done"});
}

void add_change_options(CLI::App& command, ChangeOptions& options) {
  add_access(command, options.access);
  command.add_option("--facts", options.access.load.facts,
                     "JSON file with host facts, or - for stdin");
  command.add_flag("--dry-run", options.dry_run, "Show the plan without changing anything");
  command.add_flag("-y,--yes", options.yes, "Do not ask for confirmation");
  command.add_flag("--json", options.json, "Print the plan and the result as JSON");
}

void rehearse_from(Access& access, const model::Node& node, const std::stop_token& stop,
                   model::Proposal& proposal) {
  if (!proposal.allowed() || !proposal.nothing_to_do.empty()) return;
  const ports::Deadline deadline(access.clock(), kRehearsalTimeout, stop);
  proposal.preconditions.push_back(
      decide::controls_all_nodes(node, agent::ask_links(access.reach(), node, deadline)));
}

void rehearse_at(Access& access, const model::Node& node, const std::stop_token& stop,
                 model::Proposal& proposal) {
  if (!proposal.allowed() || !proposal.nothing_to_do.empty()) return;
  const ports::Deadline deadline(access.clock(), kRehearsalTimeout, stop);
  proposal.preconditions.push_back(
      decide::holds_if("node.controllable", agent::ask_to_rehearse(access.reach(), node, deadline),
                       {.node = node.name}));
}

void foresee_restarts(Access& access, const decide::Evidence& evidence,
                      const std::vector<std::string>& names, const std::stop_token& stop,
                      model::Proposal& proposal) {
  if (!proposal.allowed() || !proposal.nothing_to_do.empty()) return;
  const auto servers = evidence.nodes_where([&](const auto& all, const model::Node& node) {
    return node.has_server() && !all.is_silent(node) &&
           (names.empty() || std::ranges::contains(names, node.name));
  });
  const ports::Deadline deadline(access.clock(), 2 * kRehearsalTimeout, stop);
  const auto answers = ports::at_once(access.runner(), servers, [&](const std::string& name) {
    return agent::call(access.reach(), *access.cluster().find(name),
                       {{"operation", "foresee-restart"}}, deadline);
  });
  for (const auto& [name, answer] : std::views::zip(servers, answers)) {
    const auto told = answer.value_or(nlohmann::json::object());
    if (const auto obstacle = model::field<std::string>(told, "obstacle", ""); !obstacle.empty())
      proposal.preconditions.push_back(
          decide::holds_unless("server.starts", obstacle, {.node = name}));
    if (const auto why =
            answer ? model::field<std::string>(told, "untried", "") : answer.error().what;
        !why.empty())
      proposal.notes.push_back(fmt::format("the next start on {} was not tried: {}", name, why));
    for (const auto& work : model::texts_in(told, "work"))
      proposal.notes.push_back(fmt::format("this ends on {}: {}", name, work));
  }
}

void foresee_update(Access& access, const decide::Evidence& evidence, const std::stop_token& stop,
                    model::Proposal& proposal) {
  std::vector<std::string> names;
  for (const auto& each : proposal.update.value_or(model::Update{}).nodes)
    if (each.postgresql || each.host) names.push_back(each.node);
  if (!names.empty()) foresee_restarts(access, evidence, names, stop, proposal);
}

void add_slot_loss_option(CLI::App& command, bool& allowed) {
  command.add_flag(
      "--allow-slot-loss", allowed,
      "Change the primary even though the replication slots of other programs are lost");
}

void add_unlogged_loss_option(CLI::App& command, bool& allowed) {
  command.add_flag("--allow-unlogged-loss", allowed,
                   "Change the primary even though the rows of its unlogged tables are lost");
}

bool has_unlogged_rows(Access& access, const decide::Evidence& evidence,
                       const std::stop_token& stop) {
  if (evidence.primary == nullptr) return false;
  const auto tables = agent::ask_unlogged(access.reach(), *evidence.primary,
                                          {access.clock(), 2 * kRehearsalTimeout, stop});
  return !tables || !tables->empty();
}

void add_other_sorting_option(CLI::App& command, bool& allowed) {
  command.add_flag("--allow-other-sorting", allowed,
                   "Accept a node whose C library or ICU differs from the primary's; run pgmahout "
                   "reindex once such a node is primary");
}

void add_end_transactions_option(CLI::App& command, bool& allowed) {
  command.add_flag("--end-transactions", allowed,
                   "End the transactions of PgBouncer's clients that do not finish within 2 s");
}

void ask_what_stays(Access& access, const decide::Evidence& evidence, const PrimaryChange& change,
                    const std::stop_token& stop, model::Proposal& proposal) {
  if (!proposal.allowed() || !proposal.nothing_to_do.empty()) return;
  const auto* asked = decide::node_with_catalogs(evidence);
  if (asked == nullptr) return;
  const ports::Deadline deadline(access.clock(), 2 * kRehearsalTimeout, stop);
  decide::name_what_stays({.evidence = evidence,
                           .unlogged = agent::ask_unlogged(access.reach(), *asked, deadline),
                           .is_orderly = change.is_orderly,
                           .allow_slot_loss = change.allow_slot_loss,
                           .allow_unlogged_loss = change.allow_unlogged_loss},
                          proposal);
}

void print_step(const ChangeOptions& options, const std::string& step) {
  if (!options.json) std::cerr << step << "\n" << std::flush;
}

agent::OnProgress progress_printer(const ChangeOptions& options) {
  return [&options, next = ports::TimePoint()](const nlohmann::json& progress) mutable {
    constexpr ports::Duration kWorkLineInterval{10000};
    if (progress.contains("step"))
      print_step(options, model::field<std::string>(progress, "step", ""));
    const auto now = ports::SystemClock().now();
    if (!progress.contains("work") || now < next) return;
    next = now + kWorkLineInterval;
    print_step(options, model::field<std::string>(progress, "work", ""));
  };
}

model::Result<void> show_proposal(const ChangeOptions& options, const model::Proposal& proposal) {
  if (!options.json)
    std::cout << report::proposal_text(proposal, report::stdout_style()) << std::flush;
  if (proposal.allowed()) return {};
  return std::unexpected(not_allowed(proposal));
}

ExitCode confirm_and_apply(const ChangeOptions& options, const Change& change) {
  const auto allowed = show_proposal(options, change.proposal);
  if (!change.proposal.nothing_to_do.empty())
    return end_successfully(options, change, std::nullopt);
  if (!allowed) return end_with(options, change, allowed.error());
  if (options.dry_run) return end_successfully(options, change, std::nullopt);
  if (!options.yes)
    if (const auto wanted = ask(change.question, change.stop, change.word); !wanted)
      return end_with(options, change, wanted.error());
  const auto result = change.make();
  if (!result) return end_with(options, change, result.error());
  return end_successfully(options, change, *result);
}

}  // namespace pgmahout::cli
