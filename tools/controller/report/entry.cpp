#include "controller/report/entry.hpp"

#include <algorithm>
#include <array>

namespace pgmahout::report {

namespace {

std::string first_lines(const Entry& entry, std::size_t margin, int width) {
  if (entry.label.empty()) return indented(entry.what, margin, "", width);
  const std::string start = std::string(margin, ' ') + entry.label;
  if (static_cast<int>(start.size() + entry.what.size()) <= width) return start + entry.what + "\n";
  return indented(entry.label, margin, "", width) + indented(entry.what, margin, "", width);
}

}  // namespace

Mark mark_of(model::Severity severity) {
  if (severity == model::Severity::note) return {to_string(severity), Tone::quiet};
  return {to_string(severity), severity == model::Severity::critical ? Tone::bad : Tone::warning};
}

Mark mark_of(model::Verdict verdict) {
  if (verdict == model::Verdict::ok) return {to_string(verdict), Tone::good};
  if (verdict == model::Verdict::skipped) return {to_string(verdict), Tone::quiet};
  return {to_string(verdict), verdict == model::Verdict::fail ? Tone::bad : Tone::warning};
}

std::string in_tone(std::string_view text, Tone tone, const TextStyle& style) {
  constexpr std::array kColourByTone{"\033[32m", "\033[2m", "\033[33m", "\033[1;31m"};
  if (!style.colour) return std::string(text);
  return kColourByTone.at(static_cast<std::size_t>(tone)) + std::string(text) + "\033[0m";
}

std::vector<std::string> once_for_all_nodes(const std::vector<std::string>& lines) {
  struct Said {
    std::string nodes;
    std::string text;
  };
  std::vector<Said> all;
  for (const auto& line : lines) {
    const auto colon = line.find(": ");
    const bool names_node = colon != std::string::npos && line.find(' ') == colon + 1;
    const Said said{line.substr(0, names_node ? colon : 0), line.substr(names_node ? colon : 0)};
    const auto same = std::ranges::find(all, said.text, &Said::text);
    if (names_node && same != all.end())
      same->nodes += ", " + said.nodes;
    else
      all.push_back(said);
  }
  std::vector<std::string> joined;
  joined.reserve(all.size());
  for (const auto& [nodes, text] : all) joined.push_back(nodes + text);
  return joined;
}

std::string entry_text(const Entry& entry, std::size_t margin, const TextStyle& style) {
  std::string text = first_lines(entry, margin, style.width);
  text.replace(0, entry.mark.word.size(), in_tone(entry.mark.word, entry.mark.tone, style));
  for (const auto& line : once_for_all_nodes(entry.evidence))
    text += indented(line, margin, "- ", style.width);
  for (const auto& line : entry.explanation) text += indented(line, margin, "", style.width);
  if (!entry.next.empty()) text += indented(entry.next, margin, "> ", style.width);
  return text;
}

}  // namespace pgmahout::report
