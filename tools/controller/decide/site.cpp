#include "controller/decide/site.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "decide/present_primary.hpp"
#include "decide/refuse.hpp"
#include "model/description.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::ProbedNode;
using NodeNames = std::vector<std::string>;

template <typename Test>
NodeNames probed_where(const std::vector<ProbedNode>& nodes, const Test& test) {
  NodeNames names;
  for (const ProbedNode& node : nodes)
    if (test(node)) names.push_back(node.name);
  return names;
}

bool holds_data(const ProbedNode& node) { return node.data == model::DataState::cluster; }

bool is_probed_writer(const ProbedNode& node) { return node.server && !node.server->in_recovery; }

// The gate asks the other nodes before it trusts the record. A run cannot, so it also requires that
// the server did not last run in recovery.
bool starts_as_standby(const ProbedNode& node) {
  const bool led = node.record && node.control && !node.control->was_standby &&
                   was_primary(*node.record, *node.control, node.is_fresh_copy);
  return holds_data(node) && node.standby_signal && !led;
}

bool starts_as_primary(const ProbedNode& node) {
  return holds_data(node) && !node.server && !starts_as_standby(node);
}

model::Timeline probed_timeline(const ProbedNode& node) {
  return node.control ? node.control->timeline() : model::Timeline{};
}

// This check comes first: otherwise a foreign server would be mistaken for the cluster's primary.
model::Result<void> check_obstacles(const model::SiteRun& run) {
  std::vector<std::string> found;
  for (const ProbedNode& node : run.nodes)
    for (const auto& obstacle : node.obstacles) found.push_back(node.name + ": " + obstacle);
  if (found.empty()) return {};
  return refuse(fmt::format("{}", fmt::join(found, " ")), "");
}

// The usual advice for a cluster without a primary would make a second writer.
model::Result<void> check_not_moved(const model::SiteRun& run) {
  for (const ProbedNode& node : run.nodes)
    if (node.fence == model::kMoving || node.fence.starts_with(model::kMovedAt))
      return refuse(node.name + " is fenced: " + node.fence,
                    "pgmahout move --undo starts the nodes, unless the replica was promoted");
  return {};
}

model::Result<void> check_patroni(const model::Cluster& cluster, const ProbedNode& node) {
  if (node.adopting)
    return refuse("the stack patroni cannot adopt the server on " + node.name,
                  "adopt it with the stack pgpool, then run playbooks/convert.yml");
  if (!node.deployed || !node.deployed->patroni) return {};
  const model::Patroni& ports = *node.deployed->patroni;
  if (node.deployed->name == cluster.name && ports == cluster.patroni) return {};
  return refuse(
      "Patroni and etcd find each other by the name of the cluster and by their ports",
      fmt::format("set them back to the name {}, pgmahout_patroni_port {}, "
                  "pgmahout_etcd_port {} and pgmahout_etcd_peer_port {}",
                  node.deployed->name, ports.port, ports.etcd_port, ports.etcd_peer_port));
}

model::Result<void> check_pgpool(const model::Cluster& /*cluster*/, const ProbedNode& /*node*/) {
  return {};
}

model::Result<void> check_stack(const model::SiteRun& run) {
  constexpr model::PerStack kCheckNode{check_pgpool, check_patroni};
  for (const ProbedNode& node : run.nodes) {
    const bool differs =
        holds_data(node) && node.deployed && node.deployed->stack != run.cluster.stack;
    if (!run.converting && (differs || node.converting))
      return refuse(
          "the cluster does not run the stack that pgmahout_stack names, or not on all nodes yet",
          "playbooks/convert.yml changes it while clients write");
    if (!holds_data(node)) continue;
    if (auto fits = kCheckNode.of(run.cluster.stack)(run.cluster, node); !fits) return fits;
  }
  return {};
}

model::Result<void> check_data(const model::SiteRun& run) {
  const auto foreign = probed_where(
      run.nodes, [](const ProbedNode& node) { return node.data == model::DataState::foreign; });
  if (!foreign.empty())
    return refuse(fmt::format("the data directory is not empty and holds no PostgreSQL data on {}",
                              fmt::join(foreign, ", ")),
                  "move its content away, or set another pgmahout_postgresql_data_directory");
  std::set<std::string> identifiers;
  for (const ProbedNode& node : run.nodes) {
    if (!node.server_error.empty())
      return refuse(fmt::format("a server runs on {}, but the status query failed: {}", node.name,
                                node.server_error),
                    "wait if it is starting; otherwise see its log");
    if (holds_data(node) && node.control)
      identifiers.insert(to_string(node.control->system_identifier));
  }
  if (identifiers.size() <= 1) return {};
  return refuse(fmt::format("the nodes hold data of different clusters (system identifiers {})",
                            fmt::join(identifiers, ", ")),
                "find out which one is wanted, and move the other data directories away");
}

