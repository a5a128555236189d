#include <iostream>
#include <memory>

#include "bootstrap_command.hpp"
#include "commands.hpp"
#include "controller/act/bootstrap/playbook.hpp"
#include "controller/act/machines/machine_run.hpp"
#include "controller/ports/local/standard_terminal.hpp"
#include "controller/report/machines_output.hpp"
#include "inventory_options.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

// Each Proxmox node may download an image over a slow line.
constexpr ports::Duration kMachinesTimeout = std::chrono::hours(3);

struct MachinesOptions {
  inventory::LoadOptions load;
  model::MachineWish wish;
  std::string confirm;
  bool check = false;
  bool yes = false;
  bool json = false;
};

model::Result<void> ask_about_machines(const MachinesOptions& options, const std::string& cluster,
                                       ports::Terminal& terminal) {
  const bool destroys = options.wish.destroys;
  if (options.yes && !destroys) return {};
  const bool must_ask = !destroys || options.confirm.empty();
  model::Result<std::string> answer = options.confirm;
  if (must_ask && !terminal.is_terminal())
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::usage,
        .what = "cannot ask for confirmation without a terminal",
        .hint = destroys ? "add --confirm with the cluster's name" : "add --yes, or --check"});
  if (must_ask)
    answer = terminal.ask(destroys ? "All data on these VMs will be lost. Type the cluster's name: "
                                   : "Go ahead? [y/N] ");
  if (!answer) return std::unexpected(answer.error());
  if (destroys ? *answer == cluster : ports::means_yes(*answer)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = destroys ? "that is not the cluster's name; nothing was destroyed"
                                    : "cancelled, nothing was done"});
}

model::MachinesOutcome change_machines(const MachinesOptions& options,
                                       const model::Cluster& cluster, ports::Terminal& terminal,
                                       std::stop_token stop) {
  ports::SystemClock clock;
  const auto print = [&](const std::string& text) {
    if (!options.json) std::cerr << text << std::flush;
  };
  return act::run_machines({.cluster = cluster,
                            .wish = options.wish,
                            .targets = login_targets(cluster),
                            .state = act::state_folder(options.load.inventory),
                            .dry_run = options.check,
                            .confirm =
                                [&](const model::MachinePlan& plan) {
                                  const bool is_asked = options.wish.destroys || !options.yes;
                                  if (is_asked && (!options.json || terminal.is_terminal()))
                                    std::cerr << report::machine_plan_text(plan) << std::flush;
                                  return ask_about_machines(options, cluster.name, terminal);
                                },
                            .on_step = [&](const std::string& words) { print(words + "\n"); }},
                           ports::Deadline(clock, kMachinesTimeout, std::move(stop)));
}

// A node that was removed from the inventory still has a VM to destroy.
model::Result<void> check_wish(const model::MachineWish& wish, const model::Cluster& cluster) {
  if (!cluster.proxmox.wanted())
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "the inventory names no Proxmox",
                                        .hint = "set pgmahout_proxmox_url, or use init --proxmox"});
  for (const auto& name : wish.nodes)
    if (!wish.destroys && cluster.find(name) == nullptr)
      return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                          .what = "the inventory has no node \"" + name + "\"",
                                          .hint = "name a host of the group postgres"});
  return {};
}

model::ExitCode machines(const MachinesOptions& options) {
  const auto loaded = load_reachable(options.load);
  if (!loaded) return refuse(loaded.error());
  const model::Cluster& cluster = loaded->cluster;
  if (const auto valid = check_wish(options.wish, cluster); !valid) return refuse({valid.error()});
  const ports::SignalStop stop;
  ports::StandardTerminal terminal(stop.token());
  const auto outcome = change_machines(options, cluster, terminal, stop.token());
  std::cout << (options.json ? report::machines_json(cluster.name, outcome, options.check)
                             : report::machines_text(outcome, options.check));
  if (!outcome.error) return model::ExitCode::ok;
  return options.json ? exit_code(outcome.error->kind) : refuse({*outcome.error});
}

}  // namespace

bool provide_machines(BootstrapWork& work) {
  if (!work.cluster.proxmox.wanted()) return true;
  const auto& asked = work.options;
  const auto outcome = change_machines(
      {.load = asked.load, .check = asked.check, .yes = asked.yes, .json = asked.json},
      work.cluster, work.terminal, work.stop);
  work.result.machines = outcome.steps;
  if (outcome.error) return work.give_up({*outcome.error});
  if (!asked.json) std::cout << report::machines_text(outcome, asked.check) << std::flush;
  if (!asked.check || outcome.steps.empty()) return true;
  work.print("the other steps cannot be checked until the VMs run");
  work.result.exit_code = model::ExitCode::not_as_it_should_be;
  return false;
}

void add_machines(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("machines", "Create or destroy the nodes' VMs on Proxmox");
  command->footer(
      "example: pgmahout machines create -i inventories/mine --check\n"
      "after remove_node.yml: pgmahout machines destroy -i inventories/mine --node postgres4");
  const auto options = std::make_shared<MachinesOptions>();
  command
      ->add_option_function<std::string>(
          "what",
          [options](const std::string& what) { options->wish.destroys = what == "destroy"; },
          "create: make and start the missing VMs, and pin their host keys. destroy: delete the "
          "VMs that carry the cluster's mark")
      ->check(CLI::IsMember({"create", "destroy"}))
      ->required();
  add_inventory_options(*command, options->load)->required();
  command->add_option("--facts", options->load.facts, "JSON file with host facts, or - for stdin");
  command->add_option("--node", options->wish.nodes, "Only this node's VM; repeatable")
      ->allow_extra_args(false);
  command->add_flag("--replace", options->wish.replaces, "That node's former machine is lost")
      ->needs("--node");
  command->add_flag(
      "--addresses-are-free", options->wish.addresses_are_free,
      "A router or firewall answers for the unused addresses; refuse only an sshd there");
  command->add_flag("--check,--dry-run", options->check, "Show the plan without changing anything");
  command->add_flag("-y,--yes", options->yes, "Do not ask before creating");
  command->add_option("--confirm", options->confirm,
                      "The cluster's name, in place of typing it before destroying");
  command->add_flag("--json", options->json, "Print the steps as JSON");
  command->callback([options, &action] { action = [options] { return machines(*options); }; });
}

}  // namespace pgmahout::cli
