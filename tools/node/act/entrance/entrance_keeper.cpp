#include "node/act/entrance/entrance_keeper.hpp"

#include <algorithm>

#include "model/entrance.hpp"
#include "node/act/entrance/own_door.hpp"
#include "node/act/entrance/pooler_hold.hpp"
#include "node/act/entrance/stranded_clients.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/troubles.hpp"

namespace pgmahout::act {

namespace {

using decide::Door;
using decide::EntranceStep;
using decide::Hold;

constexpr ports::Duration kDoorInterval{200};
constexpr ports::Duration kStrandedInterval{500};
constexpr ports::Duration kKeeperInterval{50};
constexpr ports::Duration kDoorSilence{600};
constexpr ports::Duration kHolderProbeTimeout{300};
// site.yml restarts all guards at about the same time.
constexpr ports::Duration kGuardsStartWithin{3000};
constexpr ports::Duration kUnguardedGrace{10000};
constexpr ports::Duration kUnguardedInterval{500};
// Longer than the pause between two attempts and a hanging hook together.
constexpr ports::Duration kFailureShown{90000};

bool has_holder(std::span<const Door> heard) {
  return std::ranges::any_of(heard, [](const Door& door) { return door.hold != Hold::none; });
}

// A survivor waits for no node that it does not hear.
std::size_t voters(const Context& context, std::span<const Door> heard) {
  const auto nodes = context.cluster.nodes.size();
  return 2 * (heard.size() + 1) <= nodes && is_survivor(context) ? heard.size() + 1 : nodes;
}

struct DoorAsker {
  const Context& context;
  Doors& doors;
  const model::Node& node;

