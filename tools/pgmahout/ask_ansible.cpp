#include "ask_ansible.hpp"

namespace pgmahout::cli {

namespace {

constexpr std::string_view kMark = "pgmahout-answer.";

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
  for (auto at = output.find(kMark); at != std::string::npos; at = output.find(kMark, at)) {
    at += kMark.size();
    answers.push_back(output.substr(at, output.find('.', at) - at));
  }
  return answers;
}

std::unexpected<model::Error> no_answer(const std::string& why) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid, .what = why});
}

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

}  // namespace pgmahout::cli
