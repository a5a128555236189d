#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/act/bootstrap/password.hpp"
#include "controller/act/init/adopt.hpp"
#include "controller/act/init/complete.hpp"
#include "controller/act/init/first_site.hpp"
#include "controller/act/init/make_inventory.hpp"
#include "controller/act/init/new_hosts.hpp"
#include "controller/act/init/place.hpp"
#include "controller/inventory/init/new_secrets.hpp"
#include "controller/inventory/init/proxmox_questions.hpp"
#include "controller/ports/local/standard_terminal.hpp"
#include "controller/ports/ssh/ssh_host_probe.hpp"
#include "controller/report/made_inventory.hpp"
#include "inventory_options.hpp"
#include "model/names.hpp"
#include "model/platforms.hpp"
#include "ports/machine_shell.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

struct InitOptions {
  std::string directory;
  inventory::InitInput input;
  std::optional<std::filesystem::path> vault_password_file;
  act::AdoptServer adopt;
  std::optional<std::filesystem::path> token_file;
  std::filesystem::path follows;
  std::vector<std::string> migrates_from;
  bool json = false;
};

// Placeholder until the adopted server reports its real version.
constexpr const char* kAnyVersion = "17";
// Long enough for a slow machine; nothing is copied.
constexpr std::chrono::seconds kServerProbeTimeout{60};

// Hosts that do not exist yet must not hold the user up.
constexpr std::chrono::seconds kSystemProbeTimeout{4};

std::string system_of_nodes(const inventory::InitInput& input, std::stop_token stop) {
  const auto nodes = inventory::parse_nodes(input.nodes);
  if (!nodes) return {};
  ports::SystemClock clock;
  ports::MachineShell shell;
  ports::ssh::SshHostProbe probe;
  ports::ThreadRunner runner;
  const ports::Deadline deadline(clock, kSystemProbeTimeout, std::move(stop));
  const std::string user = input.ssh_user.empty() ? "root" : input.ssh_user;
  return act::ask_for_system(*nodes, {user, shell, deadline}, probe, runner);
}

// Takes the settings of the adopted server, including its version, from the server itself.
std::expected<void, model::Errors> describe_adopted(const InitOptions& options,
                                                    ports::Terminal& terminal, std::stop_token stop,
                                                    model::NewInventory& inventory) {
  if (options.adopt.host.empty()) return {};
  ports::SystemClock clock;
  ports::MachineShell shell;
  const auto done =
      act::describe_server(inventory, options.adopt, shell, terminal,
                           ports::Deadline(clock, kServerProbeTimeout, std::move(stop)));
  const auto& wanted = options.input.postgresql_version;
  if (!done || wanted.empty() || wanted == inventory.postgresql_version) return done;
  return std::unexpected(model::Errors{
      {.kind = model::ErrorKind::refused,
       .what = "PostgreSQL " + inventory.postgresql_version + " runs there, not " + wanted,
       .hint = "omit --pg-version: an adopted server keeps its version"}});
}

model::Result<model::Secret> proxmox_token(const InitOptions& options, ports::Terminal& terminal) {
  if (options.token_file) return act::read_password_file(*options.token_file);
  if (!terminal.is_terminal())
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::usage,
        .what = "--proxmox-token-file is missing, and there is no terminal to prompt for the token",
        .hint = "write USER@REALM!NAME=SECRET into a file that only you can read"});
  return terminal.ask_secret("API token, as USER@REALM!NAME=SECRET (not shown): ");
}

model::Result<void> add_token_and_mark(const InitOptions& options, ports::Terminal& terminal,
                                       model::NewInventory& inventory) {
  if (!inventory.proxmox) return {};
  auto token = proxmox_token(options, terminal);
  if (!token) return std::unexpected(token.error());
  const auto mark = inventory::new_password();
  if (!mark) return std::unexpected(mark.error());
  inventory.proxmox->settings.token = *std::move(token);
  inventory.proxmox->settings.mark = mark->reveal();
  return {};
}

model::ExitCode print_made(const model::MadeInventory& made, bool json) {
  for (const auto& warning : made.warnings) std::cerr << "pgmahout: " << warning << "\n";
  std::cout << (json ? report::made_inventory_json(made) : report::made_inventory_text(made))
            << std::flush;
  if (std::cout.good()) return model::ExitCode::ok;
  return refuse({{.kind = model::ErrorKind::incomplete,
                  .what = "the inventory was created, but writing to standard output failed",
                  .hint = "is its disk full?"}});
}

