#pragma once

#include <functional>

#include "node/act/context.hpp"

namespace pgmahout::act {

struct SwitchoverWishes {
  std::string asked_by;
  bool end_transactions = false;  ///< see with_clients_held()
};

/// Makes `to` (null: the best standby) the primary, through this node's manager, which must be the
/// leader. Returns the new primary once the other nodes stream from it and the manager shows them
/// as up. Errors:
/// - refused: no node was promoted, because `from` is not primary any more, another switchover or a
/// failover is running, or this node is not the leader;
/// - failed;
/// - incomplete: a node is primary or about to be. The rest is repaired automatically, or the
/// message says what is left.
[[nodiscard]] model::Result<const model::Node*> switch_over(const Context& context,
                                                            const model::Node& from,
                                                            const model::Node* to,
                                                            const OnStep& on_step,
                                                            const SwitchoverWishes& wishes = {});

}  // namespace pgmahout::act
