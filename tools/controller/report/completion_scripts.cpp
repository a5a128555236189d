#include "controller/report/completion_scripts.hpp"

namespace pgmahout::report {

namespace {

using model::OptionValue;

constexpr const char* kNodesOfBash = R"(
# The nodes of the inventory on the line, or of this node's own cluster.
_PROGRAM_nodes() {
  local given=() index word
  for ((index = 1; index + 1 < COMP_CWORD; ++index)); do
    case ${COMP_WORDS[index]} in
      -i | --inventory | --vault-password-file)
        word=${COMP_WORDS[index + 1]}
        given+=("${COMP_WORDS[index]}" "${word/#\~\//$HOME/}")
        ;;
    esac
  done
  "${COMP_WORDS[0]/#\~\//$HOME/}" completion nodes "${given[@]}" 2>/dev/null
}

_PROGRAM() {
  local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD - 1]}
  local command=${COMP_WORDS[1]} options='' words=''
  COMPREPLY=()
)";

constexpr const char* kEndOfBash = R"(  if [[ $current == -* ]]; then
    words=$options
  elif [[ $words == '<nodes>' ]]; then
    words=$(_PROGRAM_nodes)
  elif [[ $words == '<files>' ]]; then
    compopt -o filenames 2>/dev/null
    mapfile -t COMPREPLY < <(compgen -f -- "$current")
    return
  fi
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}

complete -F _PROGRAM PROGRAM
)";

std::string with_program(std::string text, const std::string& program) {
  constexpr std::string_view kPlace = "PROGRAM";
  for (auto at = text.find(kPlace); at != std::string::npos;
       at = text.find(kPlace, at + program.size()))
    text.replace(at, kPlace.size(), program);
  return text;
}

std::string all_names(const std::vector<model::OptionHelp>& options) {
  std::string text;
  for (const auto& option : options)
    for (const auto& name : option.names) text += (text.empty() ? "" : " ") + name;
  return text;
}

std::string word_of(OptionValue value) {
  if (value == OptionValue::file) return "'<files>'";
  return value == OptionValue::node ? "'<nodes>'" : "''";
}

std::string words_of_command(const model::CommandHelp& command) {
  if (command.takes_nodes) return "<nodes>";
  std::string text;
  for (const auto& word : command.words) text += (text.empty() ? "" : " ") + word;
  return text;
}

// After an option that takes a value, only that value is completed.
std::string values_of(const model::CommandHelp& command) {
  std::string text;
  for (const auto& option : command.options) {
    if (option.value == OptionValue::none) continue;
    for (const auto& name : option.names)
      text += "    " + command.name + ':' + name + ") options='' words=" + word_of(option.value) +
              " ;;\n";
  }
  return text;
}

constexpr const char* kNodesOfFish = R"(
# The nodes of the inventory on the line, or of this node's own cluster.
function __pgmahout_nodes
    set -l words (commandline -opc)
    set -l given
    for index in (seq (count $words))
        if contains -- $words[$index] -i --inventory --vault-password-file
            set -a given $words[$index] (string replace -r '^~/' $HOME/ -- $words[(math $index + 1)])
        end
    end
    $words[1] completion nodes $given 2>/dev/null
end

)";

std::string quoted_for_fish(const std::string& text) {
  std::string result = "'";
  for (const char letter : text) {
    if (letter == '\'' || letter == '\\') result += '\\';
    result += letter;
  }
  return result + "'";
}

// "--json" is a long name, "-i" a short one.
std::string flag_of(const std::string& name) {
  return name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
}

std::string option_line(const std::string& begin, const model::OptionHelp& option) {
  std::string text = begin;
  for (const auto& name : option.names) text += flag_of(name);
  if (option.value != OptionValue::none) text += " -r";
  if (option.value == OptionValue::file) text += " -F";
  if (option.value == OptionValue::node) text += " -a '(__pgmahout_nodes)'";
  return text + " -d " + quoted_for_fish(option.help) + "\n";
}

std::string command_lines(const std::string& begin, const model::CommandHelp& command) {
  const std::string within = begin + " -n '__fish_seen_subcommand_from " + command.name + "'";
  std::string text = begin + " -n __fish_use_subcommand -a " + command.name + " -d " +
                     quoted_for_fish(command.help) + "\n";
  if (command.takes_nodes) text += within + " -a '(__pgmahout_nodes)'\n";
  for (const auto& word : command.words) text += within + " -a " + word + "\n";
  for (const auto& option : command.options) text += option_line(within, option);
  return text;
}