// A second site has the first one's version and manager, and another name, for the sake of its
// backups.
inventory::InitInput with_known_answers(const InitOptions& options, const act::FirstSite* first) {
  inventory::InitInput begun = options.input;
  if (!options.adopt.host.empty() && begun.postgresql_version.empty())
    begun.postgresql_version = kAnyVersion;
  if (first == nullptr) return begun;
  if (!first->cluster.guessed.contains("pgmahout_postgresql_version"))
    begun.postgresql_version = std::to_string(first->cluster.postgresql.version.major_number);
  begun.stack = model::name_of(first->cluster.stack);
  if (begun.cluster_name.empty()) begun.cluster_name = first->cluster.name + "-second";
  return begun;
}

// The directory and the vault key are checked before the user is asked anything.
model::ExitCode init_beside(const InitOptions& options, const act::FirstSite* first) {
  const ports::SignalStop stop;
  const auto target = act::free_directory(options.directory);
  if (!target) return refuse({target.error()});
  auto key = first == nullptr ? act::vault_key(options.vault_password_file) : first->key;
  if (!key) return refuse({key.error()});
  ports::StandardTerminal terminal(stop.token());
  const auto begun = with_known_answers(options, first);
  const auto input = act::complete(begun, terminal, [&](const inventory::InitInput& given) {
    return options.adopt.host.empty() && !given.proxmox ? system_of_nodes(given, stop.token()) : "";
  });
  if (!input) return refuse(input.error());
  if (const auto named = inventory::check_witness(*input); !named) return refuse({named.error()});
  auto inventory = inventory::new_inventory(*input);
  inventory.names_version = inventory.names_version || !begun.postgresql_version.empty();
  const auto described = describe_adopted(options, terminal, stop.token(), inventory);
  if (!described) return refuse(described.error());
  if (auto added = add_token_and_mark(options, terminal, inventory); !added)
    return refuse({added.error()});
  inventory.other_site = first == nullptr ? model::OtherSite{options.migrates_from, true, true}
                                          : act::as_followed(*first);
  auto made = act::make_inventory(
      {.inventory = std::move(inventory),
       .directory = options.directory,
       .target = *target,
       .key = *std::move(key),
       .stop = stop.token(),
       .shared = first == nullptr ? std::nullopt : std::optional(first->shared)});
  if (!made) return refuse(made.error());
  if (first != nullptr) {
    const auto told = act::tell_first_site(*first, made->inventory);
    if (!told) return refuse({told.error()});
    made->warnings.push_back(*told);
  }
  return print_made(*made, options.json);
}

model::ExitCode init(const InitOptions& options) {
  if (options.follows.empty()) return init_beside(options, nullptr);
  auto first = act::read_first_site(options.follows, options.vault_password_file);
  if (!first) return refuse(first.error());
  if (first->cluster.guessed.contains("pgmahout_postgresql_version")) {
    ports::MachineShell shell;
    auto asked = load_with_hosts(
        {.inventory = options.follows, .vault_password_file = options.vault_password_file}, shell);
    if (!asked) return refuse(asked.error());
    first->cluster = std::move(asked->cluster);
  }
  const auto& given = options.input;
  const auto known = with_known_answers(options, &*first);
  if ((!given.postgresql_version.empty() && given.postgresql_version != known.postgresql_version) ||
      (!given.stack.empty() && given.stack != known.stack))
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "a second site must have the first one's PostgreSQL " +
                            known.postgresql_version + " and stack " + known.stack,
                    .hint = "leave out --pg-version and --stack"}});
  return init_beside(options, &*first);
}

void add_second_site_options(CLI::App& command, InitOptions& options) {
  command
      .add_option("--follows", options.follows,
                  "Inventory of which this becomes a second site; a setting is added there")
      ->excludes("--adopt");
  command
      .add_option("--migrates-from", options.migrates_from,
                  "Addresses of the servers of a cluster that another tool runs, such as Patroni")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->excludes("--adopt", "--follows");
}

void add_package_options(CLI::App& command, inventory::InitInput& input) {
  std::vector<std::string> systems;
  for (const auto& platform : model::platforms()) systems.emplace_back(platform.id);
  command.add_option("--system", input.system, "System of the nodes (default: ask them)")
      ->check(CLI::IsMember(systems))
      ->excludes("--adopt");
  command
      .add_flag("--pgdg", input.pgdg,
                "Take the PostgreSQL project's packages, also where the system's own are tested")
      ->excludes("--adopt");
}

