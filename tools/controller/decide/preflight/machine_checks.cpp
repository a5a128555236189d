#include <algorithm>
#include <array>
#include <map>

#include "controller/decide/preflight/preflight_tables.hpp"
#include "model/services.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::DataState;
using model::MachineAddress;
using model::MachineProbe;
using model::Node;
using model::Verdict;

Outcome judge_reach(const PreflightSituation& situation) {
  Outcome outcome;
  for (const Node& node : situation.cluster.nodes) {
    const auto found = situation.seen.nodes.find(node.name);
    if (found == situation.seen.nodes.end()) {
      outcome.add(Verdict::no_answer, node.name + ": not asked");
    } else if (!found->second) {
      const auto& error = found->second.error();
      const bool silent =
          error.kind == model::ErrorKind::no_answer || error.kind == model::ErrorKind::interrupted;
      outcome.add(silent ? Verdict::no_answer : Verdict::fail, node.name + ": " + error.what);
    }
  }
  return outcome;
}

Outcome judge_sudo(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (probe.privilege != model::Privilege::refused) return outcome;
    const std::string detail = probe.sudo_error.empty() ? "" : ": " + probe.sudo_error;
    outcome.fail("user " + probe.user + " cannot become root with sudo -n" + detail);
    return outcome;
  });
}

Outcome judge_python(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (!probe.python.starts_with("3.")) outcome.fail("there is no python3");
    return outcome;
  });
}

bool has_word(std::string_view words, const std::string& word) {
  return (" " + std::string(words) + " ").contains(" " + word + " ");
}

void judge_release(const MachineProbe& probe, const PreflightLimits& limits, Outcome& outcome) {
  const std::string release = major_of(probe.os_version);
  for (const auto& system : supported_systems()) {
    if (system.os_id != probe.os_id && system.distribution != probe.os_id) continue;
    if (has_word(system.versions, release)) return;
    if (has_word(system.older, release))
      return outcome.add(limits.older_system_fails ? Verdict::fail : Verdict::warn,
                         "it runs " + probe.os_name +
                             ": pgmahout_package has to name a package that was built there");
  }
  outcome.fail("it runs " + probe.os_name);
}

bool is_supported_architecture(const std::string& architecture) {
  const auto all = supported_architectures();
  return std::ranges::contains(all, architecture);
}

Outcome judge_system(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    judge_release(probe, situation.limits, outcome);
    if (!is_supported_architecture(probe.architecture))
      outcome.fail("its architecture is " + probe.architecture);
    if (probe.init != "systemd") outcome.fail("its init process is " + probe.init);
    return outcome;
  });
}

// Node names by the value that they report.
using NodesByValue = std::map<std::string, std::vector<std::string>>;

void fail_duplicates(Outcome& outcome, const NodesByValue& found, const std::string& what) {
  for (const auto& [value, names] : found) {
    if (names.size() < 2 && !value.empty()) continue;
    std::string who;
    for (const auto& name : names) who += (who.empty() ? "" : " and ") + name;
    outcome.fail(who +
                 (value.empty() ? " have no " + what : " have the same " + what + " " + value));
  }
}

NodesByValue reporting_nodes(const PreflightSituation& situation,
                             std::string MachineProbe::* what) {
  NodesByValue found;
  for (const auto& [name, probe] : situation.seen.nodes)
    if (probe) found[*probe.*what].push_back(name);
  return found;
}

Outcome judge_identity(const PreflightSituation& situation) {
  Outcome outcome = each_machine(
      situation, [](const Node& /*node*/, const MachineProbe& /*probe*/) { return Outcome{}; });
  fail_duplicates(outcome, reporting_nodes(situation, &MachineProbe::machine_id), "machine id");
  fail_duplicates(outcome, reporting_nodes(situation, &MachineProbe::host_name), "host name");
  return outcome;
}

Outcome judge_host_name(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (!probe.host_name_resolves)
      outcome.add(Verdict::warn, "it cannot resolve its own name " + probe.host_name);
    return outcome;
  });
}

std::string addresses_of(const std::vector<MachineAddress>& addresses) {
  std::string text;
  for (const auto& each : addresses) text += (text.empty() ? "" : ", ") + each.address;
  return text;
}

bool has_device(const MachineProbe& probe, const std::string& device) {
  return device.empty() || std::ranges::contains(probe.addresses, device, &MachineAddress::device);
}

Outcome judge_address(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& node, const MachineProbe& probe) {
    Outcome outcome;
    if (!has_address(probe, node.address))
      outcome.fail("it does not have the address " + node.address + ", only " +
                   addresses_of(probe.addresses));
    if (!has_device(probe, situation.cluster.vip_interface))
      outcome.fail("it has no device " + situation.cluster.vip_interface +
                   " with an address, which the virtual IP needs");
    return outcome;
  });
}

