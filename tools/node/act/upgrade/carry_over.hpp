#pragma once

#include "node/act/upgrade/each_database.hpp"

// Replication carries no sequence or role. `source` and `target` are sessions in the same database.
namespace pgmahout::act::upgrade {

[[nodiscard]] Done carry_sequences(const Context& context, ports::SqlSession& source,
                                   ports::SqlSession& target);

/// Roles with their passwords, memberships and settings; the owners, rights and settings of
/// databases. It fails if a difference remains.
[[nodiscard]] Done carry_roles(const Context& context, ports::SqlSession& source,
                               ports::SqlSession& target);

}  // namespace pgmahout::act::upgrade
