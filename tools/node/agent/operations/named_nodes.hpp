#pragma once

#include "node/act/context.hpp"
#include "node/agent/request.hpp"

namespace pgmahout::agent {

/// The node named by this request field; null if the field is absent or empty.
[[nodiscard]] model::Result<const model::Node*> node_named(const Request& request,
                                                           const char* field,
                                                           const act::Context& context);
[[nodiscard]] model::Result<const model::Node*> node_named(const std::string& name,
                                                           const act::Context& context);

/// The node named by "primary", which must be another node of the cluster.
[[nodiscard]] model::Result<const model::Node*> primary_named(const Request& request,
                                                              const act::Context& context);
[[nodiscard]] model::Result<const model::Node*> primary_named(const std::string& name,
                                                              const act::Context& context);

}  // namespace pgmahout::agent