constexpr const char* kNodesOfZsh = R"zsh(
# The nodes of the inventory on the line, or of this node's own cluster.
_pgmahout_nodes() {
  local -a given nodes
  local index
  for ((index = 1; index + 1 < CURRENT; ++index)); do
    case ${words[index]} in
      (-i|--inventory|--vault-password-file)
        given+=("${words[index]}" "${words[index + 1]/#\~\//$HOME/}") ;;
    esac
  done
  nodes=(${(f)"$($program completion nodes $given 2>/dev/null)"})
  compadd -a nodes
}

_pgmahout() {
  local program=${words[1]}
  local -a commands
)zsh";

// Escapes text for single quotes. Brackets and colons separate the fields of a specification.
std::string quoted_for_zsh(const std::string& text) {
  std::string result;
  for (const char letter : text) {
    if (letter == '\'')
      result += "'\\''";
    else if (letter == '[' || letter == ']' || letter == ':' || letter == '\\')
      result += std::string("\\") + letter;
    else
      result += letter;
  }
  return result;
}

std::string action_of(OptionValue value) {
  switch (value) {
    case OptionValue::file:
      return ":file:_files";
    case OptionValue::node:
      return ":node:_pgmahout_nodes";
    case OptionValue::other:
      return ":value: ";
    case OptionValue::none:
      break;
  }
  return "";
}

std::string arguments_of(const model::CommandHelp& command) {
  std::string text = "    (" + command.name + ")\n      _arguments";
  for (const auto& option : command.options)
    for (const auto& name : option.names)
      text += " \\\n        '" + name + "[" + quoted_for_zsh(option.help) + "]" +
              action_of(option.value) + "'";
  if (command.takes_nodes) text += " \\\n        '*:node:_pgmahout_nodes'";
  if (!command.words.empty()) {
    text += " \\\n        '1:word:(";
    for (const auto& word : command.words) text += word + " ";
    text.back() = ')';
    text += "'";
  }
  return text + "\n      ;;\n";
}

}  // namespace

std::string bash_completion(const model::CommandLine& line) {
  std::string names = all_names(line.options);
  std::string commands;
  std::string values;
  for (const auto& command : line.commands) {
    names += (names.empty() ? "" : " ") + command.name;
    commands += "    " + command.name + ") options='" + all_names(command.options) + "' words='" +
                words_of_command(command) + "' ;;\n";
    values += values_of(command);
  }
  return with_program("# Completion of PROGRAM in bash, made by: PROGRAM completion bash\n" +
                          std::string(kNodesOfBash),
                      line.program) +
         "  if ((COMP_CWORD == 1)); then\n    mapfile -t COMPREPLY < <(compgen -W '" + names +
         "' -- \"$current\")\n    return\n  fi\n  case $command in\n" + commands +
         "  esac\n  case $command:$previous in\n" + values + "  esac\n" +
         with_program(kEndOfBash, line.program);
}

std::string fish_completion(const model::CommandLine& line) {
  const std::string begin = "complete -c " + line.program;
  std::string text = "# Completion of " + line.program + " in fish, made by: " + line.program +
                     " completion fish\n" + kNodesOfFish + begin + " -f\n";
  for (const auto& option : line.options)
    text += option_line(begin + " -n __fish_use_subcommand", option);
  for (const auto& command : line.commands) text += command_lines(begin, command);
  return text;
}

std::string zsh_completion(const model::CommandLine& line) {
  std::string commands;
  std::string cases;
  for (const auto& command : line.commands) {
    commands += "    '" + command.name + ":" + quoted_for_zsh(command.help) + "'\n";
    cases += arguments_of(command);
  }
  return "#compdef " + line.program + "\n# Made by: " + line.program + " completion zsh\n" +
         kNodesOfZsh + "  commands=(\n" + commands +
         "  )\n  if ((CURRENT == 2)); then\n    _describe command commands\n    return\n  fi\n"
         "  shift words\n  ((--CURRENT))\n  case ${words[1]} in\n" +
         cases + "  esac\n}\n\n_pgmahout \"$@\"\n";
}

}  // namespace pgmahout::report
