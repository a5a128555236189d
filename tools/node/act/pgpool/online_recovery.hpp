#pragma once

#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The node with that host name or address, as pgpool.conf names backends.
[[nodiscard]] model::Result<const model::Node*> node_at(const Context& context,
                                                        const std::string& host);

/// recovery_1st_stage, run by the primary's PostgreSQL. That node's agent stops its server and
/// clones this one, replacing any data of the same cluster there.
[[nodiscard]] model::Result<void> rebuild(const Context& context, const model::Node& node);

/// pgpool_remote_start: has that node's agent start its PostgreSQL.
[[nodiscard]] model::Result<void> start_remotely(const Context& context, const model::Node& node);

}  // namespace pgmahout::act
