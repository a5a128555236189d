#include <algorithm>
#include <memory>
#include <optional>
#include <set>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/decide/changes/reload_proposal.hpp"
#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kReloadTimeout{20000};

struct ReloadOptions {
  ChangeOptions change;
  std::vector<std::string> nodes;

  [[nodiscard]] bool wants(const model::Node& node) const {
    return nodes.empty() || std::ranges::contains(nodes, node.name);
  }
};

// The parameters that need a restart are usually the same on all nodes, so they are listed once.
model::ChangeResult reload_result(const std::vector<std::string>& names,
                                  const std::set<std::string>& pending) {
  std::string what = "reloaded: " + decide::listed(names);
  if (!pending.empty())
    what += "; " + decide::listed({pending.begin(), pending.end()}) +
            " will take effect after pgmahout restart";
  return {.what = what};
}

// If any node has reloaded, the failure counts as an incomplete change.
model::Error not_everywhere(const std::vector<std::string>& names, model::Error failure) {
  if (names.empty()) return failure;
  failure.kind = model::ErrorKind::incomplete;
  failure.what =
      "reloaded on " + decide::listed(names) + ", but not on " + failure.node + ": " + failure.what;
  return failure;
}

model::Result<model::ChangeResult> reload_all(const ReloadOptions& options, Access& access,
                                              const ports::Deadline& deadline) {
  std::vector<const model::Node*> nodes;
  for (const auto& node : access.cluster().nodes)
    if (options.wants(node)) nodes.push_back(&node);
  const auto answers = ports::at_once(access.runner(), nodes, [&](const model::Node* node) {
    return agent::call(access.reach(), *node, {{"operation", "reload"}}, deadline);
  });
  std::vector<std::string> names;
  std::set<std::string> pending;
  std::optional<model::Error> failure;
  for (std::size_t index = 0; index < nodes.size(); ++index) {
    if (!answers[index]) {
      if (!failure) failure = answers[index].error();
      continue;
    }
    names.push_back(nodes[index]->name);
    for (const auto& name : answers[index]->value("pending", nlohmann::json::array()))
      if (const auto text = model::exactly<std::string>(name)) pending.insert(*text);
  }
  if (failure) return std::unexpected(not_everywhere(names, *failure));
  return reload_result(names, pending);
}

model::ExitCode reload(const ReloadOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto reports = (*access)->poll(stop.token());
  const Change change{
      .proposal = decide::propose_reload((*access)->cluster(), reports, options.nodes),
      .question = "Reload the configuration on these nodes?",
      .make =
          [&] {
            return reload_all(options, **access,
                              ports::Deadline((*access)->clock(), kReloadTimeout, stop.token()));
          },
      .stop = stop.token()};
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_reload(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "reload", "Check and reload the configuration of PostgreSQL and the cluster manager");
  command->footer("example: pgmahout reload -i inventories/proxmox --yes");
  const auto options = std::make_shared<ReloadOptions>();
  command->add_option("nodes", options->nodes, "Nodes to reload (default: all)");
  add_change_options(*command, options->change);
  command->callback([options, &action] { action = [options] { return reload(*options); }; });
}

}  // namespace pgmahout::cli
