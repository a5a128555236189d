#include "decide/status/findings.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "decide/backup/due.hpp"
#include "decide/backup/holes.hpp"
#include "decide/status/advice.hpp"
#include "decide/status/finding_list.hpp"
#include "decide/status/site_status.hpp"
#include "decide/status/slot_findings.hpp"
#include "model/commit_guard_names.hpp"
#include "model/entrance.hpp"
#include "model/layout.hpp"
#include "model/logical_slots.hpp"
#include "model/moment.hpp"
#include "model/stack.hpp"
#include "model/upgrade.hpp"

namespace pgmahout::decide {

namespace {

using model::BackupNote;
using model::Hinders;
using model::Severity;

// Servers.

// Adds why the node's own services could not end that state, and what they advise.
void explain(model::Finding& finding, const model::NodeReport& report, std::string_view topic,
             const std::string& lead) {
  const auto* trouble = report.trouble(topic);
  if (trouble == nullptr) return;
  finding.what += "; " + lead + trouble->what;
  if (!trouble->next.empty()) finding.next = trouble->next;
}

// A pause is no longer the reason once it is over. Of several refusals the leader's is the latest.
void explain_missing_primary(const Evidence& evidence, model::Finding& finding) {
  if (!evidence.nodes_where(&Evidence::is_paused).empty()) {
    finding.what += "; automatic failover is paused";
    finding.next =
        "pgmahout failover promotes a standby now; pgmahout resume leaves it to the cluster";
    return;
  }
  const model::Node* refusing = nullptr;
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node);
        report != nullptr && report->trouble(model::kFailoverTrouble) &&
        (refusing == nullptr || &node == evidence.leader))
      refusing = &node;
  if (refusing != nullptr)
    explain(finding, *evidence.report(*refusing), model::kFailoverTrouble,
            refusing->name + " says: ");
}

void add_silent_nodes(const Evidence& evidence, Findings& findings) {
  for (const model::Node& node : evidence.cluster.nodes) {
    if (!evidence.is_silent(node)) continue;
    const auto& error = evidence.reports.at(node.id).error();
    auto& finding =
        findings.add("node.silent", node.name, "it does not report its state: " + error.what);
    if (&node == evidence.silent_primary())
      finding.what += "; it is still the primary, and the other nodes' ports commit there";
    if (!error.hint.empty()) finding.next = error.hint;
    if (!evidence.any_node_answers()) finding.severity = Severity::unknown;
  }
}

std::vector<std::string> client_ports(const model::Cluster& cluster) {
  std::vector<std::string> ports;
  if (cluster.proxy.wanted) ports.push_back(std::to_string(cluster.proxy.write_port));
  if (cluster.pooler.wanted) ports.push_back(std::to_string(cluster.pooler.port));
  if (model::traits_of(cluster).has_pools) ports.push_back(std::to_string(cluster.pgpool.port));
  return ports;
}

// Every port leads to the primary in the end.
std::string all_write_ports(const model::Cluster& cluster) {
  auto ports = client_ports(cluster);
  ports.insert(ports.begin(), std::to_string(cluster.postgresql.port));
  return listed(ports);
}

void add_primaries(const Evidence& evidence, Findings& findings) {
  const auto writers = evidence.nodes_where(&Evidence::accepts_writes);
  if (writers.size() > 1)
    findings.add(
        "primary.two", "",
        listed(writers) + " accept writes" +
            (evidence.primary == nullptr ? ""
                                         : "; the current primary is " + evidence.primary->name));
  else if (evidence.primary == nullptr && evidence.silent_primary() == nullptr &&
           evidence.full_primary() == nullptr) {
    auto& finding = findings.add(
        "primary.none", "",
        writers.empty() ? "no node that answers is primary: clients cannot write at the ports " +
                              all_write_ports(evidence.cluster)
                        : writers.front() + " accepts writes, but is a stale primary");
    explain_missing_primary(evidence, finding);
  }
}

void add_stopped(const model::Node& node, const model::NodeReport& report, Findings& findings) {
  if (const auto& fence = report.fence) {
    if (report.going_back) return;  // backup.going_back reports this, with the right next step
    const std::string since = " since " + fence->since + ": " + fence->reason;
    if (fence->held) {
      findings.add("node.held", node.name, "it is held down" + since);
      return;
    }
    auto& finding =
        findings.add(fence->needs_copy ? FindingId("node.went_back") : FindingId("node.fenced"),
                     node.name, "it is fenced" + since);
    explain(finding, report, model::kRejoinTrouble, "it cannot rejoin: ");
    if (!fence->keeps_down()) explain(finding, report, model::kStartTrouble, "");
  } else if (!report.server && report.rejects) {
    findings
        .add("server.rejects", node.name,
             "its PostgreSQL answers with an error: " + report.server.error().what)
        .hinders = Hinders::failover;
  } else if (!report.server && report.postmaster) {
    findings.add("server.silent", node.name,
                 "its PostgreSQL runs but does not answer: " + report.server.error().what);
  } else if (!report.server) {
    explain(findings.add("server.stopped", node.name, "its PostgreSQL does not run"), report,
            model::kStartTrouble, "");
  }
}

void add_witness(const Evidence& evidence, const model::Node& node, const model::NodeReport& report,
                 Findings& findings) {
  if (report.fence && report.fence->held) return add_stopped(node, report, findings);
  if (!evidence.cluster.keeps_wal(node)) return;
  if (!report.server) {
    auto& finding = findings.add("witness.not_vouching", node.name, report.server.error().what);
    explain(finding, report, model::kWitnessTrouble, "");
    finding.hinders = Hinders::failover;
  } else if (const auto* trouble = report.trouble(model::kWitnessTrouble)) {
    auto& finding = findings.add("witness.stuck", node.name, trouble->what);
    if (!trouble->next.empty()) finding.next = trouble->next;
    finding.hinders = Hinders::failover;
  }
}

