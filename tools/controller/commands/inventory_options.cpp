#include "inventory_options.hpp"

#include "controller/act/bootstrap/playbook.hpp"
#include "controller/agent/ask_machines.hpp"
#include "controller/agent/reach.hpp"
#include "controller/inventory/host_descriptions.hpp"
#include "controller/observe/host_system.hpp"
#include "controller/ports/local/host_names.hpp"
#include "ports/local/local_shell.hpp"
#include "ports/machine_shell.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

constexpr std::string_view kAnswerMark = "pgmahout-answer.";

// Like roles/cluster_facts/action_plugins: only pgmahout's settings and the connection variables.
constexpr const char* kExpression =
    "msg=pgmahout-answer.{{ {'host': inventory_hostname, 'nodes': groups['postgres'], "
    "'groups': group_names, 'settings': dict(query('ansible.builtin.varnames', *NAMES) | "
    "zip(query('ansible.builtin.vars', *query('ansible.builtin.varnames', *NAMES))) | "
    "rejectattr(1, 'equalto', omit))} | to_json | b64encode }}.";
constexpr const char* kNames =
    "['^pgmahout_', '^ansible_(ssh_)?(host|port|user|pass|password|private_key_file)$', "
    "'^ansible_ssh_(common_|extra_)?args$']";

std::string expression() {
  constexpr std::string_view kPlaceholder = "NAMES";
  std::string text = kExpression;
  for (auto at = text.find(kPlaceholder); at != std::string::npos; at = text.find(kPlaceholder, at))
    text.replace(at, kPlaceholder.size(), kNames);
  return text;
}

ports::Command command_for(const inventory::AnsibleQuestion& question) {
  constexpr std::size_t kOutputLimit = std::size_t{64} << 20U;
  ports::Command command{.argv = {"ansible", "postgres"},
                         .environment = {{"ANSIBLE_LOG_PATH", "/dev/null"},
                                         {"ANSIBLE_LOAD_CALLBACK_PLUGINS", "0"},
                                         {"ANSIBLE_CALLBACK_RESULT_FORMAT", "json"},
                                         {"ANSIBLE_DEBUG", "0"},
                                         {"ANSIBLE_FORCE_COLOR", "0"},
                                         {"ANSIBLE_NOCOLOR", "1"},
                                         {"ANSIBLE_VERBOSITY", "0"},
                                         // Ansible refuses to run in any other encoding.
                                         {"LC_ALL", "C.UTF-8"}},
                         .output_limit = kOutputLimit};
  const auto add = [&](const char* option, const std::string& value) {
    command.argv.insert(command.argv.end(), {option, value});
  };
  for (const auto& inventory : question.inventories) add("--inventory", inventory.string());
  for (const auto& variables : question.extra_vars) add("--extra-vars", variables);
  for (const auto& id : question.vault_ids) add("--vault-id", id);
  if (question.vault_password_file)
    add("--vault-password-file", question.vault_password_file->string());
  if (!question.playbook_directory.empty())
    add("--playbook-dir", question.playbook_directory.string());
  add("--module-name", "ansible.builtin.debug");
  add("--args", expression());
  return command;
}

std::vector<std::string> answers_in(const std::string& output) {
  std::vector<std::string> answers;
  for (auto at = output.find(kAnswerMark); at != std::string::npos;
       at = output.find(kAnswerMark, at)) {
    at += kAnswerMark.size();
    answers.push_back(output.substr(at, output.find('.', at) - at));
  }
  return answers;
}

std::unexpected<model::Error> no_answer(const std::string& why) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid, .what = why});
}

constexpr ports::Duration kResolveTimeout = std::chrono::minutes(2);

// Reads the inventory as site.yml would: with the directory of its plays as playbook_dir, and
// through Ansible where our own reader is not enough.
void use_ansible(inventory::LoadOptions& load) {
  if (const auto playbook = act::find_playbook({}, load.inventory); playbook)
    load.playbook_directory = playbook->parent_path() / "playbooks/parts";
  load.ask = [](const inventory::AnsibleQuestion& question) {
    const StatusLine asking("running Ansible to resolve this inventory");
    ports::SystemClock clock;
    ports::local::LocalShell shell;
    return ask_ansible(shell, question, ports::Deadline(clock, kResolveTimeout));
  };
}

