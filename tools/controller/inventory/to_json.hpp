#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "settings/value.hpp"

namespace pgmahout::inventory {

/// The value as `ansible-inventory --list` prints it: a vault value stays encrypted
/// ({"__ansible_vault": ...}) and an unsafe one is marked ({"__ansible_unsafe": ...}).
[[nodiscard]] nlohmann::json to_json(const settings::Value& value);

/// A host's variables in the same form. Without secrets, "[removed]" replaces the values from
/// encrypted files and the values whose name suggests a secret.
[[nodiscard]] nlohmann::json to_json(const settings::Variables& variables, bool with_secrets);

/// A mapping key as text; a key of another type becomes its JSON form.
[[nodiscard]] std::string key_text(const settings::Value& key);

}  // namespace pgmahout::inventory
