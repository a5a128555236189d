#include "node/act/pgpool/early_vip_takeover.hpp"

#include "node/act/pgpool/escalation.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToTake{2500};
constexpr ports::Duration kLeaderQueryInterval{200};

}  // namespace

void EarlyVipTakeover::look(const std::set<int>& silent) {
  const auto now = context_.deadline.clock().now();
  if (silent == settled_ || now < next_look_) return;
  next_look_ = now + kLeaderQueryInterval;
  if (silent.empty() || inherit_vip(within(context_, kToTake), silent) != Inheritance::unknown)
    settled_ = silent;
}

}  // namespace pgmahout::act
