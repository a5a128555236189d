#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/inspection.hpp"

namespace pgmahout::model {

/// How full the filesystem of one directory is.
struct DiskSpace {
  std::string name;  ///< data, pg_wal, archive, log, state
  std::string path;
  std::int64_t total_bytes = 0;
  std::int64_t free_bytes = 0;  ///< available to non-root users
};

/// The last lines of a log, the oldest first. It holds no secret.
struct LogTail {
  std::string source;  ///< the file, or "journal"
  std::vector<std::string> lines;
};

/// The result of a unit's last run, according to systemd.
struct UnitEnd {
  std::string name;
  std::string result;  ///< success, exit-code, signal, oom-kill, start-limit-hit, ...
};

/// Details beyond a running server's report: why it does not stream, archive or replay.
struct ServerEvidence {
  std::string receiver;        ///< status of the WAL receiver; empty: none runs
  std::string sender_host;     ///< the host that it streams from
  std::int64_t conflicts = 0;  ///< queries that the replay has cancelled
  ArchiverState archiver;
};

/// Diagnostic data of one node. A part that could not be collected holds the error.
struct NodeEvidence {
  std::string at;  ///< its wall clock when it was asked, "2026-03-01T12:00:00.123Z"
  std::int64_t uptime_seconds = 0;
  std::int64_t load_percent = 0;          ///< of the last minute: 100 is one process that runs
  std::optional<std::int64_t> oom_kills;  ///< since boot; nullopt: not reported by the kernel
  std::vector<DiskSpace> disks;
  std::vector<UnitEnd> unit_ends;
  std::string control;                     ///< pg_controldata's output, if the server is down
  std::vector<std::string> config_errors;  ///< why a server that is down cannot read its files
  std::string refusal;                     ///< why the last failover was refused; empty: none was
  Result<ServerEvidence> server = std::unexpected(not_asked());
  Result<LogTail> log = std::unexpected(not_asked());      ///< PostgreSQL's
  Result<LogTail> journal = std::unexpected(not_asked());  ///< of the units and the kernel
  std::map<std::string, std::string> files;  ///< configuration by path, only when it was asked for
};

/// The evidence of all nodes, by id.
struct Evidences {
  std::vector<Result<NodeEvidence>> nodes;
};

}  // namespace pgmahout::model