void add_troubles(const model::Node& node, const model::NodeReport& report, Findings& findings) {
  if (const auto* disk = report.trouble(model::kDiskTrouble))
    findings.add("disk.hangs", node.name, disk->what + ", since " + disk->since).hinders =
        Hinders::failover;
  if (const auto* full = report.trouble(model::kFullTrouble))
    findings.add("disk.full", node.name, full->what + ", since " + full->since).hinders =
        Hinders::failover;
  if (const auto* logins = report.trouble(model::kLoginsTrouble))
    findings
        .add("logins.broken", node.name, "it cannot put back the cluster's logins: " + logins->what)
        .hinders = Hinders::failover;
  if (const auto* put_back = report.trouble(model::kPutBackTrouble))
    findings.add("logins.put_back", node.name,
                 "at " + put_back->since + " it put back " + put_back->what);
  if (const auto* files = report.trouble(model::kFilesTrouble)) {
    auto& finding = findings.add("data.stray_files", node.name,
                                 "postgres cannot read and write " + files->what);
    finding.hinders = Hinders::rejoin;
    finding.next += ": chown postgres: FILE && chmod u+rwX FILE";
  }
  if (const auto* socket = report.trouble(model::kSocketTrouble))
    findings.add("server.socket", node.name, "its server runs without its socket " + socket->what);
  if (const auto* rejected = report.trouble(model::kRejectedTrouble))
    findings.add("server.rejected_files", node.name,
                 "at " + rejected->since + " " + rejected->what);
  if (const auto* held = report.trouble(model::kConnectionsTrouble))
    findings.add("connections.used_up", node.name, held->what).next +=
        ". To end them now, on " + node.name + ": " + held->next;
  if (!report.server || report.server->config_errors.empty()) {
    if (const auto* start = report.trouble(model::kNextStartTrouble))
      findings.add("server.next_start", node.name,
                   "its server would not start again: " + start->what);
    return;
  }
  // These two make a reload apply nothing at all.
  const auto stops_reload = [](const std::string& error) {
    return error.ends_with("syntax error") ||
           error.ends_with("unrecognized configuration parameter");
  };
  const auto& errors = report.server->config_errors;
  findings.add("server.config_errors", node.name, "its configuration has errors: " + listed(errors))
      .hinders = std::ranges::any_of(errors, stops_reload) ? Hinders::failover : Hinders::rejoin;
}

void add_damage(const Evidence& evidence, const model::Node& node, const model::NodeReport& report,
                Findings& findings) {
  if (const auto* pages = report.trouble(model::kPagesTrouble)) {
    auto& finding = findings.add("data.damaged", node.name, pages->what);
    if (&node == evidence.primary)
      finding.next =
          "pgmahout-heal switches over after a minute, if that loses nothing; by hand: pgmahout "
          "switchover. " +
          node.name + " is then copied afresh. Check its disk";
  }
  if (const auto* stuck = report.trouble(model::kStuckTrouble)) {
    auto& finding = findings.add("node.stuck", node.name, stuck->what);
    if (!stuck->next.empty()) finding.next = stuck->next;
  }
  if (const auto* kept = report.trouble(model::kKeptTrouble))
    findings.add("data.kept", node.name,
                 "it was copied afresh, and keeps its old data in " + kept->what);
  if (const auto* room = report.trouble(model::kRoomTrouble))
    findings.add("disk.no_room_for_copy", node.name, "a new copy would not fit: " + room->what);
  if (const auto* pages = report.trouble(model::kSmallPagesTrouble))
    findings.add("server.small_pages", node.name,
                 "its shared_buffers of " + pages->what + " are not in huge pages");
  for (const auto& work : report.troubles)
    if (work.topic == model::kWorkTrouble) findings.add("node.working", node.name, work.what);
  if (const auto* locked = report.trouble(model::kLockedTrouble))
    findings.add("server.locked", node.name, locked->what + ", since " + locked->since);
}

void add_system(const model::Node& node, const model::NodeReport& report, Findings& findings) {
  if (const auto* sorting = report.trouble(model::kSortingTrouble))
    findings.add("sorting.differs", node.name, "it may sort text differently: " + sorting->what);
  if (const auto* indexes = report.trouble(model::kIndexesTrouble))
    findings.add("sorting.changed", node.name, "its indexes may be out of order: " + indexes->what);
  if (const auto* unknown = report.trouble(model::kUncomparedTrouble))
    findings.add("sorting.unknown", node.name,
                 "it cannot compare its collations: " + unknown->what);
  if (const auto* lacks = report.trouble(model::kLacksTrouble))
    findings.add("server.lacks", node.name, "it lacks " + lacks->what);
  if (const auto* invalid = report.trouble(model::kInvalidIndexTrouble))
    findings.add("index.invalid", node.name, "these indexes are invalid: " + invalid->what);
  if (const auto* place = report.trouble(model::kWalPlaceTrouble))
    findings.add("wal.elsewhere", node.name, "its WAL is not in " + place->what + " yet");
  if (const auto* guard = report.trouble(model::kCommitGuardTrouble))
    findings.add("commits.unguarded", node.name, guard->what);
  if (const auto* reboot = report.trouble(model::kRebootTrouble))
    findings.add("node.reboot", node.name, "it waits for a reboot: " + reboot->what);
}

