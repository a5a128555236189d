#pragma once

#include <nlohmann/json.hpp>
#include <span>
#include <string>
#include <string_view>

#include "model/error.hpp"
#include "ports/agent/message.hpp"
#include "ports/clock.hpp"

namespace pgmahout::agent {

/// Typed access to one request. Every accessor rejects a value of the wrong type (kind invalid)
/// instead of guessing: a misread "replace" would destroy a data directory.
class Request {
 public:
  /// Parses one JSON object with an operation, its version, and an optional deadline in seconds
  /// (1 to 86400).
  [[nodiscard]] static model::Result<Request> parse(std::string_view text);

  [[nodiscard]] const std::string& operation() const { return operation_; }
  [[nodiscard]] ports::Duration deadline(ports::Duration otherwise) const;
  /// Refuses a request with any field besides version, operation, deadline, job, the repository and
  /// these.
  [[nodiscard]] model::Result<void> allow_only(std::span<const std::string_view> fields) const;
  [[nodiscard]] model::Result<bool> boolean(const char* field, bool otherwise) const;
  /// A string field; empty if absent.
  [[nodiscard]] model::Result<std::string> text(const char* field) const;
  /// A required object field.
  [[nodiscard]] model::Result<nlohmann::json> object(const char* field) const;
  /// All fields at once.
  template <typename Message>
  [[nodiscard]] model::Result<Message> as() const {
    return from_wire<Message>(json_);
  }

 private:
  nlohmann::json json_;
  std::string operation_;
  int deadline_seconds_ = 0;  // 0: not given
};

}  // namespace pgmahout::agent
