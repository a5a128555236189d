#include "node/act/self_check/reachability.hpp"

#include <algorithm>

#include "model/stack.hpp"
#include "node/observe/commit_probe.hpp"
#include "node/observe/server.hpp"
#include "observe/links_json.hpp"
#include "ports/agent/client.hpp"
#include "ports/clock.hpp"
#include "ports/ssh/session.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLinkTestTimeout{4000};
constexpr ports::Duration kLinkConnectTimeout{1000};
constexpr ports::Duration kLinkLoginTimeout{2000};

std::int64_t uptime(const Context& context) { return context.deadline.clock().uptime().count(); }

// A login is "refused" only when the host key differs from the pinned one.
std::string remedy(const model::Error& error) {
  if (error.kind == model::ErrorKind::refused)
    return "if that machine's host keys were changed on purpose, run site.yml to distribute them; "
           "if not, find out which machine answers at that address";
  if (error.what.starts_with(ports::ssh::kUnreadableKey))
    return "run site.yml, which installs that key";
  if (!error.hint.empty()) return error.hint;
  return "sshd there must accept the user postgres with the nodes' key, which site.yml installs: "
         "look for AllowUsers and the like in /etc/ssh/sshd_config and sshd_config.d";
}

// A host that boots or shuts down has its network up and no sshd. An agent's own error may tell of
// a refused connection, too.
bool has_no_sshd(const model::Error& error) {
  return error.what.starts_with("cannot connect to ") && observe::is_refused(error);
}

// Retries only after no answer: the machine may be busy, and a retry costs only time. A rejected
// login is not retried immediately, because fail2ban counts failures.
template <typename Try>
model::Link twice(const Try& attempt) {
  auto link = attempt();
  return link.silent ? attempt() : link;
}

// Setting connect_within makes this a different endpoint from that of all other calls, which forces
// a new login. An open connection would prove nothing.
model::Link try_agent_login(const Context& context, ports::Shell& shell, const model::Node& node) {
  agent::Client client(shell, {context.layout.libexec + "/node"});
  auto target = agent_of(context, node);
  target.ssh->connect_within = kLinkConnectTimeout;
  const auto answer =
      client.call(target, {{"operation", "rehearse"}}, context.deadline.within(kLinkTestTimeout));
  model::Link link{.to = node.name, .by = "ssh", .tried = uptime(context)};
  if (answer) return link;
  const auto& error = answer.error();
  link.obstacle = error.what;
  link.next = remedy(error);
  link.silent = error.kind == model::ErrorKind::no_answer || has_no_sshd(error);
  link.turned_away = error.kind == model::ErrorKind::failed && error.hint.empty();
  return link;
}

constexpr const char* kLargeStatementIsLost = "a login works, but a large statement gets no answer";

// A login fits into small packets, and a failover's questions do not. The statement has no column,
// so it waits for no lock on a catalog.
bool loses_large_statement(const Context& context, ports::SqlSession& session) {
  const auto answer =
      session.run({.text = "SELECT /*" + std::string(observe::kMoreThanOnePacket, '.') + "*/"},
                  context.deadline.within(kLinkLoginTimeout));
  return !answer && answer.error().kind == model::ErrorKind::no_answer;
}

// The logins of our tools, of a standby and of Pgpool-II's checks, up to the first that fails.
model::Result<void> try_logins(const Context& context, const model::Node& node) {
  if (!node.has_server()) return {};
  std::vector targets{superuser_at(context, node),
                      role_at(context, node, context.cluster.postgresql.replication_user)};
  targets.front().options.clear();  // Patroni and pgBackRest send none
  targets.back().replication = true;
  if (model::traits_of(context.cluster).has_pools)
    targets.push_back(role_at(context, node, context.cluster.pgpool.user));
  for (const auto& target : targets) {
    const auto session = context.sql.connect(target, context.deadline.within(kLinkLoginTimeout));
    if (!session) return std::unexpected(session.error());
    if (&target == &targets.front() && loses_large_statement(context, **session))
      return std::unexpected(
          model::Error{.kind = model::ErrorKind::no_answer, .what = kLargeStatementIsLost});
  }
  return {};
}

