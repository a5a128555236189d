#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <filesystem>
#include <set>
#include <sstream>

#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "node/observe/inspect_parts.hpp"
#include "node/observe/sql_values.hpp"
#include "ports/files.hpp"

namespace pgmahout::observe {

namespace {

using model::PgpoolState;
using model::WatchdogState;
using ports::Rows;

void read_parameters(const Rows& rows, PgpoolState& state) {
  for (const ports::Row& row : rows.rows)
    state.parameters[model::lower_case(cell(rows, row, "item"))] = cell(rows, row, "value");
}

void read_backends(const Rows& rows, PgpoolState& state) {
  for (const ports::Row& row : rows.rows)
    state.backends.push_back(
        {.id = model::leading_number<int>(cell(rows, row, "node_id")).value_or(-1),
         .host = cell(rows, row, "hostname"),
         .status = cell(rows, row, "status"),
         .role = cell(rows, row, "role"),
         .live_status = cell(rows, row, "pg_status"),
         .live_role = cell(rows, row, "pg_role"),
         .replication_state = cell(rows, row, "replication_state")});
}

// "4.3.5 (tamahomeboshi)"
std::string read_version(const Rows& rows) {
  if (rows.rows.empty() || rows.rows.front().empty()) return {};
  const std::string text = rows.rows.front().front().value_or("");
  return text.substr(0, text.find(' '));
}

// One "Label : value" line of pcp_watchdog_info --verbose. "Node Name" starts a member. Some labels
// also appear in the cluster's section, so they count only once a member has started.
void read_line(std::string_view label, std::string_view value, WatchdogState& state) {
  if (label == "Quorum state") state.quorum = value;
  if (label == "Local node escalation") state.escalated = value == "YES";
  // Up to 4.1 the leader is called master.
  if (label == "Leader Host Name" || label == "Master Host Name") state.leader_host = value;
  if (label == "Node Name") state.members.emplace_back();
  if (state.members.empty()) return;
  if (label == "Host Name") state.members.back().host = value;
  if (label == "Status Name") state.members.back().status = value;
  if (label == "Membership Status") state.members.back().membership = value;
}

namespace fs = std::filesystem;

using Switches = std::map<std::string, std::int64_t>;  // process id to its voluntary switches

constexpr std::string_view kTitle = "heartbeat receiver";  // set_ps_display() in wd_heartbeat.c

std::int64_t voluntary_switches(const fs::path& process) {
  constexpr std::string_view kLabel = "\nvoluntary_ctxt_switches:";
  const std::string status = ports::read_file(process / "status").value_or("");
  const auto at = status.find(kLabel);
  if (at == std::string::npos) return 0;
  const auto rest = model::trimmed(std::string_view(status).substr(at + kLabel.size()));
  return model::leading_number<std::int64_t>(rest).value_or(0);
}

bool is_process(const fs::path& path) {
  const std::string name = path.filename();
  return std::ranges::all_of(name, [](char letter) { return letter >= '0' && letter <= '9'; });
}

Switches receivers() {
  Switches found;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator("/proc", ignored)) {
    if (!is_process(entry.path())) continue;
    const std::string title = ports::read_file(entry.path() / "cmdline").value_or("");
    if (title.find("pgpool") != std::string::npos && title.find(kTitle) != std::string::npos)
      found[entry.path().filename()] = voluntary_switches(entry.path());
  }
  return found;
}

std::int64_t woken(const Switches& before, const Switches& after) {
  std::int64_t sum = 0;
  for (const auto& [process, count] : after) {
    const auto first = before.find(process);
    if (first != before.end()) sum += std::max<std::int64_t>(0, count - first->second);
  }
  return sum;
}

// The kernel prints an address as words of four bytes in the machine's order, "0100007F".
std::string address_of(const std::string& hexadecimal) {
  std::array<std::uint32_t, 4> words{};
  const std::size_t count = hexadecimal.size() / 8;
  if (count != 1 && count != 4) return hexadecimal;
  for (std::size_t at = 0; at < count; ++at)
    words.at(at) =
        model::parse_number<std::uint32_t>(hexadecimal.substr(at * 8, 8), 16).value_or(0);
  std::array<char, INET6_ADDRSTRLEN> text{};
  inet_ntop(count == 1 ? AF_INET : AF_INET6, words.data(), text.data(), text.size());
  return text.data();
}

// On a busy machine two datagrams may wake a process only once. A count that is too low is
// therefore measured a second time.
void listen(const InspectRequest& request, const ports::Deadline& deadline,
            model::HeartbeatState& state) {
  constexpr int kChances = 2;
  const auto wanted = std::chrono::duration_cast<ports::Duration>(
      std::chrono::duration<double>(request.listen_seconds));
  ports::Clock& clock = deadline.clock();
  for (int chance = 0; chance < kChances; ++chance) {
    const auto begin = clock.now();
    const Switches before = receivers();
    deadline.sleep(wanted);
    const Switches after = receivers();
    state.receivers = static_cast<int>(after.size());
    state.seconds = std::chrono::duration<double>(clock.now() - begin).count();
    state.heard = woken(before, after);
    if (state.heard >= request.enough_heartbeats || deadline.remaining() < wanted) return;
  }
}

}  // namespace