Outcome judge_memory(const PreflightSituation& situation) {
  // The kernel keeps a part of a machine's 512 MB for itself.
  constexpr std::int64_t kForWitness = 420;
  return each_machine(situation, [&](const Node& node, const MachineProbe& probe) {
    Outcome outcome;
    const auto limit = situation.limits.memory_mb;
    const auto needed = node.witness ? std::min(limit, kForWitness) : limit;
    if (probe.memory_mb < needed)
      outcome.fail("it has " + std::to_string(probe.memory_mb) + " MiB of memory, " +
                   std::to_string(needed) + " are needed");
    return outcome;
  });
}

Outcome judge_space(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    for (const auto& [path, free] : probe.free_mb)
      if (free < situation.limits.free_mb)
        outcome.fail(path + " has " + std::to_string(free) + " MiB free, " +
                     std::to_string(situation.limits.free_mb) + " are needed");
    if (probe.free_mb.empty()) outcome.fail("it did not report its free space");
    return outcome;
  });
}

// The program that should listen on this port; empty if none.
std::string_view program_at(const model::Cluster& cluster, const model::ListeningSocket& socket) {
  for (const auto& port : model::ports_of(cluster))
    if (port.number == socket.port && port.protocol == socket.protocol) return port.program;
  return {};
}

bool is_postgresql(const model::ListeningSocket& socket) {
  return socket.process == "postgres" || socket.process == "postmaster";
}

// The host may have an HAProxy, an exporter, an etcd or a Patroni of its own, so ours must run. A
// PostgreSQL with another data directory blocks the port like any other program.
bool is_ours(const model::Cluster& cluster, const MachineProbe& probe,
             const model::ListeningSocket& socket) {
  const auto& postgresql = cluster.postgresql;
  const auto runs = [&](const std::string& unit) {
    return std::ranges::contains(probe.running_units, "pgmahout-" + unit);
  };
  const auto program = program_at(cluster, socket);
  if (program == "haproxy" || program == "guard")
    return socket.process == "guard" || (socket.process == "haproxy" && runs("proxy"));
  if (program == "pgbouncer") return socket.process == program && runs("pooler");
  // The relay for webhooks has the number of Alertmanager's peers, on a loopback address.
  if (program == "prometheus")
    return (socket.process.starts_with("prometheus") ||
            (socket.process == "python3" && socket.address == "127.0.0.3")) &&
           runs("node-exporter");
  if (program != "postgres")
    return socket.process == program && (program == "pgpool" || runs(socket.process));
  return is_postgresql(socket) &&
         (socket.directory.empty() || socket.directory == postgresql.data_directory);
}

std::string name_of(const model::ListeningSocket& socket) {
  const bool names_directory = is_postgresql(socket) && !socket.directory.empty();
  return names_directory ? "the PostgreSQL of " + socket.directory : socket.process;
}

Outcome judge_ports(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (!probe.sockets_known) outcome.add(Verdict::skipped, "ss(8) is not installed");
    for (const auto& socket : probe.sockets) {
      if (program_at(situation.cluster, socket).empty() ||
          is_ours(situation.cluster, probe, socket))
        continue;
      // Without root the socket's owner is unknown, and it may be ours.
      const bool unknown = socket.process.empty();
      if (unknown && probe.privilege == model::Privilege::refused) continue;
      outcome.fail((unknown ? "an unknown program" : name_of(socket)) + " listens at " +
                   std::to_string(socket.port) + "/" + socket.protocol);
    }
    return outcome;
  });
}

Outcome judge_one(const std::string& directory, const MachineProbe& probe) {
  Outcome outcome;
  if (probe.data == DataState::foreign)
    outcome.fail(directory + " is not empty and holds no PostgreSQL data");
  if (probe.data == DataState::unknown)
    outcome.add(Verdict::skipped, directory + " is not readable");
  return outcome;
}

// Node names by the system identifier of their data.
std::map<std::string, std::vector<std::string>> data_holders(const model::Preflight& seen) {
  std::map<std::string, std::vector<std::string>> found;
  for (const auto& [name, probe] : seen.nodes)
    if (probe && probe->data == DataState::cluster && !probe->system_identifier.empty())
      found[probe->system_identifier].push_back(name);
  return found;
}

Outcome judge_data(const PreflightSituation& situation) {
  const auto& directory = situation.cluster.postgresql.data_directory;
  Outcome outcome = each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    return judge_one(directory, probe);
  });
  const auto found = data_holders(situation.seen);
  if (found.size() < 2) return outcome;
  for (const auto& [identifier, names] : found)
    for (const auto& name : names)
      outcome.fail(name + ": " + directory + " holds the cluster " + identifier);
  return outcome;
}

Outcome judge_obstacles(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (!probe.obstacles_known) outcome.add(Verdict::skipped, "this check needs root and Python");
    for (const auto& obstacle : probe.obstacles) outcome.fail(obstacle);
    return outcome;
  });
}

Outcome judge_remove_ipc(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    for (const auto& file : probe.remove_ipc) outcome.add(Verdict::warn, file);
    return outcome;
  });
}

