#pragma once

#include <nlohmann/json.hpp>
#include <string_view>

#include "model/error.hpp"

namespace pgmahout::agent {

/// The only version of the protocol there is.
inline constexpr int kProtocolVersion = 1;

/// The name of a kind of error on the wire, e.g. "no_answer".
[[nodiscard]] std::string_view kind_name(model::ErrorKind kind);

/// {"kind","what","node","command","hint"}: the agent's answer to a failed request.
[[nodiscard]] nlohmann::json to_json(const model::Error& error);

/// The inverse of to_json(). `node` is used if the answer names no node.
[[nodiscard]] model::Error error_from_json(const nlohmann::json& json, const std::string& node);

}  // namespace pgmahout::agent