void find_in_servers(const Evidence& evidence, Findings& findings) {
  add_silent_nodes(evidence, findings);
  if (evidence.any_node_answers()) add_primaries(evidence, findings);
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node)) {
      if (node.witness)
        add_witness(evidence, node, *report, findings);
      else
        add_stopped(node, *report, findings);
      add_troubles(node, *report, findings);
      add_damage(evidence, node, *report, findings);
      add_system(node, *report, findings);
    }
}

// Replication.

std::string not_streaming_reason(const Evidence& evidence, const model::Node& node) {
  const std::string& primary = evidence.primary->name;
  const std::string& follows = evidence.server(node)->state.follows;
  switch (why_not_streaming(evidence, node)) {
    case NotStreaming::frozen:
      return "its WAL receipt is stopped, as during a failover while the standbys are compared";
    case NotStreaming::diverged:
      return "it has WAL that " + primary + " lacks, so it must be rewound";
    case NotStreaming::follows_other:
      return "it follows " + (follows.empty() ? "no node of the cluster" : follows) + " and not " +
             primary;
    case NotStreaming::unconnected:
      return "it is not connected to " + primary;
    case NotStreaming::not_ready:
      break;
  }
  return "it is in state " + evidence.row(node)->state;
}

// Returns whether it has added a finding.
bool add_stale_rows(const Evidence& evidence, const model::Node& node, Findings& findings) {
  const auto* report = evidence.report(node);
  const auto* stale = report == nullptr ? nullptr : report->trouble(model::kStaleTrouble);
  if (stale == nullptr) return false;
  findings.add("standby.behind", node.name,
               stale->what + ", so port " + std::to_string(evidence.cluster.proxy.read_port) +
                   " sends it no readers");
  return true;
}

void add_standby(const Evidence& evidence, const model::Node& node, const StatusLimits& limits,
                 Findings& findings) {
  const auto* row = evidence.row(node);
  const auto* server = evidence.server(node);
  if (evidence.is_idle_standby(node))
    explain(findings.add("standby.not_streaming", node.name,
                         "it does not stream from " + evidence.primary->name + ": " +
                             not_streaming_reason(evidence, node)),
            *evidence.report(node), model::kRejoinTrouble, "it cannot rejoin: ");
  if (server != nullptr && server->apply_delay_ms > 0 && !node.is_delayed())
    findings.add(
        "standby.delayed", node.name,
        "it replays " + std::to_string(server->apply_delay_ms / 1000) +
            " s late: a failover lifts that delay, and clients may wait until it has replayed " +
            whole_mebibytes(row == nullptr ? 0 : row->lag_bytes.value_or(0)));
  if (server != nullptr && server->replay_paused)
    findings.add("standby.replay_paused", node.name, "its replay is paused");
  if (row == nullptr || node.is_delayed() || add_stale_rows(evidence, node, findings)) return;
  if (const auto lag = (node.witness ? row->flush_lag_bytes : row->lag_bytes).value_or(0);
      lag > limits.lag_bytes)
    findings.add("standby.behind", node.name, "it is " + whole_mebibytes(lag) + " behind");
}

void add_confirmations(const Evidence& evidence, const model::ServerReport& primary,
                       Findings& findings) {
  const auto& wanted = evidence.cluster.replication;
  if (wanted.synchronous == model::Synchronous::off) return;
  if (!primary.unconfirmed.empty())
    findings.add("commits.unconfirmed", "",
                 "a failover may lose the last commits of " + listed(primary.unconfirmed) +
                     ": they wait for no standby");
  for (const auto& row : primary.standbys)
    if (row.name.starts_with(model::commit_guard::kStrangersPrefix))
      findings.add("replication.stranger", evidence.primary->name,
                   "a receiver of its WAL has a node's name, and is not that node: " + row.name);
  const auto confirming = std::ranges::count_if(primary.standbys, confirms_commits);
  if (primary.synchronous_names.empty())
    findings.add("synchronous.off", evidence.primary->name,
                 "no standby acknowledges its commits: a failover may lose some");
  else if (confirming < wanted.confirmations)
    findings.add("synchronous.blocked", evidence.primary->name,
                 "commits wait: " + std::to_string(confirming) + " of " +
                     std::to_string(wanted.confirmations) + " required standbys acknowledge them");
}

// Every node has the record, so it is named once.
void find_in_upgrade(const Evidence& evidence, Findings& findings) {
  const auto add = [&](FindingId id, const char* topic) {
    for (const model::Node& node : evidence.cluster.nodes)
      if (const auto* report = evidence.report(node))
        if (const auto* open = report->trouble(topic)) {
          findings.add(id, "", open->what).next = open->next;
          return true;
        }
    return false;
  };
  if (!add("upgrade.switching", model::kSwitchTrouble)) add("upgrade.open", model::kUpgradeTrouble);
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node))
      if (const auto* stalled = report->trouble(model::kStalledTrouble)) {
        auto& finding = findings.add("upgrade.stalled", node.name, stalled->what);
        if (!stalled->next.empty()) finding.next = stalled->next;
      }
}

