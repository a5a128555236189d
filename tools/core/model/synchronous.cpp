#include "model/synchronous.hpp"

#include <fmt/format.h>

#include "model/quoted_name.hpp"

namespace pgmahout::model {

std::string synchronous_names(const Cluster& cluster, const Node& primary) {
  const auto& replication = cluster.replication;
  if (replication.synchronous == Synchronous::off) return "";
  std::string names;
  for (const auto& node : cluster.nodes)
    if (node.name != primary.name && cluster.confirms(node))
      names += (names.empty() ? "" : ", ") + quoted_name(node.name);
  const bool quorum = replication.synchronous == Synchronous::quorum;
  return fmt::format("{} {} ({})", quorum ? "ANY" : "FIRST", replication.confirmations, names);
}

}  // namespace pgmahout::model
