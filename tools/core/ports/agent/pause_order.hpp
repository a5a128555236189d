#pragma once

#include <functional>
#include <nlohmann/json.hpp>

#include "model/error.hpp"
#include "model/pause_record.hpp"

namespace pgmahout::agent {

/// Sends one request to one node's agent.
using Send = std::function<model::Result<nlohmann::json>(const nlohmann::json& request)>;

/// Pauses automatic failover on that node. Returns the owner of the pause that is then in force: an
/// earlier pause stays as it is.
[[nodiscard]] model::Result<std::string> order_pause(const Send& send, const model::Pause& pause);

}  // namespace pgmahout::agent
