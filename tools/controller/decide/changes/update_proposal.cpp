#include "controller/decide/changes/update_proposal.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <set>

#include "controller/decide/changes/left_behind.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/reboot_proposal.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "controller/decide/preflight/limits.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::Node;
using model::NodeUpdate;
using model::PackageChange;
using model::PackageReport;
using model::Precondition;
using PackageNames = std::vector<std::string>;

constexpr const char* kOwnPackage = "pgmahout-node";
// Room for the other files that apt and dpkg write.
constexpr std::int64_t kSpareKb = 50LL * 1024;

// The packages built from the sources of PostgreSQL, the cluster managers and the proxies, and
// extensions.
bool is_of_servers(const std::string& package) {
  constexpr std::array<std::string_view, 10> kBegin{
      "postgresql", "libpq",   "libecpg", "libpgtypes", "pgpool2",
      "libpgpool",  "patroni", "etcd-",   "haproxy",    "pgbouncer"};
  return std::ranges::any_of(kBegin, [&](auto begin) { return package.starts_with(begin); });
}

// "0.2.0-1" as 0, 2, 0, 1.
std::vector<int> version_numbers(const std::string& version) {
  std::vector<int> numbers;
  bool inside = false;
  for (const char letter : version) {
    const bool digit = letter >= '0' && letter <= '9';
    if (digit && !inside) numbers.push_back(0);
    if (digit) numbers.back() = numbers.back() % 1000000 * 10 + (letter - '0');
    inside = digit;
  }
  return numbers;
}

std::string package_version(const PackageReport& packages, const std::string& package) {
  const auto found = packages.installed.find(package);
  return found == packages.installed.end() ? "" : found->second;
}

/// The input of the preconditions.
struct UpdateSituation {
  const UpdateRequest& request;
  Evidence evidence;

  /// The node's package report, or null.
  [[nodiscard]] const PackageReport* packages(const Node& node) const {
    const auto found = request.package_reports.find(node.name);
    return found == request.package_reports.end() || !found->second ? nullptr : &*found->second;
  }
  [[nodiscard]] std::string server_package() const {
    return "postgresql-" + std::to_string(request.cluster.postgresql.version.major_number);
  }
  /// Whether an earlier update was interrupted on this node.
  [[nodiscard]] bool was_begun(const Node& node) const {
    const auto* mine = packages(node);
    const auto* primarys = evidence.primary == nullptr ? nullptr : packages(*evidence.primary);
    if (mine == nullptr || primarys == nullptr) return false;
    return mine->interrupted || mine->postgresql.outdated ||
           package_version(*mine, server_package()) != package_version(*primarys, server_package());
  }
  [[nodiscard]] bool is_there(const Node& node) const {
    return evidence.primary == &node || evidence.is_in_place(node);
  }
};

bool restarts_for(const model::ServicePackages& service,
                  const std::vector<PackageChange>& changes) {
  return service.outdated || std::ranges::any_of(changes, [&](const auto& change) {
           return service.packages.contains(change.name);
         });
}

NodeUpdate node_update(const UpdateSituation& situation, const Node& node) {
  NodeUpdate update{.node = node.name};
  const auto* packages = situation.packages(node);
  if (packages == nullptr) return update;
  update.packages = packages->changes;
  update.completes = packages->interrupted;
  const bool is_away = node.has_server() && !situation.is_there(node) && situation.was_begun(node);
  update.postgresql = restarts_for(packages->postgresql, packages->changes) || is_away;
  update.arbiter = restarts_for(packages->arbiter, packages->changes);
  update.pgmahout = packages->pgmahout.outdated;
  update.proxy = restarts_for(packages->proxy, packages->changes);
  update.pooler = restarts_for(packages->pooler, packages->changes);
  update.host = situation.request.of_system && waits_for_reboot(situation.evidence, node);
  const auto& own = situation.request.own;
  if (!own.version.empty() && own.sha256 != packages->marker) {
    update.packages.push_back(
        {kOwnPackage, package_version(*packages, kOwnPackage), own.version, "this machine"});
    update.pgmahout = true;
  }
  return update;
}

bool has_update(const NodeUpdate& update) {
  return !update.packages.empty() || update.completes || update.postgresql || update.arbiter ||
         update.pgmahout || update.proxy || update.pooler || update.host;
}

model::Update update_plan(const UpdateSituation& situation) {
  model::Update plan{.arbiter = model::traits_of(situation.request.cluster).arbiter_program};
  const auto add = [&](const Node& node) {
    if (auto update = node_update(situation, node); has_update(update))
      plan.nodes.push_back(std::move(update));
  };
  const auto* primary = situation.evidence.primary;
  for (const bool there : {false, true})
    for (const Node& node : situation.request.cluster.nodes)
      if (&node != primary && situation.is_there(node) == there) add(node);
  if (primary == nullptr) return plan;
  add(*primary);
  // Only the installation shows whether the system's packages need a reboot.
  if (!plan.nodes.empty() && plan.nodes.back().node == primary->name &&
      (plan.nodes.back().postgresql || situation.request.of_system))
    plan.gives_place = primary->name;
  plan.keeps_primary = situation.request.keeps_primary && !plan.gives_place.empty();
  if (plan.keeps_primary) plan.gives_place.clear();
  return plan;
}

