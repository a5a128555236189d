#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/control_data.hpp"
#include "model/error.hpp"
#include "model/service_state.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// How a server is told to stop.
enum class StopMode : std::uint8_t {
  orderly,    ///< "fast": sessions are ended, the shutdown checkpoint is sent to the standbys
  immediate,  ///< no checkpoint; SIGKILL for processes that remain
  kill,       ///< SIGKILL for all: a process that logs its end would wait for a hanging disk
};

/// A child of the postmaster, as the kernel shows it.
struct ServerProcess {
  int pid = 0;
  std::string title;
  bool is_busy = false;          ///< it computes, or waits for a disk
  std::uint64_t disk_bytes = 0;  ///< read and written so far
};

/// How far the server's own processes have come, as the kernel shows it. Only changes matter.
struct WorkMarks {
  std::uint64_t processes = 0;
  std::uint64_t checkpoint_bytes = 0;
  std::uint64_t checkpoint_waits = 0;  ///< so far; 0 unless it waits for a disk now
  std::uint64_t replay_waits = 0;      ///< likewise
  bool prepares_replay = false;        ///< it walks through the data directory before it replays
  std::string replayed_file;
  std::string archived_file;
  std::uint64_t sent_bytes = 0;
};

/// The processes and files of the local PostgreSQL server, whether it answers or not. Queries go
/// through Sql.
class LocalServer {
 public:
  virtual ~LocalServer() = default;

  /// The pid of the postmaster. A stale postmaster.pid is ignored.
  [[nodiscard]] virtual std::optional<int> postmaster() = 0;
  /// Whether the postmaster exits before the deadline. Returns as soon as it does, without polling.
  /// A stop request does not interrupt the wait.
  [[nodiscard]] virtual bool ends_within(const Deadline& deadline) = 0;
  /// Whether the postmaster is suspended or waiting for a disk.
  [[nodiscard]] virtual bool is_held() = 0;
  /// The process that replays WAL, also one that does so in single-user mode. It needs no login.
  [[nodiscard]] virtual std::optional<ServerProcess> replayer() { return std::nullopt; }
  /// All zero while no server runs. It needs no login.
  [[nodiscard]] virtual WorkMarks work_marks() { return {}; }
  /// The newest backends whose login waits for a lock.
  [[nodiscard]] virtual std::vector<ServerProcess> waiting_logins() { return {}; }
  /// Ends that backend, as pg_terminate_backend() does.
  virtual void end_backend(int /*pid*/) {}
  /// A number that changes whenever the server writes WAL. It needs no login.
  [[nodiscard]] virtual std::int64_t wal_activity() { return 0; }
  [[nodiscard]] virtual model::Result<model::ControlData> control_data(
      const Deadline& deadline) = 0;
  /// Kind no_answer: the service manager does not answer.
  [[nodiscard]] virtual model::Result<model::ServiceState> service_state(
      const Deadline& deadline) = 0;
  /// How long the service manager took to start it the last time; nothing when it does not know.
  [[nodiscard]] virtual std::optional<Duration> last_start(const Deadline& deadline) = 0;
  /// Through the service manager. Returns when the server accepts connections.
  [[nodiscard]] virtual model::Result<void> start(const Deadline& deadline) = 0;
  /// Returns when the server has stopped. Kind no_answer: it may still be running.
  [[nodiscard]] virtual model::Result<void> stop(StopMode mode, const Deadline& deadline) = 0;
  /// Requests an orderly stop without waiting. It bypasses the service manager, which may then mark
  /// the service as failed, so use it only when nothing can restart the server.
  virtual void ask_to_stop() = 0;
  /// Stops this node's cluster manager, if that would restart a stopped server.
  [[nodiscard]] virtual model::Result<void> keep_down(const Deadline& /*deadline*/) { return {}; }

  [[nodiscard]] virtual bool has_standby_signal() = 0;
  /// Sleeps until the deadline. May return sooner when a promotion removes standby.signal.
  virtual void rest_until_promoted(const Deadline& deadline) {
    deadline.sleep(deadline.remaining());
  }
  /// The data directory is a copy that has never been started.
  [[nodiscard]] virtual bool is_fresh_copy() = 0;
  /// The space available to the OS user postgres for the data directory or pg_wal, whichever is
  /// less; nullopt if unknown.
  [[nodiscard]] virtual std::optional<std::uint64_t> free_bytes() = 0;
  /// The entries of the data directory that every start needs, and that postgres cannot read. A
  /// running server may not miss them for weeks.
  [[nodiscard]] virtual std::vector<std::string> lacking_files() = 0;
  /// The name of the WAL file that was written last; empty if unknown.
  [[nodiscard]] virtual std::string newest_wal_file() = 0;
  /// How far the WAL of a stopped server reaches on that timeline. A record begins at `from`.
  [[nodiscard]] virtual model::Lsn wal_end(const model::WalPosition& from,
                                           std::uint64_t segment_bytes) = 0;
  /// Writes a few bytes to the disks of the WAL and the data, and returns when they have answered,
  /// be it with an error. No deadline can end that wait.
  virtual void write_to_disks() = 0;
  /// With standby.signal the server always starts in recovery. Durable on return.
  [[nodiscard]] virtual model::Result<void> set_standby_signal(bool present) = 0;
  /// The text of a file of the data directory; empty when there is none.
  [[nodiscard]] virtual std::string data_file(const std::string& name) = 0;
  /// Writes a note next to the server's socket, where SQL can read it. A reboot removes it.
  [[nodiscard]] virtual model::Result<void> leave_note(const std::string& name,
                                                       std::string_view content) = 0;
  /// The text of such a note; empty when there is none.
  [[nodiscard]] virtual std::string note(const std::string& name) = 0;
  /// Writes the note only if it still has the text `before`, and returns whether it did.
  [[nodiscard]] virtual model::Result<bool> replace_note(const std::string& name,
                                                         std::string_view before,
                                                         std::string_view after) {
    if (note(name) != before) return false;
    if (auto done = leave_note(name, after); !done) return std::unexpected(done.error());
    return true;
  }
};

}  // namespace pgmahout::ports