void name_inventory(inventory::LoadOptions& load, const std::string& name) {
  if (!load.inventory.empty()) return load.more_inventories.emplace_back(name), void();
  load.inventory = name;
  load.addresses_of = ports::local::addresses_of_host;
  use_ansible(load);
}

// It takes milliseconds, unless ssh's configuration runs a command of the user's (Match exec).
constexpr ports::Duration kSshConfigTimeout = std::chrono::seconds(20);

}  // namespace

model::Result<std::vector<std::string>> ask_ansible(ports::Shell& shell,
                                                    const inventory::AnsibleQuestion& question,
                                                    const ports::Deadline& deadline) {
  const auto result = shell.run({.node = "", .ssh = {}}, command_for(question), deadline);
  if (!result)
    return no_answer(result.error().kind == model::ErrorKind::failed
                         ? "Ansible might resolve it, but is not installed on this machine"
                         : "Ansible was asked to resolve it, but did not answer in time");
  auto answers = answers_in(result->output);
  // Ansible's error output is not shown, because it may quote a secret.
  if (result->exit_status != 0) return no_answer("Ansible cannot resolve it either");
  if (answers.empty()) return no_answer("Ansible finds no host in the group postgres either");
  return answers;
}

std::vector<std::string> ansible_arguments(const inventory::LoadOptions& load) {
  std::vector<std::string> words;
  for (const auto& inventory : load.more_inventories)
    words.insert(words.end(), {"-i", inventory.string()});
  for (const auto& given : load.extra_vars) words.insert(words.end(), {"-e", given});
  for (const auto& id : load.vault_ids) words.insert(words.end(), {"--vault-id", id});
  return words;
}

CLI::Option* add_inventory_options(CLI::App& command, inventory::LoadOptions& load,
                                   const std::string& help) {
  CLI::Option* inventory = command.add_option_function<std::string>(
      "-i,--inventory", [&load](const std::string& name) { name_inventory(load, name); }, help);
  inventory->trigger_on_parse();
  command
      .add_option_function<std::string>(
          "-e,--extra-vars",
          [&load](const std::string& given) { load.extra_vars.push_back(given); },
          "Variables as for ansible-playbook; repeatable. Pass secrets in a file: @FILE")
      ->trigger_on_parse();
  command.add_option("--vault-password-file", load.vault_password_file,
                     "File with the vault's password");
  command
      .add_option_function<std::string>(
          "--vault-id", [&load](const std::string& id) { load.vault_ids.push_back(id); },
          "LABEL@FILE as for ansible-playbook; repeatable")
      ->trigger_on_parse();
  return inventory;
}

std::expected<inventory::Loaded, model::Errors> load_reachable(inventory::LoadOptions options) {
  options.needs_positions = false;
  auto loaded = inventory::load(options);
  if (!loaded) return loaded;
  ports::slow_clocks_down(loaded->cluster.slowness);
  ports::SystemClock clock;
  ports::local::LocalShell shell;
  ports::ThreadRunner runner;
  const auto asked = agent::ask_ssh_routes(shell, runner, loaded->cluster,
                                           ports::Deadline(clock, kSshConfigTimeout));
  if (!asked) return std::unexpected(model::Errors{asked.error()});
  return loaded;
}

// Leaves the installed programs out: a repaired package opens a port only when site.yml runs.
model::FoundHosts ask_hosts(const model::Cluster& cluster, ports::Shell& shell,
                            std::stop_token stop) {
  constexpr ports::Duration kHostsTimeout = std::chrono::seconds(10);
  ports::SystemClock clock;
  ports::ThreadRunner runner;
  const ports::Deadline deadline(clock, kHostsTimeout, std::move(stop));
  auto found = inventory::read_host_descriptions(
      ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
        const auto answer = ports::run_checked(shell, agent::controller_target(cluster, node),
                                               observe::host_question(), deadline);
        return answer ? answer->output : std::string();
      }));
  return {.system = std::move(found.system), .running = std::move(found.running)};
}

std::expected<inventory::Loaded, model::Errors> load_with_hosts(inventory::LoadOptions options,
                                                                ports::Shell& shell,
                                                                std::stop_token stop) {
  auto loaded = load_reachable(options);
  if (!loaded || options.facts) return loaded;
  options.hosts = ask_hosts(loaded->cluster, shell, std::move(stop));
  return options.hosts.system.empty() ? loaded : load_reachable(options);
}

}  // namespace pgmahout::cli
