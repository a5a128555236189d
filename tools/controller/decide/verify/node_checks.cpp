#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <sstream>

#include "controller/decide/verify/same_value.hpp"
#include "controller/decide/verify/verify_situation.hpp"
#include "controller/model/known_holes.hpp"
#include "model/services.hpp"

namespace pgmahout::decide {

namespace {

using model::Exposure;
using model::Program;

constexpr std::string_view kReloadSysctl =
    "run sysctl --system on that node; if the check still fails, a later file in sysctl.d "
    "overrides the value";

Outcome judge_answers(const Situation& situation) {
  Outcome outcome;
  for (const auto& node : situation.cluster.nodes) {
    const auto state = situation.inspection.nodes.find(node.name);
    if (state == situation.inspection.nodes.end())
      outcome.add(model::Verdict::no_answer, node.name + ": it was not asked");
    else if (!state->second)
      outcome.merge(node.name, failed_request(state->second.error()));
  }
  if (outcome.evidence.empty())
    outcome.note(std::to_string(situation.cluster.nodes.size()) + " nodes answered");
  return outcome;
}

const model::UnitState* find_unit(const model::NodeInspection& state, const std::string& name) {
  const auto found = std::ranges::find(state.report.units, name, &model::UnitState::name);
  return found == state.report.units.end() ? nullptr : &*found;
}

Outcome judge_services(const Situation& situation) {
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    for (const auto& name : model::wanted_units(situation.cluster, answered.expected.layout)) {
      const auto* unit = find_unit(answered.state, name);
      if (unit == nullptr)
        outcome.fail(name + " was not seen");
      else if (unit->active != "active" || !unit->enabled.starts_with("enabled"))
        outcome.fail(name + " is " + unit->active + " and " + unit->enabled);
    }
    return outcome;
  });
}

// systemd prints "{ path=... ; argv[]=... guard gate ; ignore_errors=no ; ...". A gate whose
// failure is ignored stops nothing.
bool has_gate(const model::UnitState& unit, const model::Layout& layout) {
  std::istringstream lines(unit.before_start);
  for (std::string line; std::getline(lines, line);)
    if (line.find(layout.libexec + "/guard gate ") != std::string::npos &&
        line.find("ignore_errors=no") != std::string::npos)
      return true;
  return false;
}

Outcome judge_gate(const Situation& situation) {
  return each_server_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const auto& layout = answered.expected.layout;
    const auto* unit = find_unit(answered.state, layout.postgresql_service);
    if (unit == nullptr)
      outcome.add(model::Verdict::skipped, layout.postgresql_service + " was not seen");
    else if (!has_gate(*unit, layout))
      outcome.fail(layout.postgresql_service + " starts PostgreSQL without asking guard gate");
    return outcome;
  });
}

const model::FileState* find_file(const model::NodeInspection& state, const std::string& path) {
  const auto found = std::ranges::find(state.files, path, &model::FileState::path);
  return found == state.files.end() ? nullptr : &*found;
}

Outcome judge_state_directory(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const std::string& path = answered.expected.layout.state;
    const auto* directory = find_file(answered.state, path);
    if (directory == nullptr || !directory->present)
      outcome.fail(path + " is missing");
    else if (directory->owner != "postgres" || directory->mode != "0700")
      outcome.fail(path + " is " + directory->owner + " " + directory->mode +
                   ", not postgres 0700");
    return outcome;
  });
}

Outcome judge_fences(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    if (const auto& fence = answered.state.report.fence)
      outcome.fail("it is fenced: " + to_string(*fence));
    return outcome;
  });
}

// Each architecture and each family of distributions has its own build.
std::string family_of(const Answered& answered) {
  const bool is_debian = answered.state.facts.os_family == model::OsFamily::debian;
  return (is_debian ? "debian " : "el ") + answered.state.architecture + " ";
}

// The first hash seen for each of our executables, by family and path. One package serves all
// releases of a distribution, so the bytes must be equal.
std::map<std::string, std::string> executables(const Situation& situation) {
  std::map<std::string, std::string> seen;
  for (const Answered& answered : answered_nodes(situation))
    for (const model::FileState& file : answered.state.files)
      if (file.path.starts_with(answered.expected.layout.libexec + "/"))
        seen.emplace(family_of(answered) + file.path, file.sha256);
  return seen;
}

