#include "controller/act/init/complete.hpp"

#include <fmt/format.h>

namespace pgmahout::act {

namespace {

using inventory::InitInput;
using inventory::Question;

model::Errors objections(const InitInput& input) {
  model::Errors errors;
  for (const Question& question : inventory::questions(input)) {
    if ((input.*question.answer).empty()) continue;
    if (const std::string why = question.objection(input); !why.empty())
      errors.push_back(
          {.kind = model::ErrorKind::invalid,
           .what = fmt::format("{}: {}", question.option, why),
           .hint = fmt::format("for instance: {} {}", question.option, question.example)});
  }
  return errors;
}

std::string suggestion_of(const Question& question, const InitInput& input) {
  return question.suggestion == nullptr ? "" : question.suggestion(input);
}

std::string prompt(const Question& question, const std::string& suggestion) {
  if (!suggestion.empty()) return fmt::format("{} [{}]: ", question.text, suggestion);
  return fmt::format("{}\n  for instance {}: ", question.text, question.example);
}

model::Result<void> ask_until_possible(const Question& question, ports::Terminal& terminal,
                                       InitInput& input) {
  const std::string suggestion = suggestion_of(question, input);
  std::string& answer = input.*question.answer;
  for (std::string why;;) {
    const auto typed = terminal.ask(why + prompt(question, suggestion));
    if (!typed) return std::unexpected(typed.error());
    answer = typed->empty() ? suggestion : *typed;
    if (answer.empty()) continue;
    const std::string objection = question.objection(input);
    if (objection.empty()) return {};
    why = fmt::format("  {}\n", objection);
  }
}

model::Error missing(const Question& question) {
  return {.kind = model::ErrorKind::usage,
          .what = fmt::format("{} is missing, and there is no terminal to prompt for it",
                              question.option),
          .hint = fmt::format("for instance: {} {}", question.option, question.example)};
}

}  // namespace

std::expected<InitInput, model::Errors> complete(InitInput input, ports::Terminal& terminal,
                                                 const FindSystem& find_system) {
  model::Errors errors = objections(input);
  if (!errors.empty()) return std::unexpected(std::move(errors));
  const bool can_ask = terminal.is_terminal();
  for (const Question& question : inventory::questions(input)) {
    std::string& answer = input.*question.answer;
    // The nodes are known by now, and the suggested version depends on their system.
    const bool needs_system = &answer == &input.postgresql_version && input.system.empty();
    if (needs_system && find_system && errors.empty()) input.system = find_system(input);
    if (!answer.empty()) continue;
    if (can_ask && !question.text.empty()) {
      if (const auto done = ask_until_possible(question, terminal, input); !done)
        return std::unexpected(model::Errors{done.error()});
      continue;
    }
    answer = suggestion_of(question, input);
    // A suggestion may be empty only because an earlier answer is missing.
    if (question.suggestion == nullptr || (answer.empty() && errors.empty()))
      errors.push_back(missing(question));
  }
  if (!errors.empty()) return std::unexpected(std::move(errors));
  return input;
}

}  // namespace pgmahout::act
