#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "controller/inventory/vault.hpp"
#include "settings/value.hpp"

namespace pgmahout::inventory {

/// Whether the value contains templates or vault values, which Ansible would replace.
[[nodiscard]] bool has_template_or_vault(const settings::Value& value);

/// Replaces "{{ other_variable }}" in one host's variables and decrypts its vault values. Only
/// plain references are supported. A value that is a single reference keeps the target's type; a
/// reference within text becomes text. Any other Jinja is an error with a position.
class References {
 public:
  /// `variables` and `vault` must outlive this.
  References(const settings::Variables& variables, const Vault& vault)
      : variables_(&variables), vault_(&vault) {}

  /// The value of that variable with every reference in it replaced. Errors: invalid (unknown
  /// variable, cycle, not a plain reference, vault cannot be decrypted).
  [[nodiscard]] model::Result<settings::ValuePtr> resolve(const std::string& name);

 private:
  using Result = model::Result<settings::ValuePtr>;

  Result replace(const settings::ValuePtr& value);
  Result replace_text(const settings::Value& value);
  Result replace_list(const settings::Value& value);
  Result replace_map(const settings::Value& value);
  Result open_vault(const settings::Value& value);
  Result follow(const std::string& name, const settings::Place& place);

  const settings::Variables* variables_;
  const Vault* vault_;
  std::map<std::string, settings::ValuePtr> done_;
  std::size_t depth_ = 0;          ///< of lists and mappings around the value being replaced
  std::vector<std::string> open_;  ///< being resolved, outermost first
};

}  // namespace pgmahout::inventory
