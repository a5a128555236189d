#include "node/decide/failover_now.hpp"

#include <algorithm>

#include "node/decide/election.hpp"

namespace pgmahout::decide {

namespace {

std::vector<std::int64_t> lags_of_followers(const model::Cluster& cluster,
                                            const model::ServerReport& primary) {
  std::vector<std::int64_t> lags;
  bool has_candidate = false;
  for (const auto& standby : primary.standbys) {
    const auto* node = cluster.find(standby.name);
    if (standby.state != "streaming" || !standby.flush_lag_bytes || node == nullptr ||
        !cluster.confirms(*node))
      continue;
    lags.push_back(*standby.flush_lag_bytes);
    has_candidate = has_candidate || node->may_lead();
  }
  return has_candidate ? lags : std::vector<std::int64_t>{};
}

}  // namespace

model::FailoverNow failover_now(const model::Cluster& cluster, const model::ServerReport& primary) {
  const auto lags = lags_of_followers(cluster, primary);
  if (lags.empty()) return {};
  model::Observation all;
  // As many as can confirm, besides the primary.
  all.nodes.resize(static_cast<std::size_t>(cluster.confirmers_beside(-1)) - 1);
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
