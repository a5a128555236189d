#include "controller/report/drill_html.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/report/drill_output.hpp"
#include "controller/report/drill_words.hpp"

namespace pgmahout::report {

namespace {

using model::DrillReport;
using model::DrillRound;
using model::DrillSpan;
using model::SeenRole;

constexpr double kWidth = 860;
constexpr double kNarrowestLeft = 90;
constexpr double kWidestLeft = 240;
constexpr double kRight = 14;
constexpr double kTop = 34;
constexpr double kLane = 34;
constexpr double kBars = 92;
constexpr std::int64_t kBeforeMs = 3000;
constexpr std::int64_t kTenthMs = 100;
// Approximate width of a character in the small font.
constexpr double kLetter = 6.6;

// Lanes differ in thickness, so that colour is not the only cue for a state.
double thickness(SeenRole role) {
  switch (role) {
    case SeenRole::primary:
      return 22;
    case SeenRole::standby:
      return 10;
    case SeenRole::down:
      return 22;
    case SeenRole::unknown:
      break;
  }
  return 3;
}

class Plot {
 public:
  explicit Plot(const DrillRound& round)
      : round_(round),
        from_(std::max<std::int64_t>(0, round.broke_ms - kBeforeMs)),
        to_(std::max(round.ended_ms, from_ + 1000)) {
    for (const auto& lane : round.lanes)
      left_ = std::max(left_, static_cast<double>(lane.node.size()) * kLetter + 20);
    left_ = std::min(left_, kWidestLeft);
  }

  [[nodiscard]] std::string svg() {
    const double bars = lane_top(round_.lanes.size() + 1) + 8;
    bottom_ = bars + kBars;
    open();
    axis();
    gap(bars);
    for (std::size_t index = 0; index < round_.lanes.size(); ++index) lane(index);
    vip_lane();
    writes(bars);
    if (round_.fault_removed_ms) mark(*round_.fault_removed_ms, "mend", "fault removed");
    if (const auto healthy = healthy_ms()) mark(*healthy, "heal", "healthy");
    mark(round_.broke_ms, "break", "break");
    return out_ + "</svg>\n";
  }

 private:
  [[nodiscard]] static double lane_top(std::size_t index) {
    return kTop + static_cast<double>(index) * kLane;
  }
  [[nodiscard]] double x(std::int64_t at_ms) const {
    const auto inside = std::clamp(at_ms, from_, to_);
    return left_ + static_cast<double>(inside - from_) / static_cast<double>(to_ - from_) *
                       (kWidth - left_ - kRight);
  }
  [[nodiscard]] std::string since_break(std::int64_t at_ms) const {
    return signed_seconds(at_ms - round_.broke_ms);
  }
  [[nodiscard]] std::optional<std::int64_t> healthy_ms() const {
    const auto step = std::ranges::find(round_.steps, "healthy", &model::DrillStep::id);
    if (step == round_.steps.end() || !step->at_ms) return std::nullopt;
    return *step->at_ms + round_.broke_ms;
  }

  void open() {
    out_ += fmt::format(
        "<svg viewBox=\"0 0 {:.0f} {:.0f}\" role=\"img\" aria-labelledby=\"t{} d{}\">\n"
        "<title id=\"t{}\">Round {} over time</title><desc id=\"d{}\">{}</desc>\n",
        kWidth, bottom_ + 44, round_.number, round_.number, round_.number, round_.number,
        round_.number, escaped(sentence_of(round_)));
  }

  void text(double left, double base, std::string_view type, const std::string& words) {
    out_ += fmt::format("<text x=\"{:.1f}\" y=\"{:.1f}\" class=\"{}\">{}</text>\n", left, base,
                        type, escaped(words));
  }

  struct Place {
    double left;
    double right;
    double top;
    double height;
  };

  void box(const Place& place, const std::string& type, const std::string& title) {
    out_ += fmt::format(
        "<rect x=\"{:.1f}\" y=\"{:.1f}\" width=\"{:.1f}\" height=\"{:.1f}\" class=\"{}\">"
        "<title>{}</title></rect>\n",
        place.left, place.top, std::max(place.right - place.left, 0.6), place.height, type,
        escaped(title));
  }

  // The smallest tick interval at which the labels do not overlap.
  [[nodiscard]] std::int64_t tick_ms() const {
    constexpr std::array<std::int64_t, 7> kTicks{1000, 2000, 5000, 10000, 20000, 60000, 120000};
    constexpr std::int64_t kMost = 14;
    const auto fits = std::ranges::find_if(
        kTicks, [&](std::int64_t tick) { return (to_ - from_) / tick <= kMost; });
    return fits == kTicks.end() ? kTicks.back() * 5 : *fits;
  }

