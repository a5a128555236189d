#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/backup.hpp"
#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/link.hpp"
#include "model/node_report.hpp"
#include "model/patroni_state.hpp"

namespace pgmahout::model {

/// Facts gathered from a host, which the inventory need not state.
struct Facts {
  OsFamily os_family = OsFamily::debian;
  std::string os_version;
  std::int64_t memory_mb = 0;
  std::string interface;  ///< the network device that holds the node's address; empty: none does
  std::vector<std::string> ssh_host_keys;  ///< "ssh-ed25519 AAAA...", without comment
  std::int64_t disk_mb = 0;                ///< as site.yml has found it
};

/// One row of pg_settings.
struct LiveParameter {
  std::string value;  ///< pg_settings.setting, in multiples of unit
  std::string unit;   ///< "8kB", "ms", ...; empty: none
  std::string type;   ///< bool, integer, real, string, enum
  std::string source;
  std::string source_file;
  bool pending_restart = false;
};

/// pg_stat_archiver and archive_mode.
struct ArchiverState {
  std::string mode;  ///< off, on, always
  std::int64_t archived = 0;
  std::int64_t failed = 0;
  bool failing = false;  ///< the most recent attempt failed
  std::string last_failed_wal;
};

/// How one running server is configured.
struct ServerSettings {
  int version_number = 0;  ///< 150008
  bool data_checksums = false;
  std::map<std::string, LiveParameter> parameters;
  std::vector<std::string> auto_parameters;         ///< names in postgresql.auto.conf
  std::vector<std::string> config_errors;           ///< of pg_file_settings, pg_hba_file_rules
  std::map<std::string, std::string> role_methods;  ///< role: scram-sha-256, md5, none
  ArchiverState archiver;
};

/// One row of "show pool_nodes".
struct BackendRow {
  int id = -1;
  std::string host;
  std::string status;  ///< up, down, waiting, quarantine, unused
  std::string role;
  std::string live_status;  ///< pg_status, from 4.3 on; empty before
  std::string live_role;    ///< pg_role, from 4.3 on; empty before
  std::string replication_state;
};

/// The state of Pgpool-II on one node.
struct PgpoolState {
  std::string version;                            ///< "4.3.5"
  std::map<std::string, std::string> parameters;  ///< PGPOOL SHOW ALL
  std::vector<BackendRow> backends;
};

/// One member of the watchdog cluster as one Pgpool-II sees it.
struct WatchdogMember {
  std::string host;
  std::string status;      ///< LEADER, STANDBY, LOST, SHUTDOWN, DEAD, ...
  std::string membership;  ///< MEMBER or what removed it
};

/// The watchdog cluster as the Pgpool-II of one node sees it.
struct WatchdogState {
  std::string quorum;  ///< QUORUM EXIST, QUORUM IS ON THE EDGE, QUORUM ABSENT, NO LEADER NODE
  bool escalated = false;
  std::string leader_host;
  std::vector<WatchdogMember> members;
};

/// Heartbeat traffic as one node's kernel sees it. docs/troubleshooting.md says how it is measured.
struct HeartbeatState {
  std::vector<std::string> bound_to;  ///< local addresses of UDP sockets on the heartbeat port
  int receivers = 0;                  ///< heartbeat receiver processes
  double seconds = 0;                 ///< duration of the measurement
  std::int64_t heard = 0;             ///< datagrams that arrived in that time
};

/// A file on a node, or its absence. A file in a directory that the agent may not enter counts as
/// present, and only its path is known.
struct FileState {
  std::string path;
  bool present = false;
  std::string owner;
  std::string group;
  std::string mode;    ///< "0640"; empty: not known
  std::string sha256;  ///< hexadecimal; empty: the agent may not read it
};

enum class LoginKind : std::uint8_t {
  vip,             ///< through the virtual IP and Pgpool-II
  replication,     ///< straight to PostgreSQL of `target`, physical replication
  wrong_password,  ///< through the virtual IP with a password that is not the user's
};

/// The result of one login attempt.
struct LoginState {
  LoginKind kind = LoginKind::vip;
  std::string user;
  std::string target;  ///< address
  bool accepted = false;
  bool password_asked = false;  ///< false with accepted: let in without a password
  std::string failure;          ///< the server's or libpq's message; empty when accepted
};

/// Where a port of HAProxy on the node leads to.
struct PortState {
  std::uint16_t port = 0;
  std::string server;  ///< the name of the node whose server answered; empty: none did
  bool writes = false;
  std::string failure;
};

/// The kinds of things that a database needs on every node. Replication does not copy them.
inline constexpr const char* kExtension = "extension";
inline constexpr const char* kLocale = "locale";
inline constexpr const char* kEmptyDirectory = "empty directory";

/// A node lists its names of each kind. It leaves out a kind that it could not list.
using Equipment = std::map<std::string, std::vector<std::string>>;

/// A node's report, and the costly parts that only `verify` asks for. A part that could not be
/// queried holds the error.
struct NodeInspection {
  NodeReport report;
  Facts facts;
  std::string architecture;                   ///< "x86_64"
  std::vector<std::string> addresses;         ///< every IP address that the node holds now
  std::string pgpool_node_id;                 ///< content of that file; empty: no such file
  std::map<std::string, std::string> kernel;  ///< sysctl's name: the kernel's value now
  std::vector<std::int64_t> groups;           ///< numbers of the groups of the OS user postgres
  std::vector<FileState> files;  ///< of the expectation and the layout, our executables
  std::map<std::string, std::string> pool_passwords;  ///< user: AES, TEXT, md5, other
  std::vector<std::string> repaired;  ///< vulnerabilities fixed according to the changelogs
  std::map<std::string, std::string> packages;  ///< the versions of the helpers, by package
  std::vector<std::string> replaced;            ///< "process 812: /usr/sbin/pgbouncer"
  /// Whether the firewall rules for the internal ports are loaded; nullopt if the node has none.
  std::optional<bool> internal_ports_closed;
  Equipment equipment;
  HeartbeatState heartbeat;
  /// The effective timers of the guard and of a failover on this node.
  Result<GuardTimers> guard_timers = std::unexpected(not_asked());
  std::vector<LoginState> logins;
  std::vector<PortState> ports;
  Result<ServerSettings> server_settings = std::unexpected(not_asked());
  Result<PgpoolState> pgpool = std::unexpected(not_asked());
  Result<WatchdogState> watchdog = std::unexpected(not_asked());
  Result<PatroniState> patroni = std::unexpected(not_asked());
  Result<EtcdState> etcd = std::unexpected(not_asked());
  Result<std::vector<Link>> links = std::unexpected(not_asked());  ///< queried separately
};

/// A transaction written through the virtual IP, and which standbys have replayed it.
struct WriteProbe {
  std::string transaction;                   ///< its full transaction id
  std::map<std::string, Result<bool>> seen;  ///< node: whether it is committed there
};

/// An immutable snapshot of the inspections of all nodes.
struct Inspection {
  std::int64_t day = 0;                                 ///< its date, in days since 1970
  std::map<std::string, Result<NodeInspection>> nodes;  ///< by name
  Result<WriteProbe> write = std::unexpected(not_asked());
  Result<BackupHoles> holes = std::unexpected(not_asked());  ///< gaps in the archived WAL
};

}  // namespace pgmahout::model
