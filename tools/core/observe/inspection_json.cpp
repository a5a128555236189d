#include "observe/inspection_json.hpp"

#include "observe/json_codec.hpp"

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Facts, os_family, os_version, memory_mb, interface,
                                   ssh_host_keys)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ReplicationRow, application_name, state, sync_state,
                                   replay_lag_bytes)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SlotRow, name, physical, active, temporary, wal_status)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LiveParameter, value, unit, type, source, source_file,
                                   pending_restart)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(PostgresqlState, in_recovery, server_version, version_number,
                                   system_identifier, timeline, data_checksums, replication, slots,
                                   parameters, auto_parameters, config_errors, role_methods,
                                   archiver)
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
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BackupState, made, tried, trial_wrong)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeInspection, agent_version, facts, addresses, pgpool_node_id,
                                   fenced, paused, kernel, groups, units, files, pool_passwords,
                                   heartbeat, guard_timers, logins, postgresql, pgpool, watchdog)

}  // namespace pgmahout::model

namespace pgmahout::observe {

namespace {

// The enumeration is sent as a number, and nlohmann would accept any value.
model::Result<void> check_family(const model::Facts& facts) {
  if (facts.os_family <= model::OsFamily::el) return {};
  return unexpected_answer("os_family is out of range");
}

// Older agents do not report these parts.
template <typename Part>
void take_reported(const nlohmann::json& document, const char* name, model::Result<Part>& part) {
  if (!document.contains(name)) return;
  auto read = read_part<model::Result<Part>>(document[name]);
  part = read ? *std::move(read) : std::unexpected(read.error());
}

}  // namespace

nlohmann::json node_to_json(const model::NodeInspection& state) {
  nlohmann::json document = state;
  document["repaired"] = state.repaired;
  document["patroni"] = state.patroni;
  document["etcd"] = state.etcd;
  document["ports"] = state.ports;
  document["backups"] = state.backups;
  document["internal_ports_closed"] = state.internal_ports_closed;
  document["equipment"] = state.equipment;
  return document;
}

model::Result<model::NodeInspection> node_from_json(const nlohmann::json& document) {
  auto state = read_part<model::NodeInspection>(document);
  if (!state) return state;
  if (const auto checked = check_family(state->facts); !checked)
    return std::unexpected(checked.error());
  // Older agents do not inspect changelogs, HAProxy, the internal ports or equipment.
  const auto list = [&](const char* name) { return document.value(name, nlohmann::json::array()); };
  auto repaired = read_part<std::vector<std::string>>(list("repaired"));
  auto ports = read_part<std::vector<model::PortState>>(list("ports"));
  auto closed =
      read_part<std::optional<bool>>(document.value("internal_ports_closed", nlohmann::json()));
  auto equipment =
      read_part<model::Equipment>(document.value("equipment", nlohmann::json::object()));
  if (!equipment) return std::unexpected(equipment.error());
  if (!closed) return std::unexpected(closed.error());
  if (!repaired) return std::unexpected(repaired.error());
  if (!ports) return std::unexpected(ports.error());
  if (document.contains("backups")) {
    auto backups = read_part<model::BackupState>(document["backups"]);
    if (!backups) return std::unexpected(backups.error());
    state->backups = std::move(*backups);
  }
  take_reported(document, "patroni", state->patroni);
  take_reported(document, "etcd", state->etcd);
  state->repaired = std::move(*repaired);
  state->ports = std::move(*ports);
  state->internal_ports_closed = *closed;
  state->equipment = std::move(*equipment);
  return state;
}

nlohmann::json facts_to_json(const model::Facts& facts) { return facts; }

model::Result<model::Facts> facts_from_json(const nlohmann::json& document) {
  auto facts = read_part<model::Facts>(document);
  if (!facts) return facts;
  if (const auto checked = check_family(*facts); !checked) return std::unexpected(checked.error());
  return facts;
}

}  // namespace pgmahout::observe
