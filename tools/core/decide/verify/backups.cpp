#include <algorithm>

#include "decide/backup/due.hpp"
#include "decide/backup/holes.hpp"
#include "decide/verify/rules.hpp"
#include "model/moment.hpp"

namespace pgmahout::decide {

namespace {

// What the nodes have noted of one thing: the last of them knows best.
const model::BackupState* last_of(const Situation& situation,
                                  std::string model::BackupState::*when) {
  const model::BackupState* last = nullptr;
  for (const auto& answered : answered_nodes(situation)) {
    const auto& backups = answered.state.backups;
    if (!(backups.*when).empty() && (last == nullptr || last->*when < backups.*when))
      last = &backups;
  }
  return last;
}

Outcome told(const std::string& words) {
  Outcome outcome;
  outcome.note(words);
  return outcome;
}

Outcome judge_age(const Situation& situation, const std::string& time, unsigned days) {
  constexpr std::int64_t kSecondsOfDay = std::int64_t{24} * 60 * 60;
  Outcome outcome;
  if (is_overdue(days, model::parse_moment(time).value_or(0),
                 situation.inspection.day * kSecondsOfDay))
    outcome.add(model::Verdict::warn, "the last is of " + time);
  else
    outcome.note(time);
  return outcome;
}

}  // namespace

// The first one begins a minute after site.yml has ended.
Outcome judge_last_backup(const Situation& situation) {
  if (!situation.cluster.backup.wanted()) return told("pgmahout_backup_target is not set");
  const auto* last = last_of(situation, &model::BackupState::made);
  if (last == nullptr) return told("none yet");
  return judge_age(situation, last->made, situation.cluster.backup.days());
}

Outcome judge_last_trial(const Situation& situation) {
  if (!situation.cluster.backup.wanted()) return told("pgmahout_backup_target is not set");
  const auto* last = last_of(situation, &model::BackupState::tried);
  if (last == nullptr) return told("none yet");
  if (last->trial_wrong.empty())
    return judge_age(situation, last->tried, situation.cluster.backup.trial.days);
  Outcome outcome;
  outcome.add(model::Verdict::warn, "on " + last->tried + ": " + last->trial_wrong);
  return outcome;
}

// A warning: the cluster serves without its backups, and site.yml cannot mend them.
Outcome judge_backup_window(const Situation& situation) {
  if (!situation.cluster.backup.wanted()) return told("pgmahout_backup_target is not set");
  Outcome outcome;
  const auto& holes = situation.inspection.holes;
  if (!holes) outcome.add(model::Verdict::warn, holes.error().what);
  for (const auto& hole : holes.value_or(model::BackupHoles{}))
    outcome.add(model::Verdict::warn, hole_in_words(hole));
  return outcome;
}

}  // namespace pgmahout::decide
