#include "node/act/sites/heal_by_role.hpp"

#include <stop_token>

#include "node/act/poll_until_stopped.hpp"
#include "node/act/sites/follower.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/act/sorting/sorting_watch.hpp"

namespace pgmahout::act::sites {

namespace {

constexpr ports::Duration kSiteRolePoll{100};
constexpr ports::Duration kSiteWatchInterval{1000};

Context until(const Context& context, const std::stop_source& end) {
  Context part = context;
  part.deadline = {context.deadline.clock(), context.deadline.remaining(), end.get_token()};
  return part;
}

model::Result<void> heal_in_present_role(const Context& context, const Healing& as_leader,
                                         SiteWatch& watch) {
  const bool follows = read_record(context).has_value();
  std::stop_source end;
  const Context part = until(context, end);
  model::Result<void> ended;
  const auto work = [&] {
    if (follows) {
      Follower follower(part, watch);
      SortingWatch sorting(part);
      part.runner.run({[&] { poll_until_stopped(follower, part.deadline, kSiteRolePoll); },
                       [&] {
                         if (part.self.has_server())
                           poll_until_stopped(sorting, part.deadline, kSiteWatchInterval);
                       }});
    } else {
      ended = as_leader(part);
    }
    end.request_stop();
  };
  const auto await_change = [&] {
    const auto is_over = [&] {
      return end.stop_requested() || read_record(context).has_value() != follows;
    };
    std::ignore = ports::wait_until(is_over, context.deadline, kSiteRolePoll);
    end.request_stop();
  };
  context.runner.run({work, await_change});
  return ended;
}

}  // namespace

model::Result<void> heal_by_role(const Context& context, const Healing& as_leader) {
  std::stop_source end;
  const Context watching = until(context, end);
  SiteWatch watch(watching);
  model::Result<void> ended;
  const auto heal = [&] {
    while (ended && !context.deadline.over())
      ended = heal_in_present_role(context, as_leader, watch);
    end.request_stop();
  };
  context.runner.run(
      {heal, [&] { poll_until_stopped(watch, watching.deadline, kSiteWatchInterval); }});
  return ended;
}

}  // namespace pgmahout::act::sites
