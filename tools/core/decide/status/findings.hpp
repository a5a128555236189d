#pragma once

#include <vector>

#include "decide/status/evidence.hpp"
#include "decide/status/status.hpp"

namespace pgmahout::decide {

using Findings = std::vector<model::Finding>;

// Each looks at one side of the cluster and adds what is not as it should be, one file a side.

/// findings_servers.cpp: who answers, who is primary, who is stopped or fenced.
void find_in_servers(const Evidence& evidence, Findings& findings);

/// findings_replication.cpp: who streams, how far behind, by which slot, who confirms commits.
void find_in_replication(const Evidence& evidence, const StatusLimits& limits, Findings& findings);

/// findings_pgpool.cpp: what Pgpool-II believes, and its watchdogs.
void find_in_pgpool(const Evidence& evidence, Findings& findings);

/// findings_patroni.cpp: whether Patroni answers, and etcd has a quorum.
void find_in_patroni(const Evidence& evidence, Findings& findings);

/// findings_vip.cpp: who has the virtual IP.
void find_in_vip(const Evidence& evidence, Findings& findings);

/// findings_guard.cpp: whether every node is guarded, by one version of ours.
void find_in_guard(const Evidence& evidence, Findings& findings);

/// findings_ways.cpp: who can neither be ordered nor asked by whom, as a failover would.
void find_in_ways(const Evidence& evidence, Findings& findings);

/// findings_encryption.cpp: certificates that end, and clients that do not encrypt.
void find_in_encryption(const Evidence& evidence, Findings& findings);

/// findings_backup.cpp: backups that are missing, and WAL that does not get to them.
/// The last trial restore of any node, or null.
[[nodiscard]] const model::TrialNote* newest_trial(const Evidence& evidence);
void find_in_backups(const Evidence& evidence, Findings& findings);

/// The node's note on the backups in which that time is latest; null: no node has one.
[[nodiscard]] const model::BackupNote* newest_note(const Evidence& evidence,
                                                   std::string model::BackupNote::*time);

}  // namespace pgmahout::decide