model::Result<PgpoolState> inspect_pgpool(const InspectRequest& request, ports::Sql& sql,
                                          const ports::Deadline& deadline) {
  const ports::SqlTarget target{.node = request.node,
                                .host = request.address,
                                .port = request.pgpool_port,
                                .user = request.pgpool_user,
                                .passfile = "/dev/null",
                                .password = request.pgpool_password,
                                .authorities_file = request.authorities_file};
  const std::vector<ports::Query> queries{{.text = "SHOW POOL_VERSION", .parameters = {}},
                                          {.text = "PGPOOL SHOW ALL", .parameters = {}},
                                          {.text = "SHOW POOL_NODES", .parameters = {}}};
  const auto answers = sql.run(target, queries, deadline);
  if (!answers) return std::unexpected(answers.error());
  PgpoolState state{.version = read_version(answers->at(0)), .parameters = {}, .backends = {}};
  read_parameters(answers->at(1), state);
  read_backends(answers->at(2), state);
  return state;
}

model::Result<WatchdogState> parse_watchdog(const std::string& output) {
  WatchdogState state;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    const auto colon = line.find(':');
    if (colon == std::string::npos) continue;
    read_line(model::trimmed(line.substr(0, colon)), model::trimmed(line.substr(colon + 1)), state);
  }
  if (state.members.empty() || state.quorum.empty())
    return std::unexpected(model::Error{.what = "cannot parse the output of pcp_watchdog_info",
                                        .command = "pcp_watchdog_info"});
  return state;
}

model::Result<WatchdogState> inspect_watchdog(const InspectRequest& request, ports::Shell& shell,
                                              const ports::Deadline& deadline) {
  const model::Layout layout = layout_for(request);
  const ports::Command command{
      .argv = {layout.pcp_bin + "/pcp_watchdog_info", "-h", "127.0.0.1", "-p",
               std::to_string(request.pcp_port), "-U", request.pgpool_user, "-w", "-v"},
      .environment = {{"PCPPASSFILE", layout.postgres_home + "/.pcppass"}}};
  const ports::Target here{.node = request.node, .ssh = {}};
  // Otherwise a hanging PCP process would use up the time of all later checks.
  const auto capped = deadline.within(std::chrono::seconds(5));
  const auto shown = ports::run_checked(shell, here, command, capped);
  if (!shown) return std::unexpected(shown.error());
  return parse_watchdog(shown->output);
}

// /proc has no datagram count per socket, and a packet capture needs root and also sees packets
// that the firewall then drops. But Pgpool-II's receiver processes only wait for heartbeats
// (wd_heartbeat.c: recvfrom or select in a loop, without a timeout). Each datagram that reaches the
// socket wakes one of them once, so their voluntary context switches count the datagrams.

std::vector<std::string> parse_udp_sockets(const std::string& text, std::uint16_t port) {
  std::set<std::string> addresses;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string slot;
    std::string local;
    words >> slot >> local;
    const auto colon = local.find(':');
    if (colon == std::string::npos) continue;
    const auto number = model::leading_number<unsigned int>(local.substr(colon + 1), 16);
    if (number == port) addresses.insert(address_of(local.substr(0, colon)));
  }
  return {addresses.begin(), addresses.end()};
}

model::HeartbeatState inspect_heartbeat(const InspectRequest& request,
                                        const ports::Deadline& deadline) {
  model::HeartbeatState state;
  for (const char* table : {"/proc/net/udp", "/proc/net/udp6"})
    for (auto& address :
         parse_udp_sockets(ports::read_file(table).value_or(""), request.heartbeat_port))
      state.bound_to.push_back(std::move(address));
  listen(request, deadline, state);
  return state;
}

}  // namespace pgmahout::observe
