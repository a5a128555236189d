#include "decide/status/site_status.hpp"

#include <algorithm>

namespace pgmahout::decide {

namespace {

constexpr std::int64_t kSiteFarBehindMs = 60000;

const model::SiteNote* site_note_of(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  return report != nullptr && report->site ? &*report->site : nullptr;
}

void add_to(model::SiteStatus& status, const model::SiteNote& note) {
  status.is_down = status.is_down || (note.record && note.record->is_down);
  status.is_streaming = status.is_streaming || note.is_streaming;
  if (status.writer.empty()) status.writer = note.writer;
  if (!note.behind_ms || (status.behind_ms && *status.behind_ms <= *note.behind_ms)) return;
  status.behind_ms = note.behind_ms;
  status.behind_bytes = note.behind_bytes;
}

std::string with_obstacle(const std::string& what, const model::SiteNote& note) {
  return note.obstacle.empty() ? what : what + ": " + note.obstacle;
}

// Either site's nodes may be the only ones that have seen the change begin.
bool is_change_open(const Evidence& evidence) {
  return std::ranges::any_of(evidence.cluster.nodes, [&](const model::Node& node) {
    const auto* note = site_note_of(evidence, node);
    return note != nullptr && note->record && (note->other_follows || note->record->is_leaving);
  });
}

void find_as_follower(const Evidence& evidence, const model::SiteStatus& status,
                      Findings& findings) {
  if (status.is_down) {
    findings.add("site.superseded", "",
                 "the other site has taken over, so clients cannot write here");
    return;
  }
  if (status.writer.empty() && is_change_open(evidence)) {
    findings.add("site.no_leader", "",
                 "a change of site has stopped this site or the other, and "
                 "neither is seen to accept writes");
    return;
  }
  for (const auto& node : evidence.cluster.servers()) {
    const auto* note = site_note_of(evidence, node);
    if (note != nullptr && note->has_other_access)
      findings.add("site.other_access", node.name,
                   "its access rules differ from those of the leading site");
    if (evidence.is_silent(node) || (note != nullptr && note->is_streaming)) continue;
    if (note == nullptr || !note->record)
      findings.add("site.not_following", node.name, "it was not told to follow the other site")
          .next = "pgmahout site follow";
    else
      findings.add("site.not_following", node.name,
                   with_obstacle("it does not stream from the other site", *note));
  }
}

}  // namespace

bool site_follows(const Evidence& evidence) {
  return evidence.primary == nullptr &&
         std::ranges::any_of(evidence.reports.nodes,
                             [](const auto& report) { return report && report->is_of_follower(); });
}

std::optional<model::SiteStatus> site_status(const Evidence& evidence) {
  std::optional<model::SiteStatus> status;
  const bool follows = site_follows(evidence);
  for (const auto& node : evidence.cluster.nodes) {
    const auto* note = site_note_of(evidence, node);
    if (note == nullptr || (!follows && &node != evidence.primary)) continue;
    if (!status) status = model::SiteStatus{.follows = follows};
    add_to(*status, *note);
  }
  const bool has_left_it = status && !follows && evidence.cluster.other_site.is_foreign;
  return has_left_it && status->writer.empty() ? std::nullopt : status;
}

void find_between_sites(const Evidence& evidence, Findings& findings) {
  const auto status = site_status(evidence);
  if (!status) return;
  if (status->follows)
    find_as_follower(evidence, *status, findings);
  else if (!status->writer.empty())
    findings.add("site.two_writers", "", status->writer + " of the other site accepts writes too");
  else if (const auto* refused =
               evidence.report(*evidence.primary)->trouble(model::kRefusedBySiteTrouble))
    findings.add("site.two_writers", "", refused->what);
  else if (!status->is_streaming)
    findings.add("site.not_following", "",
                 with_obstacle("no node of the other site streams from here",
                               *site_note_of(evidence, *evidence.primary)));
  if (!status->is_down && status->behind_ms.value_or(0) > kSiteFarBehindMs)
    findings.add("site.behind", "", to_string(*status));
}

}  // namespace pgmahout::decide
