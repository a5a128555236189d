#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "model/layout.hpp"
#include "node/act/context.hpp"
#include "node/ports/local/curl_http.hpp"
#include "node/ports/local/pgpool_process.hpp"
#include "node/ports/local/received_wal.hpp"
#include "node/ports/local/systemd_server.hpp"
#include "node/ports/local/watchdog_socket.hpp"
#include "ports/local/network_devices.hpp"
#include "ports/machine_shell.hpp"
#include "ports/postgres/libpq_sql.hpp"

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

/// The options that every executable of a node takes before its own arguments.
struct LocalNodeOptions {
  std::string description = "/etc/pgmahout/cluster.json";  ///< --cluster FILE
  std::string node;  ///< --node NAME; empty: the node whose address this machine has
  bool with_second_repository = false;  ///< --repository second
};

/// Removes the leading options from `arguments` and returns them.
[[nodiscard]] model::Result<LocalNodeOptions> take_options(std::vector<std::string>& arguments);

/// The local node: owns the cluster description, this machine's identity in it, and the real ports.
class LocalNode {
 public:
  [[nodiscard]] static model::Result<std::unique_ptr<LocalNode>> open(
      const LocalNodeOptions& options, spdlog::logger& log);

  [[nodiscard]] Context context(const ports::Deadline& deadline);
  [[nodiscard]] ports::Clock& clock() { return clock_; }

 private:
  LocalNode(model::Cluster cluster, std::size_t self, spdlog::logger& log);

  model::Cluster cluster_;
  std::size_t self_;
  model::Layout layout_;
  spdlog::logger& log_;
  ports::SystemClock clock_;
  ports::MachineShell shell_;
  ports::postgres::LibpqSql sql_;
  ports::local::SystemdServer server_;
  ports::local::PgpoolProcess pgpool_;
  ConfiguredWatchdog watchdog_;
  ports::local::NetworkDevices addresses_;
  ports::FileStore store_;
  ports::local::CurlHttp http_;
  ports::local::ReceivedWal kept_wal_;
  ports::ThreadRunner runner_;
};

}  // namespace pgmahout::act
