#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace pgmahout::model {

/// The kind of argument that an option takes.
enum class OptionValue : std::uint8_t { none, file, node, other };

/// One option of a command.
struct OptionHelp {
  std::vector<std::string> names;  ///< "--json", "-i", with their dashes
  std::string help;
  OptionValue value = OptionValue::none;
};

/// One command.
struct CommandHelp {
  std::string name;
  std::string help;
  std::vector<OptionHelp> options;
  bool takes_nodes = false;        ///< its arguments are node names
  std::vector<std::string> words;  ///< otherwise the allowed arguments, if any
};

/// All options and commands of a program.
struct CommandLine {
  std::string program;
  std::vector<OptionHelp> options;
  std::vector<CommandHelp> commands;
};

}  // namespace pgmahout::model