// Without a copier the loss is expected.
void find_in_logical_slots(const Evidence& evidence, Findings& findings) {
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    if (const auto* lost = report->trouble(model::kSlotsTrouble)) {
      auto& finding = findings.add(
          "logical.lost", node.name,
          "at " + lost->since + " it became primary without these logical slots: " + lost->what);
      if (model::slot_copier(evidence.cluster) == model::SlotCopier::none)
        finding.severity = Severity::note;
    }
    if (&node != evidence.primary || !report->server) continue;
    for (const auto& slot : report->server->slots)
      if (slot.logical && slot.confirms)
        findings.add("logical.confirms", node.name,
                     "the client of the logical slot " + slot.name +
                         " has a node's name, and acknowledges commits in its place");
  }
}

void find_in_replication(const Evidence& evidence, const StatusLimits& limits, Findings& findings) {
  if (evidence.primary == nullptr) return;
  if (const auto* primary = evidence.server(*evidence.primary))
    add_confirmations(evidence, *primary, findings);
  for (const model::Node& node : evidence.cluster.nodes) {
    if (&node == evidence.primary || !evidence.cluster.receives_wal(node)) continue;
    add_standby(evidence, node, limits, findings);
    add_slot_of_node(evidence, node, findings);
  }
  add_unused_slots(evidence, findings);
}

// The cluster manager and the virtual IP.

// PCP's other errors pass: its process is replaced at every failover.
bool is_login_refused(const model::Error& error) {
  return error.what.contains("authentication failed");
}

void add_watchdogs(const Evidence& evidence, Findings& findings) {
  std::vector<std::string> without_quorum;
  std::set<std::string> leaders;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    if (!report->watchdog) {
      auto& finding =
          findings.add("pgpool.silent", node.name,
                       "its Pgpool-II does not answer: " + report->watchdog.error().what);
      // A start changes nothing while it runs. Without its configuration, a restart would end it.
      if (report->watchdog.error().what.contains("/pgpool.conf"))
        finding.next = "run site.yml: it writes pgpool.conf there";
      else if (evidence.runs_unit(node, model::layout_of(evidence.cluster, node).pgpool_service))
        finding.next = "if that lasts, systemctl restart pgpool2 on " + node.name;
      continue;
    }
    if (!report->beliefs && is_login_refused(report->beliefs.error()))
      findings
          .add("pgpool.silent", node.name,
               "its Pgpool-II refuses the cluster's PCP login: " + report->beliefs.error().what)
          .next = "run site.yml: it writes ~postgres/.pcppass and pcp.conf there";
    if (!report->watchdog->quorum) without_quorum.push_back(node.name);
    if (!report->watchdog->leader_host.empty()) leaders.insert(report->watchdog->leader_host);
  }
  if (!without_quorum.empty())
    findings.add("watchdog.no_quorum", "",
                 "no quorum is seen on " + listed(without_quorum) + ": no failover happens there");
  if (leaders.size() > 1)
    findings.add(
        "watchdog.two_leaders", "",
        "the watchdogs name different leaders: " + listed({leaders.begin(), leaders.end()}));
}

// The nodes whose Pgpool-II has that value for the backend.
std::vector<std::string> pgpools_with(const Evidence& evidence, const model::Node& backend,
                                      bool model::BackendView::* field, bool value) {
  return evidence.nodes_where([&](const Evidence&, const model::Node& node) {
    const auto* report = evidence.report(node);
    if (report == nullptr || !report->beliefs) return false;
    const auto found = std::ranges::find(*report->beliefs, backend.id, &model::BackendView::id);
    return found != report->beliefs->end() && (*found).*field == value;
  });
}

// Critical when the leader is wrong about the primary, or the Pgpool-II that clients use.
void add_wrong_views(const Evidence& evidence, const model::Node& node, Findings& findings) {
  const auto has_leader = [&](const std::vector<std::string>& names) {
    return std::ranges::any_of(names, [&](const std::string& name) {
      const auto* each = evidence.cluster.find(name);
      return each == evidence.leader || evidence.holds_vip(*each);
    });
  };
  const bool is_primary = evidence.primary == &node;
  const auto down = pgpools_with(evidence, node, &model::BackendView::up, false);
  if (!down.empty() && (is_primary || evidence.streams(node))) {
    auto& finding = findings.add("pgpool.calls_down", node.name,
                                 "Pgpool-II on " + listed(down) + " marks it as down, though it " +
                                     (is_primary ? "is primary" : "streams"));
    if (is_primary && has_leader(down)) finding.severity = Severity::critical;
  }
  const auto wrong = pgpools_with(evidence, node, &model::BackendView::primary, true);
  if (!wrong.empty() && evidence.primary != nullptr && !is_primary) {
    auto& finding =
        findings.add("pgpool.wrong_primary", node.name,
                     "Pgpool-II on " + listed(wrong) + " treats it as the primary, but that is " +
                         evidence.primary->name);
    if (has_leader(wrong)) finding.severity = Severity::critical;
    // A restarted Pgpool-II takes the view of the others.
    if (!pgpools_with(evidence, *evidence.primary, &model::BackendView::up, false).empty())
      finding.next =
          "the guards correct it within seconds; if not: pgmahout attach " + evidence.primary->name;
  }
}

void find_in_pgpool(const Evidence& evidence, Findings& findings) {
  add_watchdogs(evidence, findings);
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node); report != nullptr && report->pool_free == 0)
      findings.add("pgpool.full", node.name,
                   "its Pgpool-II accepts no more clients: all sessions are in use");
  for (const model::Node& node : evidence.cluster.backends())
    add_wrong_views(evidence, node, findings);
}

