#pragma once

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

/// The other site's servers, as a node of this site sees them.
using OtherServers = model::Result<std::vector<model::SiteServer>>;

/// Why the two inventories cannot be sites of one database; empty: they can.
[[nodiscard]] std::string why_no_pair(const model::Cluster& one, const model::Cluster& other);

[[nodiscard]] model::Proposal propose_site_switchover(const Evidence& from, const Evidence& to,
                                                      bool allow_slot_loss);

[[nodiscard]] model::Proposal propose_site_promotion(const Evidence& site,
                                                     const OtherServers& others, bool may_lose);

struct FollowWish {
  std::optional<bool> is_empty;  ///< this site's primary has no tables; empty: not known
  bool is_rebuilt = false;
  bool may_lose = false;
  bool only_if_new = false;

  /// Whether data of another cluster are thrown away.
  [[nodiscard]] bool replaces() const { return may_lose || is_empty == true; }
};

/// The nodes that `pgmahout site follow` works on.
[[nodiscard]] std::vector<const model::Node*> nodes_to_follow(const Evidence& site,
                                                              const FollowWish& wish);

[[nodiscard]] model::Proposal propose_following(const Evidence& site, const OtherServers& others,
                                                const FollowWish& wish);

/// Whether the other site writes, and this one has a primary with data of its own making.
[[nodiscard]] bool is_rebuilt(const Evidence& site, const OtherServers& others);

}  // namespace pgmahout::decide
