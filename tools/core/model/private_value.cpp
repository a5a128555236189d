#include "model/private_value.hpp"

#include <array>
#include <regex>
#include <set>
#include <sstream>
#include <utility>

#include "model/scrub.hpp"

namespace pgmahout::model {

namespace {

const std::regex& compiled(std::string_view pattern) {
  const auto flags = std::regex::ECMAScript | std::regex::icase;
  static const std::regex parameter{std::string(kPrivateParameter), flags};
  static const std::regex option{std::string(kPrivateOption), flags};
  return pattern == kPrivateParameter ? parameter : option;
}

// The offset of the line's private part; the line's size if it has none.
std::size_t begin_of_private(std::string_view pattern, const std::string& line) {
  std::smatch found;
  if (!std::regex_search(line, found, compiled(pattern))) return line.size();
  return static_cast<std::size_t>(found.position() + found.length());
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

std::string without_private(std::string_view pattern, const std::string& text,
                            const std::string& other, std::string_view mark) {
  const auto others = lines_of(other);
  const std::set<std::string> known(others.begin(), others.end());
  std::string shown;
  for (const std::string& line : lines_of(text)) {
    const auto begin = begin_of_private(pattern, line);
    shown += line.substr(0, begin);
    if (begin < line.size()) shown += known.contains(line) ? kNotShown : mark;
    shown += '\n';
  }
  if (!text.empty() && text.back() != '\n') shown.pop_back();
  return shown;
}

}  // namespace

std::string_view private_in(std::string_view path) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kFiles{
      {{"postgresql.conf", kPrivateParameter},
       {"pgpool.conf", kPrivateParameter},
       {"pgpool-restart.conf", kPrivateParameter},
       {"pg_hba.conf", kPrivateOption},
       {"pool_hba.conf", kPrivateOption}}};
  const auto name = path.substr(path.rfind('/') + 1);
  for (const auto& [file, pattern] : kFiles)
    if (name == file) return pattern;
  return {};
}

ShownTexts shown_texts(std::string_view path, const std::string& before, const std::string& after) {
  const auto pattern = private_in(path);
  if (pattern.empty()) return {before, after};
  return {without_private(pattern, before, after, "(not shown, before)"),
          without_private(pattern, after, before, "(not shown, now)")};
}

std::string shown_value(const std::string& parameter, const std::string& value) {
  if (value.empty()) return value;
  const std::string line = parameter + " = " + value;
  return begin_of_private(kPrivateParameter, line) < line.size() ? std::string(kNotShown) : value;
}

bool is_secret_parameter(const std::string& name, const std::string& value) {
  const std::string line = name + " = " + value;
  return shown_value(name, value) != value && without_secret_shapes(line) != line;
}

std::string shown_options(const std::string& options) {
  const auto begin = begin_of_private(kPrivateOption, options);
  return begin == options.size() ? options : options.substr(0, begin) + std::string(kNotShown);
}

}  // namespace pgmahout::model