Outcome judge_executables(const Situation& situation) {
  const auto everywhere = executables(situation);
  const std::string& version = situation.expectation.version;
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    if (answered.state.report.agent_version != version)
      outcome.fail("pgmahout " + answered.state.report.agent_version + " is installed, not " +
                   version);
    const std::string family = family_of(answered);
    for (const auto& [name, hash] : everywhere) {
      if (!name.starts_with(family)) continue;
      const std::string path = name.substr(family.size());
      const model::FileState* file = find_file(answered.state, path);
      if (file == nullptr || !file->present)
        outcome.fail(path + " is missing, other nodes have it");
      else if (file->sha256 != hash)
        outcome.fail(path + " is another build than on other nodes");
    }
    return outcome;
  });
}

// pgpool.node_id reports a wrong pgpool_node_id, with a clearer message.
bool has_own_rule(const std::string& path) { return path.ends_with("/pgpool_node_id"); }

void judge_content(const model::ExpectedFile& expected, const model::FileState* file,
                   Outcome& outcome) {
  if (has_own_rule(expected.path)) return;
  if (file == nullptr || !file->present) return outcome.fail(expected.path + " is missing");
  // Only root may read it (a sudoers file), or it depends on a node that gave no facts.
  if (file->sha256.empty() || expected.sha256.empty()) return;
  if (file->sha256 != expected.sha256)
    outcome.fail(expected.path + " differs from what the inventory renders");
}

Outcome judge_file_contents(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    for (const model::ExpectedFile& expected : answered.expected.files)
      judge_content(expected, find_file(answered.state, expected.path), outcome);
    if (outcome.evidence.empty())
      outcome.note(std::to_string(answered.expected.files.size()) + " files as rendered");
    return outcome;
  });
}

void judge_mode(const model::ExpectedFile& expected, const model::FileState* file,
                Outcome& outcome) {
  if (file == nullptr || !file->present) return;  // node.files reports it
  if (file->mode.empty()) return;                 // in a folder that only root may enter
  const std::string want = expected.owner + ":" + expected.group + " " + expected.mode;
  const std::string have = file->owner + ":" + file->group + " " + file->mode;
  if (want != have) outcome.fail(expected.path + " is " + have + ", not " + want);
}

Outcome judge_file_modes(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    for (const model::ExpectedFile& expected : answered.expected.files)
      judge_mode(expected, find_file(answered.state, expected.path), outcome);
    return outcome;
  });
}

// Compares the live value with our file, which a later file or sysctl -w can override.
template <typename Judge>
void judge_kernel(const Answered& answered, const std::string& name, const Judge& judge,
                  Outcome& outcome) {
  const auto wanted = answered.expected.kernel.find(name);
  if (wanted == answered.expected.kernel.end()) return;
  const auto found = answered.state.kernel.find(name);
  if (found == answered.state.kernel.end())
    return outcome.fail("the kernel does not report " + name);
  if (const std::string harm = judge(answered.state, wanted->second, found->second); !harm.empty())
    outcome.fail(name + " is " + found->second + ", not " + wanted->second + " as in " +
                 answered.expected.layout.network_conf + ": " + harm);
}

template <typename Judge>
Outcome each_kernel(const Situation& situation, const std::string& name, const Judge& judge) {
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    judge_kernel(answered, name, judge, outcome);
    return outcome;
  });
}

Outcome judge_tcp_retries(const Situation& situation) {
  return each_kernel(situation, model::kTcpRetries,
                     [](const model::NodeInspection& /*state*/, const std::string& wanted,
                        const std::string& found) -> std::string {
                       if (found == wanted) return {};
                       return "Pgpool-II waits for an unreachable host as long as the kernel "
                              "retransmits, and no failover finishes meanwhile";
                     });
}

// The kernel's default, "1 0", contains no group.
bool holds_any(const std::string& range, const std::vector<std::int64_t>& groups) {
  std::istringstream bounds(range);
  std::int64_t first = 0;
  std::int64_t last = 0;
  if (!(bounds >> first >> last)) return false;
  return std::ranges::any_of(groups,
                             [&](std::int64_t group) { return first <= group && group <= last; });
}

