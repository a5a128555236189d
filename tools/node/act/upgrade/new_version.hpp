#pragma once

#include "node/act/upgrade/node_steps.hpp"
#include "node/act/upgrade/pg_upgrade.hpp"

// Makes the new version's servers, beside the old ones. These run on the primary's node.
namespace pgmahout::act::upgrade {

/// Makes the databases refuse DDL, and publishes them.
[[nodiscard]] Done prepare_mirror(const Context& context, const Record& record);

/// Converts a copy of the running primary, which then follows it by logical replication. It
/// replaces an earlier build.
[[nodiscard]] Done build_online(const Context& context, const Record& record,
                                const OnStep& on_step);

/// For an upgrade by links: every node makes its copy of the old data, unless it has one.
[[nodiscard]] Done build_copies(const Context& context, const Record& record,
                                const OnStep& on_step);

/// Converts the stopped primary, whose data stay as they are. `context` has the deadline.
[[nodiscard]] Done build_offline(const Context& context, AgentCrew& crew,
                                 const Beginnings& beginnings, const OnStep& on_step);

}  // namespace pgmahout::act::upgrade
