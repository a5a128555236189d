#include <memory>

#include "change_dialogue.hpp"
#include "clone_display.hpp"
#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/decide/changes/clone_proposal.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "decide/clone_decision.hpp"
#include "decide/present_primary.hpp"
#include "model/json.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kClonePlanTimeout{30000};
// The node ends a copy that stands still much sooner.
constexpr std::chrono::hours kCloneStandstill{24};

struct CloneOptions {
  ChangeOptions change;
  std::vector<std::string> nodes;
  std::string from;
  bool replace = false;
  bool discard_first = false;
  bool start = true;
  bool from_backups = false;
  bool allow_other_sorting = false;
  std::string max_rate;
  int deadline_seconds = 0;
};

model::Error usage(std::string what, std::string hint = "") {
  return {.kind = model::ErrorKind::usage, .what = std::move(what), .hint = std::move(hint)};
}

std::string names(const model::Cluster& cluster) {
  std::string text = "the nodes are:";
  for (const auto& node : cluster.nodes) text += " " + node.name;
  return text;
}

model::Result<void> check(const CloneOptions& options, const model::Cluster& cluster) {
  for (const auto& name : options.nodes)
    if (cluster.find(name) == nullptr)
      return std::unexpected(usage("there is no node " + name, names(cluster)));
  if (!options.from.empty() && cluster.find(options.from) == nullptr)
    return std::unexpected(usage("there is no node " + options.from, names(cluster)));
  if (!options.max_rate.empty() && !decide::is_valid_rate(options.max_rate))
    return std::unexpected(
        usage("--max-rate takes kB/s, or a number with k or M, from 32 kB/s to 1 GB/s"));
  if (options.from_backups && !cluster.backup.wanted())
    return std::unexpected(usage("the cluster has no backups", "omit --from-backups"));
  if (options.from_backups && !options.max_rate.empty())
    return std::unexpected(
        usage("--max-rate applies to copies from the primary, not to --from-backups"));
  return {};
}

nlohmann::json request_of(const CloneOptions& options, const std::string& primary) {
  nlohmann::json request{{"operation", "clone"},
                         {"primary", primary},
                         {"replace", options.replace},
                         {"start", options.start}};
  if (!options.max_rate.empty()) request["max_rate"] = options.max_rate;
  if (options.from_backups) request["from_backups"] = true;
  if (options.discard_first) request["discard_first"] = true;
  if (options.allow_other_sorting) request["allow_other_sorting"] = true;
  return request;
}

model::Result<decide::CloneDecision> decision_in(const model::Result<nlohmann::json>& answer) {
  if (!answer) return std::unexpected(answer.error());
  const auto action = decide::clone_action(model::field<std::string>(*answer, "action", ""));
  if (!action)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::failed,
                     .what = "the node's answer names no known clone action",
                     .hint = "is the same version of pgmahout installed on every node?"});
  return decide::CloneDecision{*action, model::field<std::string>(*answer, "reason", "")};
}

/// One run of `pgmahout clone`, from finding the primary to the last copy.
class Clone {
 public:
  Clone(const CloneOptions& options, Access& access)
      : options_(options),
        access_(access),
        deadline_(access.clock(), kCloneStandstill, stop_.token()) {
    if (options.deadline_seconds > 0)
      deadline_ = deadline_.strictly_within(std::chrono::seconds(options.deadline_seconds));
  }

  [[nodiscard]] model::ExitCode run() {
    auto seen = agent::ask_servers(access_.reach(), access_.runner(), access_.cluster(),
                                   deadline_.within(kClonePlanTimeout));
    if (options_.replace)
      decide::excuse_replaced(options_.nodes, access_.cluster().replication, seen);
    const auto primary = decide::sole_primary(seen, access_.cluster().replication, options_.from);
    const auto forecasts = primary ? foresee(*primary) : std::vector<decide::CloneForecast>{};
    if (deadline_.stopped()) return model::ExitCode::interrupted;
    const Change change{
        .proposal =
            decide::propose_clone(access_.cluster(), primary, forecasts, options_.from_backups),
        .question =
            "Make these nodes standbys of " + primary.value_or("") + "?" +
            (options_.discard_first ? " Their data are deleted before the copy begins." : ""),
        .make = [&] { return make(*primary); },
        .stop = stop_.token()};
    return confirm_and_apply(options_.change, change);
  }