Outcome judge_ping_groups(const Situation& situation) {
  return each_kernel(situation, model::kPingGroups,
                     [](const model::NodeInspection& state, const std::string& /*wanted*/,
                        const std::string& found) -> std::string {
                       if (holds_any(found, state.groups)) return {};
                       return "the guard may not ping other hosts, so a lost one is noticed only "
                              "by the heartbeat, which is slower";
                     });
}

// Lower values are fine too.
Outcome judge_keepalive(const Situation& situation) {
  const auto harm = [](const model::NodeInspection& /*state*/, const std::string& wanted,
                       const std::string& found) -> std::string {
    if (seconds(found) <= seconds(wanted)) return {};
    return "a client that lost power keeps its session in Pgpool-II that much longer";
  };
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    for (const char* name :
         {model::kKeepaliveTime, model::kKeepaliveInterval, model::kKeepaliveProbes})
      judge_kernel(answered, name, harm, outcome);
    return outcome;
  });
}

Outcome judge_linger(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const std::string& path = answered.expected.layout.linger;
    const auto* file = find_file(answered.state, path);
    if (file == nullptr || !file->present)
      outcome.fail(path +
                   " is missing: every SSH login from another node starts the services of user "
                   "postgres again, which delays a failover");
    return outcome;
  });
}

Outcome judge_internal_ports(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    if (!answered.state.internal_ports_closed.value_or(true))
      outcome.fail(
          "the rules of " + answered.expected.layout.internal_ports +
          " are not loaded: only the firewall keeps other hosts from watchdog, heartbeat and PCP");
    return outcome;
  });
}

// All locales of a distribution would fill the screen.
std::string first_few(std::vector<std::string> names) {
  constexpr std::size_t kShown = 5;
  if (names.size() > kShown) {
    const std::size_t more = names.size() - kShown;
    names.resize(kShown);
    names.push_back(fmt::format("and {} more", more));
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

// Any node may become the primary, so each is compared with all. Never a failure: what is missing
// may be unused.
Outcome judge_equipment(const Situation& situation) {
  std::map<std::string, std::set<std::string>> anywhere;
  for (const Answered& answered : answered_nodes(situation))
    for (const auto& [kind, names] : answered.state.equipment)
      if (answered.node.has_server()) anywhere[kind].insert(names.begin(), names.end());
  return each_server_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    for (const std::string kind : {model::kExtension, model::kLocale, model::kEmptyDirectory}) {
      const auto listed = answered.state.equipment.find(kind);
      if (listed == answered.state.equipment.end()) {
        outcome.add(model::Verdict::skipped, "could not list every " + kind);
        continue;
      }
      auto missing = anywhere[kind];
      for (const auto& name : listed->second) missing.erase(name);
      if (missing.empty()) continue;
      outcome.add(model::Verdict::warn, fmt::format("lacks another node's {}: {}", kind,
                                                    first_few({missing.begin(), missing.end()})));
    }
    return outcome;
  });
}

// Never a failure: the installed version works, and a distribution may be slow with its fix.
void add_holes(const model::Cluster& cluster, const Answered& answered, Program program,
               const std::string& version, Outcome& outcome) {
  const bool only_nodes_get_in = answered.state.internal_ports_closed.value_or(false);
  for (auto& hole : open_holes(program, version, answered.state.repaired)) {
    const auto exposure = exposure_in(cluster, program, hole);
    if (exposure == Exposure::nobody || (exposure == Exposure::nodes && only_nodes_get_in))
      outcome.note("out of the clients' reach: " + hole.text);
    else
      outcome.add(model::Verdict::warn, std::move(hole.text));
  }
}

Outcome judge_holes_of_helpers(const Situation& situation) {
  const auto& cluster = situation.cluster;
  const bool has_patroni = !model::traits_of(cluster).has_pools;
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    const auto add = [&](Program program, const char* package, bool is_used) {
      const auto found = answered.state.packages.find(package);
      if (is_used && found != answered.state.packages.end())
        add_holes(cluster, answered, program, found->second, outcome);
    };
    add(Program::pgbouncer, "pgbouncer", cluster.pooler.wanted);
    add(Program::pgbackrest, "pgbackrest", cluster.backup.wanted());
    add(Program::haproxy, "haproxy", cluster.proxy.wanted);
    add(Program::patroni, "patroni", has_patroni);
    add(Program::etcd, "etcd-server", has_patroni);
    return outcome;
  });
}

