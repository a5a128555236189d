#include "controller/decide/history/history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "controller/decide/history/branches.hpp"
#include "model/backup.hpp"

namespace pgmahout::decide {

namespace {

using model::NodeHistories;
using model::RecordedFailover;
using model::TimelineChange;
using model::TimelineOrigin;

// The lines of all journals, sorted by time and without duplicates.
template <typename Line>
std::vector<Line> lines_of(const NodeHistories& histories,
                           std::vector<Line> model::NodeHistory::* lines) {
  std::vector<Line> all;
  for (const auto& [node, history] : histories)
    if (history) all.insert(all.end(), ((*history).*lines).begin(), ((*history).*lines).end());
  std::ranges::stable_sort(all, {}, [](const Line& line) { return line.place.at; });
  std::vector<Line> once;
  for (auto& line : all)
    if (!std::ranges::contains(once, line)) once.push_back(std::move(line));
  return once;
}

// Whether the journals of all nodes were read back to that time.
bool is_covered(const NodeHistories& histories, const std::string& time) {
  return !time.empty() && std::ranges::all_of(histories, [&](const auto& each) {
    const auto& history = each.second;
    return history && (history->complete || (!history->since.empty() && history->since <= time));
  });
}

class Merge {
 public:
  Merge(std::string cluster, const NodeHistories& histories) : histories_(histories) {
    result_.cluster = std::move(cluster);
  }

  model::ClusterHistory go() && {
    present_ = present_server(histories_, result_.remarks);
    take_branches();
    take_records();
    fold_tested_timelines();
    take_promotions();
    in_order();
    judge_origins();
    name_primaries();
    take_planned_changes();
    take_lost_slots();
    mark_present();
    take_undone_wal();
    count_refusals();
    note_silent_nodes();
    return std::move(result_);
  }

 private:
  std::vector<TimelineChange>& timelines() { return result_.timelines; }

  void take_branches() {
    for (const auto& branch : branches_of(histories_, present_, result_.remarks)) {
      timelines().push_back({.timeline = branch.timeline,
                             .parent = branch.parent,
                             .began_at = branch.written,
                             .abandoned = branch.undone});
      if (branch.timeline.number == 1) timelines().back().origin = TimelineOrigin::initdb;
    }
  }

  // The timeline that this failover started, matched by number and switch point. For a record
  // without a number, the last timeline of unknown origin that had begun by then.
  TimelineChange* begun_by(const RecordedFailover& failover) {
    if (!failover.timeline) return last_unknown_before(failover.place.at);
    for (auto& each : timelines())
      if (each.timeline == failover.timeline &&
          (!failover.parent || each.parent == failover.parent))
        return &each;
    return nullptr;
  }

  TimelineChange* last_unknown_before(const std::string& time) {
    TimelineChange* last = nullptr;
    for (auto& each : timelines())
      if (each.origin == TimelineOrigin::unknown && !each.began_at.empty() &&
          each.began_at <= time && (last == nullptr || last->began_at <= each.began_at))
        last = &each;
    return last;
  }

  // Records with a timeline number go first. The others get the remaining timelines.
  void take_records() {
    const auto all = lines_of(histories_, &model::NodeHistory::failovers);
    for (const bool numbered : {true, false})
      for (const auto& failover : all)
        if (failover.timeline.has_value() == numbered) take(failover);
  }

  // A failover gets its own entry if its history file is gone or other evidence contradicts it.
  void take(const RecordedFailover& failover) {
    auto* change = begun_by(failover);
    // A node that is interrupted after its promotion may write the record once more.
    if (change != nullptr && change->loss && failover.parent && change->to == failover.to) {
      if (failover.loss != model::Loss::none && change->loss == model::Loss::none)
        std::tie(change->loss, change->proof) = std::tie(failover.loss, failover.proof);
      return;
    }
    if (change == nullptr || change->loss) {
      const bool contradicted = failover.timeline && knows(*failover.timeline);
      if (contradicted) remark_on(failover);
      change = &timelines().emplace_back(TimelineChange{
          .timeline = failover.timeline, .parent = failover.parent, .abandoned = contradicted});
    }
    change->origin = failover.why.starts_with(model::kWentBackTo) ? TimelineOrigin::restore
                                                                  : TimelineOrigin::failover;
    change->began_at = failover.place.at;
    change->from = failover.from;
    change->to = failover.to;
    change->why = failover.why;
    change->loss = failover.loss;
    change->proof = failover.proof;
    change->heard_ms_ago = failover.heard_ms_ago;
    change->gap_ms = failover.gap_ms;
    change->operation_id = failover.place.operation_id;
  }

