#include <filesystem>
#include <map>
#include <memory>

#include "command_help.hpp"
#include "commands.hpp"
#include "ports/files.hpp"

namespace pgmahout::cli {

namespace {

// troff reads a leading dot or apostrophe as a request, and typesets a plain hyphen as a character
// that shells do not accept.
std::string for_troff(const std::string& text) {
  std::string result;
  for (const char letter : text) {
    const bool begins = result.empty() || result.back() == '\n';
    if (begins && (letter == '.' || letter == '\'')) result += "\\&";
    if (letter == '-' || letter == '\\') result += '\\';
    result += letter == '\\' ? 'e' : letter;
  }
  return result;
}

std::string begin_page(const std::string& name, const std::string& help) {
  std::string title = name;
  for (char& letter : title)
    if (letter >= 'a' && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
  return ".TH \"" + for_troff(title) + "\" 1 \"\" \"pgmahout " PGMAHOUT_VERSION "\"\n.SH NAME\n" +
         for_troff(name) + " \\- " + for_troff(help) + "\n";
}

std::string options_section(const std::vector<model::OptionHelp>& options) {
  std::string text = options.empty() ? "" : ".SH OPTIONS\n";
  for (const auto& option : options) {
    std::string names;
    for (const auto& name : option.names)
      names += (names.empty() ? "\\fB" : ", \\fB") + for_troff(name) + "\\fR";
    const bool takes = option.value != model::OptionValue::none;
    text +=
        ".TP\n" + names + (takes ? " \\fIVALUE\\fR" : "") + "\n" + for_troff(option.help) + "\n";
  }
  return text;
}

std::string exit_codes_section() {
  std::string text = ".SH EXIT STATUS\n";
  for (const auto& row : model::exit_code_table())
    text += ".TP\n\\fB" + std::to_string(to_int(row.code)) + "\\fR\n" +
            for_troff(std::string(row.meaning)) + "\n";
  return text;
}

std::string what_follows(const model::CommandHelp& command) {
  std::string words;
  for (const auto& word : command.words) words += (words.empty() ? "" : "|") + word;
  return (words.empty() ? "" : " " + words) + (command.takes_nodes ? " [\\fINODE\\fR...]" : "");
}

std::string command_page(const model::CommandLine& line, const model::CommandHelp& command,
                         const std::string& examples) {
  std::string text = begin_page(line.program + "-" + command.name, command.help);
  text += ".SH SYNOPSIS\n\\fB" + for_troff(line.program + " " + command.name) +
          "\\fR [\\fIOPTION\\fR...]" + what_follows(command) + "\n" +
          options_section(command.options);
  if (!examples.empty()) text += ".SH EXAMPLES\n.nf\n" + for_troff(examples) + "\n.fi\n";
  return text + ".SH SEE ALSO\n.BR " + line.program + " (1)\n";
}

std::string program_page(const model::CommandLine& line, const std::string& help) {
  std::string text = begin_page(line.program, help) + ".SH SYNOPSIS\n\\fB" + line.program +
                     "\\fR \\fICOMMAND\\fR [\\fIOPTION\\fR...]\n.SH COMMANDS\n";
  for (const auto& command : line.commands)
    text += ".TP\n.BR " + for_troff(line.program + "-" + command.name) + " (1)\n" +
            for_troff(command.help) + "\n";
  return text + options_section(line.options) + exit_codes_section();
}

model::ExitCode write_pages(const CLI::App& app, const std::filesystem::path& folder) {
  const auto line = command_line(app);
  std::map<std::string, std::string> pages{
      {line.program, program_page(line, app.get_description())}};
  for (const auto& command : line.commands)
    pages[line.program + "-" + command.name] =
        command_page(line, command, app.get_subcommand(command.name)->get_footer());
  if (const auto made = ports::make_directories(folder); !made) return refuse({made.error()});
  for (const auto& [name, text] : pages)
    if (const auto kept = ports::write_file(folder / (name + ".1"), text); !kept)
      return refuse({kept.error()});
  return model::ExitCode::ok;
}

}  // namespace

// Hidden, because only the build uses it.
void add_manual(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("manual", "Write the manual pages into a directory");
  command->group("");
  const auto folder = std::make_shared<std::filesystem::path>();
  command->add_option("directory", *folder, "Output directory")->required();
  command->callback(
      [folder, &app, &action] { action = [folder, &app] { return write_pages(app, *folder); }; });
}

}  // namespace pgmahout::cli
