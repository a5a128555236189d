#include "observe/inspection_json.hpp"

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
                                   watchdog, server_settings, repaired, patroni, etcd, ports,
                                   internal_ports_closed, equipment, packages, replaced,
                                   architecture)

}  // namespace pgmahout::model

namespace pgmahout::observe {

namespace {

// The enumeration is sent as a number, and nlohmann would accept any value.
model::Result<void> check_family(const model::Facts& facts) {
  if (facts.os_family <= model::OsFamily::el) return {};
  return unexpected_answer("os_family is out of range");
}

}  // namespace

nlohmann::json inspection_to_json(const model::NodeInspection& node) {
  nlohmann::json answer = node;
  answer["report"] = report_to_json(node.report);
  return answer;
}

model::Result<model::NodeInspection> inspection_from_json(const nlohmann::json& document) {
  auto node = read_part<model::NodeInspection>(document);
  if (!node) return node;
  if (const auto checked = check_family(node->facts); !checked)
    return std::unexpected(checked.error());
  auto report = report_from_json(document.value("report", nlohmann::json()));
  if (!report) return std::unexpected(report.error());
  node->report = *std::move(report);
  return node;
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
