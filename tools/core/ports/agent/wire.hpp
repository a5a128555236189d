#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "model/error.hpp"

namespace pgmahout::agent {

/// The "version" of a lasting request. Any other request has pgmahout's own version there.
inline constexpr int kLastingVersion = 1;

/// Whether the request and its answer keep their form from one release to the next, because they
/// are needed while the nodes run both.
[[nodiscard]] bool is_lasting(std::string_view operation);

/// The "version" of a request for that operation.
[[nodiscard]] nlohmann::json version_for(std::string_view operation);

/// The refusal of any other request between two versions.
[[nodiscard]] model::Error other_version(const std::string& node);

/// Any request may have this field. If it is true, the backups are those of the second repository.
inline constexpr const char* kSecondRepositoryField = "second_repository";

/// The name of a kind of error on the wire, e.g. "no_answer".
[[nodiscard]] std::string_view kind_name(model::ErrorKind kind);

/// {"kind","what","node","command","hint"}: the agent's answer to a failed request.
[[nodiscard]] nlohmann::json to_json(const model::Error& error);

/// The inverse of to_json(). `node` is used if the answer names no node.
[[nodiscard]] model::Error error_from_json(const nlohmann::json& json, const std::string& node);

/// A line of an agent's output, without its end. It is JSON, except for progress with a member
/// "raw": that holds any bytes, which go nearly as they are, because gigabytes of WAL take this
/// way.
[[nodiscard]] std::string to_protocol_line(const nlohmann::json& json);

/// The inverse. Any other line gives no object.
[[nodiscard]] nlohmann::json from_protocol_line(std::string_view line);

/// Encodes bytes as text for JSON. Each byte becomes the code point of its value, so ASCII is
/// unchanged.
[[nodiscard]] std::string bytes_to_text(std::string_view bytes);

/// The inverse of bytes_to_text(). Code points above 255 are dropped.
[[nodiscard]] std::string text_to_bytes(std::string_view text);

}  // namespace pgmahout::agent
