#include "model/node_state.hpp"

#include "model/cluster.hpp"

namespace pgmahout::model {

NodeState unobserved(const Cluster& cluster, const Node& node) {
  return {.name = node.name,
          .id = node.id,
          .confirms = cluster.confirms(node),
          .may_lead = node.may_lead(),
          .is_delayed = node.is_delayed()};
}

bool NodeState::is_on_its_way_to(const NodeState& primary) const {
  return is_delayed && server && primary.server && server->has_backlog &&
         server->follows == primary.name &&
         lineage_of(server->position(), server->history, primary.server->history) ==
             Lineage::ancestor;
}

}  // namespace pgmahout::model