// Otherwise a new, empty cluster would be created where the user expects the old data.
model::Result<void> check_adoption(const model::Cluster& cluster, const SitePlan& plan) {
  if (!cluster.adopt.empty() && plan.holders.empty())
    return refuse(fmt::format("the cluster is to be made from the PostgreSQL on {}, but {} holds "
                              "no data there",
                              cluster.adopt, cluster.postgresql.data_directory),
                  "let pgmahout init --adopt describe the server, or remove pgmahout_adopt for a "
                  "new cluster");
  if (plan.adopting.empty() || std::ranges::contains(plan.adopting, cluster.adopt)) return {};
  return refuse(fmt::format("the standby on {} was made by hand, and can only be adopted together "
                            "with its primary",
                            fmt::join(plan.adopting, ", ")),
                "remove it (pg_dropcluster --stop) to have it cloned again");
}

// The nodes and ids that the running cluster was configured for.
std::map<std::string, int> deployed_ids(const model::SiteRun& run) {
  std::map<std::string, int> ids;
  for (const ProbedNode& node : run.nodes)
    if (holds_data(node) && node.deployed)
      for (const auto& [name, id] : node.deployed->ids) ids[name] = id;
  return ids;
}

bool gets_another_id(const model::SiteRun& run, const std::string& name, int id) {
  return std::ranges::any_of(run.nodes, [&](const ProbedNode& holder) {
    if (!holds_data(holder) || !holder.deployed) return false;
    const auto before = holder.deployed->ids.find(name);
    return before != holder.deployed->ids.end() && before->second != id;
  });
}

// Pgpool-II identifies servers by id, so new ids in its files would confuse a running one. When a
// node leaves, every Pgpool-II is stopped before it reads them.
model::Result<void> check_members(const model::SiteRun& run, const SitePlan& plan) {
  if (std::ranges::any_of(plan.missing, [&](const auto& name) { return name != run.leaving; }))
    return refuse(fmt::format("the running cluster has {}, and the inventory has not",
                              fmt::join(plan.missing, ", ")),
                  "remove a node with playbooks/retire_node.yml and playbooks/remove_node.yml; "
                  "otherwise put it back into the group postgres");
  NodeNames renumbered;
  for (const auto& [name, id] : run.ids)
    if (gets_another_id(run, name, id)) renumbered.push_back(name);
  if (renumbered.empty() || !plan.missing.empty()) return {};
  NodeNames settings;
  for (const auto& [name, id] : deployed_ids(run))
    settings.push_back(fmt::format("{} pgmahout_node_id: {}", name, id));
  return refuse(
      fmt::format("{} would get another number", fmt::join(renumbered, ", ")),
      fmt::format("list new hosts after the others, or give each the number that it has: {}",
                  fmt::join(settings, ", ")));
}

model::Result<void> check_tags(const model::SiteRun& run, const SitePlan& plan) {
  if (const auto* witness = run.cluster.witness();
      witness != nullptr && std::ranges::contains(plan.holders, witness->name))
    return refuse(witness->name + " holds the data of a server, and cannot become a witness",
                  "take it out with playbooks/retire_node.yml and playbooks/remove_node.yml, and "
                  "add a fresh machine as the witness");
  if (const auto* primary = run.cluster.find(plan.primary);
      primary != nullptr && !primary->may_lead())
    return refuse(plan.primary + " is the primary, and its tags say that it never is",
                  "pgmahout switchover first");
  return {};
}

bool is_bystander(const ProbedNode& primary, const std::string& name) {
  return primary.deployed && std::ranges::contains(primary.deployed->bystanders, name);
}

// Patroni takes a standby out of its quorum safely by itself.
bool narrows(const model::SiteRun& run) {
  const auto primary = std::ranges::find_if(run.nodes, is_probed_writer);
  if (primary == run.nodes.end() || !primary->deployed || model::traits_of(run.cluster).runs_server)
    return false;
  return std::ranges::any_of(run.cluster.nodes, [&](const model::Node& node) {
    return !run.cluster.confirms(node) && primary->deployed->ids.contains(node.name) &&
           !is_bystander(*primary, node.name);
  });
}

