#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "model/cluster_status.hpp"

namespace pgmahout::decide {

/// One problem that `pgmahout diagnose` can name. "{node}" in a text stands for the node's name.
struct DiagnosisRule {
  std::string_view id;
  std::string_view finding;  ///< its id in `pgmahout status`; empty: only diagnose reports it
  model::Severity severity;  ///< the usual one; a finding may override it
  std::string_view what;
  std::string_view shown_by;  ///< how it is detected, for the documentation
  std::string_view why;       ///< its effect on the cluster
  std::string_view next;      ///< what to do, or which service repairs it
};

/// The rule book of status and diagnose. A cause must come before its effects (see
/// diagnose/consequences.cpp).
inline constexpr auto kRuleBook = std::to_array<DiagnosisRule>({
    // Machines.
    {"disk.full", "disk.full", model::Severity::critical, "a disk of {node} is full",
     "less than 3 % is free on the filesystem of the data or the WAL",
     "PostgreSQL stops when it cannot write WAL, and does not start again",
     "free disk space on {node}, but never in pg_wal; if its PostgreSQL then stays down, start it "
     "with systemctl"},
    {"disk.nearly_full", "", model::Severity::warning, "a disk of {node} is nearly full",
     "less than 10 % is free under the data, WAL, archive, log or state directory",
     "PostgreSQL stops when the disk is full", "free disk space on {node}, but never in pg_wal"},
    {"disk.hangs", "disk.hangs", model::Severity::critical, "the disk of {node} does not answer",
     "its guard's small write has taken a third of pgmahout_disk_timeout_ms",
     "it writes and acknowledges no commits; as primary it is replaced at the timeout",
     "resume or repair the storage of {node}, or power it off; it then rejoins by itself"},
    {"watchdog.two_leaders", "watchdog.two_leaders", model::Severity::critical,
     "two Pgpool-II instances act as leader", "the watchdogs name different leaders",
     "both may hold the virtual IP and mark nodes as down",
     "repair the network between them, then systemctl restart pgpool2 on the node that disagrees"},
    {"crash.out_of_memory", "", model::Severity::warning,
     "the kernel killed a service on {node} for lack of memory",
     "systemd reports oom-kill for a unit, or a backend died by signal 9 and the kernel counts OOM "
     "kills",
     "all its sessions were lost; a crash of the primary may cause a failover",
     "journalctl -k on {node} names the process; add memory, or lower shared_buffers, work_mem or "
     "max_connections"},
    {"crash.killed", "", model::Severity::warning, "a backend on {node} was killed by signal 9",
     "PostgreSQL's log of the last hour",
     "PostgreSQL then ends all sessions, and the guard restarts it",
     "find out what sent the signal; never kill -9 a backend, use pg_terminate_backend()"},
    {"crash.signal", "", model::Severity::warning, "a backend on {node} crashed",
     "PostgreSQL's log of the last hour: terminated by a signal",
     "PostgreSQL then ends all sessions, and the guard restarts it",
     "read the preceding lines in the log on {node}; update PostgreSQL and its extensions"},

    // Upgrades to another major version.
    {"upgrade.switching", "upgrade.switching", model::Severity::warning,
     "a switch between two major versions is at work, or was cut off",
     "the nodes' record of the upgrade",
     "automatic failover is paused, and the servers may be held down",
     "if no command is at work, run pgmahout upgrade switch or pgmahout upgrade back again"},
    {"upgrade.stalled", "upgrade.stalled", model::Severity::warning,
     "the upgrade's copy on {node} has stopped following",
     "its replication slots, and the log of the copy",
     "no switch is possible, and the slots keep WAL up to their limit",
     "mend what the error names, or make a new copy with pgmahout upgrade build"},
    {"upgrade.open", "upgrade.open", model::Severity::note,
     "an upgrade to another major version is open", "the nodes' record of the upgrade",
     "both versions take disk space, site.yml refuses to run, and online so does DDL",
     "end it with pgmahout upgrade finish or pgmahout upgrade cancel"},

    // The other site.
    {"site.two_writers", "site.two_writers", model::Severity::critical, "both sites accept writes",
     "the primary sees a primary of the same data at the other site",
     "the commits of one of them will be discarded",
     "keep clients away from the wrong site, and run pgmahout site follow there; stop a primary of "
     "another tool"},
    {"site.superseded", "site.superseded", model::Severity::critical,
     "the other site has taken over from this one", "its nodes have seen the new primary there",
     "they are held down, and may have commits that the other site lacks",
     "send clients to the other site; pgmahout site follow saves those commits, and follows it"},
    {"site.no_leader", "site.no_leader", model::Severity::critical, "neither site leads",
     "a change of site has stopped one, and has not promoted the other", "clients cannot write",
     "run pgmahout site switchover again, in either direction"},
    {"site.other_access", "site.other_access", model::Severity::warning,
     "the two sites admit different clients",
     "the following site compares pgmahout_postgresql_hba, pgmahout_tls and "
     "pgmahout_superuser_from_network with the leading one's",
     "a role that one site refuses can read the same data at the other",
     "give both inventories the same rules, and run pgmahout apply with each"},
    {"site.not_following", "site.not_following", model::Severity::warning,
     "the following site does not stream", "its servers have no connection with the primary",
     "it falls behind, and needs a new copy when the primary has removed its WAL",
     "check the link between the sites; pgmahout-heal on the following site keeps trying"},
    {"site.behind", "site.behind", model::Severity::warning, "the following site is far behind",
     "it lacks WAL that was written more than a minute ago",
     "if the leading site is lost, so are those commits",
     "check the link between the sites, and the disks of the following one"},

    // Why a server does not run.
    {"server.config_broken", "", model::Severity::critical,
     "PostgreSQL on {node} has errors in its configuration",
     "postgres -C fails, or the log reports configuration errors",
     "it does not start until they are corrected",
     "run site.yml, which renders the files of {node} again, or correct the line"},
    {"server.config_errors", "server.config_errors", model::Severity::warning,
     "the running PostgreSQL on {node} has errors in its files",
     "pg_file_settings and pg_hba_file_rules",
     "it would not start again; after a syntax error a failover cannot make it reload either",
     "correct that line on {node}; site.yml renders our files again"},
    {"server.tablespace", "", model::Severity::critical,
     "{node} lacks the directory of a tablespace that was created on the primary",
     "the log: a directory does not exist",
     "replay stops at that statement on every start, and commits may wait for this standby",
     "add the directory to pgmahout_tablespaces and run site.yml; or on {node}: install -d -o "
     "postgres -g postgres -m 0700 DIRECTORY, and the guard starts PostgreSQL"},
    {"server.disk_full", "", model::Severity::critical,
     "PostgreSQL on {node} ran out of disk space", "the log: no space left on device (53100)",
     "it does not start without free space",
     "free disk space on {node}, but never in pg_wal; then start PostgreSQL"},
    {"server.port_taken", "", model::Severity::critical,
     "another process uses PostgreSQL's port on {node}", "the log: could not bind",
     "it does not start until the port is free", "ss -lptn on {node} names the process"},
    {"server.memory", "", model::Severity::critical, "{node} has too little memory for PostgreSQL",
     "the log: shared memory cannot be allocated", "it does not start with this shared_buffers",
     "lower shared_buffers in the inventory and run site.yml, or free memory on {node}"},
    {"server.rights", "", model::Severity::critical,
     "PostgreSQL on {node} cannot access its data directory or a file in it",
     "the log: wrong ownership or permissions", "it does not start",
     "chown -R postgres:postgres and chmod 0700 the data directory on {node}"},
    {"server.wal_missing", "", model::Severity::critical, "{node} lacks WAL that it needs to start",
     "the log: no valid checkpoint record, or a timeline that it cannot follow",
     "its data is unusable without that WAL",
     "pgmahout clone copies {node} again; if it was the primary, save its data first"},
    {"server.wrong_version", "", model::Severity::critical,
     "the data on {node} belongs to another version of PostgreSQL",
     "the log: database files are incompatible with server", "it does not start",
     "run site.yml to install the inventory's version on {node}"},
    {"data.damaged", "data.damaged", model::Severity::warning, "{node} has damaged data",
     "a file that every start needs is missing or unreadable; or a checksum has failed, by "
     "pg_stat_database, which pg_stat_reset() in that database dismisses",
     "its next start fails, or queries that need the page; and a failover prefers another standby",
     "pgmahout-heal copies {node} afresh while the others acknowledge commits; by hand: pgmahout "
     "clone {node} --replace"},
    {"server.corrupt", "", model::Severity::critical, "PostgreSQL on {node} found damaged data",
     "the log: PANIC, or an invalid page", "the damaged data is lost on this node",
     "check its disk; pgmahout clone copies {node} again from a healthy primary"},
    {"replication.parameters", "", model::Severity::warning,
     "{node} has lower settings than the primary and cannot continue replay",
     "the log: hot standby is not possible because of insufficient parameter settings",
     "replay waits, or the server has stopped",
     "run site.yml to give all nodes the same settings, then pgmahout restart {node}"},
    {"node.stuck", "node.stuck", model::Severity::critical, "{node} does not come back by itself",
     "pgmahout-heal has restarted its server, and has copied it or may not; nothing has moved "
     "since",
     "it stays out until a person acts",
     "the cause may lie outside its data: pgmahout diagnose {node}; site.yml renders its files "
     "again"},
    {"server.start_failed", "", model::Severity::warning, "PostgreSQL on {node} does not start",
     "systemd reports its unit as failed; the last lines of the log are shown",
     "{node} is out of the cluster until it starts",
     "read the journals of PostgreSQL and pgmahout-heal on {node}"},

    // Fences.
    {"node.held", "node.held", model::Severity::warning, "{node} was fenced by hand",
     "the fence that pgmahout fence has set, with its reason",
     "it neither serves clients nor acknowledges commits", "pgmahout unfence {node}"},
    {"node.went_back", "node.went_back", model::Severity::warning, "{node} went back in time",
     "as primary it lacked WAL that another node has, as after a snapshot of its disk was put back",
     "it would serve old data, so it stays down; the node with the most WAL takes over",
     "pgmahout-heal copies it afresh once another node is primary"},
    {"primary.cut_off", "", model::Severity::critical,
     "{node} stopped itself because it was cut off", "its fence says that its own guard set it",
     "an isolated primary must stop, because another node may be promoted",
     "repair its network; the start gate lets {node} start when the other nodes confirm that none "
     "was promoted"},
    {"node.fenced", "node.fenced", model::Severity::warning, "{node} is fenced",
     "its fence, with the reason", "PostgreSQL may not start there in its former role",
     "pgmahout-heal makes it a standby; by hand: pgmahout rejoin {node}"},

    // The primary.
    {"primary.two", "primary.two", model::Severity::critical, "several nodes accept writes",
     "more than one server is out of recovery", "writes to the wrong node will be lost",
     "the guards stop the stale primary shortly; if not, pgmahout fence the one that the others do "
     "not follow"},
    {"primary.unreachable", "", model::Severity::critical, "the primary {node} is unreachable",
     "there is no primary, and the host of the last one does not answer",
     "clients cannot write until a standby is promoted", "start {node}, or pgmahout failover"},
    {"primary.stopped", "", model::Severity::critical, "the primary {node} is down",
     "there is no primary; the host of the last one answers, but PostgreSQL does not run",
     "clients cannot write until it starts or a standby is promoted",
     "start PostgreSQL on {node}, or pgmahout failover"},
    {"primary.hangs", "", model::Severity::critical, "the primary {node} runs but does not answer",
     "there is no primary; the postmaster of the last one runs but does not answer", "clients wait",
     "check the log and the disk of {node}; pgmahout failover"},
    {"host.silent", "node.silent", model::Severity::warning, "{node} does not answer",
     "its agent does not answer: the host is down, cut off or refuses logins (unknown if no node "
     "answers)",
     "its state is unknown, and other problems reported for it follow from this",
     "ping {node}; ssh {node}; start the machine"},
    {"watchdog.no_quorum", "watchdog.no_quorum", model::Severity::critical,
     "Pgpool-II has no quorum", "a watchdog sees too few of the others",
     "no failover happens without a quorum",
     "systemctl start pgpool2 on more nodes, or repair the network between them"},
    {"failover.paused", "failover.paused", model::Severity::warning, "automatic failover is paused",
     "pgmahout pause is in force", "a lost primary is not replaced", "pgmahout resume"},
    {"failover.waits", "", model::Severity::critical,
     "no standby is promoted to replace the lost primary",
     "there is no primary, and failover is paused, lacks a quorum or a guard, or was refused in a "
     "node's journal",
     "clients cannot write",
     "repair what the evidence names; pgmahout failover --dry-run shows the candidate and what "
     "would be lost"},
    {"primary.none", "primary.none", model::Severity::critical, "there is no primary",
     "no server that answers is out of recovery, or only a stale primary is",
     "clients cannot write", "pgmahout failover --dry-run shows which node could be promoted"},

    // Replication.
    {"logical.confirms", "logical.confirms", model::Severity::critical,
     "a subscriber of {node} counts as a synchronous standby",
     "its application_name is a node's name; a subscription uses its own name for that",
     "a failover may lose commits that only the subscriber has acknowledged",
     "rename the subscription, or give its connection another application_name"},
    {"logical.lost", "logical.lost", model::Severity::warning,
     "logical slots have not survived the promotion of {node}",
     "the former primary had them, and {node} had no usable copy; shown for an hour",
     "their subscribers miss changes, also if they make the slot anew",
     "make each slot anew, and let its subscriber copy all data again"},
    {"slot.missing", "slot.missing", model::Severity::warning, "the slot of {node} is gone",
     "the primary has no such slot", "the primary keeps no WAL for it, and it cannot stream",
     "pgmahout-heal creates it within seconds; if not: pgmahout rejoin {node}"},
    {"slot.lost", "slot.lost", model::Severity::warning,
     "the slot of {node} has lost WAL that it needs", "the slot's wal_status is lost",
     "it cannot catch up unless the archive has the WAL",
     "pgmahout-heal creates the slot again; if not: pgmahout rejoin {node}, which copies the node "
     "if necessary"},
    {"replication.frozen", "", model::Severity::warning,
     "{node} has stopped WAL receipt, and follows no node",
     "its WAL receipt is stopped, as during a failover while the standbys are compared",
     "it neither receives WAL nor acknowledges commits",
     "if this persists: pgmahout rejoin {node}"},
    {"replication.diverged", "", model::Severity::warning, "{node} has diverged from the primary",
     "its timeline or its log: it has WAL that the primary lacks",
     "it cannot stream until it is rewound or copied again",
     "pgmahout rejoin {node}, first with --dry-run"},
    {"replication.follows_other", "", model::Severity::warning,
     "{node} does not follow the primary", "its primary_conninfo names another node",
     "it does not receive the primary's writes", "pgmahout rejoin {node}"},
    {"replication.slot_gone", "", model::Severity::warning,
     "{node} cannot use its replication slot",
     "the log: the slot does not exist, or another process uses it", "it cannot stream",
     "pgmahout-heal repairs it within seconds; if not: pgmahout rejoin {node}"},
    {"replication.wal_removed", "", model::Severity::warning, "{node} needs WAL that was removed",
     "the log: the requested WAL segment has already been removed",
     "it cannot catch up unless the archive has the WAL", "pgmahout rejoin {node}"},
    {"replication.other_cluster", "", model::Severity::warning,
     "{node} has the data of another cluster", "the log: the system identifier differs",
     "it can never follow this primary", "pgmahout clone copies {node} again"},
    {"replication.password", "", model::Severity::warning,
     "the primary refuses the password of {node}",
     "the log: password authentication failed (28P01)", "it cannot stream",
     "pgmahout verify -i INVENTORY names the wrong password; run site.yml to set all passwords, "
     "then pgmahout rejoin {node}"},
    {"replication.hba", "", model::Severity::warning,
     "the primary's pg_hba.conf does not let {node} in", "the log: no pg_hba.conf entry (28000)",
     "it cannot stream", "run site.yml to render the file again, then pgmahout reload"},
    {"replication.no_sender_left", "", model::Severity::warning,
     "the primary has no free connection for {node}",
     "the log: too many connections or WAL senders", "it cannot stream",
     "raise max_wal_senders or max_connections in the inventory and run site.yml"},
    {"replication.network", "", model::Severity::warning, "{node} cannot reach the primary",
     "the log: the connection to the primary failed (08006) or timed out", "it cannot stream",
     "from {node}: nc -zv PRIMARY 5432; check the firewall"},
    {"replication.no_receiver", "", model::Severity::warning,
     "{node} has not started to receive WAL", "no WAL receiver runs, and the log gives no reason",
     "it gets only the WAL that is in the archive", "if this persists: pgmahout restart {node}"},
    {"replication.stopped", "standby.not_streaming", model::Severity::warning,
     "{node} does not stream",
     "it answers but does not stream from the primary; diagnose names the cause instead when it "
     "finds one",
     "it acknowledges no commits, and promoting it may lose data",
     "pgmahout-heal on {node} repairs this; by hand: pgmahout rejoin {node}"},
    {"witness.not_vouching", "witness.not_vouching", model::Severity::warning,
     "the witness {node} may lack acknowledged commits",
     "its own report: it is new, fenced, or out of space",
     "no failover can prove that the standby has every commit",
     "a new witness catches up by itself; otherwise free space in /var/lib/pgmahout on {node}"},
    {"witness.stuck", "witness.stuck", model::Severity::warning,
     "the witness {node} cannot do its work", "its guard says why",
     "a failover may be refused, and commits may wait for the standby",
     "see journalctl -u pgmahout-guard on {node}"},
    {"replication.paused", "standby.replay_paused", model::Severity::warning,
     "replay is paused on {node}", "pg_is_wal_replay_paused()",
     "it shows old data, and the WAL that it receives fills its disk",
     "SELECT pg_wal_replay_resume() on {node}"},
    {"replication.delayed", "standby.delayed", model::Severity::warning,
     "{node} replays with a delay", "its recovery_min_apply_delay",
     "when it loses its primary the delay is lifted, and clients may wait until it has replayed "
     "all WAL",
     "on {node}: ALTER SYSTEM SET recovery_min_apply_delay = 0, then SELECT pg_reload_conf(); "
     "backups undo mistakes better"},
    {"replication.conflict", "", model::Severity::warning, "queries on {node} delay its replay",
     "it is behind, and its log reports conflicts with recovery",
     "it shows old data, and takes longer to be promoted",
     "pg_stat_activity on {node} names the queries; set hot_standby_feedback, or lower "
     "max_standby_streaming_delay"},
    {"replication.behind", "standby.behind", model::Severity::warning, "{node} is behind",
     "its rows are ten seconds old, or its lag in bytes exceeds the limit",
     "it shows old data, and takes longer to be promoted",
     "check its load, disk and network, and look for long queries on it"},
    {"slot.at_risk", "", model::Severity::warning, "the slot of {node} is about to be lost",
     "its wal_status is unreserved, or it keeps more than 80 % of max_slot_wal_keep_size",
     "beyond that limit the WAL is removed, and the node must be copied again",
     "bring {node} back now, or raise max_slot_wal_keep_size"},
    {"slot.inactive", "slot.inactive", model::Severity::note, "the primary keeps WAL for {node}",
     "its slot is not in use", "the WAL takes space until the node is back", "bring {node} back"},
    {"server.locked", "server.locked", model::Severity::warning,
     "logins to PostgreSQL on {node} wait for a lock", "the titles of its backends",
     "pgmahout uses template1 meanwhile, but Pgpool-II and Patroni log in to postgres only",
     "end the transaction on the primary that holds a catalog, or that a VACUUM FULL waits for: "
     "see pg_locks"},
    {"server.rejects", "server.rejects", model::Severity::warning,
     "PostgreSQL on {node} is alive, but answers pgmahout with an error", "the error is shown",
     "a failover can neither compare nor promote {node}",
     "remove the cause that the error names; pgmahout-heal on the primary puts back roles and the "
     "database postgres"},
    {"server.silent", "server.silent", model::Severity::warning,
     "PostgreSQL on {node} runs but does not answer", "the postmaster exists, but a query fails",
     "it may be starting, or hang",
     "wait if it is starting; otherwise read PostgreSQL's log on {node}"},
    {"server.stopped", "server.stopped", model::Severity::warning,
     "PostgreSQL on {node} does not run", "there is no postmaster",
     "{node} neither serves clients nor acknowledges commits",
     "start its service on {node} with systemctl"},
    {"commits.no_such_standby", "", model::Severity::critical,
     "commits wait for standbys that do not exist",
     "synchronous_standby_names names no connected standby",
     "no commit finishes until a named standby acknowledges it",
     "pgmahout-heal on the primary corrects the names; if not, see its journal there"},
    {"commits.too_few_standbys", "synchronous.blocked", model::Severity::critical,
     "commits wait for standbys", "fewer standbys stream than must acknowledge a commit",
     "no commit finishes until enough standbys acknowledge it",
     "bring a standby back; until then, pgmahout go-alone lets commits go on without one"},
    {"synchronous.off", "synchronous.off", model::Severity::warning,
     "no standby acknowledges commits",
     "synchronous_standby_names is empty, though the inventory asks for synchronous replication",
     "new commits exist on one disk only, and no failover has a proof",
     "pgmahout-heal sets synchronous_standby_names when enough standbys stream"},
    {"commits.unguarded", "commits.unguarded", model::Severity::warning,
     "PostgreSQL on {node} runs without the commit guard",
     "it was started without that library in shared_preload_libraries",
     "as primary it would call a cancelled commit a success, and let strangers acknowledge commits",
     "pgmahout restart {node}"},
    {"replication.stranger", "replication.stranger", model::Severity::warning,
     "a receiver of the WAL of {node} has a node's name",
     "it is a subscriber, a copy of a standby, or a node that runs without the commit guard",
     "it acknowledges no commit, and is kept out of that node's slot",
     "give it an application_name and a slot of its own; if it is the node itself, restart it"},
    {"commits.unconfirmed", "commits.unconfirmed", model::Severity::note,
     "some commits wait for no standby",
     "synchronous_commit is off or local for a role, a database or the server",
     "a failover may lose their last commits, and its record then does not say that none are lost",
     "if that is not meant: ALTER ROLE or ALTER DATABASE ... RESET synchronous_commit"},
    {"archive.failing", "", model::Severity::warning, "archiving fails on {node}",
     "the last attempt in pg_stat_archiver failed", "WAL stays in pg_wal until the disk is full",
     "PostgreSQL's log on {node} says why; check the archive's disk"},

    // Backups.
    {"backup.wal_waits", "backup.wal_waits", model::Severity::warning,
     "WAL of {node} does not reach the backup repository",
     "the node reports the reason, and how long its disk space will last",
     "this WAL is lost if all nodes are lost, and is deleted when the space runs out",
     "remove the reported cause; pgmahout-archive then catches up by itself"},
    {"backup.missing", "backup.missing", model::Severity::warning, "{node} cannot make a backup",
     "its last attempt failed; the reason is shown", "a restore has more WAL to replay each day",
     "remove the reported cause; the backup is retried every 15 minutes, or now by pgmahout "
     "backup"},
    {"backup.late", "backup.late", model::Severity::warning, "the last backup is old",
     "two backups were due since the last one", "a restore has more WAL to replay each day",
     "pgmahout backup makes one now; site.yml starts the timers"},
    {"backup.hole", "backup.hole", model::Severity::warning, "the backups lack WAL",
     "a node has compared the repository's files with the timelines (a note once a later backup "
     "exists)",
     "no restore can reach a time between the missing WAL and the next backup",
     "pgmahout backup list shows all gaps; a backup ends an open one, within 15 minutes or now by "
     "pgmahout backup"},
    {"backup.shortened", "backup.shortened", model::Severity::warning,
     "the backups on {node} gave way to its data",
     "less than a fifth of their disk was free (a note after a day)",
     "a restore cannot go back as far as pgmahout_backup_keep_days says",
     "enlarge the disk of {node}, or name a place outside the nodes in pgmahout_backup_target"},
    {"backup.on_nodes", "backup.on_nodes", model::Severity::note,
     "no backup lies outside the nodes", "the nodes' settings",
     "whatever destroys the nodes destroys all data",
     "name a place in pgmahout_backup_target and run site.yml, or set "
     "pgmahout_accept_backups_on_nodes: true"},
    {"alerts.nobody", "alerts.nobody", model::Severity::note, "alerts reach nobody",
     "the nodes' settings", "a first fault goes unnoticed until a second one stops the cluster",
     "set pgmahout_alert_receivers and run site.yml, or set pgmahout_accept_no_alerts: true"},
    {"backup.foreign", "backup.foreign", model::Severity::warning,
     "another cluster has written into the backups",
     "the repository has a higher timeline than the primary, as a restore on other machines leaves",
     "a restore after the loss of all nodes would follow it, and a failover may block archiving",
     "name a new pgmahout_backup_target and run site.yml; for trials, use pgmahout copy"},
    {"backup.not_proven", "backup.not_proven", model::Severity::warning,
     "the backups have no recent successful test restore",
     "the last test restore failed, or two were due since", "a restore may fail when it is needed",
     "pgmahout backup prove; if files are damaged, pgmahout backup --full"},
    {"backup.going_back", "backup.going_back", model::Severity::warning,
     "a restore was started on {node} and has not finished",
     "the node has the data of an earlier time",
     "nodes stay down, or failover stays paused, until it finishes",
     "run the restore again, or pgmahout restore --cancel"},

    // The cluster manager and the virtual IP.
    {"pgpool.hangs", "", model::Severity::warning, "Pgpool-II on {node} hangs",
     "its service is active, but it did not answer in time", "its clients wait",
     "the guard kills it; if not, systemctl restart pgpool2 on {node}"},
    {"pgpool.silent", "pgpool.silent", model::Severity::warning,
     "Pgpool-II on {node} does not run or refuses connections", "it does not answer",
     "it neither serves clients nor votes",
     "systemctl status pgpool2 on {node}; systemctl start pgpool2"},
    {"pgpool.full", "pgpool.full", model::Severity::warning,
     "Pgpool-II on {node} accepts no more clients", "all its sessions are in use",
     "new clients are refused, or wait until a session ends",
     "close idle client connections, let clients connect to HAProxy's port, or raise "
     "pgmahout_num_init_children; if it has no clients, systemctl restart pgpool2 on {node}"},
    {"pgpool.calls_down", "pgpool.calls_down", model::Severity::warning,
     "Pgpool-II marks {node} as down, though it works",
     "each Pgpool-II's view of the nodes (critical if the leader marks the primary as down)",
     "clients do not use it",
     "its guard attaches it within seconds; if not: pgmahout attach {node}"},
    {"pgpool.wrong_primary", "pgpool.wrong_primary", model::Severity::warning,
     "Pgpool-II wrongly treats {node} as the primary",
     "each Pgpool-II's view of the nodes (critical if the leader is wrong)",
     "its clients' writes fail",
     "the guards correct it within seconds; if not, attach the primary with pgmahout attach if it "
     "is marked as down, or else systemctl restart pgpool2"},
    {"etcd.no_quorum", "etcd.no_quorum", model::Severity::critical, "etcd has no quorum",
     "a node gets no answer from a quorum of etcd",
     "no failover happens, and the primary stops writing when any Patroni does not answer",
     "start pgmahout-etcd on more nodes, or repair the network between them"},
    {"etcd.stopped", "etcd.stopped", model::Severity::warning, "etcd on {node} does not run",
     "its service is not active", "the next lost host may cost the quorum",
     "systemctl start pgmahout-etcd on {node}; journalctl -u pgmahout-etcd says why it stopped"},
    {"patroni.silent", "patroni.silent", model::Severity::warning,
     "Patroni on {node} does not answer", "its REST API does not answer",
     "the node can neither vote nor be promoted",
     "systemctl status pgmahout-patroni on {node}; if it hangs, systemctl restart "
     "pgmahout-patroni"},
    {"clients.cannot_write", "clients.cannot_write", model::Severity::critical,
     "clients cannot write at {node}",
     "pgmahout-heal's own login and commit have failed for 6 s: at the primary, at the holder of "
     "the address, or at every node",
     "clients of the ports that are named fail or wait",
     "pgmahout-heal restarts the part that fails, the address moves, and the primary changes; if "
     "this lasts a minute: pgmahout diagnose --all"},
    {"entrance.closed", "entrance.closed", model::Severity::warning, "{node} lets no client in",
     "pgmahout-heal's own login and commit have failed for 6 s at one of its ports",
     "clients that list it lose time, and the address does not move there",
     "pgmahout-heal restarts the part that fails; journalctl -u pgmahout-heal on {node} says what "
     "it has tried"},
    {"entrance.untested", "entrance.untested", model::Severity::warning,
     "commits cannot be tested at a port of {node}",
     "the role of pgmahout_pgpool_user is turned away there, or PgBouncer is too busy with other "
     "clients",
     "a fault of that port would be neither reported nor repaired",
     "let that role into the database postgres from the nodes and from HAProxy, and run site.yml"},
    {"entrance.stuck", "entrance.stuck", model::Severity::warning,
     "{node} cannot move the clients' address", "ip or the hook has failed or hung there",
     "clients may be sent to a host that is gone; failovers do not wait for it",
     "journalctl -u pgmahout-guard on {node} has the error; the guards keep trying"},
    {"entrance.lookup", "entrance.lookup", model::Severity::warning,
     "PgBouncer cannot look passwords up in a database",
     "pgmahout-heal on the primary cannot create the function there",
     "no client of that database gets in through PgBouncer",
     "remove the obstacle that the error names; pgmahout-heal on {node} keeps trying"},
    {"vip.nowhere", "vip.nowhere", model::Severity::critical, "no node has the virtual IP",
     "the nodes' addresses", "clients cannot connect",
     "a node takes it once there is a quorum; if not, restart pgmahout-guard, or without HAProxy "
     "the leader's pgpool2"},
    {"vip.twice", "vip.twice", model::Severity::critical, "several nodes have the virtual IP",
     "the nodes' addresses", "clients may reach the wrong node",
     "the guard removes it shortly from all nodes but one; if not, ip address del there"},
    {"vip.elsewhere", "vip.elsewhere", model::Severity::warning,
     "{node} has the virtual IP but is not the leader", "the nodes' addresses",
     "the address is not moved when {node} is lost",
     "its guard removes it shortly; if not, ip address del on {node}"},

    // Problems that do no harm yet.
    {"node.unguarded", "node.unguarded", model::Severity::warning, "{node} is not guarded",
     "pgmahout-guard or pgmahout-heal does not run",
     "it is not stopped when it is cut off, and not repaired",
     "systemctl enable --now pgmahout-guard pgmahout-heal on {node}"},
    {"way.orders", "way.orders", model::Severity::warning,
     "other nodes cannot stop or start {node}",
     "the SSH login of a failover, tried every few minutes: sshd refuses it, the host key "
     "differs, no fence can be stored, or sudo refuses",
     "a switchover is refused; a failover waits until {node} must have stopped itself, or promotes "
     "no node",
     "follow the advice in the evidence; pgmahout status reports {node} until it is repaired"},
    {"way.questions", "way.questions", model::Severity::warning,
     "PostgreSQL on {node} refuses logins from other nodes",
     "the other nodes log in as a failover, a standby and Pgpool-II do, three times a minute",
     "a failover cannot compare {node} with the others, and may promote no node", "run site.yml"},
    {"logins.broken", "logins.broken", model::Severity::warning,
     "{node} cannot put back a login that the cluster needs",
     "pgmahout-heal's statement failed; the error is shown",
     "standbys, failovers or backups may be locked out",
     "remove the cause that the error names; it is retried every few seconds"},
    {"logins.put_back", "logins.put_back", model::Severity::note,
     "{node} has put back a login that the cluster needs",
     "pgmahout-heal did so within the last hour",
     "somebody's change of the cluster's own roles, or of the database postgres, was undone",
     "leave these roles alone; pgmahout passwords --new changes their passwords"},
    {"server.socket", "server.socket", model::Severity::warning,
     "the socket of PostgreSQL on {node} was removed", "a look at it every three seconds",
     "backups, monitoring and psql on that node cannot connect", "pgmahout restart {node}"},
    {"data.stray_files", "data.stray_files", model::Severity::warning,
     "the data directory of {node} holds files that postgres cannot use",
     "a look at it four times a minute",
     "while {node} is primary, every rewind, copy and backup fails",
     "move them out of the data directory, or chown them to postgres"},
    {"data.kept", "data.kept", model::Severity::note, "{node} keeps an old data directory",
     "a new copy has set it aside, because nothing showed that the primary has all of its commits",
     "it takes disk space",
     "remove it when pgmahout history shows no loss, or you have saved what you need"},
    {"disk.no_room_for_copy", "disk.no_room_for_copy", model::Severity::note,
     "{node} has no disk space for a new copy beside its data",
     "the size of its data, every ten minutes",
     "it still comes back by a rewind, but not by itself when it must be copied afresh",
     "enlarge the disk; when a copy is due: pgmahout clone {node} --replace --discard-first"},
    {"sorting.differs", "sorting.differs", model::Severity::warning,
     "{node} may sort text differently from the primary",
     "its C library or ICU has another version of a collation that a database uses",
     "its queries may miss rows in indexes, and no automatic failover promotes it",
     "give {node} the primary's release of the operating system, or move all nodes to the new one "
     "as the manual says"},
    {"sorting.changed", "sorting.changed", model::Severity::warning,
     "the primary {node} may sort text differently from its indexes",
     "a collation has another version than the one that the catalog has recorded",
     "queries may miss rows, and unique indexes may let duplicates in",
     "pgmahout reindex -i INVENTORY"},
    {"node.reboot", "node.reboot", model::Severity::note, "{node} waits for a reboot",
     "a package asks for one, or the kernel or a library of its server was replaced",
     "it still runs the old code, with its faults",
     "pgmahout reboot --waiting -i INVENTORY, on the controller"},
    {"server.small_pages", "server.small_pages", model::Severity::note,
     "{node}'s large shared_buffers are not in huge pages", "the server's own memory map",
     "each old session holds page tables of up to 0.2 % of shared_buffers",
     "after site.yml, pgmahout restart; if that is not enough, reserve vm.nr_hugepages in "
     "system_sysctl"},
    {"node.working", "node.working", model::Severity::note, "{node} is at long work",
     "the progress that a copy, a rewind, a replay, a backup or a restore reports",
     "its disk and its link are busy", "wait: it goes on for as long as it moves"},
    {"node.versions", "node.versions", model::Severity::warning,
     "the nodes have different versions of pgmahout", "the version that each agent reports",
     "they may not understand one another", "run site.yml"},
    {"server.versions", "server.versions", model::Severity::note,
     "the nodes run different releases of PostgreSQL",
     "the version that each server reports, as after an interrupted update",
     "some lack the fixes that others have", "pgmahout update -i INVENTORY, on the controller"},
    {"certificate.ends", "certificate.ends", model::Severity::warning,
     "the certificate of {node} has expired or expires soon",
     "the certificate of its PostgreSQL is valid for less than 90 more days",
     "clients that verify it cannot connect once it has expired; with pgmahout_tls: required, "
     "neither can the other nodes",
     "run site.yml, which renews it; replace a certificate of your own with "
     "pgmahout_tls_certificate"},
    {"clients.in_clear", "clients.in_clear", model::Severity::note,
     "clients connect to {node} without encryption",
     "its unencrypted sessions, with role and address; Pgpool-II's own clients cannot be seen",
     "their queries and results can be read on the network",
     "add sslmode=require to their connection strings; pgmahout_tls: required would refuse them"},
    {"clock.apart", "", model::Severity::warning, "the clocks of the nodes differ",
     "two nodes that were asked at once report times more than 10 seconds apart",
     "the logs and histories of the nodes do not line up",
     "chronyc tracking, or timedatectl, on every node"},
    {"kernel.settings", "", model::Severity::warning,
     "kernel settings that a failover needs are missing",
     "a check of verify on these settings failed",
     "Pgpool-II waits minutes for an unreachable host, and the guard cannot ping",
     "sysctl --system on that node, or run site.yml"},
    {"inventory.differs", "", model::Severity::warning, "the cluster differs from the inventory",
     "a check of verify failed that no other diagnosis covers",
     "an untested configuration may fail when it is needed",
     "pgmahout verify -i INVENTORY shows details; run site.yml"},
});

/// A row of a chapter, written as a string literal. An id without a row does not compile.
template <const auto& Chapter, auto Column>
struct RuleBookId {
  std::size_t index = 0;

