#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "model/pgpool_view.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Where the Pgpool-II of this machine listens.
inline constexpr const char* kLoopback = "127.0.0.1";

/// Runs a PCP program against the local Pgpool-II, for 3 seconds at most. Pgpool-II restarts its
/// PCP process after every failover, so a call may fail or hang.
[[nodiscard]] model::Result<ports::ShellResult> pcp(const Context& context,
                                                    const std::string& program,
                                                    const std::vector<std::string>& arguments = {});

/// The local Pgpool-II's view of one node. Errors: Pgpool-II does not answer.
[[nodiscard]] model::Result<model::BackendView> ask_backend_view(const Context& context,
                                                                 const model::Node& node);

/// The local Pgpool-II's view of all nodes.
[[nodiscard]] model::Result<model::BackendViews> ask_pgpool_view(const Context& context);

/// The view of that node's Pgpool-II, fetched through its agent because PCP is not reachable over
/// the network. Errors: no answer.
[[nodiscard]] model::Result<model::BackendViews> ask_pgpool_view_of(const Context& context,
                                                                    const model::Node& node);

/// The first line of pcp_node_info. Since 4.3: "host port status weight status-name
/// status-by-postgresql role role-by-postgresql ...", before: "host port status weight status-name
/// role ...". Status 1 and 2 are up.
[[nodiscard]] model::Result<model::BackendView> parse_node_info(int id, std::string_view output);

/// The first line of pcp_health_check_stats: "id host port status-name role ...". "waiting" also
/// means up: no client has connected yet.
[[nodiscard]] model::Result<model::BackendView> parse_health_check_stats(int id,
                                                                         std::string_view output);

/// A login of Pgpool-II's role at this node's Pgpool-II.
[[nodiscard]] ports::SqlTarget through_pgpool(const Context& context);

/// Whether Pgpool-II's role can log in at that server. Each session of Pgpool-II needs all attached
/// servers, so one that cannot be used closes the port for everybody.
[[nodiscard]] bool lets_pgpool_in(const Context& context, const model::Node& node);

/// Attaches a node to the local Pgpool-II by PCP and verifies that it shows as up: the command's
/// success only means that the request was queued. Before each attempt `may_be` says whether the
/// node may still be attached.
[[nodiscard]] model::Result<void> attach(
    const Context& context, const model::Node& node,
    const std::function<bool()>& may_be = [] { return true; });

/// Detaches a replaced primary from the local Pgpool-II, unless it shows as down already.
/// failover_command then finds the new primary, and Pgpool-II searches for it afterwards. Returns
/// false if the detach failed; that Pgpool-II is then informed by its guard.
[[nodiscard]] bool detach_replaced(const Context& context, const model::Node& old_primary);

}  // namespace pgmahout::act
