#pragma once

#include <string>

#include "controller/model/new_inventory.hpp"

namespace pgmahout::inventory {

/// The inventory file with the adopted server's settings, except its roles.
[[nodiscard]] std::string adopted_text(const model::AdoptedServer& adopted);

/// The inventory file with its roles. Their passwords are references into the vault.
[[nodiscard]] std::string adopted_users_text(const model::AdoptedServer& adopted);

/// The vault variables that both files refer to.
[[nodiscard]] model::Secret adopted_secrets(const model::AdoptedServer& adopted);

}  // namespace pgmahout::inventory