// site.yml mends the way to the server and the proof of identity (class 28), but no role's setting.
std::string login_remedy(const model::Error& error) {
  if (error.what == kLargeStatementIsLost)
    return "check the MTU between these nodes: ping -M do -s 1472 must pass for an MTU of 1500";
  if (error.sqlstate.empty() || error.sqlstate.starts_with("28"))
    return "run site.yml: it writes pg_hba.conf there, and ~postgres/.pgpass on every node";
  if (error.sqlstate == "58P01")  // a library is missing
    return "install that library, or reset the setting that loads it; this logs in without it: "
           "PGOPTIONS='-c session_preload_libraries= -c local_preload_libraries=' psql";
  return "remove the cause that the error names";
}

model::Link try_sql_login(const Context& context, const model::Node& node) {
  const auto session = try_logins(context, node);
  model::Link link{.to = node.name, .by = "sql", .tried = uptime(context)};
  if (session || observe::is_refused(session.error()) || ports::is_starting(session.error()))
    return link;
  link.obstacle = session.error().what;
  link.next = login_remedy(session.error());
  link.silent = !observe::turns_away(session.error());
  return link;
}

void log_change(const Context& context, const model::Link& link) {
  if (link.is_open())
    context.log.info("node={} can be reached again by {}", link.to, link.by);
  else
    context.log.warn("node={} cannot be reached by {}: {}", link.to, link.by, link.obstacle);
}

}  // namespace

model::Link test_agent_login(const Context& context, ports::Shell& shell, const model::Node& node) {
  return twice([&] { return try_agent_login(context, shell, node); });
}

model::Link test_sql_login(const Context& context, const model::Node& node) {
  return twice([&] { return try_sql_login(context, node); });
}

std::vector<model::Link> test_reachability(const Context& context) {
  std::vector<model::Link> links(2 * context.cluster.nodes.size());
  std::vector<std::function<void()>> pieces;
  for (std::size_t index = 0; index < context.cluster.nodes.size(); ++index) {
    const auto& node = context.cluster.nodes[index];
    pieces.emplace_back(
        [&, index] { links[2 * index] = test_agent_login(context, context.shell, node); });
    pieces.emplace_back([&, index] { links[2 * index + 1] = test_sql_login(context, node); });
  }
  context.runner.run(pieces);
  return links;
}

model::Result<void> check_agents_reachable(const Context& context) {
  const auto tried = ports::at_once(context.runner, context.cluster.nodes, [&](const auto& node) {
    return test_agent_login(context, context.shell, node);
  });
  const auto closed = std::ranges::find_if_not(tried, &model::Link::is_open);
  if (closed == tried.end()) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = context.self.name + " cannot send requests to " +
                                              closed->to + ": " + closed->obstacle,
                                      .hint = closed->next});
}

std::vector<model::Link> recorded_links(const Context& context) {
  return observe::links_from_text(context.server.note(model::kLinksRecord), uptime(context));
}

void record_links(const Context& context, std::vector<model::Link> links) {
  const auto before = recorded_links(context);
  for (auto& link : links) {
    const auto noted = std::ranges::find_if(
        before, [&](const model::Link& each) { return each.to == link.to && each.by == link.by; });
    const bool changed =
        noted == before.end() ? !link.is_open() : noted->is_open() != link.is_open();
    if (changed) log_change(context, link);
    link.since = changed || noted == before.end() ? ports::timestamp(context.deadline.clock())
                                                  : noted->since;
  }
  const auto left = context.server.leave_note(model::kLinksRecord,
                                              observe::links_to_text(links, uptime(context)));
  if (!left) context.log.warn("cannot record which nodes are reachable: {}", left.error().what);
}

}  // namespace pgmahout::act
