#include "command_help.hpp"

#include <algorithm>

namespace pgmahout::cli {

namespace {

using model::OptionValue;

const std::vector<std::string> kShells{"bash", "zsh", "fish"};

OptionValue value_of(const CLI::Option& option) {
  if (option.get_items_expected_max() == 0) return OptionValue::none;
  const auto& names = option.get_lnames();
  const auto is = [&](std::initializer_list<std::string_view> wanted) {
    return std::ranges::find_first_of(names, wanted) != names.end();
  };
  if (is({"from"}) && option.get_description().starts_with("Inventory")) return OptionValue::file;
  if (is({"to", "from"})) return OptionValue::node;
  return is({"inventory", "vault-password-file", "from-vault-password-file", "facts", "out",
             "bundle"})
             ? OptionValue::file
             : OptionValue::other;
}

model::OptionHelp help_of(const CLI::Option& option) {
  model::OptionHelp help{.help = option.get_description(), .value = value_of(option)};
  for (const auto& name : option.get_snames()) help.names.push_back("-" + name);
  for (const auto& name : option.get_lnames()) help.names.push_back("--" + name);
  return help;
}

// An option group repeats its parent's --help.
bool has_option(const model::CommandHelp& command, const std::vector<std::string>& names) {
  return std::ranges::contains(command.options, names, &model::OptionHelp::names);
}

// CLI11 models option groups as nameless commands, and hides options that have no group.
void add_options(const CLI::App& app, model::CommandHelp& command) {
  for (const CLI::Option* option : app.get_options()) {
    const auto help = help_of(*option);
    if (help.names.empty())
      command.takes_nodes = command.takes_nodes || option->get_name().starts_with("node");
    else if (!option->get_group().empty() && !has_option(command, help.names))
      command.options.push_back(help);
  }
  for (const CLI::App* group : app.get_subcommands([](const CLI::App*) { return true; }))
    if (group->get_name().empty()) add_options(*group, command);
}

}  // namespace

model::CommandLine command_line(const CLI::App& app) {
  model::CommandHelp top;
  add_options(app, top);
  model::CommandLine line{.program = app.get_name(), .options = top.options};
  for (const CLI::App* each : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (each->get_group().empty()) continue;  // hidden
    model::CommandHelp command{.name = each->get_name(), .help = each->get_description()};
    add_options(*each, command);
    if (command.name == "completion") command.words = kShells;
    line.commands.push_back(command);
  }
  return line;
}

}  // namespace pgmahout::cli