std::string in_seconds(std::int64_t milliseconds) {
  return std::to_string(milliseconds / 1000) + "." + std::to_string(milliseconds % 1000 / 100) +
         " s";
}

Outcome judge_clocks(const PreflightSituation& situation) {
  Outcome outcome;
  std::map<std::int64_t, std::string> clocks;
  for (const auto& [name, probe] : situation.seen.nodes)
    if (probe && probe->clock_offset_ms) clocks.emplace(*probe->clock_offset_ms, name);
  if (clocks.empty()) {
    outcome.add(Verdict::skipped, "no machine reported its time");
    return outcome;
  }
  const auto& [first, slow] = *clocks.begin();
  const auto& [last, fast] = *clocks.rbegin();
  // Unsigned to avoid overflow: a machine may report any number.
  const auto apart = static_cast<std::uint64_t>(last) - static_cast<std::uint64_t>(first);
  if (apart <= static_cast<std::uint64_t>(situation.limits.clocks_apart_ms)) return outcome;
  constexpr std::uint64_t kMost = 1ULL << 62U;
  outcome.fail("the clock of " + fast + " is " +
               in_seconds(static_cast<std::int64_t>(std::min(apart, kMost))) +
               " ahead of that of " + slow + "; the limit is " +
               in_seconds(situation.limits.clocks_apart_ms));
  return outcome;
}

// No time service is fine: site.yml installs one, and a container uses its host's clock.
Outcome judge_time_service(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    std::vector<std::string> services = probe.time_services;
    std::ranges::sort(services);
    services.erase(std::ranges::unique(services).begin(), services.end());
    if (services.size() < 2) return outcome;
    std::string names;
    for (const auto& name : services) names += (names.empty() ? "" : " and ") + name;
    outcome.add(Verdict::warn, names + " run at the same time");
    return outcome;
  });
}

constexpr auto kMachineChecks = std::to_array<PreflightRule>({
    {"node.reach", "SSH login works on every machine, with the pinned host key and no prompt",
     "pgmahout bootstrap pins host keys and sets up the login; see docs/getting-started.md",
     judge_reach},
    {"node.sudo", "the login is root or becomes root without a password",
     "pgmahout bootstrap sets that up with the user's password; by hand write NAME ALL=(ALL:ALL) "
     "NOPASSWD: ALL into a file of /etc/sudoers.d, and Defaults:NAME !requiretty if sudo asks for "
     "a terminal",
     judge_sudo},
    {"node.python", "Python 3 is installed, which Ansible needs",
     "apt-get install python3, or dnf install python3", judge_python},
    {"node.system", "the operating system is supported",
     "accepted are Debian 12, 13 and testing, Ubuntu 22.04 to 26.04, and as an experiment EL 9, "
     "with systemd, on x86_64 and aarch64; older ones lack the libraries that pgmahout's package "
     "needs: upgrade the machine first",
     judge_system},
    {"node.identity", "machine ids and host names differ from machine to machine",
     "cloned machines: empty /etc/machine-id, boot, and set a name with hostnamectl",
     judge_identity},
    {"node.host_name", "every machine can resolve its own name",
     "add the name to /etc/hosts there: sudo and other programs stall on an unresolvable name",
     judge_host_name},
    {"node.address", "every machine has the address that the inventory gives it",
     "set pgmahout_address to the node's address in pgmahout_network, and pgmahout_vip_interface "
     "to an existing device",
     judge_address},
    {"node.memory", "there is enough memory", "give the machine more memory", judge_memory},
    {"node.space", "there is enough space for the data and the archive",
     "mount a larger disk there, or set pgmahout_postgresql_data_directory or "
     "pgmahout_postgresql_archive_directory",
     judge_space},
    {"node.ports", "the cluster's ports are free or used by the cluster",
     "stop that program, or set other ports (pgmahout_postgresql_port, pgmahout_pgpool_port, "
     "pgmahout_pcp_port, pgmahout_watchdog_port, pgmahout_heartbeat_port; docs/settings.md has "
     "those of HAProxy, Patroni and the monitoring)",
     judge_ports},
    {"node.data", "the data directories are empty, or hold one cluster",
     "move the contents away, or set another pgmahout_postgresql_data_directory", judge_data},
    {"node.belongings", "site.yml would not take over anything that is used by something else",
     "each line says what to do", judge_obstacles},
    {"node.remove_ipc", "nothing lets logind remove the server's shared memory",
     "remove RemoveIPC=yes from the named file: it overrides the setting that site.yml writes",
     judge_remove_ipc},
    {"time.agree", "the clocks agree", "run one time synchronisation service on every node",
     judge_clocks},
    {"time.service", "one service keeps the time", "disable all of them but one",
     judge_time_service},
});

}  // namespace

std::span<const PreflightRule> machine_checks() { return kMachineChecks; }

}  // namespace pgmahout::decide