void find_in_patroni(const Evidence& evidence, Findings& findings) {
  std::vector<std::string> without_quorum;
  std::string causes;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    const bool has_quorum = report->watchdog && report->watchdog->quorum;
    if (!has_quorum) without_quorum.push_back(node.name);
    if (!report->watchdog)
      causes += "; " + node.name + " reaches no member: " + report->watchdog.error().what;
    // Patroni cannot list the members without etcd, and is stopped on a fenced node.
    if (has_quorum && !report->fence && !report->beliefs &&
        report->beliefs.error() != model::not_asked())
      findings.add("patroni.silent", node.name,
                   "its Patroni does not answer: " + report->beliefs.error().what);
    const auto etcd =
        std::ranges::find(report->units, model::kEtcdService, &model::UnitState::name);
    if (etcd != report->units.end() && etcd->active != "active")
      findings.add("etcd.stopped", node.name, "its etcd does not run");
  }
  if (!without_quorum.empty())
    findings.add("etcd.no_quorum", "",
                 "no quorum of etcd answers " + listed(without_quorum) +
                     ": no failover happens, and the primary writes only while every Patroni "
                     "answers it" +
                     causes);
}

std::string next_for_missing_address(const Evidence& evidence) {
  if (model::guards_move_entrance(evidence.cluster))
    return "a guard takes it once it hears most of the others; if not: systemctl restart "
           "pgmahout-guard on every node";
  std::string next = "the leading Pgpool-II takes it once there is a quorum";
  if (evidence.leader == nullptr) return next;
  return next + "; if not: systemctl restart pgpool2 on " + evidence.leader->name;
}

// Replication shows that it lives. If its ports failed, the others would take the address from it.
bool may_hold_address_in_silence(const Evidence& evidence, const model::Node& node) {
  return evidence.is_silent(node) && (evidence.streams(node) || &node == evidence.silent_primary());
}

void find_in_vip(const Evidence& evidence, Findings& findings) {
  const auto& cluster = evidence.cluster;
  if (!evidence.any_node_answers() || !model::entrance_moves(cluster)) return;
  const auto holders = evidence.nodes_where(&Evidence::holds_vip);
  const std::string address =
      (cluster.vip.empty() ? "the address " : "the virtual IP ") + model::entrance_address(cluster);
  if (holders.empty()) {
    if (!evidence.nodes_where(may_hold_address_in_silence).empty()) return;
    findings
        .add("vip.nowhere", "",
             "no node that answers has " + address + ", where clients use port " +
                 listed(client_ports(cluster)))
        .next = next_for_missing_address(evidence);
  } else if (holders.size() > 1) {
    findings.add("vip.twice", "", listed(holders) + " have " + address);
  } else if (model::entrance_follows_leader(cluster) && evidence.leader != nullptr &&
             holders.front() != evidence.leader->name) {
    findings.add("vip.elsewhere", holders.front(),
                 "it has the virtual IP, but " + evidence.leader->name + " leads");
  }
}

// Clients come to the holder of the address. Where there is none, they find any node that serves.
const model::Node* closed_entrance(const Evidence& evidence) {
  const auto is_closed = [](const Evidence& all, const model::Node& node) {
    return !all.is_silent(node) && all.report(node)->trouble(model::kDoorTrouble) != nullptr;
  };
  const auto closed = evidence.nodes_where(is_closed);
  for (const auto& name : closed)
    if (const auto* node = evidence.cluster.find(name); evidence.holds_vip(*node)) return node;
  const auto silent = evidence.nodes_where(&Evidence::is_silent);
  const bool are_all =
      !closed.empty() && (evidence.primary == nullptr ||
                          closed.size() + silent.size() == evidence.cluster.nodes.size());
  return are_all ? evidence.cluster.find(closed.front()) : nullptr;
}

// Why the primary itself lets no client commit, or null.
const model::Trouble* primarys_obstacle(const Evidence& evidence) {
  const auto* primary = evidence.primary == nullptr ? evidence.full_primary() : evidence.primary;
  if (primary == nullptr) return nullptr;
  const auto& report = *evidence.report(*primary);
  const auto* trouble = report.trouble(model::kServerTrouble);
  return trouble == nullptr ? report.trouble(model::kClientsLockedTrouble) : trouble;
}

// The innermost fault is named. Returns whether there is one.
bool add_closed_ports(const Evidence& evidence, Findings& findings) {
  const std::string at_all_ports =
      "no client can commit at the ports " + all_write_ports(evidence.cluster) + ": ";
  const auto* primary = evidence.primary == nullptr ? evidence.full_primary() : evidence.primary;
  if (const auto* obstacle = primarys_obstacle(evidence)) {
    auto& finding =
        findings.add("clients.cannot_write", primary->name, at_all_ports + obstacle->what);
    if (!obstacle->next.empty()) finding.next = obstacle->next;
    return true;
  }
  const auto* entrance = closed_entrance(evidence);
  if (entrance == nullptr) return false;
  const auto& door = *evidence.report(*entrance)->trouble(model::kDoorTrouble);
  if (primary == nullptr) {
    findings.add("clients.cannot_write", entrance->name, at_all_ports + "there is no primary");
    return true;
  }
  auto& finding = findings.add("clients.cannot_write", entrance->name, door.what);
  if (!door.next.empty()) finding.next = door.next + " on " + entrance->name;
  return true;
}

// A node has one finding for all of its ports.
const char* closed_port_topic(const model::NodeReport& report) {
  for (const char* topic : {model::kDoorTrouble, model::kHandoverTrouble})
    if (report.trouble(topic) != nullptr) return topic;
  return model::kReadersTrouble;
}

