#pragma once

#include "node/act/context.hpp"

// How far the servers of both sites have come.
namespace pgmahout::act::sites {

/// The server at that address, of either site.
[[nodiscard]] model::SiteServer ask_site_server(const Context& context, const std::string& address,
                                                ports::Duration patience);

/// This node's own, over its socket.
[[nodiscard]] model::SiteServer ask_own_site_server(const Context& context);

[[nodiscard]] std::vector<model::SiteServer> ask_other_site(
    const Context& context, ports::Duration patience = ports::Duration{3000});

/// The WAL on this node's disk. Final only while its server is stopped.
[[nodiscard]] model::Result<model::NodeWal> reach_on_disk(const Context& context);

/// Makes the next promotion of this node's server begin that timeline.
[[nodiscard]] model::Result<void> skip_timelines(const Context& context, model::Timeline from,
                                                 model::Timeline to);

/// Takes that back if no promotion has followed. The server could not start otherwise.
[[nodiscard]] model::Result<void> unskip_timelines(const Context& context);

}  // namespace pgmahout::act::sites
