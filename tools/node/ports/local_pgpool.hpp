#pragma once

#include <filesystem>
#include <optional>

#include "model/error.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// The pgpool_status file, which Pgpool-II writes when a node goes up or down.
struct PgpoolStatusFile {
  bool all_up = false;
  std::filesystem::file_time_type when;
  Duration age;
};

/// The processes of the local Pgpool-II, whether it answers or not. Requests go through PCP.
class LocalPgpool {
 public:
  virtual ~LocalPgpool() = default;

  [[nodiscard]] virtual bool runs() = 0;
  /// nullopt if pgpool_status cannot be read.
  [[nodiscard]] virtual std::optional<PgpoolStatusFile> noted_nodes() = 0;
  /// Kills Pgpool-II, and systemd restarts it. The last resort when its main process hangs and
  /// ignores an orderly stop. Errors: it is not running.
  [[nodiscard]] virtual model::Result<void> end() = 0;
  /// Stops the processes that serve PCP clients, which get no answer. Returns their number.
  virtual int end_pcp_sessions() = 0;
  /// Wakes the older half of the idle child processes, so that they restart if they need to. The
  /// other half and those with a session are not affected. Returns the number woken.
  virtual int wake_idle_half() = 0;
  /// Triggers the health check of that node now, without waiting for health_check_period.
  virtual void check_health(int node) = 0;
  /// How many of its processes wait for a client. Nothing when none waits and none has a session:
  /// it does not run, is starting or hangs.
  [[nodiscard]] virtual std::optional<int> free_sessions() = 0;
  /// Stops the replication check process (sr_check_period). A new one starts at once or after the
  /// next failover.
  virtual void end_comparison() = 0;
};

}  // namespace pgmahout::ports
