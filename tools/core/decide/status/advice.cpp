#include "decide/status/advice.hpp"

#include <algorithm>
#include <array>

#include "model/pause_record.hpp"

namespace pgmahout::decide {

namespace {

constexpr const char* kSeeAbove = "it follows from a finding above, and ends with that";

// In the order in which they explain each other.
constexpr auto kOverrulingCauses = std::to_array<std::string_view>(
    {"backup.going_back", "upgrade.switching", "change.unfinished", "connections.used_up"});

// Beginnings of ids.
constexpr auto kEffectsOfOperation = std::to_array<std::string_view>(
    {"change.",        "primary.none",    "primary.stopped", "primary.hangs", "failover.",
     "clients.cannot", "entrance.closed", "node.held",       "node.fenced",   "server.stopped",
     "server.silent",  "slot.in",         "slot.missing",    "standby.not",   "replication.",
     "synchronous.",   "commits.too",     "pgpool.calls",    "pgpool.wrong",  "patroni.silent"});
constexpr auto kEffectsOfLeak = std::to_array<std::string_view>(
    {"clients.cannot", "entrance.closed", "server.rejects", "way.questions"});

}  // namespace

std::string advice_for_pause(const std::string& owner) {
  const std::string lead = "if no command is at work, ";
  if (owner == model::kByRestart || owner == model::kBySite)
    return "wait: the pause ends with that restart, or 15 s after it was cut off";
  if (owner == model::kByRestore) return lead + "run the restore again";
  if (owner == model::kByUpgrade)
    return lead + "run pgmahout upgrade switch or pgmahout upgrade back again";
  if (owner == model::kByMove)
    return "promote the replica as pgmahout move says, or go back with pgmahout move --undo";
  if (owner == model::kByOtherSite) return lead + "run the command of pgmahout site again";
  return "pgmahout resume";
}

bool overrules(std::string_view cause, std::string_view effect) {
  const auto matches = [&](std::string_view begin) { return effect.starts_with(begin); };
  if (cause == effect || !std::ranges::contains(kOverrulingCauses, cause)) return false;
  return cause == "connections.used_up" ? std::ranges::any_of(kEffectsOfLeak, matches)
                                        : std::ranges::any_of(kEffectsOfOperation, matches);
}

// Beside a primary, an unfinished restore explains only what is wrong with its own node.
std::vector<model::Finding> with_causes_first(std::vector<model::Finding> findings) {
  const bool has_primary = !std::ranges::contains(findings, "primary.none", &model::Finding::id);
  for (const auto id : kOverrulingCauses) {
    const auto cause = std::ranges::find(findings, id, &model::Finding::id);
    if (cause == findings.end() || cause->next == kSeeAbove) continue;
    const bool is_local = id == "connections.used_up" || (id == "backup.going_back" && has_primary);
    auto first = cause;
    for (auto each = findings.begin(); each != findings.end(); ++each) {
      if (!overrules(id, each->id) || (is_local && each->node != cause->node)) continue;
      each->next = kSeeAbove;
      cause->severity = std::max(cause->severity, each->severity);
      first = std::min(first, each);
    }
    std::rotate(first, cause, cause + 1);
  }
  return findings;
}

}  // namespace pgmahout::decide