/// A precondition that is checked on each machine; the evidence names the machines that fail.
template <typename Lacks>
Precondition on_each_machine(const UpdateSituation& situation, PreconditionId rule,
                             const Lacks& lacks, const RuleNames& names = {}) {
  std::string evidence;
  for (const Node& node : situation.request.cluster.nodes) {
    const auto* packages = situation.packages(node);
    const std::string lack = packages == nullptr ? "" : lacks(*packages);
    if (!lack.empty()) evidence += (evidence.empty() ? "" : "; ") + node.name + ": " + lack;
  }
  return holds_unless(rule, evidence, names);
}

Precondition machines_answer(const UpdateSituation& situation) {
  for (const auto& [node, packages] : situation.request.package_reports) {
    if (!packages)
      return holds_unless("update.reports", node + ": " + packages.error().what, {},
                          packages.error().hint);
    if (!packages->is_root)
      return holds_unless("update.reports", node + ": the SSH user cannot become root", {},
                          "give that user passwordless sudo; see pgmahout preflight");
    if (!packages->whole)
      return holds_unless("update.reports", node + ": its package report is incomplete", {},
                          "run it again");
  }
  return holds_unless("update.reports", "");
}

Precondition apt_works(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.apt", [](const PackageReport& packages) {
    if (packages.manager == "apt") return std::string();
    return packages.manager.empty()
               ? std::string("it has no apt")
               : "it has " + packages.manager + ", whose packages restart the servers on their own";
  });
}

Precondition sources_answer(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.sources",
                         [](const PackageReport& packages) { return packages.source_error; });
}

// An interrupted installation is completed first, and checked again then.
Precondition apt_agrees(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.installable", [](const PackageReport& packages) {
    return packages.interrupted ? std::string() : packages.apt_error;
  });
}

Precondition others_stay(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.servers_only", [](const PackageReport& packages) {
    PackageNames others;
    for (const auto& change : packages.changes)
      if (change.candidate.empty())
        others.push_back(change.name + " would be removed");
      else if (!is_of_servers(change.name))
        others.push_back(change.name + " would become " + change.candidate);
    return others.empty() ? "" : listed(others);
  });
}

// Within a release Debian changes only what follows the hyphen.
Precondition system_stays(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.same_system", [](const PackageReport& packages) {
    const auto upstream = [](const std::string& version) {
      return version.substr(0, version.find('-'));
    };
    for (const auto& change : packages.changes)
      if (change.name == "libc6" && upstream(change.installed) != upstream(change.candidate))
        return "libc6 would become " + change.candidate;
    return std::string();
  });
}

Precondition nothing_is_held(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.unheld", [](const PackageReport& packages) {
    PackageNames held;
    for (const auto& change : packages.changes)
      if (std::ranges::contains(packages.held, change.name)) held.push_back(change.name);
    return held.empty() ? "" : listed(held, "is held", "are held");
  });
}

// PostgreSQL's major version is part of its packages' names.
Precondition branch_stays(const UpdateSituation& situation) {
  const auto stack = model::traits_of(situation.request.cluster);
  const auto other_branch = [&](const PackageReport& packages) {
    for (const auto& change : packages.changes)
      if (change.name == stack.package && !is_of_branch(change.candidate, stack.branch))
        return "it would become " + change.candidate;
    return std::string();
  };
  return on_each_machine(situation, "update.branch", other_branch,
                         {.manager = stack.manager, .version = stack.branch});
}

Precondition has_space(const UpdateSituation& situation) {
  return on_each_machine(situation, "update.space", [](const PackageReport& packages) {
    for (const auto& [path, free_kb] : packages.free_kb)
      if (!packages.changes.empty() && free_kb < packages.needs_kb + kSpareKb)
        return std::to_string(free_kb / 1024) + " MiB are free in " + path + ", " +
               std::to_string((packages.needs_kb + kSpareKb) / 1024) + " are needed";
    return std::string();
  });
}

// With different versions, a standby might replay WAL that a newer primary wrote for a fixed bug.
// Or the nodes' sources are out of step, and the next run changes the packages again.
Precondition versions_agree(const UpdateSituation& situation) {
  std::map<std::string, std::map<std::string, PackageNames>> nodes;  // by package, by version
  for (const Node& node : situation.request.cluster.nodes) {
    const auto* packages = situation.packages(node);
    if (packages == nullptr || packages->interrupted) continue;
    auto versions = packages->installed;
    for (const auto& change : packages->changes) versions[change.name] = change.candidate;
    for (const auto& [package, version] : versions)
      if (is_of_servers(package)) nodes[package][version].push_back(node.name);
  }
  for (const auto& [package, versions] : nodes) {
    if (versions.size() < 2) continue;
    PackageNames found;
    for (const auto& [version, names] : versions) found.push_back(version + " on " + listed(names));
    return holds_unless("update.same_versions", package + " would be " + listed(found),
                        {.package = package});
  }
  return holds_unless("update.same_versions", "");
}

