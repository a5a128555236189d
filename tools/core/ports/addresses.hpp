#pragma once

#include <string>

namespace pgmahout::ports {

/// The network addresses of this machine.
class Addresses {
 public:
  virtual ~Addresses() = default;

  /// The network device that has that address, in any notation; empty: none.
  [[nodiscard]] virtual std::string device_with(const std::string& address) = 0;
};

}  // namespace pgmahout::ports
