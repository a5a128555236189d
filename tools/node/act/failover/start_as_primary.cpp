#include "node/act/failover/start_as_primary.hpp"

#include <atomic>
#include <optional>

#include "node/act/failover/promote.hpp"
#include "node/act/long_work.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/synchronous_standbys.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kStartAndPromoteTimeout{120000};
constexpr ports::Duration kSettleRetryDelay{1000};
constexpr ports::Duration kFirstAnswerPoll{100};

model::Result<void> promote_own_server(const Context& context, const AroundPromotion& work) {
  const Context bounded = within(context, kStartAndPromoteTimeout);
  const auto server = context.sql.connect(local_superuser(context), bounded.deadline);
  if (!server) return std::unexpected(server.error());
  auto done = make_peer_slots(bounded, **server, context.self);
  if (done) done = set_synchronous_names(bounded, **server, context.self);
  if (done) done = work.before();
  if (done) done = promote(bounded, **server, context.self, [] {});
  return done ? work.after() : done;
}

}  // namespace

// Debian's unit reports "started" two seconds after the server answers, and clients are waiting.
model::Result<void> start_as_primary(const Context& context, const AroundPromotion& work) {
  const Context bounded = within(context, kStartAndPromoteTimeout);
  const auto& deadline = bounded.deadline;
  model::Result<void> started;
  std::optional<model::Result<void>> promoted;
  std::atomic<bool> has_ended = false;
  const auto start = [&] {
    started = start_server(bounded);
    has_ended = true;
  };
  const auto promote_early = [&] {
    for (; !has_ended && !promoted; deadline.sleep(kFirstAnswerPoll))
      if (context.sql.connect(local_superuser(context), deadline))
        promoted = promote_own_server(context, work);
  };
  context.runner.run({start, promote_early});
  if (promoted) return *promoted;
  return started ? promote_own_server(context, work) : started;
}

model::Result<model::TimelineHistory> settle_here(const Context& context) {
  const Context bounded = within(context, kStartAndPromoteTimeout);
  model::Result<model::TimelineHistory> history;
  const auto settled = [&] {
    history = settle_as_primary(bounded, context.self);
    return history.has_value();
  };
  if (!ports::wait_until(settled, bounded.deadline, kSettleRetryDelay))
    history.error().kind = model::ErrorKind::incomplete;
  return history;
}

}  // namespace pgmahout::act
