#include "node/act/pgpool/vip_watch.hpp"

#include "node/act/network/vip.hpp"
#include "node/act/pgpool/watchdog_view.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/decide/vip_decision.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kVipLeaderQueryTimeout{1000};
constexpr ports::Duration kVipChangeTimeout{3000};
// After 1, 3, 7 and 15 seconds. A host that misses all of these is not on the network.
constexpr int kAnnouncements = 4;
constexpr ports::Duration kFirstPause{1000};

}  // namespace

void VipWatch::poll() {
  const bool here = vip_is_here(context_);
  auto question = ask(here);
  const bool left_behind = decide::vip_was_left_behind(question);
  question.ms = left_behind_.poll(left_behind, now()).count();
  if (decide::vip_is_taken_away(question)) {
    context_.log.error("{} is on this node, but no watchdog leads here: removing it",
                       context_.cluster.vip);
    const auto dropped = drop_vip(within(context_, kVipChangeTimeout));
    if (!dropped) context_.log.error("{}", to_string(dropped.error()));
    left_behind_.restart();
  }
  if (decide::vip_is_missing(question)) take_unless_held();
  if (here && !was_here_) {
    announcements_ = kAnnouncements;
    next_ = now() + kFirstPause;
  }
  was_here_ = here;
  // Never announce an address that was left behind: all clients would send to the wrong host.
  if (here && !left_behind && announcements_ > 0 && now() >= next_) announce_again();
}

decide::VipQuestion VipWatch::ask(bool here) const {
  const bool survives = is_survivor(context_);
  if (!here && !survives) return {};
  const auto watchdog = ask_watchdog(within(context_, kVipLeaderQueryTimeout));
  return {.here = here,
          .pgpool_runs = context_.pgpool.runs(),
          .leads = watchdog ? std::optional(watchdog->leader) : std::nullopt,
          .is_led = !watchdog || leader_of(*watchdog, context_.cluster) != nullptr,
          .is_survivor = survives};
}

void VipWatch::take_unless_held() const {
  const Context bounded = within(context_, kVipChangeTimeout);
  const auto holder = holder_of_vip(bounded);
  if (holder && *holder) return;
  if (const auto done = holder ? take_vip(bounded) : model::without_value(holder); !done)
    context_.log.warn("{}", to_string(done.error()));
}

void VipWatch::announce_again() {
  const auto pause = kFirstPause * (2 << (kAnnouncements - announcements_));
  --announcements_;
  const auto done = announce_vip(within(context_, kVipChangeTimeout));
  if (!done) context_.log.warn("{}", to_string(done.error()));
  next_ = now() + pause;
}

}  // namespace pgmahout::act
