#pragma once

#include "decide/site_lead.hpp"
#include "node/act/rejoin/rejoin.hpp"

// A node's part in a change of site. Its state is in its record, and each step may run again.
// controller/agent/site_change.hpp has their order.
namespace pgmahout::act::sites {

[[nodiscard]] model::SiteAnswer look(const Context& context);

/// Error refused: this node may sort text differently from the other site's primary, if that
/// answers.
[[nodiscard]] model::Result<void> compare_sorting(const Context& context);

/// Pauses automatic failover, and makes a checkpoint, so that the stop is quick.
[[nodiscard]] model::Result<void> pause_for_change(const Context& context);

/// Ends that pause, unless the node has been withdrawn.
[[nodiscard]] model::Result<void> resume_after_change(const Context& context);

/// Stops the node's own server, and keeps it from starting. The node follows from here on.
[[nodiscard]] model::Result<void> withdraw(const Context& context);

/// The same with an immediate stop. The node follows only when follow() says so.
[[nodiscard]] model::Result<void> hold_down(const Context& context, const std::string& why);

/// Lets that change of site promote this node or one of its peers.
[[nodiscard]] model::Result<void> stand_by(const Context& context, const std::string& change);

/// Error refused, unless all servers of the other site answer, none writes, and this node has
/// replayed the shutdown of their primary.
[[nodiscard]] model::Result<void> prove_other_site_stopped(const Context& context);

/// Makes this node the primary of its site. The other nodes join it by themselves.
[[nodiscard]] model::Result<void> take_over(const Context& context, const decide::Takeover& order);

/// Lets follow() throw the data of a withdrawn node away, if they are of another cluster.
[[nodiscard]] model::Result<void> give_way(const Context& context);

/// Makes a withdrawn node a standby of the other site's primary, and saves the WAL that it loses.
[[nodiscard]] model::Result<rejoin::Outcome> follow(const Context& context);

}  // namespace pgmahout::act::sites
