#pragma once

#include <cstdint>
#include <string>

#include "model/error.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// Pings another host, without depending on any program there.
class Echo {
 public:
  virtual ~Echo() = default;

  /// Sends an echo request without waiting for the reply. A network failure shows as silence, not
  /// as an error. Errors: this host does not permit us to ping.
  [[nodiscard]] virtual model::Result<void> call(const std::string& address) = 0;
  /// Whether any reply has arrived since the last call of heard().
  [[nodiscard]] virtual bool heard(const std::string& address) = 0;
  /// Whether the host answers a TCP connection attempt in time. A refusal is an answer.
  [[nodiscard]] virtual bool answers(const std::string& address, std::uint16_t port,
                                     const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
