#include "decide/backup/due.hpp"
#include "decide/backup/holes.hpp"
#include "decide/go_back_change.hpp"
#include "decide/status/findings.hpp"
#include "decide/status/nodes.hpp"
#include "model/moment.hpp"

namespace pgmahout::decide {

namespace {

using model::BackupNote;
using model::Severity;

bool is_overdue_now(const Evidence& evidence, unsigned days, const std::string& time) {
  const auto* latest = newest_note(evidence, &BackupNote::now);
  const auto now = model::parse_moment(latest == nullptr ? "" : latest->now);
  const auto last = model::parse_moment(time);
  return now && last && is_overdue(days, *last, *now);
}

void find_in_trials(const Evidence& evidence, Findings& findings) {
  const auto* trial = newest_trial(evidence);
  if (trial == nullptr) return;
  if (trial->wrong.empty() &&
      !is_overdue_now(evidence, evidence.cluster.backup.trial.days, trial->at))
    return;
  findings.push_back(
      {.id = "backup.not_proven",
       .severity = Severity::warning,
       .what = "the last trial to restore the backups " +
               (trial->wrong.empty() ? "is of " + trial->at : "failed: " + trial->wrong),
       .next = "pgmahout backup prove tries it again now"});
}

void find_in_window(const Evidence& evidence, Findings& findings) {
  const auto* last = newest_note(evidence, &BackupNote::ended);
  if (last == nullptr) return;
  if (is_overdue_now(evidence, evidence.cluster.backup.days(), last->ended))
    findings.push_back({.id = "backup.late",
                        .severity = Severity::warning,
                        .what = "the last backup is of " + last->ended,
                        .next = "pgmahout backup makes one now; site.yml starts the timers"});
  const auto& survey = *newest_note(evidence, &BackupNote::surveyed);
  if (survey.hole_from.empty()) return;
  const bool is_open = survey.hole_to.empty();
  findings.push_back(
      {.id = "backup.hole",
       .severity = is_open ? Severity::warning : Severity::note,
       .what = hole_in_words(survey.hole_from, survey.hole_to),
       .next = is_open ? "a backup ends that within a quarter of an hour; at once: pgmahout backup"
                       : "pgmahout backup list tells all such times"});
}

std::string outlook_of_waiting_wal(const BackupNote& note) {
  if (note.dropped) return "; the node has no room left for it, and deletes the oldest";
  if (note.room_ends.empty()) return "";
  return "; the node has room for it until about " + note.room_ends;
}

void find_in_note(const model::Node& node, const BackupNote& note, Findings& findings) {
  if (!note.failing_since.empty())
    findings.push_back(
        {.id = "backup.missing",
         .severity = Severity::warning,
         .node = node.name,
         .what = "a backup is due since " + note.failing_since + " and cannot be made: " + note.why,
         .next = "it is tried again every quarter of an hour; at once: pgmahout backup"});
  if (!note.wal_waits_since.empty())
    findings.push_back({.id = "backup.wal_waits",
                        .severity = Severity::warning,
                        .node = node.name,
                        .what = "WAL does not get to the backups since " + note.wal_waits_since +
                                ": " + note.why_it_waits + outlook_of_waiting_wal(note),
                        .next = "it waits on the node, and what is lost with all nodes grows"});
}

}  // namespace

const model::TrialNote* newest_trial(const Evidence& evidence) {
  const model::TrialNote* last = nullptr;
  for (const auto& report : evidence.reports.nodes)
    if (report && report->trial && (last == nullptr || last->at < report->trial->at))
      last = &*report->trial;
  return last;
}

const BackupNote* newest_note(const Evidence& evidence, std::string BackupNote::*time) {
  const BackupNote* last = nullptr;
  for (const auto& report : evidence.reports.nodes)
    if (report && report->backup && (last == nullptr || last->*time < (*report->backup).*time))
      last = &*report->backup;
  return last;
}

void find_in_backups(const Evidence& evidence, Findings& findings) {
  if (const auto* node = who_goes_back(evidence.cluster, evidence.reports))
    findings.push_back({.id = "backup.going_back",
                        .severity = Severity::warning,
                        .node = node->name,
                        .what = "it has the data of " + evidence.report(*node)->going_back->moment +
                                ", and that restore has not ended",
                        .next = "run the restore again, or end it: pgmahout restore --cancel"});
  if (!evidence.cluster.backup.wanted()) return;
  find_in_trials(evidence, findings);
  find_in_window(evidence, findings);
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node); report != nullptr && report->backup)
      find_in_note(node, *report->backup, findings);
}

}  // namespace pgmahout::decide
