#pragma once

#include <string>

#include "model/layout.hpp"
#include "ports/local/watchdog_socket.hpp"

namespace pgmahout::act {

/// The local watchdog, reached with the socket directory and key that pgpool.conf has at each call.
/// The cluster description holds no secrets, and the file may change or may not exist yet.
class ConfiguredWatchdog : public ports::Watchdog {
 public:
  ConfiguredWatchdog(const model::Layout& layout, int port) : layout_(layout), port_(port) {}

  [[nodiscard]] model::Result<void> report(const ports::LifeReport& report,
                                           const ports::Deadline& deadline) override;
  [[nodiscard]] model::Result<model::WatchdogState> state(const ports::Deadline& deadline) override;

 private:
  [[nodiscard]] model::Result<ports::local::WatchdogSocket> socket() const;

  const model::Layout& layout_;
  int port_;
};

}  // namespace pgmahout::act
