#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.hpp"
#include "model/secret.hpp"

namespace pgmahout::model {

/// The placeholder for a removed secret.
inline constexpr std::string_view kScrubbed = "[removed]";

/// Every secret that the cluster's inventory holds; empty ones are left out.
[[nodiscard]] std::vector<Secret> secrets_of(const Cluster& cluster);

/// Removes those secrets from the text, both verbatim and as escaped in JSON, SQL, connection
/// strings and password files.
[[nodiscard]] std::string without_secrets(std::string text, std::span<const Secret> secrets);

/// Removes anything that looks like a secret: values of settings, options and SQL clauses whose
/// name suggests a password or key, passwords in URLs, password hashes, private keys and
/// ansible-vault documents.
[[nodiscard]] std::string without_secret_shapes(std::string_view text);

/// The same for a JSON document. The result is valid JSON.
[[nodiscard]] nlohmann::json document_without_secret_shapes(const nlohmann::json& document);
[[nodiscard]] nlohmann::ordered_json document_without_secret_shapes(
    const nlohmann::ordered_json& document);

}  // namespace pgmahout::model
