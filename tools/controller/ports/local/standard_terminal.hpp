#pragma once

#include <stop_token>
#include <string>

#include "controller/ports/terminal.hpp"

namespace pgmahout::ports {

/// Uses standard input and standard error. Standard output is for results and may be redirected.
class StandardTerminal : public Terminal {
 public:
  /// A stop request cancels a pending question.
  explicit StandardTerminal(std::stop_token stop) : stop_(std::move(stop)) {}

  [[nodiscard]] bool is_terminal() override;
  [[nodiscard]] model::Result<std::string> ask(const std::string& question) override;
  [[nodiscard]] model::Result<model::Secret> ask_secret(const std::string& question) override;

 private:
  [[nodiscard]] model::Result<std::string> line();

  std::stop_token stop_;
  std::string typed_;  // what was read and not yet used: several lines may come at once
};

}  // namespace pgmahout::ports
