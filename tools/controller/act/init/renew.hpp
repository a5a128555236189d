#pragma once

#include <expected>
#include <string>
#include <vector>

#include "controller/inventory/load.hpp"
#include "model/error.hpp"

namespace pgmahout::act {

/// Which secrets of an inventory get new values.
struct RenewSecrets {
  inventory::LoadOptions load;
  bool users = false;     ///< also the passwords of the application roles
  bool watchdog = false;  ///< also the watchdog key
};

/// The secrets that were renewed.
struct RenewedSecrets {
  std::string vault;               ///< the file that holds them
  std::vector<std::string> names;  ///< the variable names
};

/// Writes new passwords and a new certificate authority to the inventory's vault, creating the
/// vault if needed. The previous authority stays trusted. The vault is replaced atomically, and the
/// old one is kept as a hidden file. Errors: invalid (the inventory or the vault password), refused
/// (another file overrides the secrets), failed.
[[nodiscard]] std::expected<RenewedSecrets, model::Errors> renew_secrets(
    const RenewSecrets& request);

}  // namespace pgmahout::act