model::Result<std::string> running_primary(const model::SiteRun& run, const NodeNames& writers) {
  if (writers.size() > 1)
    return refuse(fmt::format("{} are primaries at the same time", fmt::join(writers, " and ")),
                  "stop the wrong one (systemctl stop), keep its data until the loss is known, "
                  "then run again");
  const auto& writer = *std::ranges::find(run.nodes, writers.front(), &ProbedNode::name);
  std::vector<ServerSketch> servers;
  for (const ProbedNode& node : run.nodes)
    if (node.server)
      servers.push_back(
          {node.name, node.server->in_recovery, node.server->timeline,
           std::ranges::contains(writer.server->streaming, node.name) ? writer.name : ""});
  if (present_primary(observation_of(servers), run.cluster.replication) != nullptr)
    return writer.name;
  return refuse(writer.name + " accepts writes, but other nodes have WAL that it lacks",
                "see pgmahout diagnose --all, and run again when the cluster has one history");
}

model::Result<std::string> stopped_primary(const model::SiteRun& run) {
  const auto candidates = probed_where(run.nodes, starts_as_primary);
  if (candidates.empty())
    return refuse("no primary runs, and every node that holds data is a standby",
                  "see the runbook NoPrimary, and run again when there is a primary");
  if (candidates.size() > 1)
    return refuse(fmt::format("no primary runs, and {} would each come up as one",
                              fmt::join(candidates, " and ")),
                  "start the one that was primary last by hand, then run again");
  const auto& last = *std::ranges::find(run.nodes, candidates.front(), &ProbedNode::name);
  if (!last.fence.empty())
    return refuse(fmt::format("no primary runs, and {}, which was the last one, is fenced: {}",
                              last.name, last.fence),
                  "bring the other nodes back first, or see the runbook NoPrimary");
  const auto is_ahead = [&](const ProbedNode& node) {
    return holds_data(node) && probed_timeline(node) > probed_timeline(last);
  };
  if (std::ranges::none_of(run.nodes, is_ahead)) return last.name;
  return refuse(fmt::format("no primary runs, and {}, which would come up as one, is on an older "
                            "timeline than another node",
                            last.name),
                "that node was promoted since: see the runbook NoPrimary");
}

model::Result<std::string> primary_of_run(const model::SiteRun& run, const SitePlan& plan) {
  if (!plan.writers.empty()) return running_primary(run, plan.writers);
  if (!plan.holders.empty()) return stopped_primary(run);
  return run.initial_primary;
}

// PgBouncer's share of the sessions follows the number of databases and users. Where the
// controller keeps its files, and how large a disk is, changes none of the other stages' work.
nlohmann::json without_contents(model::Cluster cluster) {
  auto& postgresql = cluster.postgresql;
  postgresql.users.clear();
  postgresql.databases.clear();
  postgresql.extensions.clear();
  postgresql.settings.clear();
  postgresql.hba_rules.clear();
  postgresql.max_connections = 0;
  postgresql.superuser_from_network = false;
  cluster.pgpool.settings.clear();
  cluster.pgpool.hba_rules.clear();
  cluster.pooler.pool_size = 0;
  cluster.pooler.admits_all = true;
  cluster.pooler.version = {};
  cluster.backup.may_stay_on_nodes = cluster.monitoring.may_reach_nobody = false;
  cluster.known_hosts_file.clear();
  for (auto& node : cluster.nodes) {
    node.ssh_user.clear();
    node.ssh_private_key_file.clear();
    node.disk_mb = 0;
  }
  return model::to_json(cluster);
}

}  // namespace

model::Result<void> is_small_change(const model::Cluster& wanted,
                                    const std::map<std::string, model::Cluster>& deployed) {
  const char* next = "run site.yml, or pgmahout bootstrap";
  for (const auto& node : wanted.nodes) {
    const auto theirs = deployed.find(node.name);
    if (theirs == deployed.end())
      return refuse(node.name + " is not a node of the cluster yet", next);
    const auto patch =
        nlohmann::json::diff(without_contents(theirs->second), without_contents(wanted));
    if (!patch.empty())
      return refuse(fmt::format("this is more than a small change: {} differs on {}",
                                patch.front().value("path", "").substr(1), node.name),
                    next);
  }
  return {};
}

