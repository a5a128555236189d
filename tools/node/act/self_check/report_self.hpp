#pragma once

#include "model/node_report.hpp"
#include "node/act/context.hpp"
#include "node/observe/inspect_parts.hpp"

namespace pgmahout::act {

/// A user waits for the whole table of `status`, so slower parts count as not answering.
inline constexpr ports::Duration kReportTimeout{1500};

/// The status of this node: server, fence, services and Pgpool-II's view. The parts are queried in
/// parallel and nothing is changed. A part that does not answer in time holds the error, so there
/// is always a report.
[[nodiscard]] model::NodeReport report_self(const Context& context);

/// The same without Pgpool-II's view, which costs a process per node.
[[nodiscard]] model::NodeReport report_own_side(const Context& context,
                                                observe::Units units = observe::Units::of_failover,
                                                ports::Duration patience = kReportTimeout);

/// Refreshes the parts that change quickly and cost no process: the server, the fence, the virtual
/// IP, the watchdog.
void renew_report(const Context& context, model::NodeReport& report,
                  ports::Duration patience = kReportTimeout);

}  // namespace pgmahout::act
