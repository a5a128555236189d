#include "controller/agent/drill/breaks.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>

#include "controller/agent/order_switchover.hpp"
#include "model/json.hpp"
#include "model/layout.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"

namespace pgmahout::agent {

namespace {

using model::DrillScenario;

using Argv = std::vector<std::string>;

constexpr ports::Duration kBreakTimeout{10000};
// How long to wait for an answer from a machine that is being rebooted.
constexpr ports::Duration kRebootTimeout{2000};
constexpr const char* kTimer = "pgmahout-drill";
constexpr const char* kTable = "pgmahout_drill";

// Runs commands on a node. as_root() uses sudo, as Ansible does.
struct NodeShell {
  const DrillContext& context;
  const model::Node& node;
  std::stop_token stop;

  model::Result<ports::ShellResult> run(Argv argv, std::string input = "",
                                        ports::Duration patience = kBreakTimeout) const {
    const auto target = context.reach.target_of(node);
    const ports::Command command{.argv = std::move(argv), .input = std::move(input)};
    const ports::Deadline deadline(context.clock, patience, stop);
    return ports::run_checked(context.reach.shell, target, command, deadline);
  }
  model::Result<ports::ShellResult> as_root(Argv argv, std::string input = "",
                                            ports::Duration patience = kBreakTimeout) const {
    argv.insert(argv.begin(), {"sudo", "-n"});
    return run(std::move(argv), std::move(input), patience);
  }
};

Argv kill_service(const std::string& service) {
  return {"systemctl", "kill", "--signal=KILL", service};
}

// The owner of the pid file does the killing, so that the file cannot aim root at another process.
constexpr const char* kKillServer = R"sh(pid=$(head -n 1 "$0/postmaster.pid") &&
children=$(cat "/proc/$pid/task/$pid/children") && kill -9 "$pid" && { kill -9 $children || :; })sh";

// A manager that runs PostgreSQL shares its unit with it. These two kill only one of them.
Argv kill_server(const model::Cluster& cluster, const model::Layout& layout) {
  if (!model::traits_of(cluster).runs_server) return kill_service(layout.postgresql_service);
  return {"runuser", "-u", "postgres",  "--",
          "sh",      "-c", kKillServer, cluster.postgresql.data_directory};
}

Argv kill_manager(const model::Cluster& cluster, const model::Layout& layout) {
  if (!model::traits_of(cluster).runs_server) return kill_service(layout.arbiter_service);
  return {"systemctl", "kill", "--signal=KILL", "--kill-who=main", layout.postgresql_service};
}

model::Result<void> without_answer(const model::Result<ports::ShellResult>& result) {
  if (result) return {};
  return std::unexpected(result.error());
}

// Arms a systemd timer on the machine first, so that the partition ends even if this process dies.
model::Result<void> cut_off(const NodeShell& remote, const Break& plan,
                            const std::function<void()>& at_the_break) {
  const auto connection = remote.run({"printenv", "SSH_CONNECTION"});
  if (!connection) return std::unexpected(connection.error());
  const auto rules = partition_rules(connection->output);
  if (!rules) return std::unexpected(rules.error());
  const auto armed = remote.as_root({"systemd-run", "--collect", std::string("--unit=") + kTimer,
                                     fmt::format("--on-active={}ms", plan.hold.count()),
                                     "--timer-property=AccuracySec=100ms", "nft", "delete", "table",
                                     "inet", kTable});
  if (!armed) return std::unexpected(armed.error());
  at_the_break();
  return without_answer(remote.as_root({"nft", "-f", "-"}, *rules));
}

// The machine reboots before it can answer.
model::Result<void> force_reboot(const NodeShell& remote,
                                 const std::function<void()>& at_the_break) {
  at_the_break();
  const auto result =
      remote.as_root({"reboot", "--force", "--force", "--no-sync"}, "", kRebootTimeout);
  if (!result && result.error().kind != model::ErrorKind::no_answer)
    return std::unexpected(result.error());
  return {};
}

model::Result<void> switch_over(const DrillContext& context, const Break& plan,
                                const std::function<void()>& at_the_break) {
  at_the_break();
  return model::without_value(
      order_switchover(context.reach, {*plan.leader, plan.proposal.from, plan.proposal.to},
                       context.within(kSwitchoverTimeout), [&](const nlohmann::json& progress) {
                         if (progress.contains("step"))
                           context.print(model::field<std::string>(progress, "step", ""));
                       }));
}

constexpr std::array<BreakRow, 7> kBreaks{{
    {DrillScenario::crash, "kill every process of PostgreSQL on the primary (SIGKILL)",
     "its guard starts it again in place, or a standby takes its place", ports::Duration{3000},
     model::Stack::pgpool},
    {DrillScenario::crash, "kill every process of PostgreSQL on the primary (SIGKILL)",
     "Patroni starts it again in place, or a standby takes its place", ports::Duration{3000},
     model::Stack::patroni},
    {DrillScenario::power,
     "reboot the primary's machine at once, with nothing written to disk",
     "a standby takes its place; the machine boots and rejoins",
     ports::Duration{5000},
     {}},
    {DrillScenario::partition,
     "cut the primary's machine off from every machine except this one",
     "it stops itself and a standby takes its place; a timer on it ends the partition",
     ports::Duration{3000},
     {}},
    {DrillScenario::leader, "kill the Pgpool-II that leads the watchdogs (SIGKILL)",
     "another Pgpool-II becomes leader; systemd restarts the killed one", ports::Duration{3000},
     model::Stack::pgpool},
    {DrillScenario::leader, "kill the Patroni that holds the leader's key (SIGKILL)",
     "PostgreSQL runs on; systemd restarts Patroni, which takes it over", ports::Duration{3000},
     model::Stack::patroni},
    {DrillScenario::switchover,
     "make a standby the primary, as pgmahout switchover does",
     "the old primary starts as a standby",
     ports::Duration{1000},
     {}},
}};

bool is_of(int family, const std::string& address) {
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  return inet_pton(family, address.c_str(), bytes.data()) == 1;
}

bool is_port(const std::string& text) {
  return model::parse_number<std::uint16_t>(text).value_or(0) != 0;
}

// The priority puts this table before all others, so that none lets blocked traffic through. IPv6
// needs ICMP neighbour discovery, or even the SSH connection would die.
constexpr const char* kRules = R"(table inet pgmahout_drill {{
  chain hear {{
    type filter hook input priority -400; policy drop;
    iifname "lo" accept
    icmpv6 type {{ nd-neighbor-solicit, nd-neighbor-advert }} accept
    {0} saddr {1} tcp dport {2} accept
  }}
  chain say {{
    type filter hook output priority -400; policy drop;
    oifname "lo" accept
    icmpv6 type {{ nd-neighbor-solicit, nd-neighbor-advert }} accept
    {0} daddr {1} tcp sport {2} accept
  }}
  chain pass {{
    type filter hook forward priority -400; policy drop;
  }}
}}
)";

}  // namespace

