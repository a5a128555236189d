#pragma once

#include "node/act/upgrade/each_database.hpp"

namespace pgmahout::act::upgrade {

/// This node's version and record.
[[nodiscard]] model::Result<model::UpgradeFacts> look(const Context& context);

/// The same with all that stands in the way of that upgrade here. It changes nothing that lasts.
[[nodiscard]] model::Result<model::UpgradeFacts> check(const Context& context,
                                                       const Record& wanted);

/// Refused if the database has a table that would refuse changes once it is published.
[[nodiscard]] Done check_identities(const Context& context, ports::SqlSession& session,
                                    const Record& record);

}  // namespace pgmahout::act::upgrade
