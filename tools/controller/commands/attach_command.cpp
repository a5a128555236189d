#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/attach_proposal.hpp"
#include "decide/status/evidence.hpp"
#include "model/stack.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kAttachTimeout{25000};

struct AttachOptions {
  ChangeOptions change;
  std::string node;
};

model::Result<model::ChangeResult> attach_node(const AttachOptions& options, Access& access,
                                               const model::Node& leader,
                                               const ports::Deadline& deadline) {
  const auto answer = agent::call(access.reach(), leader,
                                  {{"operation", "attach"}, {"node", options.node}}, deadline);
  if (!answer) return std::unexpected(answer.error());
  return model::ChangeResult{.what = model::traits_of(access.cluster()).manager + " uses " +
                                     options.node + " again"};
}

model::ExitCode attach(const AttachOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto& cluster = (*access)->cluster();
  const auto reports = (*access)->poll(stop.token());
  const auto* leader = decide::gather(cluster, reports).leader;
  const Change change{
      .proposal = decide::propose_attach(cluster, reports, options.node),
      .question = "Attach " + options.node + " to " + model::traits_of(cluster).manager + " again?",
      .make =
          [&] {
            return attach_node(options, **access, *leader,
                               ports::Deadline((*access)->clock(), kAttachTimeout, stop.token()));
          },
      .stop = stop.token()};
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_attach(CLI::App& app, Action& action) {
  CLI::App* command =
      app.add_subcommand("attach", "Reattach a node that the cluster manager has marked as down");
  command->footer("example: pgmahout attach postgres2 -i inventories/proxmox --yes");
  const auto options = std::make_shared<AttachOptions>();
  command->add_option("node", options->node, "Node to attach")->required();
  add_change_options(*command, options->change);
  command->callback([options, &action] { action = [options] { return attach(*options); }; });
}

}  // namespace pgmahout::cli
