#include "observe/report_json.hpp"

#include "observe/json_codec.hpp"
#include "observe/ways_json.hpp"

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServerState, in_recovery, system_identifier, timeline, write,
                                   receive, replay, history, frozen, elected, promoting, in_turn,
                                   receiving, heard_ms_ago, silent_ms, sender_host, sender,
                                   sender_port, follows_host, follows, followed_host, followed)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StandbyRow, name, state, sync_state, lag_bytes, lag_ms,
                                   sent_lag_bytes, write_lag_bytes, flush_lag_bytes)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SlotUse, name, active, wal_status, retained_bytes)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServerReport, state, version, replay_paused, replay_age_ms,
                                   synchronous_names, standbys, slots)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ChangeNote, at, from, to, loss)
// Older agents omit some of these fields.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(BackupNote, kind, ended, failing_since, why,
                                                wal_waits_since, why_it_waits, waiting_bytes,
                                                room_ends, dropped, surveyed, since, hole_from,
                                                hole_to, now)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TrialNote, at, moment, seconds, wrong)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(GoingBack, moment, ready, left, of)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Fence, reason, operation, since, isolated, released, held)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Pause, reason, since)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BackendBelief, id, up, primary)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WatchdogView, quorum, leader, leader_host)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeReport, agent_version, postmaster, server, fence, pause,
                                   units, holds_vip, watchdog, beliefs, last_change)

}  // namespace pgmahout::model

namespace pgmahout::observe {

nlohmann::json report_to_json(const model::NodeReport& report) {
  nlohmann::json document = report;
  document["ways"] = report.ways;
  document["keeps_out"] = report.keeps_out;
  if (!report.settings.empty()) document["settings"] = report.settings;
  if (report.certificate_days) document["certificate_days"] = *report.certificate_days;
  if (report.backup) document["backup"] = *report.backup;
  if (report.trial) document["trial"] = *report.trial;
  if (report.going_back) document["going_back"] = *report.going_back;
  if (report.server) document["in_clear"] = report.server->in_clear;
  if (report.pool_free) document["pool_free"] = *report.pool_free;
  if (report.last_change && report.last_change->gap_ms)
    document["last_gap_ms"] = *report.last_change->gap_ms;
  return document;
}

namespace {

// Older agents omit some parts.
template <typename Part>
model::Result<void> take_if_there(const nlohmann::json& document, const char* name,
                                  std::optional<Part>& part) {
  if (!document.contains(name)) return {};
  auto read = read_part<Part>(document[name]);
  if (!read) return std::unexpected(read.error());
  part = *std::move(read);
  return {};
}

}  // namespace

// The oldest agents report no connectivity checks ("ways"), and somewhat newer ones nothing about
// encryption.
model::Result<model::NodeReport> report_from_json(const nlohmann::json& document) {
  auto report = read_part<model::NodeReport>(document);
  if (!report) return report;
  auto settings =
      read_part<decltype(report->settings)>(document.value("settings", nlohmann::json::object()));
  if (!settings) return std::unexpected(settings.error());
  report->settings = *std::move(settings);
  if (!document.contains("ways")) return report;
  auto ways = ways_from_json(document["ways"]);
  if (!ways) return std::unexpected(ways.error());
  auto keeps_out =
      read_part<std::vector<std::string>>(document.value("keeps_out", nlohmann::json::array()));
  if (!keeps_out) return std::unexpected(keeps_out.error());
  if (document.contains("certificate_days")) {
    const auto days = read_part<std::int64_t>(document["certificate_days"]);
    if (!days) return std::unexpected(days.error());
    report->certificate_days = *days;
  }
  if (auto done = take_if_there(document, "backup", report->backup); !done)
    return std::unexpected(done.error());
  if (auto done = take_if_there(document, "trial", report->trial); !done)
    return std::unexpected(done.error());
  if (auto done = take_if_there(document, "going_back", report->going_back); !done)
    return std::unexpected(done.error());
  if (auto done = take_if_there(document, "pool_free", report->pool_free); !done)
    return std::unexpected(done.error());
  if (report->last_change)
    if (auto done = take_if_there(document, "last_gap_ms", report->last_change->gap_ms); !done)
      return std::unexpected(done.error());
  auto in_clear =
      read_part<std::vector<std::string>>(document.value("in_clear", nlohmann::json::array()));
  if (!in_clear) return std::unexpected(in_clear.error());
  if (report->server) report->server->in_clear = std::move(*in_clear);
  report->ways = std::move(*ways);
  report->keeps_out = std::move(*keeps_out);
  return report;
}

nlohmann::json beliefs_to_json(const model::Beliefs& beliefs) { return {{"beliefs", beliefs}}; }

model::Result<model::Beliefs> beliefs_from_json(const nlohmann::json& document) {
  return read_part<model::Beliefs>(document.value("beliefs", nlohmann::json()));
}

}  // namespace pgmahout::observe
