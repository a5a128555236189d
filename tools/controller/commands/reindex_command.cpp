#include <fmt/format.h>

#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "model/amounts.hpp"
#include "model/json.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kReindexPlanTimeout{120000};
constexpr std::chrono::hours kReindexStandstill{24};

using TextList = std::vector<std::string>;

void add_reindex_steps(const model::Result<nlohmann::json>& found, model::Proposal& proposal) {
  proposal.preconditions.push_back(decide::holds_if("reindex.asked", found));
  if (!found) return;
  const auto changed = found->value("changed", TextList{});
  if (changed.empty()) proposal.nothing_to_do = "the primary sorts text as its indexes were built";
  proposal.steps = {
      fmt::format("check the {} indexes ({}) that depend on {}", model::field(*found, "indexes", 0),
                  model::human_bytes(model::field<std::uint64_t>(*found, "bytes", 0)),
                  decide::listed(changed)),
      "rebuild those that are in the wrong order or cannot be checked, while clients write",
      "record the collations' new versions"};
}

model::ExitCode reindex(const ChangeOptions& options) {
  const auto opened = Access::open(options.access);
  if (!opened) return refuse(opened.error());
  Access& access = **opened;
  const ports::SignalStop stop;
  const auto reports = access.poll(stop.token());
  const auto evidence = decide::gather(access.cluster(), reports);
  const auto ask_primary = [&](bool dry_run, ports::Duration time) {
    return agent::call(
        access.reach(), *evidence.primary, {{"operation", "reindex"}, {"dry_run", dry_run}},
        ports::Deadline(access.clock(), time, stop.token()), progress_printer(options));
  };
  Change change{.proposal = {.command = "reindex",
                             .cluster = access.cluster().name,
                             .preconditions = {decide::one_primary(evidence)}},
                .question = "Check and rebuild these indexes?",
                .stop = stop.token()};
  if (change.proposal.allowed())
    add_reindex_steps(ask_primary(true, kReindexPlanTimeout), change.proposal);
  change.make = [&]() -> model::Result<model::ChangeResult> {
    const auto done = ask_primary(false, kReindexStandstill);
    if (!done) return std::unexpected(done.error());
    return model::ChangeResult{
        .what = fmt::format("{} of {} indexes were rebuilt; all are in order",
                            done->value("rebuilt", TextList{}).size(),
                            model::field(*done, "indexes", 0)),
        .primary = evidence.primary->name};
  };
  return confirm_and_apply(options, change);
}

}  // namespace

void add_reindex(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "reindex",
      "Rebuild the indexes that a new C library or ICU on the primary has put out of order");
  command->footer("example: pgmahout reindex -i inventories/mine --dry-run");
  const auto options = std::make_shared<ChangeOptions>();
  add_change_options(*command, *options);
  command->callback([options, &action] { action = [options] { return reindex(*options); }; });
}

}  // namespace pgmahout::cli
