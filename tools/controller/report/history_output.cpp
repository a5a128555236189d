#include "controller/report/history_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "controller/report/or_null.hpp"
#include "model/names.hpp"

namespace pgmahout::report {

namespace {

using model::TimelineChange;
using model::TimelineOrigin;
using nlohmann::ordered_json;

constexpr std::size_t kColumns = 6;
using Row = std::array<std::string, kColumns>;

std::string or_dash(const std::string& text) { return text.empty() ? "-" : text; }

// "2026-03-01T12:00:00.123Z" to the second.
std::string to_the_second(const std::string& time) {
  constexpr std::size_t kDay = 10;
  constexpr std::size_t kSecond = 19;
  if (time.size() < kSecond) return or_dash(time);
  return time.substr(0, kDay) + " " + time.substr(kDay + 1, kSecond - kDay - 1) + "Z";
}

std::string primaries(const TimelineChange& change) {
  if (change.from.empty()) return or_dash(change.to);
  return change.from + " -> " + (change.to.empty() ? "?" : change.to);
}

std::string origin_of(const TimelineChange& change) {
  return change.origin == TimelineOrigin::by_hand ? "by hand"
                                                  : std::string(model::name_of(change.origin));
}

Row row_of(const TimelineChange& change) {
  return {
      (change.timeline ? std::to_string(change.timeline->number) : "?") +
          (change.present ? "*" : ""),
      to_the_second(change.began_at),
      origin_of(change),
      primaries(change),
      change.loss ? std::string(model::name_of(*change.loss)) : "-",
      change.gap_ms ? fmt::format("{:.1f} s", static_cast<double>(*change.gap_ms) / 1000) : "-"};
}

// Prints rows in columns. If they do not fit, the rest of a row wraps beside its first column.
class HistoryTable {
 public:
  HistoryTable(const std::vector<Row>& rows, int width) : width_(width) {
    for (const auto& row : rows)
      for (std::size_t column = 0; column < kColumns; ++column)
        widths_.at(column) = std::max(widths_.at(column), row.at(column).size());
    std::size_t whole = 2 * (kColumns - 1);
    for (const auto each : widths_) whole += each;
    fits_ = whole <= static_cast<std::size_t>(width);
  }

  [[nodiscard]] std::string line(const Row& row) const {
    std::string text;
    for (std::size_t column = 0; column < kColumns; ++column)
      text += fmt::format("{:<{}}", row.at(column), widths_.at(column) + 2);
    if (!fits_) return wrapped(text.substr(margin()), row.front(), width_);
    return text.substr(0, text.find_last_not_of(' ') + 1) + "\n";
  }

  // A paragraph below the row.
  [[nodiscard]] std::string below(const std::string& text) const {
    return wrapped(text, "", width_);
  }

 private:
  [[nodiscard]] std::size_t margin() const { return widths_.front() + 2; }

  [[nodiscard]] std::string wrapped(const std::string& text, const std::string& head,
                                    int width) const {
    std::string result;
    for (const auto& line : wrap(text, width - static_cast<int>(margin())))
      result += fmt::format("{:<{}}{}\n", result.empty() ? head : "", margin(), line);
    return result;
  }

