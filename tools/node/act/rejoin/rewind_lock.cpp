#include "node/act/rejoin/rewind_lock.hpp"

namespace pgmahout::act::rejoin {

namespace {

constexpr ports::Duration kRewindLockTimeout{3000};
constexpr ports::Duration kRewindLockWait{30000};
constexpr ports::Duration kRewindLockPoll{200};

// Takes one of $1 locks, the first that is free. The key is "rwnd" in ASCII.
constexpr const char* kTryRewindLock =
    "SELECT EXISTS (SELECT FROM generate_series(1, $1::int) n"
    "                WHERE pg_try_advisory_lock(x'72776e64'::int, n))";

}  // namespace

model::Result<std::unique_ptr<ports::SqlSession>> await_rewind_lock(const Context& context,
                                                                    const model::Node& primary) {
  const auto& replication = context.cluster.replication;
  if (replication.synchronous == model::Synchronous::off) return nullptr;
  auto session = context.sql.connect(superuser_at(context, primary),
                                     context.deadline.within(kRewindLockTimeout));
  if (!session) return nullptr;
  const ports::Query ask{kTryRewindLock, {std::to_string(replication.confirmations)}};
  bool is_ours = false;
  const auto settled = [&] {
    const auto rows = (*session)->run(ask, context.deadline.within(kRewindLockTimeout));
    is_ours = rows && rows->rows.at(0).at(0) == "t";
    return is_ours || !rows;
  };
  if (!settled()) {
    context.log.info("another node rewinds first, so that commits go on sooner");
    (void)ports::wait_until(settled, context.deadline.within(kRewindLockWait), kRewindLockPoll);
  }
  if (context.deadline.stopped())
    return std::unexpected(model::Error{.kind = model::ErrorKind::interrupted,
                                        .what = "stopped before the rewind began",
                                        .node = context.self.name});
  return is_ours ? *std::move(session) : nullptr;
}

}  // namespace pgmahout::act::rejoin
