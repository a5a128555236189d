#include "node/act/guard/reachability_watch.hpp"

#include <algorithm>

#include "node/act/guard/poll_until_stopped.hpp"
#include "node/act/reachability.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kBeforeSecondTry{3000};
// Short, so that a recovery shows soon.
constexpr ports::Duration kBetweenCalls{4000};
// After a rejected login. With the first two attempts that makes four in ten minutes. fail2ban bans
// a host after five, in some setups on every port, including PostgreSQL's.
constexpr ports::Duration kBetweenKnocks{200000};

ports::Duration pause_after(const model::Way& way, ports::Duration usual) {
  if (way.turned_away) return kBetweenKnocks;
  return way.silent || (way.by == "sql" && !way.is_open()) ? kBetweenCalls : usual;
}

const model::Way* like(const std::vector<model::Way>& ways, const std::string& to,
                       std::string_view by) {
  const auto found =
      std::ranges::find_if(ways, [&](const auto& way) { return way.to == to && way.by == by; });
  return found == ways.end() ? nullptr : &*found;
}

constexpr ports::Duration kBetweenWays{2000};

// Each poll uses its own logins and closes them: an open login proves nothing and costs the other
// host a process.
struct Ways {
  ReachabilityWatch watch;
  const NewShell& new_shell;
  void look() const { watch.look(*new_shell()); }
};

}  // namespace

ReachabilityWatch::ReachabilityWatch(const Context& context)
    : context_(context),
      between_turns_(settings::timers_of(context.cluster.failover_profile).between_rehearsals) {}

void ReachabilityWatch::look(ports::Shell& shell) const {
  const auto noted = noted_ways(context_);
  auto ways = try_all(shell, noted);
  const auto is_news = [&](const model::Way& way) {
    const auto* before = like(noted, way.to, way.by);
    return !way.is_open() && (before == nullptr || before->is_open());
  };
  if (std::ranges::any_of(ways, is_news)) {
    context_.deadline.sleep(kBeforeSecondTry);
    for (auto& way : ways)
      if (is_news(way)) {
        const auto& node = *context_.cluster.find(way.to);
        way = way.by == "ssh" ? test_agent_login(context_, shell, node)
                              : test_sql_login(context_, node);
      }
  }
  // Tests that were cancelled are not failures.
  if (!context_.deadline.over()) note_ways(context_, std::move(ways));
}

std::vector<model::Way> ReachabilityWatch::try_all(ports::Shell& shell,
                                                   const std::vector<model::Way>& noted) const {
  const auto both = ports::at_once(context_.runner, context_.cluster.nodes, [&](const auto& node) {
    const auto* order = like(noted, node.name, "ssh");
    const auto* question = like(noted, node.name, "sql");
    return std::pair(is_due(order, node) ? test_agent_login(context_, shell, node) : *order,
                     is_due(question, node) ? test_sql_login(context_, node) : *question);
  });
  std::vector<model::Way> ways;
  for (const auto& [order, question] : both) {
    ways.push_back(order);
    ways.push_back(question);
  }
  return ways;
}

// A login costs both sides a tenth of a second of CPU, so each node tests one node in each turn,
// and each tests a different one. The wall clock only selects the pairs: if it is wrong, two nodes
// may test the same one.
bool ReachabilityWatch::has_turn(const model::Node& node) const {
  const auto turn = context_.deadline.clock().wall_time().time_since_epoch() / between_turns_;
  const auto nodes = static_cast<std::int64_t>(context_.cluster.nodes.size());
  return (context_.self.id + turn) % nodes == node.id;
}

bool ReachabilityWatch::is_due(const model::Way* noted, const model::Node& node) const {
  if (noted == nullptr) return true;
  const auto since = context_.deadline.clock().uptime() - ports::Duration{noted->tried};
  return since >= pause_after(*noted, between_turns_) && (!noted->is_open() || has_turn(node));
}

void watch_reachability(const Context& context, const NewShell& new_shell) {
  Ways ways{.watch = ReachabilityWatch(context), .new_shell = new_shell};
  poll_until_stopped(ways, context.deadline, kBetweenWays);
}

}  // namespace pgmahout::act
