#pragma once

#include <string>
#include <vector>

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

struct RebootRequest {
  std::vector<std::string> names;  ///< empty: all nodes
  bool only_waiting = false;
  bool keeps_primary = false;
};

[[nodiscard]] bool waits_for_reboot(const Evidence& evidence, const model::Node& node);

/// Checks that the cluster can spare a node, and orders the hosts so that the primary changes once
/// and the clients' address moves once: the other nodes first, then the primary, then the holder of
/// the address. The holder precedes the primary if it is the only possible successor.
[[nodiscard]] model::Proposal propose_reboot(const Evidence& evidence,
                                             const RebootRequest& request);

}  // namespace pgmahout::decide