  void poll() const { doors.ask(context, node); }
};

}  // namespace

EntranceKeeper::EntranceKeeper(const Context& context, Doors& doors, ports::Echo& echo,
                               std::function<Door()> look)
    : context_(context),
      doors_(doors),
      echo_(echo),
      look_(std::move(look)),
      movable_(movable_of(context.cluster)),
      started_(now()),
      last_failure_(now() - kFailureShown),
      affirmation_(movable_.first_pause, movable_.longest_pause) {}

void EntranceKeeper::poll() {
  const auto heard = doors_.heard_since(now() - kDoorSilence);
  refresh(heard);
  const decide::EntranceQuestion question{own_, heard, voters(context_, heard)};
  const auto decision = decide::decide_entrance(question);
  const bool acts = is_due(decision) && retry_.is_due(now());
  if (decision.step != EntranceStep::take) unguarded_.restart();
  if (now() - last_failure_ >= kFailureShown) end_trouble(context_, model::kEntranceTrouble);
  if (decision.step == EntranceStep::stay) {
    if (own_.hold == Hold::holds && decide::is_with_most(question)) affirm(heard);
  } else if (acts && decision.step == EntranceStep::give_up) {
    give_up(decision.reason);
  } else if (acts && (decision.step == EntranceStep::relieve || is_free(heard))) {
    take(decision.reason, heard);
  }
}

void EntranceKeeper::refresh(Heard heard) {
  const auto term = own_.term;
  own_ = look_();
  own_.hold = holds_entrance(context_) ? Hold::holds : Hold::none;
  own_.term = own_.hold == Hold::holds ? term : 0;
  own_.hears_holder = has_holder(heard);
  // The next best node gets its turn.
  if (own_.hold == Hold::none && !retry_.is_due(now())) own_.fitness = decide::Fitness::leaving;
  for (const Door& other : heard) highest_term_ = std::max(highest_term_, other.term);
  doors_.set_own(own_);
}

bool EntranceKeeper::is_due(const decide::EntranceDecision& decision) {
  if (std::exchange(step_, decision.step) != decision.step) step_due_.restart();
  return step_due_.poll(true, now()).count() >= decision.after_ms;
}

// A silent guard may only be restarting, or starved. Its host's kernel answers all the same.
bool EntranceKeeper::is_free(Heard heard) {
  const auto& cluster = context_.cluster;
  if (heard.size() + 1 == cluster.nodes.size()) return true;
  const auto* last = cluster.find(doors_.last_holder());
  if (last == nullptr && now() - started_ < kGuardsStartWithin) return false;
  if (last == nullptr && !movable_.is_on_host) return true;
  const std::string& address = movable_.is_on_host ? cluster.vip : last->address;
  const bool answers = echo_.answers(address, cluster.proxy.write_port,
                                     context_.deadline.within(kHolderProbeTimeout));
  // Another node may have taken it during the probe, or this whole machine may have been paused.
  if (!answers) {
    const auto now_heard = doors_.heard_since(now() - kDoorSilence);
    return !context_.deadline.stopped() &&
           decide::decide_entrance({own_, now_heard, voters(context_, now_heard)}).step ==
               EntranceStep::take;
  }
  context_.deadline.sleep(kUnguardedInterval);
  if (unguarded_.poll(true, now()) < kUnguardedGrace || own_.fitness <= decide::Fitness::closed ||
      ask_route(context_, address) == Route::open)
    return false;
  unguarded_.restart();
  if (!movable_.is_on_host) return true;
  context_.log.error("a host without a guard has {}, and leads no client to the primary", address);
  for (const auto* node : peers(context_))
    if (!std::ranges::contains(heard, node->name, &Door::node)) drop_vip_at(context_, *node);
  return false;
}

void EntranceKeeper::take(const std::string& reason, Heard heard) {
  const auto holder = std::ranges::find(heard, Hold::holds, &Door::hold);
  const auto* from = holder == heard.end() ? nullptr : context_.cluster.find(holder->node);
  own_.hold = Hold::taking;
  own_.term = ++highest_term_;
  doors_.set_own(own_);
  const auto done = movable_.take(context_, from);
  report(done);
  if (!done) {
    retry_.failed(now());
    return;
  }
  retry_.reset();
  affirmation_.reset();
  // Clients hear of it before the old holder does, so that none of their packets is lost.
  if (movable_.is_on_host) report(movable_.affirm(context_));
  affirmation_.failed(now());
  context_.log.info("{} is here: {}", model::entrance_address(context_.cluster), reason);
}

void EntranceKeeper::give_up(const std::string& reason) {
  const auto done = movable_.give_up(context_);
  report(done);
  if (done)
    context_.log.info("{} is given up: {}", model::entrance_address(context_.cluster), reason);
  else
    retry_.failed(now());
}

// Repeated with growing pauses: a switch may miss an announcement. A second holder may have drawn
// clients away, so they are called back once it has given way.
void EntranceKeeper::affirm(Heard heard) {
  const bool has_rival = has_holder(heard);
  if (std::exchange(had_rival_, has_rival) && !has_rival && movable_.is_on_host)
    affirmation_.reset();
  if (has_rival) return;
  // From now on an address that somebody adds elsewhere by hand gives way to this one.
  if (own_.term == 0) own_.term = ++highest_term_;
  if (!affirmation_.is_due(now())) return;
  report(movable_.affirm(context_));
  affirmation_.failed(now());
}

void EntranceKeeper::report(const model::Result<void>& done) {
  if (context_.deadline.stopped()) return;
  last_failure_ = done ? now() - kFailureShown : now();
  if (done) return;
  context_.log.error("{}", to_string(done.error()));
  note_trouble(context_, model::kEntranceTrouble, {.what = done.error().what});
}

void keep_entrance(const Context& context, ports::Echo& echo,
                   const LastObservation& last_observation, Doors& doors) {
  const auto& cluster = context.cluster;
  OwnDoor own(context);
  own.poll();
  PoolerLease lease{context};
  EntranceKeeper keeper(context, doors, echo, [&] {
    const auto seen = last_observation.get();
    Door door{.node = context.self.name,
              .fitness = own.fitness(),
              .is_primary = seen.is_primary && context.server.postmaster() == seen.postmaster};
    if (cluster.entrance.follows_primary && door.is_primary &&
        door.fitness == decide::Fitness::whole)
      door.fitness = decide::Fitness::preferred;
    return door;
  });
  std::vector<std::function<void()>> tasks{
      [&] { poll_until_stopped(own, context.deadline, kDoorInterval); }};
  if (cluster.pooler.wanted)
    tasks.emplace_back([&] { poll_until_stopped(lease, context.deadline, kKeeperInterval); });
  StrandedClients stranded(context, doors);
  if (!cluster.vip.empty())
    tasks.emplace_back([&] { poll_until_stopped(stranded, context.deadline, kStrandedInterval); });
  if (model::guards_move_entrance(cluster)) {
    tasks.emplace_back([&] { poll_until_stopped(keeper, context.deadline, kKeeperInterval); });
    for (const auto* node : peers(context))
      tasks.emplace_back([&, node] {
        const DoorAsker asker{context, doors, *node};
        poll_until_stopped(asker, context.deadline, kDoorInterval);
      });
  }
  context.runner.run(tasks);
}

}  // namespace pgmahout::act
