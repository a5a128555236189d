#include "node/act/clone/link_share.hpp"

#include <algorithm>

namespace pgmahout::act::clone {

namespace {

constexpr ports::Duration kLinkSample{500};
constexpr ports::Duration kLinkSampleTimeout{30000};
// In kB/s, which is the range of pg_basebackup.
constexpr std::int64_t kLowestRate = 32;
constexpr std::int64_t kHighestRate = 1 << 20;
constexpr std::int64_t kFirstSampleKb = 256;
constexpr std::int64_t kLargestSampleKb = 16384;

constexpr const char* kCommitsGoOn =
    "SELECT current_setting('synchronous_standby_names') = '' OR count(*) >= $1::int"
    "  FROM pg_stat_replication WHERE state = 'streaming' AND sync_state IN ('sync', 'quorum')";
constexpr const char* kSendKilobytes =
    "SELECT repeat('x', 65536) FROM generate_series(1, $1::int / 64)";

}  // namespace

// The speed of the device would say nothing of a virtual one, or of the way to the primary.
std::string rate_beside_commits(const Context& context, const model::Node& primary) {
  const auto deadline = context.deadline.within(kLinkSampleTimeout);
  const auto session = context.sql.connect(superuser_at(context, primary), deadline);
  if (!session) return "";
  const auto rows = (*session)->run(
      {kCommitsGoOn, {std::to_string(context.cluster.replication.confirmations)}}, deadline);
  if (!rows || rows->rows.at(0).at(0) != "t") return "";
  const auto begun = deadline.clock().now();
  std::int64_t sent = 0;
  for (auto next = kFirstSampleKb; deadline.clock().since(begun) < kLinkSample;
       next = std::min(2 * next, kLargestSampleKb)) {
    if (!(*session)->run({kSendKilobytes, {std::to_string(next)}}, deadline)) return "";
    sent += next;
  }
  const auto half = sent * 1000 / deadline.clock().since(begun).count() / 2;
  const auto rate = std::to_string(std::clamp(half, kLowestRate, kHighestRate));
  context.log.info("the copy takes at most {} kB/s, which is half of the link", rate);
  return rate;
}

}  // namespace pgmahout::act::clone