  consteval RuleBookId(const char* id) : RuleBookId(std::string_view(id)) {}
  /// For an id that is known only at run time. An unknown id throws.
  constexpr explicit RuleBookId(std::string_view id) {
    while (Chapter.at(index).*Column != id) ++index;
  }
  constexpr explicit RuleBookId(std::size_t row) : index(row) {}
  constexpr const auto* operator->() const { return &Chapter.at(index); }
  bool operator==(const RuleBookId&) const = default;
};

using DiagnosisId = RuleBookId<kRuleBook, &DiagnosisRule::id>;
using FindingId = RuleBookId<kRuleBook, &DiagnosisRule::finding>;

/// The values of the placeholders in a rule's texts.
struct RuleNames {
  std::string_view node;
  std::string_view other;  ///< a second node
  std::string_view manager;
  std::string_view package;
  std::string_view version;
};

/// A rule's text with its placeholders filled in. A value is never searched for placeholders.
[[nodiscard]] inline std::string with_names(std::string_view text, const RuleNames& names) {
  const std::array<std::pair<std::string_view, std::string_view>, 5> values{
      {{"{node}", names.node},
       {"{other}", names.other},
       {"{manager}", names.manager},
       {"{package}", names.package},
       {"{version}", names.version}}};
  std::string result;
  while (!text.empty()) {
    const auto* found = std::ranges::find_if(
        values, [&](const auto& value) { return text.starts_with(value.first); });
    result += found == values.end() ? text.substr(0, 1) : found->second;
    text.remove_prefix(found == values.end() ? 1 : found->first.size());
  }
  return result;
}

}  // namespace pgmahout::decide