  void axis() {
    const auto tick = tick_ms();
    const auto before = (round_.broke_ms - from_) / tick;
    for (auto at = round_.broke_ms - before * tick; at <= to_; at += tick) {
      out_ += fmt::format(
          "<line x1=\"{0:.1f}\" x2=\"{0:.1f}\" y1=\"{1:.1f}\" y2=\"{2:.1f}\" class=\"grid\"/>\n",
          x(at), kTop - 4, bottom_ + 4);
      text(x(at), bottom_ + 18, "tick", fmt::format("{}", (at - round_.broke_ms) / 1000));
    }
    text((left_ + kWidth - kRight) / 2, bottom_ + 36, "tick", "seconds since the break");
  }

  void gap(double bars) {
    box({x(round_.gap.from_ms), x(round_.gap.to_ms), bars, kBars}, "gap",
        fmt::format("no write was acknowledged for {}", seconds(round_.gap.length_ms())));
    const double middle = (x(round_.gap.from_ms) + x(round_.gap.to_ms)) / 2;
    const double half = 4.5 * kLetter;
    text(std::clamp(middle, left_ + half, kWidth - kRight - half), bars + 14, "gaptext",
         "gap " + seconds(round_.gap.length_ms()));
  }

  [[nodiscard]] bool is_seen(const DrillSpan& span) const {
    return span.to_ms > from_ && span.from_ms < to_;
  }

  void lane(std::size_t index) {
    const auto& node = round_.lanes[index];
    const double middle = lane_top(index + 1) + kLane / 2;
    text(left_ - 10, middle + 4, "label", node.node);
    for (const DrillSpan& span : node.roles) {
      if (!is_seen(span)) continue;
      const std::string role(to_string(span.role));
      const double high = thickness(span.role);
      box({x(span.from_ms), x(span.to_ms), middle - high / 2, high}, role,
          fmt::format("{}: {} from {} to {}", node.node, role, since_break(span.from_ms),
                      since_break(span.to_ms)));
    }
  }

  // One lane for all nodes, labelled with the node that holds the address.
  void vip_lane() {
    const double middle = lane_top(0) + kLane / 2;
    text(left_ - 10, middle + 4, "label", "virtual IP");
    for (const auto& node : round_.lanes)
      for (const DrillSpan& span : node.vip) {
        if (!is_seen(span)) continue;
        const double left = x(span.from_ms);
        const double right = x(span.to_ms);
        box({left, right, middle - 9, 18}, "vip",
            fmt::format("virtual IP on {} from {} to {}", node.node, since_break(span.from_ms),
                        since_break(span.to_ms)));
        if (right - left > static_cast<double>(node.node.size()) * kLetter + 8)
          text(left + 6, middle + 4, "viptext", node.node);
      }
  }

  void writes(double bars) {
    const auto most = round_.writes.empty() ? 0 : *std::ranges::max_element(round_.writes);
    text(left_ - 10, bars + 14, "label", "writes");
    text(left_ - 10, bars + 30, "label small", "per 0.1 s");
    text(left_ - 10, bars + kBars, "label small", fmt::format("max: {}", most));
    for (std::size_t tenth = 0; tenth < round_.writes.size(); ++tenth) {
      const auto count = round_.writes[tenth];
      const auto at = static_cast<std::int64_t>(tenth) * kTenthMs;
      if (count == 0 || at < from_ || at >= to_) continue;
      const double high = (kBars - 22) * static_cast<double>(count) / static_cast<double>(most);
      box({x(at), x(at + kTenthMs) - 0.4, bars + kBars - high, high}, "write",
          fmt::format("{} writes at {}", count, since_break(at)));
    }
  }

  void mark(std::int64_t at_ms, const std::string& type, const std::string& word) {
    out_ += fmt::format(
        "<line x1=\"{0:.1f}\" x2=\"{0:.1f}\" y1=\"{1:.1f}\" y2=\"{2:.1f}\" class=\"mark {3}\">"
        "<title>{4} at {5}</title></line>\n",
        x(at_ms), kTop - 10, bottom_, type, word, since_break(at_ms));
    const double half = static_cast<double>(word.size()) * kLetter / 2;
    text(std::min(x(at_ms), kWidth - half), kTop - 16, "marktext " + type, word);
  }

