#include "model/wal_position.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <span>

#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

std::optional<std::uint32_t> parse_half(std::string_view text) {
  return text.size() > 8 ? std::nullopt : parse_number<std::uint32_t>(text, 16);
}

Error malformed(std::string what) { return {.kind = ErrorKind::invalid, .what = std::move(what)}; }

std::string_view next_word(std::string_view& rest) {
  constexpr std::string_view kBlanks = " \t\r";
  const auto begin = rest.find_first_not_of(kBlanks);
  if (begin == std::string_view::npos) return rest = {};
  const auto end = std::min(rest.find_first_of(kBlanks, begin), rest.size());
  const auto word = rest.substr(begin, end - begin);
  rest.remove_prefix(end);
  return word;
}

Result<TimelineSwitch> parse_switch(std::string_view line) {
  const auto from = parse_timeline(next_word(line));
  if (!from) return std::unexpected(from.error());
  const auto at = parse_lsn(next_word(line));
  if (!at) return std::unexpected(at.error());
  return TimelineSwitch{*from, *at};
}

bool is_blank_or_comment(std::string_view line) {
  const auto first = next_word(line);
  return first.empty() || first.front() == '#';
}

using Switches = std::span<const TimelineSwitch>;

// A standby learns of a timeline before it has replayed up to it. Promoted in between, it lists
// that timeline although it never got there. So a timeline ends at the lowest switch from it on.
Lsn first_end(Switches switches) { return std::ranges::min(switches, {}, &TimelineSwitch::at).at; }

// One timeline of a history, and where it was left (nullopt for the current one).
struct Leg {
  Timeline timeline;
  std::optional<Lsn> left;
};

std::optional<Leg> leg_of(const TimelineHistory& history, std::size_t index) {
  if (index < history.ancestors.size())
    return Leg{history.ancestors[index].from,
               first_end(Switches(history.ancestors).subspan(index))};
  if (index == history.ancestors.size()) return Leg{history.timeline, std::nullopt};
  return std::nullopt;
}

std::optional<Lsn> earlier(std::optional<Lsn> one, std::optional<Lsn> other) {
  if (one && other) return std::min(*one, *other);
  return one ? one : other;
}

}  // namespace

Result<Lsn> parse_lsn(std::string_view text) {
  const auto slash = text.find('/');
  if (slash != std::string_view::npos) {
    const auto high = parse_half(text.substr(0, slash));
    const auto low = parse_half(text.substr(slash + 1));
    if (high && low) return Lsn{(std::uint64_t{*high} << 32U) | *low};
  }
  return std::unexpected(Error{.kind = ErrorKind::invalid,
                               .what = fmt::format("\"{}\" is not a WAL position", text),
                               .hint = "PostgreSQL writes one like 16/B374D848"});
}

std::string to_string(Lsn lsn) {
  return fmt::format("{:X}/{:X}", lsn.bytes >> 32U, lsn.bytes & 0xFFFFFFFFU);
}

Result<Timeline> parse_timeline(std::string_view text) {
  const auto number = parse_number<std::uint32_t>(text).value_or(0);
  if (number == 0) return std::unexpected(malformed(fmt::format("\"{}\" is not a timeline", text)));
  return Timeline{number};
}

Result<TimelineHistory> parse_history(Timeline timeline, std::string_view content) {
  TimelineHistory history{.timeline = timeline};
  while (!content.empty()) {
    const auto end = std::min(content.find('\n'), content.size());
    const auto line = content.substr(0, end);
    content.remove_prefix(std::min(end + 1, content.size()));
    if (is_blank_or_comment(line)) continue;
    const auto entry = parse_switch(line);
    if (!entry) return std::unexpected(entry.error());
    const Timeline last = history.ancestors.empty() ? Timeline{} : history.ancestors.back().from;
    if (entry->from <= last || entry->from >= timeline)
      return std::unexpected(
          malformed(fmt::format("the history of timeline {} is out of order", timeline.number)));
    history.ancestors.push_back(*entry);
  }
  return history;
}

std::string history_file_name(Timeline timeline) {
  return fmt::format("{:08X}.history", timeline.number);
}

Lineage lineage_of(const WalPosition& position, const TimelineHistory& history) {
  if (position.timeline == history.timeline) return Lineage::ancestor;
  const auto left = std::ranges::find(history.ancestors, position.timeline, &TimelineSwitch::from);
  if (left == history.ancestors.end()) return Lineage::unknown;
  return position.lsn <= first_end({left, history.ancestors.end()}) ? Lineage::ancestor
                                                                    : Lineage::diverged;
}

Lineage lineage_of(const WalPosition& position, const TimelineHistory& own,
                   const TimelineHistory& history) {
  const auto shared = std::min(own.ancestors.size(), history.ancestors.size());
  for (std::size_t index = 0; index < shared; ++index)
    if (own.ancestors[index] != history.ancestors[index]) return Lineage::unknown;
  // The same timeline cannot have two different histories.
  if (own.timeline == history.timeline && own.ancestors.size() != history.ancestors.size())
    return Lineage::unknown;
  return lineage_of(position, history);
}

std::optional<WalPosition> fork_of(const TimelineHistory& one, const TimelineHistory& other) {
  std::optional<WalPosition> fork;
  for (std::size_t index = 0;; ++index) {
    const auto mine = leg_of(one, index);
    const auto theirs = leg_of(other, index);
    if (!mine || !theirs || mine->timeline != theirs->timeline) return fork;
    const auto left = earlier(mine->left, theirs->left);
    if (!left) return std::nullopt;
    fork = {mine->timeline, *left};
    if (mine->left != theirs->left) return fork;
  }
}

}  // namespace pgmahout::model
