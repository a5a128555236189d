#include "controller/decide/diagnose/causes.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "controller/decide/diagnose/known_messages.hpp"
#include "controller/decide/verify/verify.hpp"
#include "decide/status/findings.hpp"
#include "model/layout.hpp"

namespace pgmahout::decide {

namespace {

using Sightings = std::vector<Sighting>;

// The symptoms, and the status that follows from them.
struct Case {
  const Symptoms& given;
  Evidence seen;
  model::ClusterStatus status;

  // The node's logs and measurements, or null.
  [[nodiscard]] const model::NodeEvidence* known(const model::Node& node) const {
    const auto& evidence = given.evidences.nodes.at(static_cast<std::size_t>(node.id));
    return evidence ? &*evidence : nullptr;
  }

  // The last lines of its PostgreSQL log; empty if they cannot be read.
  [[nodiscard]] const std::vector<std::string>& log(const model::Node& node) const {
    static const std::vector<std::string> kNothing;
    const auto* evidence = known(node);
    return evidence != nullptr && evidence->log ? evidence->log->lines : kNothing;
  }

  [[nodiscard]] const model::Finding* finding(FindingId rule, const std::string& node) const {
    const auto found = std::ranges::find_if(status.findings, [&](const model::Finding& each) {
      return each.id == rule->finding && each.node == node;
    });
    return found == status.findings.end() ? nullptr : &*found;
  }
};

bool is_finding(const model::Finding& finding, FindingId rule) {
  return finding.id == rule->finding;
}

// Findings of the status. Some have a more exact diagnosis than that of their row.

// The servers' reports come before the log, which shows the past.
void refine_stopped_stream(const Case& seen, const model::Node& node, Sighting& sighting) {
  constexpr std::string_view kStreams = "started streaming WAL from primary";
  const auto why = why_not_streaming(seen.seen, node);
  const auto* known = seen.known(node);
  if (why == NotStreaming::frozen) {
    sighting.rule = "replication.frozen";
  } else if (why == NotStreaming::diverged) {
    sighting.rule = "replication.diverged";
  } else if (why == NotStreaming::follows_other) {
    sighting.rule = "replication.follows_other";
  } else if (const auto logged = last_message(seen.log(node), streaming_messages(), kStreams)) {
    sighting.rule = logged->diagnosis;
    sighting.evidence.push_back(logged->line);
  } else if (known != nullptr && known->server && known->server->receiver.empty()) {
    sighting.rule = "replication.no_receiver";
    sighting.evidence.emplace_back("pg_stat_wal_receiver is empty");
  }
}

void refine_waiting_commits(const model::ServerReport& primary, Sighting& sighting) {
  const std::string& names = primary.synchronous_names;
  const bool any_is_named = std::ranges::any_of(primary.standbys, [&](const auto& row) {
    return names.contains(row.name) || names.contains('*');
  });
  if (!primary.standbys.empty() && !any_is_named) sighting.rule = "commits.no_such_standby";
  sighting.evidence.push_back("synchronous_standby_names: " + names);
}

bool pgpool_hangs(const Case& seen, const model::Node& node) {
  return seen.seen.report(node)->watchdog.error().kind == model::ErrorKind::no_answer &&
         seen.seen.runs_unit(node, model::layout_of(seen.given.cluster, node).pgpool_service);
}

Sighting sighting_of(const Case& seen, const model::Finding& finding) {
  Sighting sighting{
      DiagnosisId(FindingId(finding.id).index), finding.node, {finding.what}, finding.severity};
  // The next step depends on the cause.
  if (is_finding(finding, "clients.cannot_write") || is_finding(finding, "failover.paused") ||
      is_finding(finding, "change.unfinished") || is_finding(finding, "connections.used_up"))
    sighting.next = finding.next;
  const model::Node* node = seen.given.cluster.find(finding.node);
  if (node == nullptr) return sighting;
  if (is_finding(finding, "standby.not_streaming")) refine_stopped_stream(seen, *node, sighting);
  if (is_finding(finding, "synchronous.blocked"))
    refine_waiting_commits(*seen.seen.server(*node), sighting);
  if (is_finding(finding, "pgpool.silent") && pgpool_hangs(seen, *node))
    sighting.rule = "pgpool.hangs";
  // The next step depends on the obstacle.
  if (is_finding(finding, "way.orders") || is_finding(finding, "way.questions"))
    sighting.evidence.push_back("what to do: " + finding.next);
  return sighting;
}

// The primary.

// The primary according to the cluster manager, else the last change, else the inventory.
const model::Node* former_primary(const Case& seen) {
  const auto& cluster = seen.given.cluster;
  for (const auto& report : seen.given.reports.nodes) {
    if (!report || !report->beliefs) continue;
    for (const auto& view : *report->beliefs)
      if (view.primary && view.id >= 0 && static_cast<std::size_t>(view.id) < cluster.nodes.size())
        return &cluster.nodes[static_cast<std::size_t>(view.id)];
  }
  if (seen.status.last_change) return cluster.find(seen.status.last_change->to);
  const auto initial = std::ranges::find(cluster.nodes, true, &model::Node::initial_primary);
  return initial == cluster.nodes.end() ? nullptr : &*initial;
}

void find_lost_primary(const Case& seen, Sightings& found) {
  const auto* node = former_primary(seen);
  if (node == nullptr) return;
  const auto& report = seen.given.reports.at(node->id);
  if (!report) {
    found.push_back({"primary.unreachable", node->name, {report.error().what}});
    return;
  }
  if (report->server || report->fence) return;  // a fence has its own diagnosis
  Sighting sighting{"primary.stopped", node->name, {report->server.error().what}};
  if (report->postmaster) sighting.rule = "primary.hangs";
  if (const auto* known = seen.known(*node); known != nullptr && !known->control.empty())
    sighting.evidence.push_back("it " + known->control);
  found.push_back(std::move(sighting));
}

void find_waiting_failover(const Case& seen, Sightings& found) {
  std::vector<std::string> reasons;
  for (const auto& finding : seen.status.findings)
    if (is_finding(finding, "failover.paused") || is_finding(finding, "watchdog.no_quorum") ||
        is_finding(finding, "node.unguarded"))
      reasons.push_back((finding.node.empty() ? "" : finding.node + ": ") + finding.what);
  for (const model::Node& node : seen.given.cluster.nodes)
    if (const auto* known = seen.known(node); known != nullptr && !known->refusal.empty())
      reasons.push_back(node.name + " refused at " + known->refusal);
  // Without a reason the failover may just be in progress.
  if (!reasons.empty()) found.push_back({"failover.waits", "", std::move(reasons)});
}

void find_isolation(const Case& seen, const model::Node& node, Sightings& found) {
  if (!seen.seen.is_fenced(node)) return;
  const auto& fence = *seen.seen.report(node)->fence;
  if (fence.isolated && !fence.held)
    found.push_back({"primary.cut_off", node.name, {"since " + fence.since + ": " + fence.reason}});
}

// Replication.

void find_conflict(const Case& seen, const model::Node& node, Sightings& found) {
  const auto* behind = seen.finding("standby.behind", node.name);
  const auto logged = last_message(seen.log(node), replay_messages(), "");
  if (behind == nullptr || !logged) return;
  found.push_back({"replication.conflict", node.name, {behind->what, logged->line}});
  if (const auto& server = seen.known(node)->server; server && server->conflicts > 0)
    found.back().evidence.push_back(std::to_string(server->conflicts) +
                                    " queries were cancelled for it so far");
}

// A size in the syntax of postgresql.conf, in bytes; nothing if it means no limit.
std::optional<std::int64_t> limit_in_bytes(const std::string& text) {
  constexpr std::array<std::pair<std::string_view, unsigned>, 5> kShiftByUnit{
      {{"kB", 10U}, {"MB", 20U}, {"GB", 30U}, {"TB", 40U}, {"B", 0U}}};
  constexpr unsigned kMegabytes = 20;  // the default unit
  constexpr std::int64_t kMost = std::int64_t{1} << 22U;
  std::int64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (read.ec != std::errc() || number <= 0 || number > kMost) return std::nullopt;
  const std::string_view unit(read.ptr, static_cast<std::size_t>(end - read.ptr));
  for (const auto& [name, shift] : kShiftByUnit)
    if (unit == name) return number << shift;
  return unit.empty() ? std::optional(number << kMegabytes) : std::nullopt;
}

void find_slot_at_risk(const Case& seen, const model::Node& node, Sightings& found) {
  constexpr std::int64_t kAtRiskPercent = 80;
  const auto* slot = seen.seen.slot(node);
  if (slot == nullptr || slot->wal_status == "lost") return;
  const std::string& setting = seen.given.cluster.postgresql.max_slot_wal_keep_size;
  const auto limit = limit_in_bytes(setting);
  const auto retained = slot->retained_bytes.value_or(0);
  if (slot->wal_status == "unreserved" || (limit && retained / kAtRiskPercent >= *limit / 100))
    found.push_back(
        {"slot.at_risk",
         node.name,
         {"slot " + slot->name + " is " + slot->wal_status + " and keeps " +
          std::to_string(retained >> 20U) + " MiB; max_slot_wal_keep_size is " + setting}});
}

// Servers that do not start, or have crashed.

constexpr std::string_view kLogReady = "database system is ready to accept";
constexpr std::string_view kLogStarting = "starting PostgreSQL";
constexpr std::string_view kLogDiedInRecovery = "due to startup process failure";

std::vector<std::string> last_log_lines(const std::vector<std::string>& lines) {
  constexpr std::ptrdiff_t kShown = 5;
  return {lines.end() - std::min(std::ssize(lines), kShown), lines.end()};
}

// A standby that dies during replay may still log that it is ready a moment later.
bool died_in_recovery(const std::vector<std::string>& lines) {
  const auto end = std::ranges::find_if(lines.rbegin(), lines.rend(), [](const std::string& line) {
    return line.contains(kLogDiedInRecovery) || line.contains(kLogReady);
  });
  return end != lines.rend() && end->contains(kLogDiedInRecovery);
}

// What postgres reports about its files now comes before what the log says about the past.
std::optional<Sighting> failed_start(const Case& seen, const model::Node& node) {
  const auto* known = seen.known(node);
  if (known == nullptr) return std::nullopt;
  if (!known->config_errors.empty())
    return Sighting{"server.config_broken", node.name, last_log_lines(known->config_errors)};
  const auto well_again = died_in_recovery(seen.log(node)) ? kLogStarting : kLogReady;
  if (const auto logged = last_message(seen.log(node), starting_messages(), well_again))
    return Sighting{logged->diagnosis, node.name, {logged->line}};
  const auto unit = model::layout_of(seen.given.cluster, node).postgresql_service;
  const auto end = std::ranges::find(known->unit_ends, unit, &model::UnitEnd::name);
  if (end == known->unit_ends.end() || end->result.empty() || end->result == "success")
    return std::nullopt;  // it was stopped on purpose
  auto evidence = last_log_lines(seen.log(node));
  evidence.insert(evidence.begin(), "systemd: " + unit + " ended: " + end->result);
  return Sighting{"server.start_failed", node.name, std::move(evidence)};
}

// A line without a time may be of any age, and does not count.
bool is_within(const model::NodeEvidence& known, const std::string& line, std::int64_t seconds) {
  const auto now = seconds_of(known.at);
  const auto then = seconds_of(line);
  return now && then && *now - *then < seconds;
}

// A server that dies in recovery is started again and again, and is often seen during a try.
std::optional<Sighting> failed_last_try(const Case& seen, const model::Node& node) {
  constexpr std::int64_t kLongestTrySeconds = 30;
  auto lines = seen.log(node);
  if (!died_in_recovery(lines)) return std::nullopt;
  while (!lines.back().contains(kLogDiedInRecovery)) lines.pop_back();
  const auto logged = last_message(lines, starting_messages(), kLogStarting);
  if (!logged || !is_within(*seen.known(node), lines.back(), kLongestTrySeconds))
    return std::nullopt;
  return Sighting{logged->diagnosis, node.name, {logged->line}};
}

void find_failed_start(const Case& seen, const model::Node& node, Sightings& found) {
  if (node.witness) return;
  const auto* server = seen.seen.server(node);
  if (server != nullptr && server->state.in_recovery && server->replay_paused) {
    // A running standby pauses its replay when its settings are lower than the primary's.
    const auto logged = last_message(seen.log(node), starting_messages(), "");
    if (logged && logged->diagnosis == "replication.parameters")
      found.push_back({logged->diagnosis, node.name, {logged->line}});
  } else if (const auto* report = seen.seen.report(node);
             report != nullptr && (!report->postmaster || server == nullptr)) {
    auto sighting = report->postmaster ? failed_last_try(seen, node) : failed_start(seen, node);
    if (sighting) found.push_back(std::move(*sighting));
  }
}

std::optional<FoundMessage> recent_crash(const Case& seen, const model::Node& node) {
  constexpr std::int64_t kHourSeconds = 3600;
  auto crash = last_message(seen.log(node), crash_messages(), "");
  if (!crash || !is_within(*seen.known(node), crash->line, kHourSeconds)) return std::nullopt;
  return crash;
}

void find_crash(const Case& seen, const model::Node& node, Sightings& found) {
  const auto* known = seen.known(node);
  if (known == nullptr) return;
  std::vector<std::string> oom;
  for (const auto& unit : known->unit_ends)
    if (unit.result == "oom-kill") oom.push_back("systemd: " + unit.name + ": oom-kill");
  const auto crash = recent_crash(seen, node);
  if (crash && crash->diagnosis == "crash.killed" && known->oom_kills.value_or(0) > 0) {
    oom.push_back(crash->line);
    oom.push_back("the kernel has killed " + std::to_string(*known->oom_kills) +
                  " processes for lack of memory since it booted");
  }
  if (!oom.empty())
    found.push_back({"crash.out_of_memory", node.name, std::move(oom)});
  else if (crash)
    found.push_back({crash->diagnosis, node.name, {crash->line}});
}

// Machines.

std::optional<DiagnosisId> fullness(const model::DiskSpace& disk) {
  constexpr std::int64_t kFullPercent = 3;
  constexpr std::int64_t kNearlyFullPercent = 10;
  if (disk.total_bytes <= 0) return std::nullopt;
  const auto percent = disk.free_bytes / std::max<std::int64_t>(disk.total_bytes / 100, 1);
  const bool stops_postgresql = disk.name == "data" || disk.name == "pg_wal";
  if (percent < kFullPercent && stops_postgresql) return DiagnosisId("disk.full");
  if (percent < kNearlyFullPercent) return DiagnosisId("disk.nearly_full");
  return std::nullopt;
}

bool is_one_filesystem(const model::DiskSpace& one, const model::DiskSpace& other) {
  return one.total_bytes == other.total_bytes && one.free_bytes == other.free_bytes;
}

// One line for each filesystem, with all the directories on it.
std::vector<std::string> full_disks(const model::NodeEvidence& known, DiagnosisId rule) {
  std::vector<std::string> lines;
  std::vector<model::DiskSpace> shown;
  for (const auto& disk : known.disks) {
    const bool again =
        std::ranges::any_of(shown, [&](const auto& each) { return is_one_filesystem(each, disk); });
    if (again && !lines.empty()) lines.back() += ", " + disk.path;
    if (again || fullness(disk) != rule) continue;
    shown.push_back(disk);
    lines.push_back(std::to_string(disk.free_bytes >> 20U) + " of " +
                    std::to_string(disk.total_bytes >> 20U) + " MiB are free: " + disk.path);
  }
  return lines;
}

void find_in_machine(const Case& seen, const model::Node& node, Sightings& found) {
  const auto* known = seen.known(node);
  if (known == nullptr) return;
  for (const auto rule : {DiagnosisId("disk.full"), DiagnosisId("disk.nearly_full")})
    if (auto lines = full_disks(*known, rule); !lines.empty())
      found.push_back({rule, node.name, std::move(lines)});
  if (!known->server) return;
  const auto& archiver = known->server->archiver;
  if (archiver.mode != "off" && archiver.failing)
    found.push_back({"archive.failing",
                     node.name,
                     {std::to_string(archiver.failed) + " tries failed, the last one with " +
                      archiver.last_failed_wal}});
}

void find_clock_skew(const Case& seen, Sightings& found) {
  constexpr std::int64_t kApartSeconds = 10;
  std::vector<std::pair<std::int64_t, std::string>> times;
  for (const model::Node& node : seen.given.cluster.nodes) {
    const auto* known = seen.known(node);
    if (known == nullptr) continue;
    if (const auto at = seconds_of(known->at))
      times.emplace_back(*at, node.name + ": " + known->at);
  }
  if (times.empty()) return;
  const auto [first, last] = std::ranges::minmax(times);
  if (last.first - first.first > kApartSeconds)
    found.push_back({"clock.apart", "", {first.second, last.second}});
}

// Checks of verify. All failed checks of one kind make one diagnosis.

void find_failed_checks(const model::Verification& verification, InDiagnose kind, DiagnosisId rule,
                        Sightings& found) {
  const auto rows = verification_rules();
  std::vector<std::string> evidence;
  for (const auto& check : verification.checks) {
    const auto row = std::ranges::find(rows, check.id, &Rule::id);
    if (check.verdict != model::Verdict::fail || row == rows.end() || row->in_diagnose != kind)
      continue;
    for (const auto& line : check.evidence) evidence.push_back(check.id + ": " + line);
    if (check.evidence.empty()) evidence.push_back(check.id + ": " + check.title);
  }
  if (!evidence.empty()) found.push_back({rule, "", std::move(evidence)});
}

}  // namespace

std::vector<Sighting> find_causes(const Symptoms& symptoms) {
  const Case seen{.given = symptoms,
                  .seen = gather(symptoms.cluster, symptoms.reports),
                  .status = judge_status(symptoms.cluster, symptoms.reports, symptoms.limits)};
  Sightings found;
  for (const auto& finding : seen.status.findings) found.push_back(sighting_of(seen, finding));
  if (seen.finding("primary.none", "") != nullptr) {
    find_lost_primary(seen, found);
    find_waiting_failover(seen, found);
  }
  for (const model::Node& node : symptoms.cluster.nodes)
    for (const auto find : {find_isolation, find_conflict, find_slot_at_risk, find_failed_start,
                            find_crash, find_in_machine})
      find(seen, node, found);
  find_clock_skew(seen, found);
  if (const auto* verification = symptoms.verification) {
    find_failed_checks(*verification, InDiagnose::kernel_settings, "kernel.settings", found);
    find_failed_checks(*verification, InDiagnose::inventory_differs, "inventory.differs", found);
  }
  std::ranges::stable_sort(found, {}, [](const Sighting& each) { return each.rule.index; });
  return found;
}

}  // namespace pgmahout::decide
