#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster_status.hpp"
#include "model/node_evidence.hpp"
#include "model/node_report.hpp"

namespace pgmahout::model {

/// A running server's load, and the values that can grow unnoticed until they stop it.
struct Vitals {
  std::int64_t connections = 0;  ///< of clients
  std::int64_t connections_limit = 0;
  std::int64_t xid_age = 0;             ///< of the oldest transaction id in any database
  std::int64_t oldest_transaction = 0;  ///< seconds since the oldest one of a client began
  std::int64_t commits_waiting = 0;     ///< for a standby's confirmation
  std::int64_t wal_to_archive = 0;      ///< files
  bool archiving_fails = false;
  std::optional<std::int64_t> slot_limit_bytes;  ///< nullopt: slots may keep any amount of WAL
};

/// What a failover would cost if the primary were lost now.
struct FailoverNow {
  bool possible = false;
  std::int64_t loss_bytes = 0;  ///< WAL that no standby has; 0 if it is proven to be harmless
};

/// The clients and sessions of a node's PgBouncer.
struct PoolerLoad {
  bool answers = false;
  std::int64_t clients = 0;
  std::int64_t waiting = 0;       ///< clients, for a session
  std::int64_t wait_seconds = 0;  ///< of the first of them
  std::int64_t sessions = 0;      ///< at the server
};

/// The metrics that a node exports to Prometheus.
struct NodeMetrics {
  std::string cluster;
  std::string node;
  std::int64_t at = 0;  ///< seconds since 1970
  NodeReport report;
  bool guarded = false;                 ///< both of our services run
  std::int64_t synchronous_needed = 0;  ///< standbys that have to confirm each commit
  std::int64_t pool_size = 0;           ///< clients that Pgpool-II takes at once
  Result<Vitals> vitals = std::unexpected(not_asked());
  std::optional<FailoverNow> failover;  ///< only a primary knows
  std::vector<DiskSpace> disks;
  bool has_server = true;
  bool receives_wal = true;
  bool may_hold_vip = true;          ///< false: the cluster has no address that moves
  std::optional<PoolerLoad> pooler;  ///< none: the cluster has no PgBouncer
  std::optional<ClusterStatus> all;  ///< the whole cluster; only the leader reports it
  std::vector<Finding> obstacles;    ///< by its own report, which is fresher
};

}  // namespace pgmahout::model
