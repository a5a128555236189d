#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/fence_proposal.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

// A clean shutdown may take half a minute.
constexpr ports::Duration kFenceTimeout{70000};
constexpr ports::Duration kUnfenceTimeout{5000};

struct FenceOptions {
  ChangeOptions change;
  std::string node;
  std::string reason = "by hand";
};

model::Result<model::ChangeResult> send_to_node(const FenceOptions& options, Access& access,
                                                const nlohmann::json& request,
                                                const ports::Deadline& deadline,
                                                const std::string& done) {
  const auto& node = *access.cluster().find(options.node);
  const auto answer = agent::call(access.reach(), node, request, deadline);
  if (!answer) return std::unexpected(answer.error());
  return model::ChangeResult{.what = done};
}

std::string question_of(const std::string& node, const model::Node* beside) {
  std::string question = "Stop PostgreSQL on " + node + " and keep it down?";
  if (beside == nullptr) return question;
  return question + " It accepts writes, and so does " + beside->name + ": data written only on " +
         node + " will be discarded.";
}

nlohmann::json request_to_hold(const std::string& reason, const model::Node* beside) {
  nlohmann::json request{{"operation", "hold"}, {"reason", reason}};
  if (beside != nullptr) request["beside"] = beside->name;
  return request;
}

model::ExitCode fence(const FenceOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto reports = (*access)->poll(stop.token());
  const auto* beside = decide::primary_beside((*access)->cluster(), reports, options.node);
  const Change change{
      .proposal = decide::propose_fence((*access)->cluster(), reports, options.node),
      .question = question_of(options.node, beside),
      .make =
          [&] {
            const auto hold = [&] {
              return send_to_node(options, **access, request_to_hold(options.reason, beside),
                                  ports::Deadline((*access)->clock(), kFenceTimeout, stop.token()),
                                  options.node + " is down until pgmahout unfence " + options.node);
            };
            // A second writer is stopped without waiting for anything.
            if (beside != nullptr) return hold();
            return (*access)->alone("fence " + options.node, stop.token(), hold);
          },
      .stop = stop.token()};
  return confirm_and_apply(options.change, change);
}

model::ExitCode unfence(const FenceOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto reports = (*access)->poll(stop.token());
  const Change change{
      .proposal = decide::propose_unfence((*access)->cluster(), reports, options.node),
      .question = "Let " + options.node + " become a standby again?",
      .make =
          [&] {
            return send_to_node(options, **access, {{"operation", "let-go"}},
                                ports::Deadline((*access)->clock(), kUnfenceTimeout, stop.token()),
                                options.node + " may rejoin now: see pgmahout status --watch");
          },
      .stop = stop.token()};
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_fence(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("fence",
                                         "Stop a standby, or one of two primaries, and keep it "
                                         "down across reboots until pgmahout unfence");
  command->footer(
      "example: pgmahout fence postgres3 -i inventories/proxmox --reason 'new disk' --yes");
  const auto options = std::make_shared<FenceOptions>();
  command->add_option("node", options->node, "Node to fence")->required();
  add_change_options(*command, options->change);
  command->add_option("--reason", options->reason, "Reason to show in pgmahout status")
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return fence(*options); }; });
}

void add_unfence(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("unfence", "Let a fenced node rejoin as a standby");
  command->footer("example: pgmahout unfence postgres3 -i inventories/proxmox --yes");
  const auto options = std::make_shared<FenceOptions>();
  command->add_option("node", options->node, "Node to unfence")->required();
  add_change_options(*command, options->change);
  command->callback([options, &action] { action = [options] { return unfence(*options); }; });
}

}  // namespace pgmahout::cli
