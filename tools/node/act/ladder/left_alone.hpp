#pragma once

#include "model/parse.hpp"
#include "node/act/pause.hpp"

namespace pgmahout::act {

/// Whether the ladders must keep away: failover is paused, or a playbook is changing this node. A
/// playbook leaves a copy of /proc/uptime, which lapses in case the run is killed.
[[nodiscard]] inline bool is_left_alone(const Context& context) {
  constexpr std::chrono::minutes kRunMarkLifetime{2};
  const auto marked = model::leading_number<std::int32_t>(context.server.note("/run/pgmahout-run"));
  return is_paused(context) || (marked && ports::in_real_time(context.deadline.clock().uptime()) <
                                              std::chrono::seconds{*marked} + kRunMarkLifetime);
}

}  // namespace pgmahout::act