void find_in_entrance(const Evidence& evidence, Findings& findings) {
  find_in_vip(evidence, findings);
  const bool is_closed = add_closed_ports(evidence, findings);
  const auto* entrance = closed_entrance(evidence);
  // Then every node's ports fail, and would only repeat that.
  const bool lacks_primary =
      is_closed && (evidence.primary == nullptr || primarys_obstacle(evidence) != nullptr);
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    const auto add = [&](FindingId rule, const char* topic) {
      const auto* trouble = report->trouble(topic);
      if (trouble == nullptr) return;
      auto& finding = findings.add(rule, node.name, trouble->what);
      if (!trouble->next.empty()) finding.next = trouble->next + " on " + node.name;
    };
    if (&node != entrance && !lacks_primary) add("entrance.closed", closed_port_topic(*report));
    add("entrance.untested", model::kUntestedTrouble);
    add("entrance.stuck", model::kEntranceTrouble);
    add("entrance.lookup", model::kLookupTrouble);
  }
}

// Readiness for a failover.

using NodesByVersion = std::map<std::string, std::vector<std::string>>;

std::string versions_in_words(const NodesByVersion& versions) {
  std::string words;
  for (const auto& [version, nodes] : versions)
    words += (words.empty() ? "" : "; ") + version + " on " + listed(nodes);
  return words;
}

void add_versions(const Evidence& evidence, Findings& findings) {
  NodesByVersion agents;
  NodesByVersion servers;
  for (const model::Node& node : evidence.cluster.nodes) {
    if (const auto* report = evidence.report(node))
      agents[report->agent_version].push_back(node.name);
    if (const auto* server = evidence.server(node); server != nullptr && node.has_server())
      servers[server->version].push_back(node.name);
  }
  if (agents.size() > 1)
    findings.add("node.versions", "",
                 "the nodes have different versions of pgmahout: " + versions_in_words(agents));
  if (servers.size() > 1)
    findings.add("server.versions", "",
                 "the nodes run different releases of PostgreSQL: " + versions_in_words(servers));
}

void add_pauses(const Evidence& evidence, Findings& findings) {
  const auto paused = evidence.nodes_where(&Evidence::is_paused);
  if (paused.empty()) return;
  const auto others = evidence.nodes_where([](const Evidence& all, const model::Node& node) {
    return !all.is_silent(node) && !all.is_paused(node);
  });
  const auto& pause = *evidence.report(*evidence.cluster.find(paused.back()))->pause;
  const std::string advice = advice_for_pause(pause.owner);
  findings
      .add("failover.paused", "",
           "automatic failover is PAUSED on " + listed(paused) +
               (others.empty() ? "" : ", and not on " + listed(others)) + " since " + pause.since +
               ": " + pause.reason)
      .next = advice;
  if (pause.owner != model::kByPerson && evidence.primary == nullptr)
    findings.add("change.unfinished", "", "pgmahout has stopped the primary: " + pause.reason)
        .next = advice;
}

void add_unguarded(const Evidence& evidence, Findings& findings) {
  for (const auto& name : evidence.nodes_where(&Evidence::is_unguarded))
    findings.add("node.unguarded", name,
                 "pgmahout-guard or pgmahout-heal does not run: a primary that is cut off is not "
                 "stopped, its ports are not tested, and nothing is repaired");
}

void find_in_guard(const Evidence& evidence, Findings& findings) {
  add_unguarded(evidence, findings);
  add_versions(evidence, findings);
  if (!site_follows(evidence)) add_pauses(evidence, findings);
}

bool hears_nothing_of(const model::NodeReport& from, const model::Node& to) {
  return !from.links.empty() && std::ranges::all_of(from.links, [&](const model::Link& each) {
    return each.to != to.name || each.silent || (each.by == "sql" && !to.has_server());
  });
}

// A node that has just booted has no such record. The primary's links show in its replication.
bool are_cut_off(const Evidence& evidence, const model::Node& one, const model::Node& other) {
  return evidence.primary != nullptr && &one != evidence.primary && &other != evidence.primary &&
         !evidence.is_silent(other) && hears_nothing_of(*evidence.report(one), other) &&
         hears_nothing_of(*evidence.report(other), one);
}

// An unreachable host and a stopped server have their own findings, and may be back by now. A
// timeout counts only if the other route to the same node gets an answer, or if two standbys tell
// the same of each other.
bool has_own_finding(const Evidence& evidence, const model::Node& from, const model::Node& to,
                     const model::Link& link) {
  if (link.by == "sql" && evidence.server(to) == nullptr &&
      (link.silent || !evidence.is_silent(to)))
    return true;
  return link.silent && hears_nothing_of(*evidence.report(from), to) &&
         !are_cut_off(evidence, from, to);
}

// The nodes that cannot use a route, and the oldest failure: usually all report the same.
struct ClosedLink {
  std::vector<std::string> from;
  model::Link link;
};

ClosedLink closed_to(const Evidence& evidence, const model::Node& to, std::string_view by) {
  ClosedLink closed;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    for (const model::Link& link : report->links) {
      if (link.to != to.name || link.by != by || link.is_open() ||
          has_own_finding(evidence, node, to, link))
        continue;
      if (closed.from.empty() || link.since < closed.link.since) closed.link = link;
      closed.from.push_back(node.name);
    }
  }
  return closed;
}

// sshd does not tell a client why it refuses a login, but the node can read its own configuration.
std::string ssh_remedy(const Evidence& evidence, const model::Node& node, const model::Link& link) {
  const auto* report = evidence.report(node);
  if (!link.turned_away || report == nullptr || report->keeps_out.empty()) return link.next;
  std::string lines;
  for (const auto& line : report->keeps_out) lines += (lines.empty() ? "" : "; ") + line;
  return "on " + node.name + ", " + lines + "; then reload its sshd";
}

