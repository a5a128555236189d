#pragma once

#include <cstdint>

#include "model/cluster.hpp"

namespace pgmahout::decide {

/// How far apart the heartbeats of one node are, in seconds: wd_heartbeat_keepalive of pgpool.conf.
[[nodiscard]] double heartbeat_period(const model::Parameters& pgpool);

/// How long to listen for heartbeats, in seconds: nearly three periods. One of two senders is then
/// heard three times at most, fewer than the four that are expected.
[[nodiscard]] double listening_seconds(const model::Parameters& pgpool);

/// The number of heartbeats to expect: more than arrive if one sender is silent, but no more than
/// slow senders on a busy machine still reach. At least one.
[[nodiscard]] std::int64_t heartbeats_due(double periods, std::int64_t senders);

}  // namespace pgmahout::decide
