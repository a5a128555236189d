#pragma once

#include <string>
#include <string_view>

#include "model/secret.hpp"
#include "node/ports/watchdog.hpp"

namespace pgmahout::ports::local {

/// The watchdog's command socket, which Pgpool-II documents for external life checks. Requests and
/// answers are one command letter, the length in network order, and JSON. Requests include the key.
class WatchdogSocket : public Watchdog {
 public:
  /// directory: wd_ipc_socket_dir; port: the watchdog's, which the socket is named after; key:
  /// wd_authkey.
  WatchdogSocket(const std::string& directory, int port, model::Secret key)
      : path_(directory + "/.s.PGPOOLWD_CMD." + std::to_string(port)), key_(std::move(key)) {}

  [[nodiscard]] model::Result<void> report(const LifeReport& report,
                                           const Deadline& deadline) override;
  [[nodiscard]] model::Result<model::WatchdogState> state(const Deadline& deadline) override;

 private:
  std::string path_;
  model::Secret key_;
};

/// Parses the watchdog's node list.
[[nodiscard]] model::Result<model::WatchdogState> parse_nodes(std::string_view json);

}  // namespace pgmahout::ports::local
