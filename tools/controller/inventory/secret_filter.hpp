#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "settings/value.hpp"

namespace pgmahout::inventory {

/// Collects inventory text that messages must not show. A mistyped secret is parsed as something
/// else: in "{password: aB,cDeFgH}", cDeFgH becomes a key, and messages name keys. The readers pass
/// all text to this class, and it filters all messages.
class SecretFilter {
 public:
  /// Inspects a key. `bare`: it was unquoted, so it may be a fragment of a value.
  void see_key(const std::string& key, const settings::Place& place, bool bare);
  /// Inspects any other scalar.
  void see_value(std::string_view value, const settings::Place& place);
  /// Inspects text that was parsed as a host or variable name, such as "n1 ansible_password=x".
  void see_name(std::string_view name);
  /// Adds a known secret, unless it is a plain lower-case word, which normal messages may contain.
  void add_secret(const std::string& secret);

  /// The text with everything collected masked.
  [[nodiscard]] std::string taken_out_of(std::string text) const;

 private:
  void add(std::string_view text);

  std::vector<std::string> texts_;
  int secret_line_ = 0;  ///< the last line with a word like "password"; 0: none yet
};

}  // namespace pgmahout::inventory
