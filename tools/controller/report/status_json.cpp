#include <nlohmann/json.hpp>

#include "controller/report/or_null.hpp"
#include "controller/report/status_output.hpp"

namespace pgmahout::report {

namespace {

using nlohmann::ordered_json;

ordered_json links_of(const model::NodeStatus& node) {
  ordered_json links = ordered_json::array();
  for (const auto& link : node.links)
    links.push_back({{"to", link.to},
                     {"by", link.by},
                     {"open", link.is_open()},
                     {"since", link.since},
                     {"obstacle", or_null(link.obstacle)}});
  return links;
}

ordered_json status_of_node(const model::NodeStatus& node) {
  const bool has_position = node.timeline.number != 0;
  return {{"name", node.name},
          {"address", node.address},
          {"role", to_string(node.role)},
          {"expected_role", to_string(node.expected)},
          {"tags", node.tags},
          {"state", node.state},
          {"timeline", has_position ? ordered_json(node.timeline.number) : ordered_json()},
          {"lsn", has_position ? ordered_json(to_string(node.lsn)) : ordered_json()},
          {"lag_bytes", or_null(node.lag_bytes)},
          {"lag_ms", or_null(node.lag_ms)},
          {"sent_lag_bytes", or_null(node.sent_lag_bytes)},
          {"write_lag_bytes", or_null(node.write_lag_bytes)},
          {"flush_lag_bytes", or_null(node.flush_lag_bytes)},
          {"sync_state", or_null(node.sync)},
          {"slot", or_null(node.slot)},
          {"pgpool", or_null(node.pgpool)},
          {"watchdog", or_null(node.watchdog)},
          {"holds_vip", node.holds_vip},
          {"guarded", node.guarded},
          {"paused", node.paused},
          {"fence", or_null(node.fence)},
          {"ways", links_of(node)},
          {"certificate_days", or_null(node.certificate_days)}};
}

ordered_json logical_slots_of(const model::ClusterStatus& status) {
  ordered_json slots = ordered_json::array();
  for (const auto& [slot, obstacle] : status.slots)
    if (slot.logical)
      slots.push_back({{"name", slot.name},
                       {"active", slot.active},
                       {"retained_bytes", or_null(slot.retained_bytes)},
                       {"survives", obstacle.empty()},
                       {"obstacle", or_null(obstacle)}});
  return slots;
}

ordered_json change_of(const std::optional<model::ChangeNote>& change) {
  if (!change) return {};
  return {{"at", change->at},
          {"from", change->from},
          {"to", change->to},
          {"loss", change->loss},
          {"restored_to", or_null(change->restored_to)}};
}

ordered_json site_of(const model::SiteStatus& site) {
  const char* role = site.follows ? "follows" : "leads";
  return {{"role", site.is_down ? "held down" : role},
          {"other_primary", or_null(site.writer)},
          {"streaming", site.is_streaming},
          {"behind_bytes", or_null(site.behind_bytes)},
          {"behind_ms", or_null(site.behind_ms)}};
}

}  // namespace

std::string status_json(const model::ClusterStatus& status, int exit_code) {
  ordered_json nodes = ordered_json::array();
  for (const auto& node : status.nodes) nodes.push_back(status_of_node(node));
  ordered_json findings = ordered_json::array();
  for (const auto& finding : status.findings)
    findings.push_back({{"id", finding.id},
                        {"severity", to_string(finding.severity)},
                        {"node", or_null(finding.node)},
                        {"what", finding.what},
                        {"next", finding.next}});
  ordered_json document{{"version", 1},
                        {"cluster", status.cluster},
                        {"exit_code", exit_code},
                        {"verdict", verdict(status)},
                        {"primary", or_null(status.primary)},
                        {"leader", or_null(status.leader)},
                        {"quorum", status.quorum},
                        {"vip", {{"address", status.vip}, {"holder", or_null(status.vip_holder)}}},
                        {"last_change", change_of(status.last_change)},
                        {"last_backup", or_null(status.last_backup)},
                        {"last_trial", or_null(status.last_test_restore)},
                        {"readiness",
                         {{"failover", status.readiness.no_failover.empty()},
                          {"no_failover", or_null(status.readiness.no_failover)},
                          {"failover_seconds", or_null(status.readiness.failover_seconds)},
                          {"rejoin", !status.primary.empty() && status.readiness.no_rejoin.empty()},
                          {"no_rejoin", or_null(status.readiness.no_rejoin)}}},
                        {"nodes", nodes},
                        {"logical_slots", logical_slots_of(status)},
                        {"findings", findings}};
  if (status.site) document["site"] = site_of(*status.site);
  // Findings quote the servers, whose encoding may not be UTF-8.
  return document.dump(2, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace pgmahout::report
