#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>

#include "access.hpp"
#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/agent/drill/drill.hpp"
#include "controller/decide/drill/drill_proposal.hpp"
#include "controller/decide/drill/judge.hpp"
#include "controller/observe/drill_figures.hpp"
#include "controller/ports/local/standard_terminal.hpp"
#include "controller/report/change_output.hpp"
#include "controller/report/drill_output.hpp"
#include "ports/clock.hpp"
#include "ports/postgres/libpq_sql.hpp"
#include "ports/signal_stop.hpp"
#include "site_command.hpp"

namespace pgmahout::cli {

namespace {

using model::DrillScenario;
using model::ErrorKind;
using model::ExitCode;

struct DrillOptions {
  AccessOptions access;
  std::string scenario;
  OtherSiteOptions other_site;
  int rounds = 1;
  int hold_seconds = 30;
  int patience_seconds = 180;
  std::string yes_break;
  std::string html;
  std::vector<std::string> compare;
  bool json = false;
  bool dry_run = false;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;

  [[nodiscard]] agent::DrillOrder order() const {
    agent::DrillOrder order{.rounds = rounds, .patience = {}};
    for (const auto& row : agent::break_table())
      if (to_string(row.scenario) == scenario) order.scenario = row.scenario;
    order.patience.heal = std::chrono::seconds(patience_seconds);
    if (order.scenario == DrillScenario::partition)
      order.hold = std::chrono::seconds(hold_seconds);
    else
      order.hold = ports::Duration{0};
    return order;
  }
};

std::vector<std::string> scenario_names() {
  std::vector<std::string> names;
  for (const auto& row : agent::break_table()) names.emplace_back(to_string(row.scenario));
  names.erase(std::ranges::unique(names).begin(), names.end());
  names.emplace_back("site");
  return names;
}

ExitCode compare_files(const DrillOptions& options) {
  const auto before = observe::read_figures(options.compare.front());
  if (!before) return refuse({before.error()});
  const auto after = observe::read_figures(options.compare.back());
  if (!after) return refuse({after.error()});
  std::cout << (options.json ? report::drill_comparison_json(*before, *after)
                             : report::drill_comparison(*before, *after, report::stdout_style()));
  return ExitCode::ok;
}

// Checks the options before any node is contacted.
model::Result<void> check_options(const DrillOptions& options) {
  const auto wrong = [](std::string what, std::string hint) {
    return std::unexpected(
        model::Error{.kind = ErrorKind::usage, .what = std::move(what), .hint = std::move(hint)});
  };
  if (options.scenario.empty())
    return wrong("no drill scenario was given", "name a scenario, or two reports with --compare");
  if (options.compare.size() > 1)
    return wrong("comparing two reports runs no drill", "omit the scenario");
  if (options.access.load.inventory.empty())
    return wrong("a drill must be run from the controller", "name the inventory with -i");
  const bool is_of_sites = options.scenario == "site";
  if (is_of_sites == options.other_site.inventory.empty())
    return wrong("the drill site, and no other, names the other site", "--other-site INVENTORY");
  if (is_of_sites && (options.rounds > 1 || !options.html.empty() || !options.compare.empty()))
    return wrong("the drill site plays one round, and writes no report to compare",
                 "omit --rounds, --html and --compare");
  return {};
}

// Does not create the file, so a refused drill leaves nothing behind.
bool can_be_written(const std::filesystem::path& file) {
  if (access(file.c_str(), F_OK) == 0) return access(file.c_str(), W_OK) == 0;
  const auto folder = file.has_parent_path() ? file.parent_path() : std::filesystem::path(".");
  return access(folder.c_str(), W_OK) == 0;
}

model::Result<void> check_files(const DrillOptions& options) {
  if (!options.compare.empty())
    if (const auto figures = observe::read_figures(options.compare.front()); !figures)
      return std::unexpected(figures.error());
  if (options.html.empty() || can_be_written(options.html)) return {};
  return std::unexpected(
      model::Error{.kind = ErrorKind::usage, .what = "cannot write to " + options.html});
}

class DrillCommand {
 public:
  DrillCommand(const DrillOptions& options, Access& access) : options_(options), access_(access) {}