  [[nodiscard]] bool knows(model::Timeline timeline) const {
    return std::ranges::contains(result_.timelines, timeline, &TimelineChange::timeline);
  }

  void remark_on(const RecordedFailover& failover) {
    result_.remarks.push_back(fmt::format(
        "{} reports a failover from {} to {} that began timeline {}, but other records disagree",
        failover.place.node, failover.from, failover.to, failover.timeline->number));
  }

  // A restore first tests its data on a timeline of their own. No client has seen that timeline, so
  // fold it into the next.
  void fold_tested_timelines() {
    for (const auto& failover : lines_of(histories_, &model::NodeHistory::failovers)) {
      auto* change = failover.gave_up ? begun_by(failover) : nullptr;
      if (change == nullptr || !change->parent) continue;
      const auto tested = std::ranges::find(timelines(), std::optional(change->parent->from),
                                            &TimelineChange::timeline);
      if (tested == timelines().end() || tested->loss || !tested->parent) continue;
      change->parent = tested->parent;
      timelines().erase(tested);
    }
  }

  // Covers failovers that stopped before writing their record.
  void take_promotions() {
    for (const auto& promotion : lines_of(histories_, &model::NodeHistory::promotions)) {
      const auto is_its = [&](const TimelineChange& each) {
        return each.operation_id == promotion.place.operation_id;
      };
      if (std::ranges::any_of(timelines(), is_its)) continue;
      if (auto* change = last_unknown_before(promotion.place.at)) {
        change->origin = TimelineOrigin::failover;
        change->to = promotion.to;
        change->operation_id = promotion.place.operation_id;
      }
    }
  }

  // Sorts by number. An entry without a number goes before the first that began later.
  void in_order() {
    std::vector<TimelineChange> unnumbered;
    std::erase_if(timelines(), [&](const TimelineChange& each) {
      if (!each.timeline) unnumbered.push_back(each);
      return !each.timeline;
    });
    std::ranges::stable_sort(timelines(), {}, [](const TimelineChange& each) {
      return std::pair(each.timeline, each.began_at);
    });
    for (auto& each : unnumbered)
      timelines().insert(
          std::ranges::find_if(timelines(),
                               [&](const auto& other) { return other.began_at > each.began_at; }),
          std::move(each));
  }

  // No record means a manual promotion, unless it could be in a journal that was not read.
  void judge_origins() {
    for (auto& each : timelines()) {
      if (each.origin != TimelineOrigin::unknown) continue;
      if (is_of_present_server(each) && present_->server.elected)
        each.origin = TimelineOrigin::failover;
      else if (each.parent && is_covered(histories_, each.began_at))
        each.origin = TimelineOrigin::by_hand;
    }
  }

  [[nodiscard]] bool is_of_present_server(const TimelineChange& change) const {
    return present_ && !change.abandoned && change.timeline == present_->server.timeline;
  }

  // Fills in missing primaries: a change's `from` is the primary of its parent timeline.
  void name_primaries() {
    for (auto& each : timelines()) {
      if (each.to.empty() && is_of_present_server(each) && !present_->server.in_recovery)
        each.to = present_->node;
      for (const auto& next : timelines())
        if (each.to.empty() && next.parent && next.parent->from == each.timeline)
          each.to = next.from;
      if (!each.from.empty() || !each.parent) continue;
      for (const auto& before : timelines())
        if (before.timeline == each.parent->from && !before.abandoned) each.from = before.to;
    }
  }

  // A timeline that is not an ancestor of the current one is abandoned.
  void mark_present() {
    if (!present_) return;
    std::set<model::Timeline> ancestry{present_->server.timeline};
    for (auto each = timelines().rbegin(); each != timelines().rend(); ++each) {
      if (!each->timeline || each->abandoned) continue;
      each->present = is_of_present_server(*each) && !present_->server.in_recovery;
      each->abandoned = !ancestry.contains(*each->timeline);
      if (!each->abandoned && each->parent) ancestry.insert(each->parent->from);
    }
  }

