#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/act/long_work.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::act {

/// Sends one request to the node's agent.
[[nodiscard]] model::Result<nlohmann::json> ask_agent(const Context& context,
                                                      const model::Node& node,
                                                      nlohmann::json request,
                                                      const agent::OnProgress& on_progress = {});

/// A copy of the context whose limits begin anew while that work of the node's server moves.
/// Another node's agent is asked every few seconds. The context must outlive the copy.
[[nodiscard]] Context watching(const Context& context, const model::Node& node,
                               observe::ServerWork work);

/// The state in an answer of a witness's agent. Error refused: it vouches for nothing.
[[nodiscard]] model::Result<model::ServerState> state_of_witness(
    const model::Result<nlohmann::json>& answer);

/// The state of the node's server, over the network. It names other servers by address only. A
/// witness answers through its agent.
[[nodiscard]] model::Result<model::ServerState> ask_server(const Context& context,
                                                           const model::Node& node,
                                                           ports::Duration timeout);

/// The same as part of an observation, with the names of nodes.
[[nodiscard]] model::NodeState poll_server(const Context& context, const model::Node& node,
                                           ports::Duration timeout);

/// Queries the servers of all nodes in parallel, this one included. Waits up to `patience` for an
/// unreachable host, but only kLostHostTimeout for the nodes in `silent`.
[[nodiscard]] model::Observation poll_servers(const Context& context,
                                              ports::Duration patience = ports::Duration{2000},
                                              const std::set<int>& silent = {});

/// Polls until it sees a primary other than `lost_id`, for some seconds while a server gives no
/// answer in time. A busy server is often slow right after a checkpoint or its promotion.
[[nodiscard]] model::Observation poll_for_primary(const Context& context, int lost_id = -1);

/// Asks another node's agent about its server, which may run or not. Neither `server` nor `stopped`
/// is set if the agent does not answer in time, or if the answer is malformed.
[[nodiscard]] model::NodeState ask_through_agent(const Context& context, const model::Node& node,
                                                 ports::Duration patience);

/// Asks another node's agent about its stopped server. Nothing if the server runs, if the agent
/// does not answer in time, or if the answer is malformed: a guess could let a second primary up.
[[nodiscard]] std::optional<model::StoppedServer> ask_stopped_server(const Context& context,
                                                                     const model::Node& node,
                                                                     ports::Duration patience);

/// Asks another node's agent for the newest timeline in its data directory. A server that is
/// starting cannot tell it. Timeline 0 if the agent does not answer.
[[nodiscard]] model::Timeline ask_timeline(const Context& context, const model::Node& node,
                                           ports::Duration patience);

}  // namespace pgmahout::act