  const DrillRound& round_;
  std::int64_t from_;
  std::int64_t to_;
  double left_ = kNarrowestLeft;
  double bottom_ = 0;
  std::string out_;
};

constexpr const char* kLegend =
    "<ul class=\"legend\" aria-hidden=\"true\"><li><i class=\"primary\"></i>primary</li>"
    "<li><i class=\"standby\"></i>standby</li><li><i class=\"down\"></i>down</li>"
    "<li><i class=\"unknown\"></i>not seen</li></ul>\n";

std::string tile(const std::string& figure, const std::string& words, bool passed = true) {
  return fmt::format("<li><strong{}>{}</strong><span class=\"faint\">{}</span></li>\n",
                     passed ? "" : " class=\"bad\"", escaped(figure), escaped(words));
}

std::string gap_tile(const DrillReport& report) {
  for (const auto& each : report.statistics)
    if (each.id == "gap")
      return tile(seconds(each.median),
                  each.rounds == 1 ? "gap in the writes" : "gap in the writes, median");
  return tile("-", "gap in the writes: it did not end", false);
}

std::string tiles(const DrillReport& report) {
  std::int64_t lost = 0;
  std::int64_t doubled = 0;
  std::int64_t beside = 0;
  std::int64_t passed = 0;
  for (const auto& round : report.rounds) {
    lost += model::lost_numbers(round);
    doubled += static_cast<std::int64_t>(round.doubled.size());
    beside += round.two_writers;
    passed += round.has_passed() ? 1 : 0;
  }
  const bool all = !report.error && passed == static_cast<std::int64_t>(report.rounds.size());
  return "<ul class=\"tiles\">\n" +
         tile(fmt::format("{} of {}", passed, report.wanted), "rounds passed", all) +
         gap_tile(report) + tile(std::to_string(lost), "acknowledged writes lost", lost == 0) +
         tile(std::to_string(doubled), "duplicated writes", doubled == 0) +
         tile(std::to_string(beside), "commits with two writable nodes", beside == 0) + "</ul>\n";
}

std::string steps_rows(const DrillRound& round) {
  std::string rows;
  for (const auto& step : in_order(round.steps))
    rows += fmt::format("<tr><td class=\"number\">{}</td><td>{}</td></tr>\n",
                        step.at_ms ? signed_seconds(*step.at_ms) : "not seen", escaped(step.what));
  return rows;
}

std::string paragraphs(const DrillRound& round) {
  std::string text;
  for (const auto& lost : round.lost)
    text += fmt::format("<p class=\"bad\">{} lacks {}</p>\n", escaped(lost.node),
                        listed_numbers(lost.numbers));
  if (!round.doubled.empty())
    text += fmt::format("<p class=\"bad\">duplicated: {}</p>\n", listed_numbers(round.doubled));
  for (const auto& remark : round.remarks)
    text += fmt::format("<p class=\"faint\">{}</p>\n", escaped(remark));
  return text;
}

std::string section_of(const DrillRound& round) {
  return fmt::format(
             "<section>\n<h2>Round {} <span class=\"{}\">{}</span></h2>\n"
             "<p class=\"faint\">{}: fault on {}; primary {}, then {}; {}.</p>\n",
             round.number, round.has_passed() ? "good" : "bad",
             round.has_passed() ? "passed" : "failed", escaped(round.broke_at),
             escaped(round.broken), escaped(round.primary_before),
             round.primary_after.empty() ? "none" : escaped(round.primary_after),
             escaped(sentence_of(round))) +
         drill_plot(round) + kLegend + paragraphs(round) +
         "<table><thead><tr><th class=\"number\">since the break</th><th>what</th></tr></thead>"
         "<tbody>\n" +
         steps_rows(round) + "</tbody></table>\n</section>\n";
}

std::string statistics_section(const DrillReport& report) {
  if (report.rounds.size() < 2) return "";
  std::string rows;
  for (const auto& each : report.statistics)
    rows += fmt::format(
        "<tr><td>{}</td><td class=\"number\">{}</td><td class=\"number\">{}</td>"
        "<td class=\"number\">{}</td><td class=\"number\">{}</td></tr>\n",
        escaped(each.what), seconds(each.least), seconds(each.median), seconds(each.most),
        each.rounds);
  return "<section>\n<h2>All rounds</h2>\n<table><thead><tr><th>what</th><th class=\"number\">"
         "min</th><th class=\"number\">median</th><th class=\"number\">max</th>"
         "<th class=\"number\">rounds</th></tr></thead><tbody>\n" +
         rows + "</tbody></table>\n</section>\n";
}

}  // namespace

std::string escaped(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    switch (c) {
      case '&':
        safe += "&amp;";
        break;
      case '<':
        safe += "&lt;";
        break;
      case '>':
        safe += "&gt;";
        break;
      case '"':
        safe += "&quot;";
        break;
      default:
        safe += c;
    }
  }
  return safe;
}

std::string drill_plot(const DrillRound& round) { return Plot(round).svg(); }

std::string drill_html(const DrillReport& report) {
  const std::string title =
      fmt::format("Drill {} of cluster {}", to_string(report.scenario), escaped(report.cluster));
  std::string page = fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<title>{}</title>\n<style>{}</style>\n</head>\n<body>\n<h1>{}</h1>\n"
      "<p class=\"faint\">{}</p>\n<p>{}.</p>\n",
      title, kDrillStyle, title, escaped(report.at), escaped(conclusion_of(report)));
  page += tiles(report) + statistics_section(report);
  for (const auto& round : report.rounds) page += section_of(round);
  return page + "</body>\n</html>\n";
}

}  // namespace pgmahout::report
