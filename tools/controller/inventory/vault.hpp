#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "controller/inventory/vault_crypto.hpp"
#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::inventory {

/// Decrypts ansible-vault data. The password is read once, at the first vault, so that an inventory
/// without vaults needs none.
class Vault {
 public:
  /// Without a file, ANSIBLE_VAULT_PASSWORD_FILE or ansible.cfg names it.
  explicit Vault(std::optional<std::filesystem::path> password_file = std::nullopt)
      : password_file_(std::move(password_file)) {}

  explicit Vault(model::Secret password) : password_(std::move(password)) {}

  /// A vault's file of format 1.1 with that body, as ansible-vault writes it.
  [[nodiscard]] static std::string envelope(const VaultBody& body);
  /// Whether these are the bytes of a vault.
  [[nodiscard]] static bool is_vault(std::string_view text);
  /// The plain text. Errors: invalid (no password, wrong password, damaged envelope).
  [[nodiscard]] model::Result<std::string> open(std::string_view envelope) const;

 private:
  [[nodiscard]] model::Result<model::Secret> password() const;

  std::optional<std::filesystem::path> password_file_;
  mutable std::optional<model::Result<model::Secret>> password_;
};

/// The vault password: from `file` when given, else from the file that ANSIBLE_VAULT_PASSWORD_FILE
/// names, else from `vault_password_file` of the ansible.cfg that Ansible would use. White space
/// around it is removed. A script is refused, because Ansible would run it.
[[nodiscard]] model::Result<model::Secret> find_vault_password(
    const std::optional<std::filesystem::path>& file);

}  // namespace pgmahout::inventory