  [[nodiscard]] ExitCode run() {
    if (const auto named = check_name(); !named)
      return end_without({.command = "drill", .cluster = access_.cluster().name}, named.error());
    const auto order = options_.order();
    const auto reports = access_.poll(stop_.token());
    if (stop_.token().stop_requested()) return ExitCode::interrupted;
    auto proposal = decide::propose_drill(
        {.cluster = access_.cluster(),
         .reports = reports,
         .scenario = order.scenario,
         .steps = agent::drill_steps(access_.cluster(), order.scenario, order.rounds, order.hold)});
    // Any node may be the leader after the failure, so each must be able to run the failover.
    for (const auto& node : access_.cluster().nodes)
      rehearse_from(access_, node, stop_.token(), proposal);
    if (const auto evidence = decide::gather(access_.cluster(), reports);
        evidence.primary != nullptr && evidence.primary->name == proposal.from)
      ask_what_stays(access_, evidence,
                     {.is_orderly = order.scenario == model::DrillScenario::switchover,
                      .allow_slot_loss = options_.allow_slot_loss,
                      .allow_unlogged_loss = options_.allow_unlogged_loss},
                     stop_.token(), proposal);
    foresee_restarts(access_, decide::gather(access_.cluster(), reports), {}, stop_.token(),
                     proposal);
    if (!options_.json) std::cout << report::proposal_text(proposal, report::stdout_style());
    if (!proposal.allowed()) return end_without(proposal, unhealthy(proposal));
    if (options_.dry_run) return end_without(proposal, std::nullopt);
    std::cout << std::flush;
    if (const auto wanted = confirm(); !wanted) return end_without(proposal, wanted.error());
    return run_and_print(order, proposal);
  }

 private:
  [[nodiscard]] static model::Error unhealthy(const model::Proposal& proposal) {
    return {.kind = ErrorKind::refused,
            .what = "drill refused, nothing was broken: " + report::failed_checks(proposal),
            .hint = "each failed check above says what to do"};
  }

  [[nodiscard]] model::Error other_name() const {
    return {.kind = ErrorKind::refused,
            .what = "nothing was broken: the cluster's name is " + access_.cluster().name};
  }

  // Runs before any node is contacted. On a terminal, confirm() asks for the name later.
  [[nodiscard]] model::Result<void> check_name() {
    ports::StandardTerminal terminal(stop_.token());
    if (options_.yes_break.empty() && !options_.dry_run && !terminal.is_terminal())
      return std::unexpected(model::Error{
          .kind = ErrorKind::usage,
          .what = "cannot ask for confirmation without a terminal",
          .hint = "confirm with --yes-break and the cluster's name, or preview with --dry-run"});
    if (!options_.yes_break.empty() && options_.yes_break != access_.cluster().name)
      return std::unexpected(other_name());
    return {};
  }

  [[nodiscard]] model::Result<void> confirm() {
    if (!options_.yes_break.empty()) return {};
    ports::StandardTerminal terminal(stop_.token());
    const auto typed = terminal.ask(
        "This breaks the cluster on purpose: its clients will wait or lose their sessions. Type "
        "the cluster's name to continue: ");
    if (!typed) return std::unexpected(typed.error());
    if (*typed != access_.cluster().name) return std::unexpected(other_name());
    return {};
  }

  [[nodiscard]] ExitCode end_without(const model::Proposal& proposal,
                                     const std::optional<model::Error>& error) const {
    const auto code = error ? exit_code(error->kind) : ExitCode::ok;
    if (options_.json)
      std::cout << report::change_json({.proposal = proposal,
                                        .dry_run = options_.dry_run,
                                        .error = error,
                                        .exit_code = to_int(code)});
    else if (error)
      return refuse({*error});
    return code;
  }

  [[nodiscard]] ExitCode run_and_print(const agent::DrillOrder& order,
                                       const model::Proposal& proposal) {
    ports::postgres::LibpqSql sql;
    const agent::DrillContext context{.cluster = access_.cluster(),
                                      .reach = access_.reach(),
                                      .sql = sql,
                                      .clock = access_.clock(),
                                      .runner = access_.runner(),
                                      .stop = stop_.token(),
                                      .print = [](const std::string& line) {
                                        std::cerr << line << "\n" << std::flush;
                                      }};
    const auto at = ports::timestamp(access_.clock());
    auto drilled = agent::drill(context, order);
    drilled.at = at;
    if (exit_code(drilled) == ExitCode::refused) return end_without(proposal, drilled.error);
    return print(drilled);
  }