  int width_;
  std::array<std::size_t, kColumns> widths_{};
  bool fits_ = false;
};

std::string refused_in_words(int number, const std::string& last) {
  return fmt::format("{} {} refused; the last: {}", number,
                     number == 1 ? "failover was" : "failovers were", last);
}

std::string given_up(const model::UndoneWal& wal) {
  const auto number =
      wal.transactions ? std::to_string(*wal.transactions) : std::string("an unknown number of");
  return fmt::format("{} discarded {} bytes of WAL, {} transactions{}{}", wal.place.node, wal.bytes,
                     number, wal.kept.empty() ? "" : "; kept in ", wal.kept);
}

std::string details(const TimelineChange& change, const HistoryTable& table) {
  std::string text;
  if (change.refused_before > 0)
    text += table.below("before: " + refused_in_words(change.refused_before, change.last_refusal));
  if (change.parent)
    text += table.below(fmt::format("forked from timeline {} at {}", change.parent->from.number,
                                    to_string(change.parent->at)));
  if (change.abandoned)
    text += table.below("abandoned: the current timeline does not descend from it");
  if (!change.why.empty()) text += table.below("why: " + change.why);
  if (!change.proof.empty()) text += table.below("proof: " + change.proof);
  if (change.origin == TimelineOrigin::failover && !change.loss)
    text += table.below("the failover ended before it recorded whether data was lost");
  for (const auto& wal : change.undone) text += table.below(given_up(wal));
  for (const auto& slot : change.lost_slots)
    text += table.below("the logical slot " + slot + " was lost");
  return text;
}

std::string footer(const model::ClusterHistory& history, const TextStyle& style) {
  std::vector<std::string> paragraphs;
  if (std::ranges::any_of(history.timelines, &TimelineChange::present))
    paragraphs.emplace_back("* the primary's current timeline");
  if (history.refused_since > 0)
    paragraphs.push_back("since then: " +
                         refused_in_words(history.refused_since, history.last_refusal));
  for (const auto& remark : history.remarks) paragraphs.push_back("remark: " + remark);
  for (const auto& node : history.silent)
    paragraphs.push_back(fmt::format("no answer from {}: {}", node.name, node.error.what));
  std::string text;
  for (const auto& paragraph : paragraphs)
    for (const auto& line : wrap(paragraph, style.width)) text += line + "\n";
  return text;
}

std::string bold(const std::string& line, bool colour) {
  return colour ? "\033[1m" + line.substr(0, line.size() - 1) + "\033[0m\n" : line;
}

ordered_json parent_or_null(const std::optional<model::TimelineSwitch>& parent) {
  if (!parent) return nullptr;
  return {{"timeline", parent->from.number}, {"lsn", to_string(parent->at)}};
}

ordered_json undone_to_json(const model::UndoneWal& wal) {
  return {{"node", wal.place.node},
          {"at", wal.place.at},
          {"timeline", wal.timeline.number},
          {"from", to_string(wal.from)},
          {"to", to_string(wal.to)},
          {"bytes", wal.bytes},
          {"transactions", or_null(wal.transactions)},
          {"kept", or_null(wal.kept)}};
}

ordered_json change_to_json(const model::TimelineChange& change) {
  ordered_json undone = ordered_json::array();
  for (const auto& wal : change.undone) undone.push_back(undone_to_json(wal));
  ordered_json json;
  json["timeline"] = nullptr;
  if (change.timeline) json["timeline"] = change.timeline->number;
  json["parent"] = parent_or_null(change.parent);
  json["began_at"] = or_null(change.began_at);
  json["origin"] = model::name_of(change.origin);
  json["present"] = change.present;
  json["abandoned"] = change.abandoned;
  json["from"] = or_null(change.from);
  json["to"] = or_null(change.to);
  json["why"] = or_null(change.why);
  if (change.origin == TimelineOrigin::switchover) json["asked_by"] = or_null(change.asked_by);
  json["loss"] = nullptr;
  if (change.loss) json["loss"] = model::name_of(*change.loss);
  json["proof"] = or_null(change.proof);
  json["heard_ms_ago"] = or_null(change.heard_ms_ago);
  json["gap_ms"] = or_null(change.gap_ms);
  json["operation"] = or_null(change.operation_id);
  json["undone"] = std::move(undone);
  json["lost_slots"] = change.lost_slots;
  json["refused_before"] = change.refused_before;
  json["last_refusal"] = or_null(change.last_refusal);
  return json;
}

}  // namespace

std::string history_text(const model::ClusterHistory& history, const TextStyle& style) {
  const Row head{"timeline", "since", "by", "primary", "loss", "gap"};
  std::vector<Row> rows{head};
  for (const auto& change : history.timelines) rows.push_back(row_of(change));
  const HistoryTable table(rows, style.width);
  std::string text = bold(table.line(head), style.colour);
  for (std::size_t index = 0; index < history.timelines.size(); ++index) {
    const auto& change = history.timelines[index];
    const auto line = table.line(rows[index + 1]);
    text += (change.present ? bold(line, style.colour) : line) + details(change, table);
  }
  return text + footer(history, style);
}

std::string history_json(const model::ClusterHistory& history) {
  ordered_json timelines = ordered_json::array();
  for (const auto& change : history.timelines) timelines.push_back(change_to_json(change));
  ordered_json silent = ordered_json::array();
  for (const auto& node : history.silent)
    silent.push_back({{"node", node.name}, {"why", node.error.what}});
  const ordered_json document{{"version", 1},
                              {"cluster", history.cluster},
                              {"exit_code", to_int(exit_code(history))},
                              {"timelines", std::move(timelines)},
                              {"refused_since", history.refused_since},
                              {"last_refusal", or_null(history.last_refusal)},
                              {"remarks", history.remarks},
                              {"silent", std::move(silent)}};
  // Reasons quote server messages in any encoding; an invalid byte must not abort the report.
  const auto replace = ordered_json::error_handler_t::replace;
  return document.dump(2, ' ', false, replace) + "\n";
}

}  // namespace pgmahout::report