void add_proxmox_options(CLI::App& command, InitOptions& options) {
  command.add_flag("--proxmox", options.input.proxmox, "Let pgmahout make the VMs on Proxmox")
      ->excludes("--adopt");
  for (const auto& question : inventory::proxmox_questions())
    command
        .add_option(std::string(question.option), options.input.*question.answer,
                    std::string(question.text))
        ->needs("--proxmox");
  command
      .add_option("--proxmox-token-file", options.token_file,
                  "File with the API token, readable only by you (default: prompt)")
      ->needs("--proxmox");
}

void add_adoption_options(CLI::App& command, act::AdoptServer& adopt) {
  command.add_option("--adopt", adopt.host,
                     "Node whose running PostgreSQL becomes the cluster's primary");
  command
      .add_option("--instance", adopt.instance,
                  "Instance to adopt if that node runs several, such as 15/main")
      ->needs("--adopt");
  command
      .add_option("--passwords", adopt.passwords,
                  "File of ROLE=PASSWORD lines for roles whose password is stored as SCRAM")
      ->needs("--adopt");
  command.add_option("--lose-slots", adopt.lost_slots, "Logical slots that a failover may lose")
      ->delimiter(',')
      ->needs("--adopt");
  command
      .add_flag("--keep-trust", adopt.keeps_trust,
                "Keep the server's pg_hba.conf rules that allow logins without a password")
      ->needs("--adopt");
}

void add_entrance_options(CLI::App& command, inventory::InitInput& input) {
  command.add_option("--vip", input.vip,
                     "Virtual IP: an unused address in the nodes' network, or none");
  command.add_option("--network", input.network,
                     "Networks of the nodes (default: their /24, or /64 for IPv6)");
  auto* address = command.add_option_function<std::string>(
      "--entry-address",
      [&input](const std::string& given) {
        input.entry_address = given;
        if (input.vip.empty()) input.vip = inventory::kNoVip;
      },
      "In place of --vip: the address of your load balancer, or the one that the hook moves");
  command
      .add_option_function<std::string>(
          "--entry-hook",
          [&input](const std::string& given) {
            input.entry_hook = std::filesystem::absolute(given).string();
          },
          "Your executable that points that address at a node")
      ->check(CLI::ExistingFile)
      ->needs(address);
}

}  // namespace

void add_init(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "init", "Create an inventory from options, or interactively on a terminal");
  command->footer(
      "example: pgmahout init inventories/mine\n"
      "from a running PostgreSQL: pgmahout init inventories/mine --adopt postgres1 ...\n"
      "unattended: pgmahout init inventories/mine --vip 10.0.0.180 "
      "--nodes postgres1=10.0.0.181,postgres2=10.0.0.182,postgres3=10.0.0.183");
  const auto options = std::make_shared<InitOptions>();
  auto& input = options->input;
  command->add_option("directory", options->directory, "Directory to create; never overwritten")
      ->required();
  command->add_option("--nodes", input.nodes,
                      "Hosts as NAME=ADDRESS,...; the first is the initial primary");
  command->add_option("--witness", input.witness,
                      "The one of three nodes that is a small witness, and runs no PostgreSQL");
  add_entrance_options(*command, input);
  command->add_option("--cluster-name", input.cluster_name,
                      "Name of the cluster (default: pgmahout)");
  command->add_option("--pg-version", input.postgresql_version,
                      "Major version of PostgreSQL (default: that of the nodes' system)");
  command->add_option("--profile", input.profile,
                      "How soon a node counts as failed: fast (default; balanced if asynchronous), "
                      "balanced or safe");
  command->add_option("--synchronous", input.synchronous,
                      "Synchronous replication: quorum (default), priority or off");
  command->add_option("--ssh-user", input.ssh_user,
                      "SSH user on the hosts (default: root; on Proxmox debian)");
  command->add_option("--vault-password-file", options->vault_password_file,
                      "File with the vault's password (default: generate a new one)");
  add_adoption_options(*command, options->adopt);
  command->add_option("--stack", input.stack, "Cluster manager: pgpool (default) or patroni")
      ->excludes("--adopt");
  add_package_options(*command, input);
  add_proxmox_options(*command, *options);
  add_second_site_options(*command, *options);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->callback([options, &action] { action = [options] { return init(*options); }; });
}

}  // namespace pgmahout::cli