model::Result<void> prepare(const DrillContext& context, const Break& plan) {
  const NodeShell remote{context, *plan.node, context.stop};
  if (plan.scenario == DrillScenario::switchover) return {};
  if (plan.scenario != DrillScenario::partition) return without_answer(remote.as_root({"true"}));
  if (const auto able = remote.as_root({"nft", "list", "tables"}); !able) {
    auto error = able.error();
    error.hint = "a partition needs nftables on the node: install the package nftables there";
    return std::unexpected(error);
  }
  return clear_up(context, plan);
}

model::Result<void> inject_fault(const DrillContext& context, const Break& plan,
                                 const std::function<void()>& at_the_break) {
  const NodeShell remote{context, *plan.node, context.stop};
  const auto layout = model::layout_of(context.cluster, *plan.node);
  switch (plan.scenario) {
    case DrillScenario::crash:
      at_the_break();
      return without_answer(remote.as_root(kill_server(context.cluster, layout)));
    case DrillScenario::leader:
      at_the_break();
      return without_answer(remote.as_root(kill_manager(context.cluster, layout)));
    case DrillScenario::power:
      return force_reboot(remote, at_the_break);
    case DrillScenario::partition:
      return cut_off(remote, plan, at_the_break);
    case DrillScenario::switchover:
      break;
  }
  return switch_over(context, plan, at_the_break);
}

std::optional<bool> is_set_up(const DrillContext& context, const Break& plan) {
  if (plan.scenario != DrillScenario::partition) return false;
  const NodeShell remote{context, *plan.node, context.stop};
  const auto tables = remote.as_root({"nft", "list", "tables"});
  if (!tables) return std::nullopt;
  return tables->output.contains(kTable);
}

// Declares the table first, so that the delete succeeds even if it did not exist.
model::Result<void> clear_up(const DrillContext& context, const Break& plan) {
  if (plan.scenario != DrillScenario::partition) return {};
  const NodeShell remote{context, *plan.node, {}};
  const auto gone = remote.as_root(
      {"nft", "-f", "-"}, fmt::format("table inet {0} {{}}\ndelete table inet {0}\n", kTable));
  // Fails harmlessly if there is no timer.
  [[maybe_unused]] const auto stopped =
      remote.as_root({"systemctl", "stop", std::string(kTimer) + ".timer"});
  return without_answer(gone);
}

std::span<const BreakRow> break_table() { return kBreaks; }

const BreakRow& break_row(const model::Cluster& cluster, DrillScenario scenario) {
  return *std::ranges::find_if(kBreaks, [&](const BreakRow& row) {
    return row.scenario == scenario && model::applies(row.only, cluster);
  });
}

std::vector<std::string> drill_steps(const model::Cluster& cluster, DrillScenario scenario,
                                     int rounds, ports::Duration hold) {
  const auto& row = break_row(cluster, scenario);
  std::vector<std::string> steps{
      "write increasing numbers as a client does, into a schema of their own, pgmahout_drill",
      "watch every node, twenty times a second", std::string(row.what)};
  if (scenario == DrillScenario::partition)
    steps.push_back(fmt::format("keep the partition for {} s", hold.count() / 1000));
  steps.push_back("wait until all is well: " + std::string(row.heals));
  steps.emplace_back("look for every acknowledged number on every node, and drop the schema");
  if (rounds > 1) steps.push_back(fmt::format("again, {} times in all", rounds));
  return steps;
}

// "CLIENT CLIENT_PORT SERVER SERVER_PORT" as sshd sees them, so NAT or a jump host does not matter.
model::Result<std::string> partition_rules(std::string_view ssh_connection) {
  std::istringstream words{std::string(ssh_connection)};
  std::string client;
  std::string client_port;
  std::string server;
  std::string port;
  words >> client >> client_port >> server >> port;
  const bool ipv4 = is_of(AF_INET, client);
  if ((!ipv4 && !is_of(AF_INET6, client)) || !is_port(port))
    return std::unexpected(model::Error{
        .what = "sshd does not say where this connection comes from: it would be cut off, too",
        .command = "printenv SSH_CONNECTION",
        .hint = "connect to the machine through its sshd"});
  return fmt::format(kRules, ipv4 ? "ip" : "ip6", client, port);
}

}  // namespace pgmahout::agent
