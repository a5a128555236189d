#include "node/act/entrance/own_door.hpp"

#include "model/entrance.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"
#include "node/act/entrance/doors.hpp"
#include "node/act/entrance/movable.hpp"
#include "node/act/fence.hpp"
#include "node/act/pause.hpp"
#include "node/act/records/port_notes.hpp"
#include "node/act/troubles.hpp"

namespace pgmahout::act {

namespace {

using decide::Fitness;

constexpr ports::Duration kRouteTimeout{1000};
constexpr ports::Duration kCheckLifetime{5000};
constexpr ports::Duration kLeaveTimeout{3000};
constexpr ports::Duration kLeavePoll{50};
// The uptime until which this node is leaving.
constexpr const char* kLeavingNote = ".pgmahout-leaving";

bool has_announced_leaving(const Context& context) {
  const auto until = model::parse_number<std::int64_t>(context.server.note(kLeavingNote));
  return until && context.deadline.clock().uptime().count() < *until;
}

bool is_held_down(const Context& context) {
  const auto free = check_not_held(context);
  return !free && free.error().kind == model::ErrorKind::refused;
}

// On a host whose disk hangs the proxies stall sooner or later, and Pgpool-II never serves.
Fitness fitness_with(const Context& context, Route route) {
  if (has_announced_leaving(context)) return Fitness::leaving;
  // A new major version fences and closes all nodes in turn. Clients that wait would lose their
  // connections if the address moved.
  if (route != Route::no_proxy && is_paused_by(context, model::kByUpgrade))
    return context.self.witness ? Fitness::partly : Fitness::whole;
  // A site that follows serves reads.
  if (route != Route::no_proxy && is_paused_by(context, model::kByOtherSite))
    return Fitness::partly;
  if (is_held_down(context)) return Fitness::leaving;
  const auto probed = noted_door(context);
  if (route != Route::open || probed.is_worse) return Fitness::closed;
  const bool lacks_pgpool = probed.lacks_pgpool ||
                            (model::traits_of(context.cluster).has_pools && !context.pgpool.runs());
  const bool disk_hangs = !trouble_since(context, model::kDiskTrouble).empty();
  return lacks_pgpool || disk_hangs || context.self.witness ? Fitness::partly : Fitness::whole;
}

}  // namespace

Route ask_route(const Context& context, const std::string& address) {
  constexpr long kHttpOk = 200;
  const auto answer = context.http->send(
      {.url = url_at(address, context.cluster.proxy.statistics_port, "/route?unprobed")},
      context.deadline.within(kRouteTimeout));
  if (!answer) return Route::no_proxy;
  return answer->status == kHttpOk ? Route::open : Route::closed;
}

void OwnDoor::poll() {
  const Fitness found = fitness_with(context_, ask_route(context_));
  const std::scoped_lock lock(mutex_);
  fitness_ = found;
  checked_ = context_.deadline.clock().now();
}

Fitness OwnDoor::fitness() const {
  const std::scoped_lock lock(mutex_);
  const bool is_stale = context_.deadline.clock().since(checked_) > kCheckLifetime;
  return is_stale ? std::min(fitness_, Fitness::closed) : fitness_;
}

void leave_entrance(const Context& context) {
  if (!model::guards_move_entrance(context.cluster)) return;
  const auto until = context.deadline.clock().uptime() + 2 * kLeaveTimeout;
  if (const auto noted = context.server.leave_note(kLeavingNote, std::to_string(until.count()));
      !noted)
    context.log.warn("{}", to_string(noted.error()));
  const auto is_elsewhere = [&] { return !holds_entrance(context); };
  if (!ports::wait_until(is_elsewhere, context.deadline.within(kLeaveTimeout), kLeavePoll))
    context.log.warn("no other node has taken the clients' address");
}

}  // namespace pgmahout::act