// Only a primary can change a role.
std::string sql_remedy(const Evidence& evidence, const model::Node& node, const model::Link& link) {
  if (evidence.primary != nullptr || !link.obstacle.contains("password")) return link.next;
  return "start the old primary, which puts the passwords back; if it is gone, write the present "
         "password of " +
         evidence.cluster.postgresql.superuser + " on " + node.name +
         " into ~postgres/.pgpass on every node";
}

void find_in_links(const Evidence& evidence, Findings& findings) {
  for (const model::Node& node : evidence.cluster.nodes) {
    if (const auto ssh = closed_to(evidence, node, "ssh"); !ssh.from.empty()) {
      auto& finding = findings.add("way.orders", node.name,
                                   "a failover or a switchover from " + listed(ssh.from) +
                                       " could not stop or start it, since " + ssh.link.since +
                                       ": " + ssh.link.obstacle);
      finding.next = ssh_remedy(evidence, node, ssh.link);
      // A failover does without SSH, but a rejoin needs sudo and room for its records.
      if (!ssh.link.turned_away && !ssh.link.silent) finding.hinders = Hinders::rejoin;
      // A witness is frozen through its agent, and its WAL goes through the standby's.
      if (const auto* witness = evidence.cluster.witness();
          witness != nullptr && evidence.cluster.keeps_wal(*witness) && &node != evidence.primary)
        finding.hinders = Hinders::failover;
    }
    if (const auto sql = closed_to(evidence, node, "sql"); !sql.from.empty()) {
      auto& finding = findings.add("way.questions", node.name,
                                   "its PostgreSQL does not let " + listed(sql.from) +
                                       " in, since " + sql.link.since + ": " + sql.link.obstacle);
      finding.next = sql_remedy(evidence, node, sql.link);
      finding.hinders = Hinders::failover;
    }
  }
}

void find_in_encryption(const Evidence& evidence, Findings& findings) {
  // site.yml renews a certificate years ahead, so this means that it has not run for a long time.
  constexpr std::int64_t kSoonDays = 90;
  const bool required = evidence.cluster.tls.mode == model::TlsMode::required;
  for (const model::Node& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr) continue;
    if (const auto days = report->certificate_days.value_or(kSoonDays); days < kSoonDays)
      findings.add("certificate.ends", node.name,
                   "its certificate " +
                       (days < 0 ? "has expired" : "expires in " + std::to_string(days) + " days") +
                       (required ? ": other nodes refuse an expired one" : ""));
    if (report->server && !report->server->in_clear.empty())
      findings.add("clients.in_clear", node.name,
                   "not encrypted: " + listed(report->server->in_clear));
  }
}

// Backups.

bool is_overdue_now(const Evidence& evidence, unsigned days, const std::string& time) {
  const auto* latest = newest_note(evidence, &BackupNote::now);
  const auto now = model::parse_moment(latest == nullptr ? "" : latest->now);
  const auto last = model::parse_moment(time);
  return now && last && is_overdue(days, *last, *now);
}

void add_test_restore(const Evidence& evidence, Findings& findings) {
  const auto* test_restore = newest_test_restore(evidence);
  if (test_restore == nullptr) return;
  if (!test_restore->wrong.empty())
    findings.add("backup.not_proven", "", "the last test restore failed: " + test_restore->wrong);
  else if (is_overdue_now(evidence, evidence.cluster.backup.test_restore.days, test_restore->at))
    findings.add("backup.not_proven", "", "the last test restore is from " + test_restore->at);
}

void add_recovery_window(const Evidence& evidence, Findings& findings) {
  const auto* last = newest_note(evidence, &BackupNote::ended);
  if (last == nullptr) return;
  if (is_overdue_now(evidence, evidence.cluster.backup.days(), last->ended))
    findings.add("backup.late", "", "the last backup is from " + last->ended);
  const auto& survey = *newest_note(evidence, &BackupNote::surveyed);
  if (survey.hole_from.empty()) return;
  auto& finding = findings.add("backup.hole", "", hole_in_words(survey.hole_from, survey.hole_to));
  if (!survey.hole_to.empty()) finding.severity = Severity::note;
}

// The cluster's own timeline is always the highest: a restore skips all numbers that are taken.
void add_foreign_timeline(const Evidence& evidence, Findings& findings) {
  const auto* survey = newest_note(evidence, &BackupNote::surveyed);
  const auto* primary = evidence.primary == nullptr ? nullptr : evidence.server(*evidence.primary);
  if (survey != nullptr && primary != nullptr &&
      survey->cluster == to_string(primary->state.system_identifier) &&
      survey->timeline > primary->state.timeline.number)
    findings.add("backup.foreign", "",
                 "the backups have timeline " + std::to_string(survey->timeline) +
                     ", which another cluster has written there");
}

std::string outlook_of_waiting_wal(const BackupNote& note) {
  if (note.dropped) return "; the node has no disk space left for it, and deletes the oldest";
  if (note.room_ends.empty()) return "";
  return "; the node has disk space for it until about " + note.room_ends;
}

void add_backup_note(const model::Node& node, const BackupNote& note, Findings& findings) {
  if (!note.failing_since.empty())
    findings.add("backup.missing", node.name,
                 "no backup can be made since " + note.failing_since + ": " + note.why);
  if (!note.wal_waits_since.empty())
    findings.add("backup.wal_waits", node.name,
                 "WAL does not get to the backups since " + note.wal_waits_since + ": " +
                     note.why_it_waits + outlook_of_waiting_wal(note));
}

