#pragma once

#include <string>

#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::ports {

/// The user's terminal, if there is one.
class Terminal {
 public:
  virtual ~Terminal() = default;

  /// Whether a user can see and answer questions. Do not ask any otherwise.
  [[nodiscard]] virtual bool is_terminal() = 0;
  /// Shows the question and returns the line that is typed, without blanks around it; empty: only
  /// Enter was pressed. Errors: interrupted (Ctrl-C, or no more input).
  [[nodiscard]] virtual model::Result<std::string> ask(const std::string& question) = 0;
  /// The same for a password: nothing of what is typed is shown, and blanks are part of it.
  [[nodiscard]] virtual model::Result<model::Secret> ask_secret(const std::string& question) = 0;
};

/// For the answer to a question that ends in [y/N].
[[nodiscard]] inline bool means_yes(const std::string& answer) {
  return answer == "y" || answer == "Y" || answer == "yes";
}

}  // namespace pgmahout::ports
