#include "observe/report_json.hpp"

#include "model/json.hpp"
#include "observe/json_codec.hpp"
#include "observe/sites_codec.hpp"

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServerState, in_recovery, system_identifier, timeline, write,
                                   receive, replay, history, frozen, elected, promoting, in_turn,
                                   receiving, heard_ms_ago, silent_ms, sender_host, sender,
                                   sender_port, follows_host, follows, followed_host, followed)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StandbyRow, name, state, sync_state, lag_bytes, lag_ms,
                                   sent_lag_bytes, write_lag_bytes, flush_lag_bytes)
// `status` also reads the reports of the release before, so a new field must be optional.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(SlotUse, name, active, wal_status, retained_bytes,
                                                logical, failover, synced, confirms, xmin_age,
                                                catalog_xmin_age)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServerReport, state, version, replay_paused, replay_age_ms,
                                   synchronous_names, standbys, slots)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ChangeNote, at, from, to, loss)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(BackupNote, kind, ended, failing_since, why,
                                                wal_waits_since, why_it_waits, waiting_bytes,
                                                room_ends, dropped, surveyed, since, hole_from,
                                                hole_to, now, cluster, timeline, shortened)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TestRestoreNote, at, moment, seconds, wrong)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PendingRestore, moment, ready, left, of)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Fence, reason, operation, since, isolated, released, held)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Pause, reason, since)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Trouble, topic, what, next, since)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BackendView, id, up, primary)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WatchdogView, quorum, leader, leader_host)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeReport, agent_version, postmaster, server, fence, pause,
                                   units, holds_vip, watchdog, beliefs, last_change)

}  // namespace pgmahout::model

namespace pgmahout::observe {

namespace {

// A report may lack these parts. Both directions use this list, so a new part is one line here.
template <typename Report, typename Visit>
void each_optional_part(Report& report, const Visit& visit) {
  visit("ways", report.links);
  visit("keeps_out", report.keeps_out);
  visit("settings", report.settings);
  visit("certificate_days", report.certificate_days);
  visit("backup", report.backup);
  visit("trial", report.test_restore);
  visit("second_backup", report.second_backup);
  visit("second_trial", report.second_test_restore);
  visit("going_back", report.going_back);
  visit("pool_free", report.pool_free);
  visit("rejects", report.rejects);
  visit("troubles", report.troubles);
  visit("ran_as_primary", report.ran_as_primary);
  visit("takeover_ms", report.takeover_ms);
  visit("replay_bytes_per_second", report.replay_bytes_per_second);
  visit("site", report.site);
  if (report.fence) visit("needs_copy", report.fence->needs_copy);
  if (report.pause) visit("pause_owner", report.pause->owner);
  if (report.server) {
    visit("in_clear", report.server->in_clear);
    visit("apply_delay_ms", report.server->apply_delay_ms);
    visit("config_errors", report.server->config_errors);
    visit("unconfirmed", report.server->unconfirmed);
    visit("has_backlog", report.server->state.has_backlog);
    visit("is_held_back", report.server->state.is_held_back);
  }
  if (report.last_change) {
    visit("last_gap_ms", report.last_change->gap_ms);
    visit("restored_to", report.last_change->restored_to);
  }
}

template <typename Value>
Value exact_field(const nlohmann::json& answer, const char* name) {
  auto value = model::exactly<Value>(answer.at(name));
  if (!value) throw std::out_of_range(std::string(name) + " has the wrong type or range");
  return *std::move(value);
}

template <typename Value>
Value exact_field_if_any(const nlohmann::json& answer, const char* name) {
  return answer.contains(name) ? exact_field<Value>(answer, name) : Value{};
}

model::StoppedServer stopped_server_of(const nlohmann::json& answer) {
  model::StoppedServer server{
      .has_data = exact_field_if_any<bool>(answer, "has_data"),
      .standby_signal = exact_field_if_any<bool>(answer, "standby_signal"),
      .fenced = exact_field_if_any<bool>(answer, "fenced"),
      .timeline = {exact_field_if_any<std::uint32_t>(answer, "timeline")},
      .follows_host = exact_field_if_any<std::string>(answer, "follows_host")};
  if (answer.contains("end_lsn")) server.end = answer["end_lsn"].get<model::Lsn>();
  if (answer.contains("system_identifier"))
    server.system_identifier = answer["system_identifier"].get<model::SystemIdentifier>();
  return server;
}

// Gives read_part() a type for the answer of "observe".
struct ServerAnswer {
  model::NodeState node;
};

void from_json(const nlohmann::json& answer, ServerAnswer& to) {
  if (!exact_field<bool>(answer, "running")) {
    to.node.stopped = stopped_server_of(answer);
    return;
  }
  auto& server = to.node.server.emplace(answer.at("state").get<model::ServerState>());
  server.knows_of_alone = exact_field_if_any<bool>(answer, "knows_of_alone");
  server.is_survivor = exact_field_if_any<bool>(answer, "is_survivor");
}

struct ReportAnswer {
  model::NodeReport report;
};

void from_json(const nlohmann::json& answer, ReportAnswer& to) {
  answer.get_to(to.report);
  each_optional_part(to.report, [&](const char* name, auto& part) {
    if (answer.contains(name)) answer[name].get_to(part);
  });
}

}  // namespace

nlohmann::json server_to_json(const model::ServerState& state) {
  return {{"running", true},
          {"knows_of_alone", state.knows_of_alone},
          {"is_survivor", state.is_survivor},
          {"state", state}};
}

nlohmann::json server_to_json(const model::StoppedServer& server) {
  nlohmann::json answer{{"running", false},
                        {"has_data", server.has_data},
                        {"standby_signal", server.standby_signal},
                        {"fenced", server.fenced}};
  if (server.system_identifier) answer["system_identifier"] = *server.system_identifier;
  if (server.timeline.number != 0) answer["timeline"] = server.timeline.number;
  if (server.end.bytes != 0) answer["end_lsn"] = server.end;
  if (server.standby_signal) answer["follows_host"] = server.follows_host;
  return answer;
}

model::Result<model::NodeState> server_from_json(const nlohmann::json& document) {
  auto answer = read_part<ServerAnswer>(document);
  if (!answer) return std::unexpected(answer.error());
  return std::move(answer->node);
}

nlohmann::json report_to_json(const model::NodeReport& report) {
  nlohmann::json document = report;
  each_optional_part(report, [&](const char* name, const auto& part) {
    if (nlohmann::json value = part; !value.is_null()) document[name] = std::move(value);
  });
  return document;
}

model::Result<model::NodeReport> report_from_json(const nlohmann::json& document) {
  auto answer = read_part<ReportAnswer>(document);
  if (!answer) return std::unexpected(answer.error());
  return std::move(answer->report);
}

nlohmann::json views_to_json(const model::BackendViews& beliefs) { return {{"beliefs", beliefs}}; }

model::Result<model::BackendViews> views_from_json(const nlohmann::json& document) {
  return read_part<model::BackendViews>(document.value("beliefs", nlohmann::json()));
}

}  // namespace pgmahout::observe