Outcome judge_known_holes(const Situation& situation) {
  Outcome outcome = each_node(situation, [&](const Answered& answered) {
    Outcome of_node;
    const auto& state = answered.state;
    if (state.report.server && answered.node.has_server())
      add_holes(situation.cluster, answered, Program::postgresql, state.report.server->version,
                of_node);
    if (state.pgpool)
      add_holes(situation.cluster, answered, Program::pgpool, state.pgpool->version, of_node);
    return of_node;
  });
  if (auto age = model::age_of_holes(situation.inspection.day); !age.empty())
    outcome.note(std::move(age));
  return outcome;
}

Outcome judge_replaced_programs(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    for (const auto& process : answered.state.replaced)
      outcome.add(model::Verdict::warn, process + " was replaced after that process had started");
    return outcome;
  });
}

constexpr auto kNodeChecks = std::to_array<Rule>({
    {"node.answers", "every node answers over SSH",
     "check that the host is up and that the SSH key and host key are right", judge_answers,
     InDiagnose::covered},
    {"node.services", "the cluster's services are active and enabled",
     "systemctl enable --now the named service on that node", judge_services, InDiagnose::covered},
    {"node.gate", "PostgreSQL's unit asks the start gate before it starts the server", kRunSite,
     judge_gate},
    {"node.state", "the state directory exists, and only postgres can access it", kRunSite,
     judge_state_directory, InDiagnose::covered},
    {"node.fence", "no node is fenced",
     "pgmahout-heal makes it a standby, and its journal shows what that waits for; by hand: "
     "pgmahout clone --replace for that node",
     judge_fences, InDiagnose::covered},
    {"node.executables", "every node has this version of pgmahout, and the same build",
     "run site.yml with the package of this version", judge_executables},
    {"node.files", "every rendered file is in place, unchanged", kRunSite, judge_file_contents},
    {"node.file_modes", "every rendered file has the right owner, group and mode", kRunSite,
     judge_file_modes},
    {"node.tcp_retries", "the kernel drops connections to unreachable hosts in time (tcp_retries2)",
     kReloadSysctl, judge_tcp_retries, InDiagnose::kernel_settings},
    {"node.ping_group", "the guard may ping other hosts (ping_group_range)", kReloadSysctl,
     judge_ping_groups, InDiagnose::kernel_settings},
    {"node.keepalive", "Pgpool-II notices a lost client within two minutes (tcp_keepalive_*)",
     kReloadSysctl, judge_keepalive, InDiagnose::inventory_differs, model::Stack::pgpool},
    {"node.linger", "user postgres lingers, so an SSH login need not start its services",
     "loginctl enable-linger postgres on that node", judge_linger},
    {"node.internal_ports",
     "only the nodes reach watchdog, heartbeat and PCP (with pgmahout_close_internal_ports)",
     "systemctl restart pgmahout-internal-ports on that node", judge_internal_ports},
    {"node.equipment",
     "the nodes have the same extensions, locales, and empty directories of postgres in /srv, /mnt "
     "and /data (never more than a warning)",
     "before a database uses it, give it to every node: run site.yml with pgmahout_packages, "
     "pgmahout_tablespaces, or the locale in pgmahout_databases",
     judge_equipment},
    {"node.holes",
     "PostgreSQL and Pgpool-II have no known security hole (never more than a warning)",
     "install the fixed release, or the distribution's fixed package, one node at a time",
     judge_known_holes},
    {"node.helper_holes",
     "PgBouncer, HAProxy, Patroni and etcd have no known security hole (never more than a warning)",
     "pgmahout update installs the fixed release, or the distribution's fixed package",
     judge_holes_of_helpers},
    {"node.replaced", "no process runs a program that was replaced (never more than a warning)",
     "pgmahout update restarts them, one node at a time", judge_replaced_programs},
});

}  // namespace

std::span<const Rule> node_checks() { return kNodeChecks; }

}  // namespace pgmahout::decide
