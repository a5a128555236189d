#include "node/decide/failover_now.hpp"

#include <algorithm>

#include "node/decide/election.hpp"

namespace pgmahout::decide {

namespace {

std::vector<std::int64_t> lags_of_followers(const model::Cluster& cluster,
                                            const model::ServerReport& primary) {
  std::vector<std::int64_t> lags;
  for (const auto& standby : primary.standbys)
    if (standby.state == "streaming" && standby.flush_lag_bytes && cluster.find(standby.name))
      lags.push_back(*standby.flush_lag_bytes);
  return lags;
}

}  // namespace

model::FailoverNow failover_now(const model::Cluster& cluster, const model::ServerReport& primary) {
  const auto lags = lags_of_followers(cluster, primary);
  if (lags.empty()) return {};
  model::Observation all;
  all.nodes.resize(cluster.nodes.size());
  const std::int64_t least = std::ranges::min(lags);
  const model::WalPosition best{primary.state.timeline,
                                {primary.state.write.bytes - static_cast<std::uint64_t>(least)}};
  const auto verdict = judge_loss({.frozen = all, .replication = cluster.replication}, best,
                                  static_cast<int>(lags.size()));
  const bool is_proven = verdict.loss == model::Loss::none;
  return {.possible = is_proven || cluster.replication.durability == model::Durability::preferred,
          .loss_bytes = is_proven ? 0 : least};
}

}  // namespace pgmahout::decide
