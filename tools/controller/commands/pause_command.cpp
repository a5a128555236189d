#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/pause_proposal.hpp"
#include "decide/status/evidence.hpp"
#include "ports/agent/pause_order.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kPauseTimeout{5000};

struct PauseOptions {
  ChangeOptions change;
  std::string reason;
  bool pause = true;
};

model::Error not_everywhere(const std::vector<std::string>& missed, std::size_t nodes) {
  const bool all_missed = missed.size() == nodes;
  return {
      .kind = all_missed ? model::ErrorKind::no_answer : model::ErrorKind::incomplete,
      .what = (all_missed ? "" : "done, but not on ") + decide::listed(missed) +
              (all_missed ? " did not answer" : ""),
      .hint = "run it again when those nodes answer; until then they keep their previous state"};
}

model::Result<model::ChangeResult> send_to_all(const PauseOptions& options, Access& access,
                                               const ports::Deadline& deadline) {
  const auto& nodes = access.cluster().nodes;
  const auto answers = ports::at_once(access.runner(), nodes, [&](const model::Node& node) {
    const auto send = [&](const nlohmann::json& request) {
      return agent::call(access.reach(), node, request, deadline);
    };
    if (!options.pause) return model::without_value(send({{"operation", "resume"}}));
    return model::without_value(agent::order_pause(send, {.reason = options.reason}));
  });
  std::vector<std::string> missed;
  for (std::size_t index = 0; index < nodes.size(); ++index) {
    if (answers[index]) continue;
    missed.push_back(nodes[index].name);
    print_step(options.change, to_string(answers[index].error()));
  }
  if (!missed.empty()) return std::unexpected(not_everywhere(missed, nodes.size()));
  return model::ChangeResult{.what = options.pause ? "automatic failover is paused"
                                                   : "automatic failover is on again"};
}

model::ExitCode pause(const PauseOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto& cluster = (*access)->cluster();
  const auto reports = (*access)->poll(stop.token());
  const Change change{
      .proposal = decide::propose_pause(cluster, reports, options.pause),
      .question = options.pause ? "Pause automatic failover? A failed primary will not be replaced."
                                : "Resume automatic failover?",
      .make =
          [&] {
            return send_to_all(options, **access,
                               ports::Deadline((*access)->clock(), kPauseTimeout, stop.token()));
          },
      .stop = stop.token()};
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_pause(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "pause", "Pause automatic failover until pgmahout resume; survives reboots");
  command->footer("example: pgmahout pause -i inventories/proxmox --reason 'new switch' --yes");
  const auto options = std::make_shared<PauseOptions>();
  add_change_options(*command, options->change);
  command->add_option("--reason", options->reason, "Reason to show in pgmahout status");
  command->callback([options, &action] { action = [options] { return pause(*options); }; });
}

void add_resume(CLI::App& app, Action& action) {
  CLI::App* command =
      app.add_subcommand("resume", "Resume automatic failover after pgmahout pause");
  command->footer("example: pgmahout resume -i inventories/proxmox --yes");
  const auto options = std::make_shared<PauseOptions>();
  options->pause = false;
  add_change_options(*command, options->change);
  command->callback([options, &action] { action = [options] { return pause(*options); }; });
}

}  // namespace pgmahout::cli
