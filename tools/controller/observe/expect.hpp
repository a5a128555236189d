#pragma once

#include "model/expectation.hpp"
#include "model/inspection.hpp"

namespace pgmahout::observe {

/// The state that each node should have according to its rendered files. If some facts are missing
/// (`complete` is false), a node that cannot be rendered gets an empty expectation, and the content
/// of files that list all host keys is not checked on any node.
[[nodiscard]] model::Result<model::Expectation> expect(const model::Cluster& cluster,
                                                       bool complete);

/// Adds a machine's facts to its node. Values from the inventory take precedence.
void add_facts(model::Node& node, const model::Facts& facts);

}  // namespace pgmahout::observe
