#include "decide/status/evidence.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"
#include "model/layout.hpp"

namespace pgmahout::decide {

namespace {

model::NodeState with_report(model::NodeState state,
                             const model::Result<model::NodeReport>& report) {
  if (!report)
    state.silence = report.error();
  else if (!report->server)
    state.silence = report->server.error();
  else
    state.server = report->server->state;
  if (state.server) state.server->knows_of_alone = report->trouble(model::kAloneTrouble) != nullptr;
  if (state.server) state.server->is_survivor = report->trouble(model::kSurvivorTrouble) != nullptr;
  return state;
}

const model::Node* find_leader(const model::Cluster& cluster, const model::Reports& reports) {
  std::string host;
  for (const model::Node& node : cluster.nodes) {
    const auto& report = reports.at(node.id);
    if (!report || !report->watchdog) continue;
    if (report->watchdog->leader) return &node;
    if (host.empty()) host = report->watchdog->leader_host;
  }
  const auto found = std::ranges::find(cluster.nodes, host, &model::Node::address);
  return found == cluster.nodes.end() ? nullptr : &*found;
}

template <typename Items>
auto named(const Items& items, const std::string& name) -> decltype(&*items.begin()) {
  const auto found =
      std::ranges::find_if(items, [&](const auto& item) { return item.name == name; });
  return found == items.end() ? nullptr : &*found;
}

}  // namespace

const model::NodeReport* Evidence::report(const model::Node& node) const {
  const auto& report = reports.at(node.id);
  return report ? &*report : nullptr;
}

const model::ServerReport* Evidence::server(const model::Node& node) const {
  const auto* of_node = report(node);
  return of_node != nullptr && of_node->server ? &*of_node->server : nullptr;
}

const model::StandbyRow* Evidence::row(const model::Node& standby) const {
  const auto* on = primary == nullptr ? nullptr : server(*primary);
  return on == nullptr ? nullptr : named(on->standbys, standby.name);
}

const model::SlotUse* Evidence::slot(const model::Node& standby) const {
  const auto* on = primary == nullptr ? nullptr : server(*primary);
  return on == nullptr ? nullptr : named(on->slots, standby.slot_name);
}

bool Evidence::streams(const model::Node& node) const {
  const auto* in_primary = row(node);
  const auto* own = server(node);
  if (in_primary == nullptr || in_primary->state != "streaming") return false;
  return own == nullptr || (own->state.in_recovery && own->state.receiving);
}

bool Evidence::is_in_place(const model::Node& node) const {
  if (!cluster.receives_wal(node)) return !is_silent(node);
  const auto& state = seen.at(node.id);
  if (node.witness && !state.server) return false;
  return streams(node) || state.is_held_back() ||
         (primary != nullptr && state.is_on_its_way_to(seen.at(primary->id)));
}

bool Evidence::is_idle_standby(const model::Node& node) const {
  const auto* own = server(node);
  return own != nullptr && own->state.in_recovery && !is_in_place(node);
}

bool Evidence::any_node_answers() const {
  return std::ranges::any_of(reports.nodes, [](const auto& each) { return each.has_value(); });
}

const model::Node* Evidence::silent_primary() const {
  if (primary != nullptr) return nullptr;
  const model::Node* sender = nullptr;
  for (const model::Node& node : cluster.nodes) {
    if (is_silent(node)) continue;
    if (accepts_writes(node) || report(node)->trouble(model::kDoorTrouble) != nullptr)
      return nullptr;
    const auto& own = seen.at(node.id).server;
    const bool probes =
        !is_unguarded(node) && report(node)->trouble(model::kUntestedTrouble) == nullptr;
    if (own && own->receiving && probes) sender = cluster.find(own->sender);
  }
  return sender != nullptr && is_silent(*sender) ? sender : nullptr;
}

const model::Node* Evidence::full_primary() const {
  if (primary != nullptr) return nullptr;
  for (const model::Node& node : cluster.nodes)
    if (const auto* own = report(node); own != nullptr && own->ran_as_primary && !own->fence &&
                                        own->trouble(model::kConnectionsTrouble) != nullptr)
      return &node;
  return nullptr;
}

bool Evidence::accepts_writes(const model::Node& node) const {
  return seen.at(node.id).accepts_writes();
}

bool Evidence::is_fenced(const model::Node& node) const {
  return !is_silent(node) && report(node)->fence.has_value();
}

bool Evidence::is_paused(const model::Node& node) const {
  return !is_silent(node) && report(node)->pause.has_value();
}

bool Evidence::holds_vip(const model::Node& node) const {
  return !is_silent(node) && report(node)->holds_vip;
}

bool Evidence::runs_unit(const model::Node& node, const std::string& unit) const {
  const auto* found = is_silent(node) ? nullptr : named(report(node)->units, unit);
  return found != nullptr && found->active == "active";
}

bool Evidence::is_unguarded(const model::Node& node) const {
  const auto layout = model::layout_of(cluster, node);
  return !is_silent(node) &&
         !(runs_unit(node, layout.guard_service) && runs_unit(node, layout.heal_service));
}

bool confirms_commits(const model::StandbyRow& row) {
  return row.state == "streaming" && (row.sync_state == "sync" || row.sync_state == "quorum");
}

Evidence gather(const model::Cluster& cluster, const model::Reports& reports) {
  Evidence evidence{.cluster = cluster,
                    .reports = reports,
                    .seen = {},
                    .primary = nullptr,
                    .leader = find_leader(cluster, reports)};
  for (const model::Node& node : cluster.nodes)
    evidence.seen.nodes.push_back(
        with_report(model::unobserved(cluster, node), reports.at(node.id)));
  if (const auto* primary = present_primary(evidence.seen, cluster.replication))
    evidence.primary = cluster.find(primary->name);
  return evidence;
}

std::string listed(const std::vector<std::string>& names) {
  std::string text;
  for (std::size_t index = 0; index < names.size(); ++index) {
    if (index > 0) text += index + 1 == names.size() ? " and " : ", ";
    text += names[index];
  }
  return text;
}

std::string listed(const std::vector<std::string>& names, const std::string& singular,
                   const std::string& plural) {
  return listed(names) + " " + (names.size() == 1 ? singular : plural);
}

const model::Node* node_with_pending_restore(const model::Cluster& cluster,
                                             const model::Reports& reports) {
  for (const model::Node& node : cluster.nodes) {
    const auto& report = reports.at(node.id);
    // A server that streams is part of the cluster again, and its record is stale.
    if (report && report->going_back && !(report->server && report->server->state.receiving))
      return &node;
  }
  return nullptr;
}

}  // namespace pgmahout::decide
