#include "node/act/reachability.hpp"

#include <algorithm>

#include "node/observe/server.hpp"
#include "observe/ways_json.hpp"
#include "ports/agent/client.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToTry{4000};
constexpr ports::Duration kToConnect{1000};
constexpr ports::Duration kToLogIn{2000};

std::int64_t uptime(const Context& context) { return context.deadline.clock().uptime().count(); }

// A login is "refused" only when the host key differs from the pinned one.
std::string way_out(const model::Error& error) {
  if (error.kind == model::ErrorKind::refused)
    return "if that machine's host keys were changed on purpose, run site.yml to distribute them; "
           "if not, find out which machine answers at that address";
  if (!error.hint.empty()) return error.hint;
  return "sshd there must accept the user postgres with the nodes' key, which site.yml installs: "
         "look for AllowUsers and the like in /etc/ssh/sshd_config and sshd_config.d";
}

// Retries only after no answer: the machine may be busy, and a retry costs only time. A rejected
// login is not retried immediately, because fail2ban counts failures.
template <typename Try>
model::Way twice(const Try& try_it) {
  auto way = try_it();
  return way.silent ? try_it() : way;
}

// Setting connect_within makes this a different endpoint from that of all other calls, which forces
// a new login. An open connection would prove nothing.
model::Way order_once(const Context& context, ports::Shell& shell, const model::Node& node) {
  agent::Client client(shell, {context.layout.libexec + "/node"});
  auto target = agent_of(context, node);
  target.ssh->connect_within = kToConnect;
  const auto answer =
      client.call(target, {{"operation", "rehearse"}}, context.deadline.within(kToTry));
  model::Way way{.to = node.name, .by = "ssh", .tried = uptime(context)};
  // An older agent cannot rehearse, but it accepted the login and answered.
  if (answer || agent::is_unknown_operation(answer.error())) return way;
  const auto& error = answer.error();
  way.obstacle = error.what;
  way.next = way_out(error);
  way.silent = error.kind == model::ErrorKind::no_answer;
  way.turned_away = error.kind == model::ErrorKind::failed && error.hint.empty();
  return way;
}

model::Way question_once(const Context& context, const model::Node& node) {
  const auto session =
      context.sql.connect(superuser_at(context, node), context.deadline.within(kToLogIn));
  model::Way way{.to = node.name, .by = "sql", .tried = uptime(context)};
  if (session || observe::is_refused(session.error())) return way;
  way.obstacle = session.error().what;
  way.next = "run site.yml: it writes pg_hba.conf there, and ~postgres/.pgpass on every node";
  way.silent = !observe::turns_away(session.error());
  return way;
}

void tell_change(const Context& context, const model::Way& way) {
  if (way.is_open())
    context.log.info("node={} can be reached again by {}", way.to, way.by);
  else
    context.log.warn("node={} cannot be reached by {}: {}", way.to, way.by, way.obstacle);
}

}  // namespace

model::Way test_agent_login(const Context& context, ports::Shell& shell, const model::Node& node) {
  return twice([&] { return order_once(context, shell, node); });
}

model::Way test_sql_login(const Context& context, const model::Node& node) {
  return twice([&] { return question_once(context, node); });
}

std::vector<model::Way> test_reachability(const Context& context) {
  std::vector<model::Way> ways(2 * context.cluster.nodes.size());
  std::vector<std::function<void()>> pieces;
  for (std::size_t index = 0; index < context.cluster.nodes.size(); ++index) {
    const auto& node = context.cluster.nodes[index];
    pieces.emplace_back(
        [&, index] { ways[2 * index] = test_agent_login(context, context.shell, node); });
    pieces.emplace_back([&, index] { ways[2 * index + 1] = test_sql_login(context, node); });
  }
  context.runner.run(pieces);
  return ways;
}

model::Result<void> check_agents_reachable(const Context& context) {
  const auto tried = ports::at_once(context.runner, context.cluster.nodes, [&](const auto& node) {
    return test_agent_login(context, context.shell, node);
  });
  const auto closed = std::ranges::find_if_not(tried, &model::Way::is_open);
  if (closed == tried.end()) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = context.self.name + " cannot send orders to " + closed->to + ": " + closed->obstacle,
      .hint = closed->next});
}

std::vector<model::Way> noted_ways(const Context& context) {
  return observe::ways_from_text(context.server.note(model::kWaysRecord), uptime(context));
}

void note_ways(const Context& context, std::vector<model::Way> ways) {
  const auto before = noted_ways(context);
  for (auto& way : ways) {
    const auto noted = std::ranges::find_if(
        before, [&](const model::Way& each) { return each.to == way.to && each.by == way.by; });
    const bool changed = noted == before.end() ? !way.is_open() : noted->is_open() != way.is_open();
    if (changed) tell_change(context, way);
    way.since = changed || noted == before.end() ? ports::timestamp(context.deadline.clock())
                                                 : noted->since;
  }
  const auto left =
      context.server.leave_note(model::kWaysRecord, observe::ways_to_text(ways, uptime(context)));
  if (!left) context.log.warn("cannot record which nodes are reachable: {}", left.error().what);
}

}  // namespace pgmahout::act
