#include "node/act/guard/reachability_watch.hpp"

#include <algorithm>

#include "node/act/poll_until_stopped.hpp"
#include "node/act/self_check/reachability.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kSecondTestDelay{3000};
// Short, so that a recovery shows soon.
constexpr ports::Duration kFailedLinkInterval{4000};
// One statement or one line of pg_hba.conf can end these logins, and they cost little.
constexpr ports::Duration kSqlLinkInterval{20000};
// After a rejected login. With the first two attempts that makes four in ten minutes. fail2ban bans
// a host after five, in some setups on every port, including PostgreSQL's.
constexpr ports::Duration kRejectedLoginInterval{200000};

ports::Duration pause_after(const model::Link& link, ports::Duration usual) {
  if (link.turned_away) return kRejectedLoginInterval;
  return link.silent || (link.by == "sql" && !link.is_open()) ? kFailedLinkInterval : usual;
}

const model::Link* find_link(const std::vector<model::Link>& links, const std::string& to,
                             std::string_view by) {
  const auto found =
      std::ranges::find_if(links, [&](const auto& link) { return link.to == to && link.by == by; });
  return found == links.end() ? nullptr : &*found;
}

constexpr ports::Duration kReachabilityInterval{2000};

// Each poll uses its own logins and closes them: an open login proves nothing and costs the other
// host a process.
struct LinkTests {
  ReachabilityWatch watch;
  const NewShell& new_shell;
  void poll() const { watch.poll(*new_shell()); }
};

}  // namespace

ReachabilityWatch::ReachabilityWatch(const Context& context)
    : context_(context),
      between_turns_(settings::timers_of(context.cluster.failover_profile).between_rehearsals) {}

void ReachabilityWatch::poll(ports::Shell& shell) const {
  const auto noted = recorded_links(context_);
  auto links = try_all(shell, noted);
  const auto has_just_failed = [&](const model::Link& link) {
    const auto* before = find_link(noted, link.to, link.by);
    return !link.is_open() && (before == nullptr || before->is_open());
  };
  if (std::ranges::any_of(links, has_just_failed)) {
    context_.deadline.sleep(kSecondTestDelay);
    for (auto& link : links)
      if (has_just_failed(link)) {
        const auto& node = *context_.cluster.find(link.to);
        link = link.by == "ssh" ? test_agent_login(context_, shell, node)
                                : test_sql_login(context_, node);
      }
  }
  // Tests that were cancelled are not failures.
  if (!context_.deadline.over()) record_links(context_, std::move(links));
}

std::vector<model::Link> ReachabilityWatch::try_all(ports::Shell& shell,
                                                    const std::vector<model::Link>& noted) const {
  const auto both = ports::at_once(context_.runner, context_.cluster.nodes, [&](const auto& node) {
    const auto* order = find_link(noted, node.name, "ssh");
    const auto* question = find_link(noted, node.name, "sql");
    return std::pair(is_due(order, node) ? test_agent_login(context_, shell, node) : *order,
                     is_due(question, node) ? test_sql_login(context_, node) : *question);
  });
  std::vector<model::Link> links;
  for (const auto& [order, question] : both) {
    links.push_back(order);
    links.push_back(question);
  }
  return links;
}

// A login costs both sides a tenth of a second of CPU, so each node tests one node in each turn,
// and each tests a different one. The wall clock only selects the pairs: if it is wrong, two nodes
// may test the same one.
bool ReachabilityWatch::has_turn(const model::Node& node) const {
  const auto turn = context_.deadline.clock().wall_time().time_since_epoch() / between_turns_;
  const auto nodes = static_cast<std::int64_t>(context_.cluster.nodes.size());
  return (context_.self.id + turn) % nodes == node.id;
}

bool ReachabilityWatch::is_due(const model::Link* noted, const model::Node& node) const {
  if (noted == nullptr) return true;
  const auto since = context_.deadline.clock().uptime() - ports::Duration{noted->tried};
  if (noted->by == "sql") return since >= pause_after(*noted, kSqlLinkInterval);
  return since >= pause_after(*noted, between_turns_) && (!noted->is_open() || has_turn(node));
}

void watch_reachability(const Context& context, const NewShell& new_shell) {
  LinkTests links{.watch = ReachabilityWatch(context), .new_shell = new_shell};
  poll_until_stopped(links, context.deadline, kReachabilityInterval);
}

}  // namespace pgmahout::act
