#include <array>

#include "controller/decide/verify/verify_situation.hpp"
#include "decide/backup/due.hpp"
#include "decide/backup/holes.hpp"
#include "model/moment.hpp"

namespace pgmahout::decide {

namespace {

// The note whose `when` is the latest among the nodes' reports, or null.
template <typename Note>
const Note* last_of(const Situation& situation, std::optional<Note> model::NodeReport::* part,
                    std::string Note::* when) {
  const Note* last = nullptr;
  for (const auto& answered : answered_nodes(situation)) {
    const auto& note = answered.state.report.*part;
    if (!note || ((*note).*when).empty()) continue;
    if (last == nullptr || last->*when < (*note).*when) last = &*note;
  }
  return last;
}

Outcome judge_age(const Situation& situation, const std::string& time, unsigned days) {
  constexpr std::int64_t kSecondsOfDay = std::int64_t{24} * 60 * 60;
  Outcome outcome;
  if (is_overdue(days, model::parse_moment(time).value_or(0),
                 situation.inspection.day * kSecondsOfDay))
    outcome.add(model::Verdict::warn, "the last is from " + time);
  else
    outcome.note(time);
  return outcome;
}

// The first backup starts a minute after site.yml has finished.
Outcome judge_last_backup(const Situation& situation) {
  if (!situation.cluster.backup.wanted()) return ok_because("pgmahout_backup_target is not set");
  const auto* last = last_of(situation, &model::NodeReport::backup, &model::BackupNote::ended);
  if (last == nullptr) return ok_because("none yet");
  return judge_age(situation, last->ended, situation.cluster.backup.days());
}

Outcome judge_last_test_restore(const Situation& situation) {
  if (!situation.cluster.backup.wanted()) return ok_because("pgmahout_backup_target is not set");
  const auto* last =
      last_of(situation, &model::NodeReport::test_restore, &model::TestRestoreNote::at);
  if (last == nullptr) return ok_because("none yet");
  if (last->wrong.empty())
    return judge_age(situation, last->at, situation.cluster.backup.test_restore.days);
  Outcome outcome;
  outcome.add(model::Verdict::warn, "on " + last->at + ": " + last->wrong);
  return outcome;
}

// Only a warning: the cluster works without its backups, and site.yml cannot repair them.
Outcome judge_backup_window(const Situation& situation) {
  if (!situation.cluster.backup.wanted()) return ok_because("pgmahout_backup_target is not set");
  Outcome outcome;
  const auto& holes = situation.inspection.holes;
  if (!holes) outcome.add(model::Verdict::warn, holes.error().what);
  for (const auto& hole : holes.value_or(model::BackupHoles{}))
    outcome.add(model::Verdict::warn, hole_in_words(hole));
  return outcome;
}

constexpr auto kBackupChecks = std::to_array<Rule>({
    {"backup.made", "the last backup is no older than twice the longest gap in its schedule",
     "pgmahout status shows what prevents it", judge_last_backup},
    {"backup.proven", "the last test restore succeeded and is not overdue", "pgmahout backup prove",
     judge_last_test_restore},
    {"backup.window", "the backups can be read, and have all WAL since the oldest",
     "pgmahout backup list shows the gaps; pgmahout backup ends an open one", judge_backup_window},
});

}  // namespace

std::span<const Rule> backup_checks() { return kBackupChecks; }

}  // namespace pgmahout::decide
