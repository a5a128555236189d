#include "observe/inspection_json.hpp"

#include <set>

#include "model/json.hpp"
#include "observe/json_codec.hpp"
#include "observe/report_json.hpp"

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Facts, os_family, os_version, memory_mb, interface,
                                   ssh_host_keys)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LiveParameter, value, unit, type, source, source_file,
                                   pending_restart)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServerSettings, version_number, data_checksums, parameters,
                                   auto_parameters, config_errors, role_methods, archiver)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BackendRow, id, host, status, role, live_status, live_role,
                                   replication_state)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PgpoolState, version, parameters, backends)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WatchdogMember, host, status, membership)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(WatchdogState, quorum, escalated, leader_host, members)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(GuardTimers, fence_after_ms, stop_bound_ms, promotion_wait_ms)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(HeartbeatState, bound_to, receivers, seconds, heard)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FileState, path, present, owner, group, mode, sha256)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LoginState, kind, user, target, accepted, password_asked,
                                   failure)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PortState, port, server, writes, failure)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PatroniState, version, leader, members, differing, paused)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(EtcdState, leader, voters, alarms, bytes, syncs, slow_syncs)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeInspection, facts, addresses, pgpool_node_id, kernel, groups,
                                   files, pool_passwords, heartbeat, guard_timers, logins, pgpool,
                                   watchdog)

}  // namespace pgmahout::model

namespace pgmahout::observe {

namespace {

// The enumeration is sent as a number, and nlohmann would accept any value.
model::Result<void> check_family(const model::Facts& facts) {
  if (facts.os_family <= model::OsFamily::el) return {};
  return unexpected_answer("os_family is out of range");
}

// The parts of an inspection that came after version 1 of the protocol. An older agent omits them.
template <typename Inspection, typename Visit>
void each_later_inspected_part(Inspection& node, const Visit& visit) {
  visit("repaired", node.repaired);
  visit("patroni", node.patroni);
  visit("etcd", node.etcd);
  visit("ports", node.ports);
  visit("internal_ports_closed", node.internal_ports_closed);
  visit("equipment", node.equipment);
  visit("packages", node.packages);
  visit("replaced", node.replaced);
  visit("architecture", node.architecture);
}

// Gives read_part() a type for the answer of "inspect".
struct InspectAnswer {
  model::NodeInspection node;
  std::set<std::string> logical_slots;  ///< an older agent says this here, but not in its report
};

void from_json(const nlohmann::json& answer, InspectAnswer& to) {
  answer.get_to(to.node);
  answer.at("postgresql").get_to(to.node.server_settings);
  each_later_inspected_part(to.node, [&](const char* name, auto& part) {
    if (answer.contains(name)) answer[name].get_to(part);
  });
  if (!to.node.server_settings) return;
  for (const auto& slot : answer["postgresql"]["value"].at("slots"))
    if (slot.at("physical") == false) to.logical_slots.insert(slot.at("name").get<std::string>());
}

nlohmann::json server_for_older_controllers(const model::ServerReport& server) {
  const model::ServerState& state = server.state;
  nlohmann::json fields{
      {"in_recovery", state.in_recovery},
      {"server_version", server.version},
      {"system_identifier", state.system_identifier},
      {"timeline", state.in_recovery && !state.receiving ? 0U : state.timeline.number},
      {"replication", nlohmann::json::array()},
      {"slots", nlohmann::json::array()}};
  for (const model::StandbyRow& row : server.standbys)
    fields["replication"].push_back({{"application_name", row.name},
                                     {"state", row.state},
                                     {"sync_state", row.sync_state},
                                     {"replay_lag_bytes", row.lag_bytes}});
  for (const model::SlotUse& slot : server.slots)
    fields["slots"].push_back({{"name", slot.name},
                               {"physical", !slot.logical},
                               {"active", slot.active},
                               {"temporary", false},
                               {"wal_status", slot.wal_status}});
  return fields;
}

// Older controllers do not read the report. They require these copies of its fields.
void add_for_older_controllers(const model::NodeReport& report, nlohmann::json& answer) {
  answer["agent_version"] = report.agent_version;
  answer["units"] = report.units;
  answer["fenced"] = report.fence ? to_string(*report.fence) : "";
  answer["paused"] = report.pause ? to_string(*report.pause) : "";
  answer["backups"] = {{"made", report.backup ? report.backup->ended : ""},
                       {"tried", report.test_restore ? report.test_restore->at : ""},
                       {"trial_wrong", report.test_restore ? report.test_restore->wrong : ""}};
  nlohmann::json& postgresql = answer["postgresql"];
  if (!report.server)
    postgresql = {{"error", report.server.error()}};
  else if (postgresql.contains("value"))
    postgresql["value"].update(server_for_older_controllers(*report.server));
}

}  // namespace

nlohmann::json inspection_to_json(const model::NodeInspection& node) {
  nlohmann::json answer = node;
  answer["report"] = report_to_json(node.report);
  answer["postgresql"] = node.server_settings;
  each_later_inspected_part(node, [&](const char* name, const auto& part) { answer[name] = part; });
  add_for_older_controllers(node.report, answer);
  return answer;
}

model::Result<model::NodeInspection> inspection_from_json(const nlohmann::json& document) {
  auto answer = read_part<InspectAnswer>(document);
  if (!answer) return std::unexpected(answer.error());
  if (const auto checked = check_family(answer->node.facts); !checked)
    return std::unexpected(checked.error());
  auto report = report_from_json(document.value("report", nlohmann::json()));
  if (!report) return std::unexpected(report.error());
  if (report->server)
    for (model::SlotUse& slot : report->server->slots)
      slot.logical = slot.logical || answer->logical_slots.contains(slot.name);
  answer->node.report = *std::move(report);
  return std::move(answer->node);
}

nlohmann::json facts_to_json(const model::Facts& facts) {
  nlohmann::json document = facts;
  if (facts.disk_mb > 0) document["disk_mb"] = facts.disk_mb;
  return document;
}

model::Result<model::Facts> facts_from_json(const nlohmann::json& document) {
  auto facts = read_part<model::Facts>(document);
  if (!facts) return facts;
  facts->disk_mb = model::field<std::int64_t>(document, "disk_mb", 0);
  if (const auto checked = check_family(*facts); !checked) return std::unexpected(checked.error());
  return facts;
}

}  // namespace pgmahout::observe
