#pragma once

#include "node/agent/operation.hpp"

namespace pgmahout::agent {

// The agent's operations, as request -> result. Each validates its request and returns a JSON
// object.

/// {"primary":NAME,"replace":bool,"start":bool,"max_rate":"10M"} -> {"changed","reason","bytes"}
[[nodiscard]] model::Result<nlohmann::json> clone(const Request& request, const Session& session);

/// {"kind":"full","diff" or "incr","primary":NAME} -> one entry of "backups"
[[nodiscard]] model::Result<nlohmann::json> backup(const Request& request, const Session& session);

/// {} -> {"backups","holes"} (observe/backup_json.hpp) of this node's cluster
[[nodiscard]] model::Result<nlohmann::json> backups(const Request& request, const Session& session);

/// {"directory":PATH,"by":"latest","time","name" or "lsn","target":TEXT,"marked":LSN of the name or
/// "","primary":NAME or "","lost":IDENTIFIER of another cluster or ""} ->
/// {"directory","last_commit","pg_ctl"}: restores into that directory and starts a private server;
/// progress: {"step"}
[[nodiscard]] model::Result<nlohmann::json> restore_aside(const Request& request,
                                                          const Session& session);

/// {"cluster":IDENTIFIER,"primary":NAME or "","by","target","marked" as above,"moment":DISPLAY
/// TEXT, "timeline":NUMBER or ""} -> {"last_commit"}: stops this node and restores over its data;
/// progress: {"step"}
[[nodiscard]] model::Result<nlohmann::json> restore_prepare(const Request& request,
                                                            const Session& session);

/// The same request -> {"backup","bytes","timeline"} that the restore would start from; "no_undo":
/// why the present data could not be brought back; "marked": where the WAL has the restore point
[[nodiscard]] model::Result<nlohmann::json> restore_plan(const Request& request,
                                                         const Session& session);

/// {} -> {}: holds the restore lock until the caller disconnects, and refuses a second caller;
/// progress: {"held"}
[[nodiscard]] model::Result<nlohmann::json> restore_lock(const Request& request,
                                                         const Session& session);

/// {"from":NAME or "","moment"} -> {}: promotes this node with the prepared data; progress:
/// {"step"}
[[nodiscard]] model::Result<nlohmann::json> restore_lead(const Request& request,
                                                         const Session& session);

/// {"primary":NAME} -> {}: discards the prepared data and clones that primary
[[nodiscard]] model::Result<nlohmann::json> restore_give_up(const Request& request,
                                                            const Session& session);

/// {} -> {}: waits until the backups hold all WAL that this node, the primary, has written
[[nodiscard]] model::Result<nlohmann::json> wal_so_far(const Request& request,
                                                       const Session& session);

/// {} -> {"cluster","timeline","lsn"}: where this node's WAL ends
[[nodiscard]] model::Result<nlohmann::json> wal_end(const Request& request, const Session& session);

/// The same, after it has pushed all of that WAL which the backups lack
[[nodiscard]] model::Result<nlohmann::json> save_wal(const Request& request,
                                                     const Session& session);

/// {} -> {"empty","copy"}: whether this primary has no tables, and whether pgmahout copy has filled
/// it
[[nodiscard]] model::Result<nlohmann::json> contents(const Request& request,
                                                     const Session& session);

/// {"unclean","may_lose"} -> {}: pushes the last WAL of this stopped primary to the backups
[[nodiscard]] model::Result<nlohmann::json> last_wal(const Request& request,
                                                     const Session& session);

/// {"primary":NAME} -> {"moment","seconds","wrong"}: runs a test restore; progress: {"step"}
[[nodiscard]] model::Result<nlohmann::json> restore_try(const Request& request,
                                                        const Session& session);

/// {"database":NAME,"tables":PATTERNS, one per line,"by","target","marked","primary","lost" as
/// above} -> {"last_commit"}; progress: {"line"} for each line of pg_dump, one character per byte
[[nodiscard]] model::Result<nlohmann::json> restore_dump(const Request& request,
                                                         const Session& session);

/// ports/agent/upgrade_request.hpp -> the node's facts, or {"summary"}; progress: {"step"}
[[nodiscard]] model::Result<nlohmann::json> upgrade(const Request& request, const Session& session);

/// {"name":TEXT} -> {"name","lsn","at"}: creates a named restore point
[[nodiscard]] model::Result<nlohmann::json> mark(const Request& request, const Session& session);

/// {"name","lsn","at"} -> the same: stores a copy of the primary's mark, in case that node is lost
[[nodiscard]] model::Result<nlohmann::json> note_mark(const Request& request,
                                                      const Session& session);

/// {"cluster":IDENTIFIER or ""} -> {"cluster","history"}: the newest history file in its backups,
/// which lists the timelines that restores have abandoned
[[nodiscard]] model::Result<nlohmann::json> given_up(const Request& request,
                                                     const Session& session);

/// {} -> {"statements","waits","transactions"}: see docs/schemas/queries.json
[[nodiscard]] model::Result<nlohmann::json> queries(const Request& request, const Session& session);
/// {"dry_run"} -> {"changed":[TEXT ...],"indexes","bytes","rebuilt":[NAME ...]}
[[nodiscard]] model::Result<nlohmann::json> reindex(const Request& request, const Session& session);
/// {"source","source_ca"} -> {"clusters":[IDENTIFIER ...],"described":[...]}: those with backups
[[nodiscard]] model::Result<nlohmann::json> clusters(const Request& request,
                                                     const Session& session);

/// {} -> {"marks":[{"name","lsn","at"} ...]}: the marks stored on this node
[[nodiscard]] model::Result<nlohmann::json> marks(const Request& request, const Session& session);

/// {} -> this node's server, running or stopped (observe/report_json.hpp)
[[nodiscard]] model::Result<nlohmann::json> observe_node(const Request& request,
                                                         const Session& session);

/// {} -> {"timeline":THE NEWEST IN THE DATA DIRECTORY, 0 WITHOUT DATA}, whatever the server does
[[nodiscard]] model::Result<nlohmann::json> timeline(const Request& request,
                                                     const Session& session);

/// {} -> the node's status (observe/report_json.hpp); takes at most two seconds
[[nodiscard]] model::Result<nlohmann::json> status(const Request& request, const Session& session);

/// {} -> {"journal":[LINE ...],"since":TIME OF THE OLDEST LINE THAT WAS READ,"complete":
/// bool,"not_understood":N,"files":[{"timeline","content","written","undone"}
/// ...],"server":{"timeline","in_recovery", "elected"} or null}: this node's record of the changes
/// of primary. The newest take priority; the answer is limited to about 1 MiB.
[[nodiscard]] model::Result<nlohmann::json> history(const Request& request, const Session& session);

/// {} -> {"changed"}
[[nodiscard]] model::Result<nlohmann::json> start(const Request& request, const Session& session);

/// {} -> {"changed"}
[[nodiscard]] model::Result<nlohmann::json> stop(const Request& request, const Session& session);

/// {} -> {"told":[NODE]}: lets this primary commit without a standby.
[[nodiscard]] model::Result<nlohmann::json> go_alone(const Request& request,
                                                     const Session& session);

/// {} -> {}: the two steps of pgmahout go-alone --survivor.
[[nodiscard]] model::Result<nlohmann::json> survivor_stop(const Request& request,
                                                          const Session& session);
[[nodiscard]] model::Result<nlohmann::json> survivor_lead(const Request& request,
                                                          const Session& session);

/// {"node":PRIMARY,"since":TIME} -> {}: records that it may have commits which no standby has.
[[nodiscard]] model::Result<nlohmann::json> note_alone(const Request& request,
                                                       const Session& session);

/// {"reason":WHY} -> {"changed","reason"}: pauses automatic failover on this node. An existing
/// pause keeps its reason.
[[nodiscard]] model::Result<nlohmann::json> pause(const Request& request, const Session& session);

/// Takes, renews or gives back the cluster's lease: see LeaseRequest.
[[nodiscard]] model::Result<nlohmann::json> lease(const Request& request, const Session& session);

/// Restarts a server that runs and admits no login, in the role that it has.
[[nodiscard]] model::Result<nlohmann::json> revive(const Request& request, const Session& session);

/// {} -> {"changed"}
[[nodiscard]] model::Result<nlohmann::json> resume(const Request& request, const Session& session);

/// {"replaces":START} -> {"open":[PID]}: pauses this node's PgBouncer, as a lease
[[nodiscard]] model::Result<nlohmann::json> pooler_hold(const Request& request,
                                                        const Session& session);

/// {} -> {"released"}
[[nodiscard]] model::Result<nlohmann::json> pooler_release(const Request& request,
                                                           const Session& session);

/// {"from":NAME,"to":NAME or ""} -> {"primary"}; progress: {"step":SENTENCE}
[[nodiscard]] model::Result<nlohmann::json> switchover(const Request& request,
                                                       const Session& session);

/// {} -> {"changed"}
[[nodiscard]] model::Result<nlohmann::json> vip_drop(const Request& request,
                                                     const Session& session);

/// {"from":NAME} -> {"changed"}: that node has stopped being leader; this node takes the virtual IP
/// if it is next in line
[[nodiscard]] model::Result<nlohmann::json> vip_take(const Request& request,
                                                     const Session& session);

/// {"reason":WHY,"beside":NAME or ""} -> {}: stops this node until the user lets it go. A primary
/// is stopped only if the node in "beside" accepts writes too.
[[nodiscard]] model::Result<nlohmann::json> hold(const Request& request, const Session& session);

/// {} -> {"changed"}: ends the hold; the guard then makes this node a standby again
[[nodiscard]] model::Result<nlohmann::json> let_go(const Request& request, const Session& session);

/// {"node":NAME} -> {}: attaches that node in this node's Pgpool-II
[[nodiscard]] model::Result<nlohmann::json> attach(const Request& request, const Session& session);

/// {"primary":NAME} -> {}: restarts this standby and waits until it streams from that primary
[[nodiscard]] model::Result<nlohmann::json> restart(const Request& request, const Session& session);

/// {} -> {"pending":[PARAMETER ...]}: reloads, and lists the parameters that need a restart
[[nodiscard]] model::Result<nlohmann::json> reload(const Request& request, const Session& session);

/// {} -> {"beliefs":[{"id","up","primary"} ...]}: the local Pgpool-II's view of the nodes
[[nodiscard]] model::Result<nlohmann::json> beliefs(const Request& request, const Session& session);

/// {"files":bool} -> diagnostic evidence (observe/evidence_json.hpp), with the configuration if
/// "files" is true; no secret leaves the node
[[nodiscard]] model::Result<nlohmann::json> evidence(const Request& request,
                                                     const Session& session);

/// {"address":IP} -> the machine's facts (observe/inspection_json.hpp)
[[nodiscard]] model::Result<nlohmann::json> facts(const Request& request, const Session& session);

/// {"mode":"orderly" or "immediate","reason":WHY,"for":OPERATION'S ID,"gives_way":bool} ->
/// {"was_running", and "end_timeline","end_lsn" after a clean shutdown}
[[nodiscard]] model::Result<nlohmann::json> fence(const Request& request, const Session& session);

/// {"lost":NAME,"to":NAME or "","allow_data_loss":bool} -> {"primary","loss"}; "loss" is null if
/// there already was a primary
[[nodiscard]] model::Result<nlohmann::json> failover(const Request& request,
                                                     const Session& session);

/// {"primary":NAME,"dry_run":bool,"by_hand":bool} -> {"action","reason","lost_bytes",
/// "lost_transactions"}; the last is null if unknown; a dry run returns only the first two
[[nodiscard]] model::Result<nlohmann::json> rejoin(const Request& request, const Session& session);

/// {} -> {"changed"}
[[nodiscard]] model::Result<nlohmann::json> unfence(const Request& request, const Session& session);

/// {} -> {"changed"}: leaves the fence to the gate, which asks every other node
[[nodiscard]] model::Result<nlohmann::json> release(const Request& request, const Session& session);

/// {} -> {}: checks that this node could be fenced, released and started; changes nothing
[[nodiscard]] model::Result<nlohmann::json> rehearse(const Request& request,
                                                     const Session& session);

/// {} -> {"ways":[{"to","by","obstacle","next","silent","turned_away","since","tried"} ...]}:
/// tests now whether this node can send requests and queries to every node, and records the result
[[nodiscard]] model::Result<nlohmann::json> links(const Request& request, const Session& session);

/// {"request":{observe/inspect_request.hpp}} -> the full inspection of this node
[[nodiscard]] model::Result<nlohmann::json> inspect(const Request& request, const Session& session);

/// {"password":SUPERUSER'S} -> {"transaction"}: writes a transaction through the virtual IP
[[nodiscard]] model::Result<nlohmann::json> probe_write(const Request& request,
                                                        const Session& session);

/// {"transaction":ID} -> {"seen"}: waits for that transaction until the deadline
[[nodiscard]] model::Result<nlohmann::json> probe_read(const Request& request,
                                                       const Session& session);

/// {} -> {"numbers":[[FROM,TO] ...],"doubled":[N ...]}: the drill's ledger rows on this node
[[nodiscard]] model::Result<nlohmann::json> ledger(const Request& request, const Session& session);

/// {} -> {"samples"}: samples this node's server twenty times a second until the deadline;
/// progress: {"role":"down","standby" or "primary","streams","vip"}, and
/// {"committed":{"took_us","timeline"}} for each test commit
[[nodiscard]] model::Result<nlohmann::json> watch(const Request& request, const Session& session);

/// {} -> {"tables": ["DATABASE: TABLE, ..."]}
[[nodiscard]] model::Result<nlohmann::json> unlogged(const Request& request,
                                                     const Session& session);

/// {} -> {}. Restarts the primary without a change of roles, while failover is paused.
[[nodiscard]] model::Result<nlohmann::json> restart_primary(const Request& request,
                                                            const Session& session);

/// {"lost":NAME,"timeline":NUMBER} -> as "observe": the witness confirms no more of that node
[[nodiscard]] model::Result<nlohmann::json> witness_freeze(const Request& request,
                                                           const Session& session);

/// {} -> how far the server's own processes have come, see observe/server_work.hpp
[[nodiscard]] model::Result<nlohmann::json> work(const Request& request, const Session& session);

/// {"job":ID} -> {}: ends that job, see agent/job.hpp
[[nodiscard]] model::Result<nlohmann::json> cancel(const Request& request, const Session& session);

/// {"from":BYTES,"timeline":NUMBER} -> a piece of the witness's WAL, see act/witness/catch_up.hpp
[[nodiscard]] model::Result<nlohmann::json> witness_wal(const Request& request,
                                                        const Session& session);

/// The same request -> {"reached":BYTES}: this standby copies WAL from the witness
[[nodiscard]] model::Result<nlohmann::json> catch_up(const Request& request,
                                                     const Session& session);

/// See SiteRequest.
[[nodiscard]] model::Result<nlohmann::json> site_step(const Request& request,
                                                      const Session& session);

/// See MoveRequest.
[[nodiscard]] model::Result<nlohmann::json> move_step(const Request& request,
                                                      const Session& session);

/// Tries the configuration of the next start, and names the long work that a stop would end.
/// Answer: "obstacle" or "untried", and "work".
[[nodiscard]] model::Result<nlohmann::json> foresee_restart(const Request& request,
                                                            const Session& session);

/// The locales and libraries that the data need, and this host lacks. Answer: "lacks".
[[nodiscard]] model::Result<nlohmann::json> lacks(const Request& request, const Session& session);

/// TableRequest; TableAnswer.
[[nodiscard]] model::Result<nlohmann::json> restore_table(const Request& request,
                                                          const Session& session);

}  // namespace pgmahout::agent
