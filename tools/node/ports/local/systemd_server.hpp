#pragma once

#include <atomic>
#include <string>
#include <string_view>

#include "node/ports/local_server.hpp"
#include "ports/file_descriptor.hpp"
#include "ports/shell.hpp"

namespace pgmahout::ports::local {

/// Where the server of this machine is.
struct ServerPlace {
  std::string node;  ///< for messages
  std::string data_directory;
  std::string socket;     ///< directory of the Unix-domain socket
  std::string binaries;   ///< directory of pg_controldata
  std::string systemctl;  ///< absolute path, as sudoers names it
  std::string unit;
  bool supervised = false;  ///< the unit runs a cluster manager, which runs the server
};

/// A server that systemd starts, controlled as the OS user postgres. sudoers allows the start and
/// stop of the unit, and signals need no privilege.
class SystemdServer : public LocalServer {
 public:
  SystemdServer(Shell& shell, ServerPlace place) : shell_(shell), place_(std::move(place)) {}

  [[nodiscard]] std::optional<int> postmaster() override;
  [[nodiscard]] bool ends_within(const Deadline& deadline) override;
  [[nodiscard]] bool is_held() override;
  [[nodiscard]] std::optional<ServerProcess> replayer() override;
  [[nodiscard]] WorkMarks work_marks() override;
  [[nodiscard]] std::vector<ServerProcess> waiting_logins() override;
  void end_backend(int pid) override;
  [[nodiscard]] std::int64_t wal_activity() override;
  [[nodiscard]] model::Result<model::ControlData> control_data(const Deadline& deadline) override;
  [[nodiscard]] model::Result<model::ServiceState> service_state(const Deadline& deadline) override;
  [[nodiscard]] std::optional<Duration> last_start(const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> start(const Deadline& deadline) override;
  [[nodiscard]] model::Result<void> stop(StopMode mode, const Deadline& deadline) override;
  void ask_to_stop() override;
  [[nodiscard]] model::Result<void> keep_down(const Deadline& deadline) override;
  [[nodiscard]] bool has_standby_signal() override;
  void rest_until_promoted(const Deadline& deadline) override;
  [[nodiscard]] bool is_fresh_copy() override;
  [[nodiscard]] std::optional<std::uint64_t> free_bytes() override;
  [[nodiscard]] std::vector<std::string> lacking_files() override;
  [[nodiscard]] std::string newest_wal_file() override;
  [[nodiscard]] model::Lsn wal_end(const model::WalPosition& from,
                                   std::uint64_t segment_bytes) override;
  void write_to_disks() override;
  [[nodiscard]] model::Result<void> set_standby_signal(bool present) override;
  [[nodiscard]] std::string data_file(const std::string& name) override;
  [[nodiscard]] model::Result<void> leave_note(const std::string& name,
                                               std::string_view content) override;
  [[nodiscard]] std::string note(const std::string& name) override;
  [[nodiscard]] model::Result<bool> replace_note(const std::string& name, std::string_view before,
                                                 std::string_view after) override;

 private:
  [[nodiscard]] model::Result<std::string> show(const std::string& properties,
                                                const Deadline& deadline);
  [[nodiscard]] model::Result<void> systemctl(const std::string& verb, const Deadline& deadline);
  [[nodiscard]] bool gone_within(const Deadline& deadline);
  [[nodiscard]] model::Result<void> stop_orderly(const Deadline& deadline);
  [[nodiscard]] model::Result<void> stop_at_once(StopMode mode, const Deadline& deadline);

  Shell& shell_;
  ServerPlace place_;
  std::atomic<int> known_postmaster_{0};  ///< the last that was found
  FileDescriptor removals_;  ///< inotify; only the guard's watch over the server uses it
};

/// The state that systemctl prints as ActiveState, with or without a newline.
[[nodiscard]] model::ServiceState parse_active_state(std::string_view printed);

/// The value of that property in what "systemctl show" prints; empty when it is not there.
[[nodiscard]] std::string shown_value(const std::string& shown, const std::string& property);

/// Whether that is the process's working directory. This distinguishes a postmaster and its
/// children from an unrelated process that reuses a pid.
[[nodiscard]] bool works_in(int process, const std::string& data_directory);

/// The pid of the postmaster that runs in that directory. A stale postmaster.pid is ignored, even
/// if its pid has been reused.
[[nodiscard]] std::optional<int> find_postmaster(const std::string& data_directory);

}  // namespace pgmahout::ports::local