 private:
  [[nodiscard]] std::vector<decide::CloneForecast> foresee(const std::string& primary) {
    auto request = request_of(options_, primary);
    request["dry_run"] = true;
    return ports::at_once(access_.runner(), options_.nodes, [&](const std::string& name) {
      const auto answer = agent::call(access_.reach(), *access_.cluster().find(name), request,
                                      deadline_.within(kClonePlanTimeout));
      return decide::CloneForecast{name, decision_in(answer)};
    });
  }

  // Waits for every copy, even if one has failed.
  [[nodiscard]] model::Result<model::ChangeResult> make(const std::string& primary) {
    const auto begun = access_.clock().now();
    CloneDisplay display(options_.nodes, options_.change.json);
    const auto answers =
        ports::at_once(access_.runner(), options_.nodes,
                       [&](const std::string& name) { return clone_one(name, primary, display); });
    for (const auto& answer : answers)
      if (!answer) return std::unexpected(failure(answer.error()));
    const auto took = access_.clock().since(begun);
    return model::ChangeResult{
        .what = decide::listed(options_.nodes) +
                (options_.start ? ": streaming from " : ": made a standby of ") + primary,
        .primary = primary,
        .took_ms = took.count()};
  }

  [[nodiscard]] model::Result<nlohmann::json> clone_one(const std::string& name,
                                                        const std::string& primary,
                                                        CloneDisplay& display) {
    auto answer = agent::call_as_job(
        access_.reach(), *access_.cluster().find(name), request_of(options_, primary), deadline_,
        [&](const nlohmann::json& progress) { display.progress(name, progress); });
    display.finished(name, answer);
    return answer;
  }

  [[nodiscard]] model::Error failure(model::Error error) const {
    if (deadline_.stopped()) error.kind = model::ErrorKind::interrupted;
    return error;
  }

  const CloneOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  ports::Deadline deadline_;
};

model::ExitCode run(const CloneOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  if (const auto checked = check(options, (*access)->cluster()); !checked)
    return refuse({checked.error()});
  return Clone(options, **access).run();
}

}  // namespace

void add_clone(CLI::App& app, Action& action) {
  auto options = std::make_shared<CloneOptions>();
  CLI::App* command =
      app.add_subcommand("clone", "Copy the running primary to nodes and make them its standbys");
  command->add_option("nodes", options->nodes, "Nodes to clone, in parallel")->required();
  command->footer("example: pgmahout clone postgres3 -i inventories/proxmox --replace");
  add_change_options(*command, options->change);
  command->add_option("--from", options->from, "The primary (default: ask the nodes)");
  command->add_flag("--from-backups", options->from_backups,
                    "Copy from the latest backup, to keep the load off the primary");
  auto* replace = command->add_flag(
      "--replace", options->replace,
      "Discard an existing data directory of this cluster unless it is a healthy standby");
  command
      ->add_flag("--discard-first", options->discard_first,
                 "Delete the old data before the copy, for a disk that cannot hold both")
      ->needs(replace);
  command->add_flag("--start,!--no-start", options->start,
                    "Start PostgreSQL and wait until it streams (default)");
  add_other_sorting_option(*command, options->allow_other_sorting);
  command->add_option("--max-rate", options->max_rate,
                      "Rate limit per copy: kB/s, or a number with k or M");
  command
      ->add_option("--deadline", options->deadline_seconds,
                   "Time limit in seconds (default: none, while the copy moves)")
      ->check(CLI::Range(1, 86400));
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace pgmahout::cli
