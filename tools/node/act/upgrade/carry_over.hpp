#pragma once

#include "node/act/upgrade/each_database.hpp"

// Replication carries no sequence, role or transaction id. `source` and `target` are sessions in
// the same database.
namespace pgmahout::act::upgrade {

[[nodiscard]] Done carry_sequences(const Context& context, ports::SqlSession& source,
                                   ports::SqlSession& target);

/// Roles with their passwords, memberships and settings; the owners, rights and settings of
/// databases. It fails if a difference remains.
[[nodiscard]] Done carry_roles(const Context& context, ports::SqlSession& source,
                               const Context& other, ports::SqlSession& target);

/// Makes the target's next transaction id higher than `last`. Readers of an outbox count on ids
/// that only grow, and a subscriber uses none for savepoints and rollbacks.
[[nodiscard]] Done use_up_transaction_ids(const Context& context, ports::SqlSession& target,
                                          std::int64_t last);

}  // namespace pgmahout::act::upgrade
