#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/verification.hpp"

namespace pgmahout::model {

/// How a host's key compares with the file of pinned host keys.
enum class HostKeyState : std::uint8_t { pinned, unknown, changed };

/// A machine's host key.
struct HostKey {
  std::string node;
  std::string fingerprint;  ///< "SHA256:..."
  std::string type;         ///< "ssh-ed25519"
  std::string line;         ///< for the file of pinned keys, without newline
  HostKeyState state = HostKeyState::unknown;

  bool operator==(const HostKey&) const = default;
};

/// The state of the SSH login that Ansible needs on one host.
struct LoginOutcome {
  std::string node;
  std::string user;
  bool key_works = false;     ///< the user can log in with the key
  bool key_added = false;     ///< by this run
  bool becomes_root = false;  ///< root, or sudo without a password
  bool sudo_added = false;    ///< by this run

  bool operator==(const LoginOutcome&) const = default;
};

/// One host's line in the recap of a playbook.
struct HostRecap {
  int ok = 0;
  int changed = 0;
  int failed = 0;
  int unreachable = 0;

  bool operator==(const HostRecap&) const = default;
};

/// A task that failed.
struct TaskFailure {
  std::string task;
  std::string host;
  std::string message;

  bool operator==(const TaskFailure&) const = default;
};

/// The result of a playbook run.
struct PlaybookRun {
  int exit_status = 0;
  bool interrupted = false;
  std::string log;  ///< path of its full output
  std::int64_t took_ms = 0;
  std::map<std::string, HostRecap> recap;                   ///< by host; partial after an abort
  std::map<std::string, std::vector<std::string>> changed;  ///< names of tasks, by host
  std::vector<TaskFailure> failures;
};

/// Client timeouts for a host that has lost power. Without them a client may wait for hours.
struct ClientTimers {
  std::int64_t connect_seconds = 0;
  std::int64_t idle_seconds = 0;      ///< before the first keepalive probe
  std::int64_t interval_seconds = 0;  ///< between keepalive probes
  int count = 0;                      ///< unanswered probes before giving up
  std::int64_t unanswered_ms = 0;     ///< limit for unacknowledged data
};

/// Connection strings for clients, without passwords.
struct ConnectionText {
  std::string psql;
  std::string uri;
  std::string jdbc;
  std::string npgsql;
  std::string go;       ///< a URL without libpq's keepalives, which pgx would send to the server
  std::string node;     ///< the options of node-postgres
  std::string asyncpg;  ///< the arguments of asyncpg.connect()
  std::string reads;    ///< psql, for read-only clients; empty: no read port
  std::string servers;  ///< psql, bypassing the virtual IP: finds the writable server
  std::string pooled;   ///< psql, through PgBouncer; empty: there is none
  std::string through = "the virtual IP";  ///< the entrance, in words
  bool authority = false;  ///< they name ca.crt, with which clients verify the servers
};

/// The results of the bootstrap steps that ran.
struct Bootstrap {
  std::string cluster;
  bool check = false;                 ///< dry run
  std::vector<std::string> machines;  ///< what was done on Proxmox, or would be
  std::vector<HostKey> host_keys;
  std::vector<LoginOutcome> logins;
  std::optional<Verification> preflight;
  std::optional<PlaybookRun> playbook;
  std::optional<Verification> verification;
  std::optional<ConnectionText> connection;
  Errors errors;
  ExitCode exit_code = ExitCode::ok;
};

/// The progress of a running playbook.
struct PlaybookProgress {
  std::vector<std::string> plays;  ///< names of all, in order
  std::size_t begun = 0;           ///< how many plays have begun
  std::string play;                ///< the one that runs; empty: none yet
  std::string task;
  std::map<std::string, std::string> running;  ///< by host, the task that is still running
  std::map<std::string, HostRecap> recap;
  std::map<std::string, std::vector<std::string>> changed;  ///< names of tasks, by host
  std::vector<TaskFailure> failures;
};

}  // namespace pgmahout::model
