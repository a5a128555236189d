#include <nlohmann/json.hpp>
#include <stdexcept>

#include "node/agent/operation.hpp"
#include "pgpool.hpp"
#include "ports.hpp"
#include "ports/agent/wire.hpp"

// The programs that our code runs, here and by the agents of other hosts.

namespace pgmahout::simulate {

std::shared_ptr<AgentOutput> start_agent(World& world, int node, const std::string& text) {
  auto output = std::make_shared<AgentOutput>();
  world.run(node, "agent", [output, text](Ports& there) {
    const auto request = agent::Request::parse(text);
    if (!request) throw std::logic_error("the agent does not understand: " + text);
    const auto operation = agent::find_operation(*request, agent::Caller::node);
    if (!operation) throw std::logic_error(to_string(operation.error()));
    const auto send = [&](const char* kind, const nlohmann::json& content) {
      output->lines.push_back(agent::to_protocol_line({{kind, content}}));
    };
    auto context = there.context(request->deadline((*operation)->deadline));
    context.deadline =
        context.deadline.telling([&](const std::string& words) { send("moving", words); });
    const auto result = (*operation)->run(*request, {context, [&](const nlohmann::json& progress) {
                                                       send("progress", progress);
                                                     }});
    if (result)
      send("result", *result);
    else
      send("error", agent::to_json(result.error()));
    output->has_ended = true;
  });
  return output;
}

model::Result<ports::ShellResult> Ports::Shell::run(const ports::Target& target,
                                                    const ports::Command& command,
                                                    const ports::Deadline& deadline) {
  if (target.ssh) return call_agent(owner_.world.at_address(target.ssh->host), command, deadline);
  const auto& program = command.argv.front();
  if (program.contains("/pcp_")) return call_pgpool(command, deadline);
  owner_.spend(Time{1000}, Time{30'000});
  // Of a stopped server only who it is; the rest comes through LocalServer.
  if (program.ends_with("pg_controldata"))
    return ports::ShellResult{.output = "Database system identifier: " +
                                        to_string(owner_.own_server().control.system_identifier) +
                                        "\n"};
  const auto& layout = owner_.world.layout;
  const bool is_address = program == "sudo" && (command.argv.at(2) == layout.ip_command ||
                                                command.argv.at(2) == layout.arping_command);
  return is_address ? change_address(command) : ports::ShellResult{};
}

// ip addr add and del ADDRESS, arping -U (tell all) and -D (does anybody else have it), the latter
// for the second that -w lets them wait: -D ends with 1 as soon as somebody answers.
model::Result<ports::ShellResult> Ports::Shell::change_address(const ports::Command& command) {
  constexpr Time kSecond{1'000'000};
  auto& world = owner_.world;
  const auto& words = command.argv;
  if (words.at(2) == world.layout.ip_command) {
    if (words.at(4) == "add")
      world.virtual_ip.take(owner_.host);
    else
      world.virtual_ip.drop(owner_.host);
    return ports::ShellResult{};
  }
  if (words.at(3) == "-U") {
    world.virtual_ip.announce(owner_.host);
    owner_.spend(kSecond, kSecond);
    return ports::ShellResult{};
  }
  if (world.virtual_ip.answers_beside(owner_.host))
    return ports::ShellResult{.exit_status = 1,
                              .output = "Unicast reply from " + world.cluster.vip + " [02:00]\n"};
  owner_.spend(kSecond, kSecond);
  return ports::ShellResult{};
}

// The agent is a process of its host: it keeps running when the caller is gone.
model::Result<ports::ShellResult> Ports::Shell::call_agent(int node, const ports::Command& command,
                                                           const ports::Deadline& deadline) {
  auto& world = owner_.world;
  owner_.spend(Time{20'000}, Time{150'000});
  if (const auto there = owner_.get_through(node, deadline, "cannot connect"); !there)
    return std::unexpected(there.error());
  if (world.hosts.at(static_cast<std::size_t>(node)).lets_nobody_in)
    return std::unexpected(model::Error{.what = "the key is not accepted"});
  const auto output = start_agent(world, node, command.input);
  const auto& there = world.hosts.at(static_cast<std::size_t>(node));
  while (true) {
    if (world.is_up(node) && world.both_ways(owner_.host, node) && !there.answers_lost) {
      const bool has_ended = output->has_ended;
      for (const auto& line : std::exchange(output->lines, {})) command.on_output_line(line);
      if (has_ended) break;
    }
    if (deadline.over()) return no_answer("the agent did not answer in time");
    owner_.spend(Time{5000}, Time{5000});
  }
  return ports::ShellResult{};
}

// Only an attach by follow_primary is checked, which must see the node stream first. A leader
// attaches only to make Pgpool-II search again, and a guard's observation may be old.
void Ports::Shell::note_attached(int node) const {
  if (owner_.process->name == "follow_primary")
    owner_.world.ledger.attached(node, owner_.own_pgpool().primary());
}

model::Result<ports::ShellResult> Ports::Shell::call_pgpool(const ports::Command& command,
                                                            const ports::Deadline& deadline) {
  auto& world = owner_.world;
  world.ledger.asked_pgpool(owner_.host);
  const int node =
      command.argv.at(2) == "127.0.0.1" ? owner_.host : world.at_address(command.argv.at(2));
  owner_.spend(Time{5000}, Time{40'000});
  if (const auto there = owner_.get_through(node, deadline, "Pgpool-II did not answer"); !there)
    return std::unexpected(there.error());
  if (command.argv.front().ends_with("pcp_attach_node"))
    note_attached(std::stoi(command.argv.back()));
  const auto printed = world.pgpools.at(static_cast<std::size_t>(node))->pcp(command.argv);
  if (!printed) return ports::ShellResult{.exit_status = 1, .output = "", .errors = "no Pgpool-II"};
  return ports::ShellResult{.output = *printed};
}

}  // namespace pgmahout::simulate