Precondition no_downgrade(const UpdateSituation& situation) {
  const auto& own = situation.request.own;
  return on_each_machine(situation, "update.no_downgrade", [&](const PackageReport& packages) {
    const auto version = package_version(packages, kOwnPackage);
    const bool newer =
        !own.version.empty() && version_numbers(version) > version_numbers(own.version);
    return newer ? "it has " + version + ", this machine has " + own.version : "";
  });
}

Precondition standbys_stream(const UpdateSituation& situation) {
  return others_stream(situation.evidence,
                       [&](const Node& node) { return situation.was_begun(node); });
}

Precondition no_standby_lags(const UpdateSituation& situation) {
  const auto& evidence = situation.evidence;
  for (const Node& node : situation.request.cluster.backends()) {
    if (evidence.primary == &node || !evidence.streams(node)) continue;
    if (auto near = candidate_is_near(evidence, node); !near.holds) return near;
  }
  return holds_unless("candidate.near", "", {.node = "every standby"});
}

// Machines that did not report, or do not use apt, are not checked.
std::vector<Precondition> package_conditions(const UpdateSituation& situation) {
  std::vector<Precondition> conditions{machines_answer(situation)};
  if (conditions.back().holds) conditions.push_back(apt_works(situation));
  if (!conditions.back().holds) return conditions;
  for (auto& condition :
       {sources_answer(situation), apt_agrees(situation),
        situation.request.of_system ? system_stays(situation) : others_stay(situation),
        nothing_is_held(situation), branch_stays(situation), has_space(situation),
        versions_agree(situation), no_downgrade(situation)})
    conditions.push_back(condition);
  return conditions;
}

std::vector<Precondition> cluster_conditions(const UpdateSituation& situation) {
  const auto& evidence = situation.evidence;
  return {every_node_answers(evidence), one_primary(evidence),         standbys_stream(situation),
          no_standby_lags(situation),   no_node_is_fenced(evidence),   all_are_guarded(evidence),
          leader_has_quorum(evidence),  no_failover_at_work(evidence), not_paused(evidence)};
}

std::string update_step(const NodeUpdate& update, const std::string& manager) {
  const std::string what = update.completes ? "complete the interrupted installation, and install"
                           : update.packages.empty() ? "keep the installed packages"
                                                     : "install";
  if (update.postgresql)
    return what + ", restart PostgreSQL, and wait until it streams and " + manager +
           " uses it: " + update.node;
  return what + ", without a restart of PostgreSQL: " + update.node;
}

std::string switchover_step(const Evidence& evidence) {
  const auto* successor = best_candidate(evidence);
  return "make " + (successor == nullptr ? "a standby" : successor->name) + " primary instead of " +
         evidence.primary->name +
         (evidence.cluster.pooler.wanted ? ": PgBouncer's clients wait, others must reconnect"
                                         : ": clients must reconnect");
}

PackageNames update_steps(const UpdateSituation& situation, const model::Update& plan) {
  PackageNames steps;
  PackageNames arbiters;
  for (const auto& update : plan.nodes) {
    if (update.node == plan.gives_place && update.postgresql)
      steps.push_back(switchover_step(situation.evidence));
    steps.push_back(update_step(update, model::traits_of(situation.request.cluster).manager));
    PackageNames proxies;
    if (update.proxy) proxies.emplace_back("HAProxy");
    if (update.pooler) proxies.emplace_back("PgBouncer");
    if (!proxies.empty())
      steps.push_back("restart " + listed(proxies) +
                      ", whose clients must reconnect: " + update.node);
    if (situation.request.of_system)
      steps.push_back(std::string(update.host ? "reboot" : "reboot if it needs that now") +
                      (update.node == plan.gives_place && !update.postgresql
                           ? ", after a switchover: "
                           : ": ") +
                      update.node);
    if (update.arbiter) arbiters.push_back(update.node);
  }
  constexpr model::PerStack<const char*> kRestartArbiters{
      "restart Pgpool-II one node at a time, the leader last: ",
      "restart etcd one member at a time: "};
  if (!arbiters.empty())
    steps.push_back(kRestartArbiters.of(situation.request.cluster.stack) + listed(arbiters));
  return steps;
}

}  // namespace

model::Proposal propose_update(const UpdateRequest& request) {
  const UpdateSituation situation{request, gather(request.cluster, request.reports)};
  model::Proposal proposal{.command = "update", .cluster = request.cluster.name};
  proposal.preconditions = package_conditions(situation);
  const auto plan = update_plan(situation);
  proposal.update = plan;
  if (plan.nodes.empty() && proposal.allowed()) {
    proposal.nothing_to_do = "all nodes run the latest packages of their sources";
    return proposal;
  }
  for (auto& condition : cluster_conditions(situation)) proposal.preconditions.push_back(condition);
  if (!plan.gives_place.empty())
    require_same_sorting(situation.evidence, best_candidate(situation.evidence), proposal);
  if (plan.keeps_primary) proposal.notes.emplace_back(kKeepsUnloggedRows);
  proposal.steps = update_steps(situation, plan);
  return proposal;
}

}  // namespace pgmahout::decide