  // The change that explains discarded WAL: the WAL is on its parent timeline past the switch
  // point, or on a timeline that was abandoned entirely.
  TimelineChange* undone_by(const model::UndoneWal& wal) {
    for (const bool abandoned : {false, true})
      for (auto& each : timelines())
        if (each.abandoned == abandoned && each.parent && each.parent->at == wal.from &&
            (abandoned ? each.timeline : std::optional(each.parent->from)) == wal.timeline)
          return &each;
    // The WAL was abandoned by a restore that was itself undone later.
    for (auto& each : timelines())
      if (each.parent == model::TimelineSwitch{wal.timeline, wal.from}) return &each;
    return nullptr;
  }

  // A switchover runs a failover, which wrote the record.
  void take_planned_changes() {
    const auto all = lines_of(histories_, &model::NodeHistory::planned);
    for (const auto& planned : all)
      for (auto& each : timelines()) {
        if (each.timeline != planned.timeline || each.abandoned) continue;
        if (each.gap_ms) each.gap_ms = std::max(each.gap_ms, planned.gap_ms);
        each.origin = TimelineOrigin::switchover;
        each.asked_by = planned.asked_by;
        each.why = (planned.asked_by.empty() ? "a user" : planned.asked_by) + " asked for it";
      }
    for (const auto& start : all)
      if (std::ranges::count(all, start.place.operation_id,
                             [](const auto& line) { return line.place.operation_id; }) == 1 &&
          start.timeline.number == 0)
        forget_gap_after(start.place.at);
  }

  // A switchover that did not end may have stopped the primary long before that change began.
  void forget_gap_after(const std::string& time) {
    const auto next = std::ranges::find_if(
        timelines(), [&](const TimelineChange& each) { return each.began_at >= time; });
    if (next != timelines().end()) next->gap_ms.reset();
  }

  void take_lost_slots() {
    for (const auto& lost : lines_of(histories_, &model::NodeHistory::lost_slots))
      for (auto& each : timelines())
        if (each.timeline == lost.timeline && !each.abandoned) each.lost_slots = lost.names;
  }

  // The proof holds only if no node has lost what it had confirmed.
  static void correct(TimelineChange& change, const model::UndoneWal& wal) {
    if (wal.acknowledged == 0) return;
    change.loss = model::Loss::certain;
    change.proof = fmt::format(
        "corrected: {} came back with {} commits that clients may have seen, and that {} lacks",
        wal.place.node, wal.acknowledged, change.to.empty() ? "its successor" : change.to);
  }

  // An interrupted rejoin records the same WAL again, so keep only the last record.
  void take_undone_wal() {
    std::map<std::tuple<std::string, model::Timeline, model::Lsn, model::Lsn>, model::UndoneWal>
        last;
    for (const auto& wal : lines_of(histories_, &model::NodeHistory::undone))
      last.insert_or_assign({wal.place.node, wal.timeline, wal.from, wal.to}, wal);
    for (const auto& [key, wal] : last) {
      if (auto* change = undone_by(wal)) {
        change->undone.push_back(wal);
        correct(*change, wal);
      } else {
        result_.remarks.push_back(fmt::format(
            "{} gave up {} bytes of WAL of timeline {} from {} on, which no change here explains",
            wal.place.node, wal.bytes, wal.timeline.number, to_string(wal.from)));
      }
    }
  }

  // Each failover run records at most one refusal.
  void count_refusals() {
    for (const auto& refusal : lines_of(histories_, &model::NodeHistory::refusals)) {
      TimelineChange* next = nullptr;
      for (auto& each : timelines())
        if (each.began_at >= refusal.place.at && (!next || each.began_at < next->began_at))
          next = &each;
      ++(next ? next->refused_before : result_.refused_since);
      (next ? next->last_refusal : result_.last_refusal) = refusal.reason;
    }
  }

  void note_silent_nodes() {
    for (const auto& [node, history] : histories_) {
      if (!history)
        result_.silent.push_back({node, history.error()});
      else if (history->not_understood > 0)
        result_.remarks.push_back(
            fmt::format("{}: {} lines or files are not understood", node, history->not_understood));
    }
  }

  const NodeHistories& histories_;
  std::optional<PresentServer> present_;
  model::ClusterHistory result_;
};

}  // namespace

model::ClusterHistory merge_history(const std::string& cluster, const NodeHistories& histories) {
  return Merge(cluster, histories).go();
}

}  // namespace pgmahout::decide