  [[nodiscard]] ExitCode print(const model::DrillReport& drilled) {
    const auto style = report::stdout_style();
    std::cout << (options_.json ? report::drill_json(drilled) : report::drill_text(drilled, style));
    if (!options_.html.empty() && !(std::ofstream(options_.html) << report::drill_html(drilled)))
      std::cerr << "cannot write the HTML report to " << options_.html << "\n";
    if (!options_.compare.empty()) print_comparison(drilled);
    if (drilled.error) print_state();
    return exit_code(drilled);
  }

  // With --json the comparison goes to standard error, so that standard output stays valid JSON.
  void print_comparison(const model::DrillReport& drilled) const {
    const auto before = observe::read_figures(options_.compare.front());
    if (!before) return;
    (options_.json ? std::cerr : std::cout)
        << report::drill_comparison(*before, decide::figures_of(drilled), report::stdout_style());
  }

  // After a drill that ended early, the user needs to know what state the cluster is in.
  void print_state() {
    const auto complaints = decide::complaints_of(access_.cluster(), access_.poll({}));
    std::cerr << (complaints.empty() ? "the cluster is healthy now\n"
                                     : "the cluster is not healthy now:\n");
    for (const auto& complaint : complaints) std::cerr << "  " << complaint << "\n";
  }

  const DrillOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
};

ExitCode drill_as_wanted(const DrillOptions& options) {
  if (options.scenario.empty() && options.compare.size() == 2) return compare_files(options);
  if (const auto checked = check_options(options); !checked) return refuse({checked.error()});
  if (const auto checked = check_files(options); !checked) return refuse({checked.error()});
  if (options.scenario == "site")
    return drill_sites({.access = options.access,
                        .dry_run = options.dry_run,
                        .yes = !options.yes_break.empty(),
                        .json = options.json},
                       options.other_site,
                       {.allow_slot_loss = options.allow_slot_loss,
                        .allow_unlogged_loss = options.allow_unlogged_loss},
                       options.yes_break);
  const auto access = Access::open(options.access);
  if (!access) return refuse(access.error());
  return DrillCommand(options, **access).run();
}

}  // namespace

void add_drill(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "drill", "Break a running cluster on purpose, and measure what its clients notice");
  command->footer(
      "example: pgmahout drill crash -i inventories/staging --dry-run\n"
      "for scripts: pgmahout drill power -i inventories/staging --yes-break NAME --json\n"
      "compare two reports: pgmahout drill --compare before.json --compare after.json");
  const auto options = std::make_shared<DrillOptions>();
  command->add_option("scenario", options->scenario, "Failure to cause")
      ->check(CLI::IsMember(scenario_names()));
  add_access(*command, options->access);
  command->add_option("--rounds", options->rounds, "Number of consecutive rounds")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  command->add_option("--hold", options->hold_seconds, "Duration of a partition in seconds")
      ->check(CLI::Range(5, 600))
      ->capture_default_str();
  command
      ->add_option("--patience", options->patience_seconds,
                   "Seconds to wait for the cluster to become healthy again")
      ->check(CLI::Range(10, 3600))
      ->capture_default_str();
  command->add_option("--yes-break", options->yes_break,
                      "Confirm with the cluster's name instead of being asked");
  command->add_option("--html", options->html,
                      "Write an HTML report with a chart of each round to this file");
  command
      ->add_option("--compare", options->compare,
                   "Earlier JSON report to compare with; given twice, only compares the two")
      ->allow_extra_args(false);
  add_other_site_options(*command, "--other-site", options->other_site);
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  command->add_flag("--json", options->json, "Print the report as JSON");
  command->add_flag("--dry-run", options->dry_run, "Show the plan without changing anything");
  command->callback(
      [options, &action] { action = [options] { return drill_as_wanted(*options); }; });
}

}  // namespace pgmahout::cli
