#include "decide/backup/choice.hpp"

#include <algorithm>
#include <iterator>

#include "decide/backup/holes.hpp"
#include "decide/refuse.hpp"
#include "model/moment.hpp"

namespace pgmahout::decide {

namespace {

std::optional<model::Lsn> position_of(const model::RestoreTarget& target) {
  if (target.by != model::RestoreTarget::By::lsn) return target.marked;
  const auto position = model::parse_lsn(target.text);
  return position ? std::optional(*position) : std::nullopt;
}

bool lies_in(const model::BackupHole& hole, const model::RestoreTarget& target) {
  using By = model::RestoreTarget::By;
  if (target.by == By::latest) return hole.is_open();
  if (target.by == By::time) {
    const auto moment = model::parse_moment(target.text).value_or(0);
    return hole.from < moment && (hole.is_open() || moment <= hole.to);
  }
  const auto position = position_of(target);
  return position && hole.begin < *position && (hole.is_open() || *position < hole.end);
}

std::string nearest_to(const model::BackupHole& hole) {
  const std::string before = "the last moment before it is --to-lsn " + to_string(hole.begin);
  if (hole.is_open()) return before + "; pgmahout backup closes the gap";
  return before + ", the first after it --to-time '" + model::moment_in_words(hole.to + 1) + "'";
}

bool is_before(const model::StoredBackup& backup, const model::RestoreTarget& target) {
  using By = model::RestoreTarget::By;
  if (target.by == By::time) {
    const auto moment = model::parse_moment(target.text);
    return moment && backup.ended < *moment;
  }
  const auto position = position_of(target);
  return position ? backup.end.lsn <= *position : target.by != By::lsn;
}

}  // namespace

model::StoredBackups backups_on_history(const model::StoredBackups& there,
                                        const model::TimelineHistory& history) {
  model::StoredBackups found;
  std::ranges::copy_if(there, std::back_inserter(found), [&](const model::StoredBackup& each) {
    return model::timeline_at(history, {each.end.lsn.bytes - 1}) == each.end.timeline;
  });
  return found;
}

model::Result<model::StoredBackup> choose_backup(const model::StoredBackups& there,
                                                 const model::TimelineHistory& history,
                                                 const model::RestoreTarget& target) {
  const auto usable = backups_on_history(there, history);
  if (there.empty()) return refuse("there is no backup yet", "make one: pgmahout backup");
  if (usable.empty())
    return refuse("no backup leads to timeline " + std::to_string(history.timeline.number) +
                      ": all that are left were made after the cluster had left that timeline",
                  "pgmahout backup list shows them; pgmahout backup makes one of the present data");
  const auto found =
      std::find_if(usable.rbegin(), usable.rend(),
                   [&](const model::StoredBackup& each) { return is_before(each, target); });
  if (found != usable.rend()) return *found;
  const auto& first = usable.front();
  return refuse(target.text + " is before the oldest backup",
                "you can restore to any moment since " +
                    model::moment_in_words(first.first_moment()) + ", which is " +
                    to_string(first.end.lsn) + " in the WAL");
}

model::Result<RestoreSource> choose_source(const model::BackupSurvey& survey,
                                           const model::RestoreTarget& target) {
  const auto backup = choose_backup(survey.backups, survey.history, target);
  if (!backup) return std::unexpected(backup.error());
  RestoreSource source{.backup = *backup,
                       .timeline = survey.history.timeline,
                       .newest = survey.newest,
                       .target = target,
                       .reach = survey.reach,
                       .segment_bytes = survey.segment_bytes};
  for (const auto& hole : survey.holes) {
    if (lies_in(hole, target)) return refuse(hole_in_words(hole), nearest_to(hole));
    if (hole.begin >= backup->end.lsn) source.has_all_since = false;
    // PostgreSQL recognizes a target by the record after it, and that record is missing.
    if (position_of(target) == hole.begin) {
      source.target = {};
      source.timeline = model::timeline_at(survey.history, {hole.begin.bytes - 1});
    }
  }
  if (position_of(target) == survey.reach.end) source.target = {};
  if (position_of(target) > survey.reach.end && survey.reach.end.bytes != 0)
    return refuse(
        target.text + " is after the end of the WAL in the backups, " + to_string(survey.reach.end),
        "--latest restores the newest data that they have");
  return source;
}

std::string obstacle_to_undo(const model::BackupSurvey& survey,
                             const std::optional<model::WalPosition>& end) {
  if (backups_on_history(survey.backups, survey.history).empty()) return "they have no backup";
  if (has_open_hole(survey.holes)) return "the backups lack WAL";
  if (end && (survey.history.timeline != end->timeline || survey.reach.end < end->lsn))
    return "the nodes' WAL ends at " + to_string(end->lsn) + " on timeline " +
           std::to_string(end->timeline.number) + ", and that of the backups at " +
           to_string(survey.reach.end) + " on timeline " +
           std::to_string(survey.history.timeline.number);
  return "";
}

std::int64_t moment_to_try(const model::BackupSurvey& survey, std::int64_t now,
                           std::uint64_t chance) {
  constexpr std::uint64_t kEvery = 4;
  const auto usable = backups_on_history(survey.backups, survey.history);
  if (usable.empty() || has_open_hole(survey.holes)) return now;
  // The start of a gap is only known roughly, so choose a moment after the last gap.
  const auto first = 1 + (survey.holes.empty() ? usable.front().ended : survey.holes.back().to);
  if (first >= now || chance % kEvery == 0) return std::max(first, now);
  return first +
         static_cast<std::int64_t>(chance / kEvery % static_cast<std::uint64_t>(now - first));
}

}  // namespace pgmahout::decide
