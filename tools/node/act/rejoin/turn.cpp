#include "node/act/rejoin/turn.hpp"

namespace pgmahout::act::rejoin {

namespace {

constexpr ports::Duration kToAskForTurn{3000};
constexpr ports::Duration kLongestWaitForTurn{30000};
constexpr ports::Duration kBetweenAskingForTurn{200};

// Takes one of $1 locks, the first that is free. The key is "rwnd" in ASCII.
constexpr const char* kTryTurnToRewind =
    "SELECT EXISTS (SELECT FROM generate_series(1, $1::int) n"
    "                WHERE pg_try_advisory_lock(x'72776e64'::int, n))";

}  // namespace

model::Result<std::unique_ptr<ports::SqlSession>> await_turn_to_rewind(const Context& context,
                                                                       const model::Node& primary) {
  const auto& replication = context.cluster.replication;
  if (replication.synchronous == model::Synchronous::off) return nullptr;
  auto session =
      context.sql.connect(superuser_at(context, primary), context.deadline.within(kToAskForTurn));
  if (!session) return nullptr;
  const ports::Query ask{kTryTurnToRewind, {std::to_string(replication.confirmations)}};
  bool is_ours = false;
  const auto settled = [&] {
    const auto rows = (*session)->run(ask, context.deadline.within(kToAskForTurn));
    is_ours = rows && rows->rows.at(0).at(0) == "t";
    return is_ours || !rows;
  };
  if (!settled()) {
    context.log.info("another node rewinds first, so that commits go on sooner");
    (void)ports::wait_until(settled, context.deadline.within(kLongestWaitForTurn),
                            kBetweenAskingForTurn);
  }
  if (context.deadline.stopped())
    return std::unexpected(model::Error{.kind = model::ErrorKind::interrupted,
                                        .what = "stopped before the rewind began",
                                        .node = context.self.name});
  return is_ours ? *std::move(session) : nullptr;
}

}  // namespace pgmahout::act::rejoin