void add_shortened(const Evidence& evidence, Findings& findings) {
  constexpr std::int64_t kSecondsOfDay = 86400;
  for (const auto& node : evidence.cluster.nodes) {
    const auto* report = evidence.report(node);
    if (report == nullptr || !report->backup) continue;
    const auto& note = *report->backup;
    const auto age =
        model::parse_moment(note.now).value_or(0) - model::parse_moment(note.shortened).value_or(0);
    if (note.shortened.empty() || age > evidence.cluster.backup.keep_days * kSecondsOfDay) continue;
    const std::string what = "backups were deleted for lack of disk space on " + note.shortened;
    if (&node != evidence.cluster.repository_node()) {
      findings.add("backup.shortened", node.name, "former " + what).severity = Severity::note;
      continue;
    }
    auto& finding =
        findings.add("backup.shortened", node.name,
                     what + (note.since.empty() ? "; none is left"
                                                : "; a restore can go back to " + note.since));
    if (age > kSecondsOfDay && !note.since.empty()) finding.severity = Severity::note;
  }
}

model::Finding with_second_named(model::Finding finding) {
  finding.what = "second repository: " + finding.what;
  for (const std::string_view unit : {"pgmahout-archive", "pgmahout-backup"})
    if (const auto at = finding.next.find(unit); at != std::string::npos)
      finding.next.insert(at + unit.size(), "-second");
  if (finding.next.contains("pgmahout backup")) finding.next += "; with --second";
  return finding;
}

void find_in_repository(const Evidence& evidence, Findings& findings) {
  add_test_restore(evidence, findings);
  add_recovery_window(evidence, findings);
  add_foreign_timeline(evidence, findings);
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node); report != nullptr && report->backup)
      add_backup_note(node, *report->backup, findings);
}

void find_in_backups(const Evidence& evidence, Findings& findings) {
  if (const auto* node = node_with_pending_restore(evidence.cluster, evidence.reports))
    findings.add("backup.going_back", node->name,
                 "it has the data of " + evidence.report(*node)->going_back->moment +
                     ", and that restore has not finished");
  if (evidence.cluster.backup.wanted()) find_in_repository(evidence, findings);
  add_shortened(evidence, findings);
  if (evidence.cluster.second_repository.target.empty()) return;
  const auto reports = of_second_repository(evidence.reports);
  Findings second;
  find_in_repository(gather(evidence.cluster, reports), second);
  for (auto& finding : std::move(second).worst_first())
    findings.add(with_second_named(std::move(finding)));
}

// Its nodes are fenced and paused on purpose, and it has no primary, no slots and no backups.
void find_in_follower(const Evidence& evidence, Findings& findings) {
  add_silent_nodes(evidence, findings);
  for (const model::Node& node : evidence.cluster.nodes)
    if (const auto* report = evidence.report(node)) {
      add_troubles(node, *report, findings);
      add_system(node, *report, findings);
      add_stale_rows(evidence, node, findings);
    }
  find_in_guard(evidence, findings);
  find_in_encryption(evidence, findings);
}

}  // namespace

std::vector<model::Finding> status_findings(const Evidence& evidence, const StatusLimits& limits) {
  Findings findings;
  find_between_sites(evidence, findings);
  if (site_follows(evidence)) {
    find_in_follower(evidence, findings);
    return std::move(findings).worst_first();
  }
  find_in_servers(evidence, findings);
  find_in_replication(evidence, limits, findings);
  find_in_logical_slots(evidence, findings);
  find_in_upgrade(evidence, findings);
  constexpr model::PerStack kFindInManager{find_in_pgpool, find_in_patroni};
  kFindInManager.of(evidence.cluster.stack)(evidence, findings);
  find_in_entrance(evidence, findings);
  find_in_guard(evidence, findings);
  find_in_links(evidence, findings);
  find_in_encryption(evidence, findings);
  find_in_backups(evidence, findings);
  return with_causes_first(std::move(findings).worst_first());
}

NotStreaming why_not_streaming(const Evidence& evidence, const model::Node& node) {
  const auto& server = evidence.server(node)->state;
  if (server.frozen) return NotStreaming::frozen;
  const auto* on = evidence.server(*evidence.primary);
  if (on != nullptr && model::lineage_of(server.position(), server.history, on->state.history) ==
                           model::Lineage::diverged)
    return NotStreaming::diverged;
  if (server.follows != evidence.primary->name) return NotStreaming::follows_other;
  return evidence.row(node) == nullptr ? NotStreaming::unconnected : NotStreaming::not_ready;
}

model::Reports of_second_repository(model::Reports reports) {
  for (auto& report : reports.nodes) {
    if (!report) continue;
    report->backup = report->second_backup;
    report->test_restore = report->second_test_restore;
  }
  return reports;
}

const model::TestRestoreNote* newest_test_restore(const Evidence& evidence) {
  const model::TestRestoreNote* last = nullptr;
  for (const auto& report : evidence.reports.nodes)
    if (report && report->test_restore && (last == nullptr || last->at < report->test_restore->at))
      last = &*report->test_restore;
  return last;
}

const BackupNote* newest_note(const Evidence& evidence, std::string BackupNote::* time) {
  const BackupNote* last = nullptr;
  for (const auto& report : evidence.reports.nodes)
    if (report && report->backup && (last == nullptr || last->*time < (*report->backup).*time))
      last = &*report->backup;
  return last;
}

}  // namespace pgmahout::decide
