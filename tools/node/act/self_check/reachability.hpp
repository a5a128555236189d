#pragma once

#include <vector>

#include "model/link.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Tests whether this node can send orders to `node`, which may be itself: logs in over `shell` as
/// a failover does, and has the agent run rehearse(). Tries a second time if there is no answer.
[[nodiscard]] model::Link test_agent_login(const Context& context, ports::Shell& shell,
                                           const model::Node& node);

/// Tests whether this node can query that node's PostgreSQL and stream from it, with new logins by
/// passfile. A stopped or starting server does not count as an obstacle.
[[nodiscard]] model::Link test_sql_login(const Context& context, const model::Node& node);

/// Both tests for every node, in parallel. Takes a few seconds at most.
[[nodiscard]] std::vector<model::Link> test_reachability(const Context& context);

/// Checks that this node can send orders to every node now, before an operation that needs it.
/// Error refused: names the failing node and the reason.
[[nodiscard]] model::Result<void> check_agents_reachable(const Context& context);

/// The recorded test results of this node; empty if there are no recent ones.
[[nodiscard]] std::vector<model::Link> recorded_links(const Context& context);

/// Records the test results for this node's status report. An unchanged result keeps its `since`.
void record_links(const Context& context, std::vector<model::Link> links);

}  // namespace pgmahout::act