model::Result<SitePlan> plan_site(const model::SiteRun& run) {
  for (const auto check : {check_obstacles, check_not_moved, check_stack, check_data})
    if (const auto fits = check(run); !fits) return std::unexpected(fits.error());
  SitePlan plan{
      .primary = {},
      .writers = probed_where(run.nodes, is_probed_writer),
      .holders = probed_where(run.nodes, holds_data),
      .standbys = probed_where(run.nodes, starts_as_standby),
      .adopting = probed_where(run.nodes, [](const ProbedNode& node) { return node.adopting; }),
      .missing = {},
      .narrows = narrows(run)};
  for (const auto& [name, id] : deployed_ids(run))
    if (!std::ranges::contains(run.nodes, name, &ProbedNode::name)) plan.missing.push_back(name);
  plan.follows = plan.writers.empty() && std::ranges::any_of(run.nodes, [](const ProbedNode& node) {
                   return node.fence == model::kOtherSiteLeads;
                 });
  if (plan.follows && !run.cluster.other_site.exists())
    return refuse("this site follows another, and the inventory names none",
                  "put the setting back; to let this site lead, run pgmahout site promote first");
  const auto primary = plan.follows ? std::string() : primary_of_run(run, plan);
  if (!primary) return std::unexpected(primary.error());
  plan.primary = *primary;
  if (const auto fits = check_adoption(run.cluster, plan); !fits)
    return std::unexpected(fits.error());
  for (const auto check : {check_members, check_tags})
    if (const auto fits = check(run, plan); !fits) return std::unexpected(fits.error());
  return plan;
}

model::Result<void> may_join(const std::string& name, const std::vector<ProbedNode>& nodes) {
  const auto joining = std::ranges::find(nodes, name, &ProbedNode::name);
  if (joining == nodes.end())
    return refuse(
        "the group postgres has no host " + (name.empty() ? "without a name" : name),
        fmt::format("name one with -e node=NAME; there are {}",
                    fmt::join(probed_where(nodes, [](const auto&) { return true; }), ", ")));
  const auto primary = std::ranges::find_if(nodes, is_probed_writer);
  if (primary == nodes.end() || primary == joining)
    return refuse("another node must be primary before " + name + " joins", "see pgmahout status");
  const auto absent = probed_where(nodes, [&](const ProbedNode& node) {
    return node.name != name && node.name != primary->name && !is_bystander(*primary, node.name) &&
           !std::ranges::contains(primary->server->streaming, node.name);
  });
  if (!absent.empty())
    return refuse(fmt::format("all other nodes must stream from {} before {} joins, and these do "
                              "not stream: {}",
                              primary->name, name, fmt::join(absent, ", ")),
                  "see pgmahout status");
  const bool is_new = joining->data == model::DataState::none || starts_as_standby(*joining);
  if (is_new && joining->fence.empty()) return {};
  return refuse(
      name + " holds data of a cluster, and " +
          (joining->fence.empty() ? "is no standby" : "is fenced: " + joining->fence),
      "this playbook is for new machines; bring a former node back with pgmahout rejoin " + name);
}

model::Result<void> may_leave(const Leaving& leaving) {
  if (!leaving.findings)
    return refuse(
        "pgmahout status on " + leaving.primary + " gave no answer: " + leaving.status_error, "");
  const bool silent = std::ranges::contains(*leaving.findings, "node.silent");
  if (std::ranges::contains(*leaving.findings, "node.held") || (silent && leaving.declared_gone))
    return {};
  if (silent)
    return refuse(leaving.node + " does not answer",
                  "if it never comes back, add -e node_is_gone=true");
  return refuse(leaving.node + " answers and was not stopped",
                "put it back into the inventory and run playbooks/retire_node.yml first");
}

RestartTurns restart_turns(const std::vector<model::PendingRestart>& pending,
                           const std::string& primary, bool primary_may_restart) {
  const auto is_lowered = [](const model::PendingParameter& parameter) {
    return model::is_standby_limit(parameter.name) && parameter.file < parameter.live;
  };
  RestartTurns turns;
  bool primary_restarts = false;
  for (const auto& [node, parameters] : pending) {
    if (parameters.empty()) continue;
    if (node != primary) {
      turns.order.push_back(node);
      continue;
    }
    primary_restarts = primary_may_restart;
    turns.lowers_a_limit = std::ranges::any_of(parameters, is_lowered);
  }
  if (primary_restarts)
    turns.order.insert(turns.lowers_a_limit ? turns.order.begin() : turns.order.end(), primary);
  else if (turns.lowers_a_limit)
    turns.order.clear();
  return turns;
}

}  // namespace pgmahout::decide
