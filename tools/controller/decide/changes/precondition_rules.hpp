#pragma once

#include <array>
#include <string_view>

#include "decide/rule_book.hpp"

namespace pgmahout::decide {

/// A condition of a planned change. If it fails, the change is refused.
struct PreconditionRule {
  std::string_view id;
  std::string_view what;  ///< what must hold
  std::string_view why;
  std::string_view next;  ///< the usual next step; a check may know a better one
};

/// The rule book's chapter on changes. The placeholders are the members of RuleNames.
inline constexpr auto kPreconditionRules = std::to_array<PreconditionRule>({
    // The cluster.
    {"nodes.answer", "every node answers",
     "an unreachable node may be primary, or be needed to acknowledge commits",
     "bring them back; to leave the primary anyway, stop PostgreSQL there, and a failover does the "
     "rest"},
    {"primary.one", "exactly one node is primary", "the other nodes follow it during the change",
     "see pgmahout status"},
    {"standbys.stream", "every other node streams from the primary",
     "commits wait if too few standbys remain",
     "see pgmahout status; pgmahout-heal repairs standbys"},
    {"nodes.unfenced", "no node is fenced", "a fenced node acknowledges no commits",
     "pgmahout-heal makes a fenced node a standby; see pgmahout status"},
    {"nodes.guarded", "pgmahout-guard and pgmahout-heal run on every node",
     "they bring the old primary back", "systemctl enable --now pgmahout-guard pgmahout-heal"},
    {"manager.quorum", "a {manager} leads, with a quorum",
     "the leader changes the roles of the nodes",
     "start {manager} on enough nodes; see pgmahout status"},
    {"manager.agrees", "{manager} knows the role of every node", "it acts on its own view",
     "the guards correct it within seconds"},
    {"failover.on", "automatic failover is on",
     "a pause also stops a planned change of the primary", "pgmahout resume"},
    {"failover.idle", "no failover is at work", "the primary may change at any moment",
     "wait until it is over, half a minute at most"},

    // The node that is changed.
    {"node.known", "{node} is a node of the cluster", "only a node can be promoted",
     "see pgmahout status for their names"},
    {"nodes.known", "every name is that of a node", "a misspelt node would be left out",
     "see pgmahout status for their names"},
    {"node.answers", "{node} is a node of the cluster, and answers",
     "its agent carries the change out", "is the machine up?"},
    {"node.has_server", "{node} runs PostgreSQL", "a witness has no server and no data",
     "name another node; pgmahout rejoin lets a witness begin anew"},
    {"node.is_backend", "clients may be sent to {node}",
     "a witness has no data, and a delayed standby has old ones", "name another node"},
    {"node.may_lead", "{node} may become primary",
     "the inventory makes it a witness, delays it, or says that it is never promoted",
     "name another node"},
    {"node.runs", "PostgreSQL runs on {node}", "only a running server can reload",
     "a server that starts reads its files anyway; see pgmahout status"},
    {"node.controllable", "PostgreSQL can be stopped and started on {node}",
     "the server might stop and stay down", "see pgmahout status"},
    {"node.controls_all", "{node} can stop and start PostgreSQL on every node",
     "it must fence the old primary", "see pgmahout status"},
    {"node.replicates", "{node} is the primary, or streams from it",
     "clients would read old rows there", "pgmahout rejoin {node} makes it a standby"},

    // switchover and restart.
    {"candidate.exists", "a standby can be promoted", "the primary needs a successor",
     "see pgmahout status"},
    {"candidate.near", "{node} is close behind and replays",
     "clients wait until it has replayed everything",
     "wait until it has replayed; see pgmahout status --watch"},
    {"candidate.sorting", "{node} sorts text as the primary does",
     "with another C library or ICU it may miss rows in indexes, and corrupt them",
     "name another node; or run pgmahout switchover or failover with --to {node} "
     "--allow-other-sorting, and then pgmahout reindex"},
    {"reindex.asked", "the primary lists its collations",
     "only they show which indexes need a check", "see pgmahout status"},
    {"candidate.sound", "{node} has no damaged data, and clients would reach it",
     "queries would fail there, or no port would lead to it",
     "name another node, or see pgmahout status"},
    {"slots.arrive", "no logical slot is lost, or its loss is allowed",
     "their subscribers would miss changes",
     "wait until pgmahout status says that they would survive, drop them, or give them up with "
     "--allow-slot-loss; pgmahout restart --in-place keeps them"},
    {"unlogged.arrive", "no unlogged table has rows, or their loss is allowed",
     "standbys do not have them",
     "run ALTER TABLE NAME SET LOGGED, or give them up with --allow-unlogged-loss"},
    {"candidate.confirmed", "{node} replaces {other} as primary, as confirmed earlier",
     "the cluster may change while the command waits",
     "see pgmahout status, and repeat the switchover if you still need it"},

    // failover.
    {"failover.no_primary", "nobody is primary", "a second primary would accept writes too",
     "to change the primary of a cluster that works: pgmahout switchover; while a node is away: "
     "stop PostgreSQL on {node}, and a failover does the rest"},
    {"failover.standby", "a standby answers", "the lost primary needs a successor",
     "see pgmahout status"},
    {"failover.candidate", "{node} is a standby that answers",
     "only a running standby can be promoted", "see pgmahout status"},
    {"failover.lost_known", "the lost primary is known", "it must be fenced",
     "bring another node back; see pgmahout status"},
    {"failover.alone", "no other failover is at work", "two failovers could promote two nodes",
     "wait until it is over, a minute at most"},
    {"failover.proof", "it can be proven that no acknowledged commit is lost, or a loss is allowed",
     "an unreachable standby may have the only copy of a commit",
     "bring one back; or give such commits up with --allow-data-loss, which keeps what is known of "
     "them"},
    {"failover.majority", "this is not the smaller part of a split network",
     "the larger part may have a primary", "bring another host back"},

    // go-alone.
    {"alone.known", "enough other hosts can record that the primary commits alone",
     "a failover must know that counting standbys proves nothing",
     "bring another host back; if they are lost for good, add --survivor NODE"},
    {"alone.last", "no node but {node} answers", "another node may have more commits",
     "see pgmahout status; pgmahout failover --allow-data-loss chooses among several"},

    // fence, rejoin and clone.
    {"fence.standby", "{node} is not the primary", "clients could not write",
     "pgmahout switchover first"},
    {"fence.commits", "commits are acknowledged without {node}", "every commit would wait",
     "bring another standby back first; see pgmahout status"},
    {"fence.other_primary", "another node that accepts writes may stay without {node}",
     "a stale primary lacks acknowledged commits", "pgmahout fence {other}"},
    {"rejoin.possible", "{node} can become a standby of {other}",
     "its data must not be discarded by mistake", "see pgmahout status"},
    {"clone.source", "the primary is known", "a copy of a stale primary lacks commits",
     "see pgmahout status"},
    {"clone.possible", "{node} can be made a standby of {other}",
     "its data must not be discarded by mistake", "see pgmahout status"},

    // restore.
    {"restore.repository", "the cluster has a backup repository", "the data come from there",
     "set it in the inventory, and run site.yml"},
    {"restore.nodes_answer", "the primary and most nodes answer, or all do",
     "an unreachable primary may have commits that no other node has", "bring them back first"},
    {"restore.none_pending", "no other node has started a restore",
     "only one restored node can become primary",
     "continue it there, or end it with pgmahout restore --cancel"},
    {"restore.alone", "no other restore is running", "two restores would stop each other's nodes",
     "see pgmahout status"},
    {"restore.covered", "the backups reach that moment",
     "the node's data are replaced before replay begins", "see pgmahout backup list"},
    {"restore.undoable", "the backups have the present data, or their loss is allowed",
     "every node is overwritten",
     "make a backup first: pgmahout backup; or give them up with --allow-data-loss"},
    {"restore.undo_last", "no restore is unfinished", "--undo would undo an earlier one instead",
     "pgmahout restore --cancel ends it; without a primary, pgmahout restore --latest does"},
    {"copy.spares_data", "the cluster to be filled is empty or a copy, or its loss is allowed",
     "with the two inventories swapped, the copy would replace the original",
     "check that -i names the copy and --from the original; --allow-data-loss replaces it anyway"},
    {"restore.other_primary", "another node is primary",
     "a cancelled restore copies the data from there",
     "run the restore again; pgmahout restore --undo then returns to the state before it"},

    // update.
    {"update.reports", "every machine reports its packages", "the plan is made from the reports",
     "see pgmahout preflight"},
    {"update.apt", "apt installs the packages on every node",
     "other packages restart the servers on their own",
     "update by hand: on each standby run \"dnf update\" for the packages, then pgmahout restart "
     "NODE; update the primary last, after pgmahout switchover"},
    {"update.sources", "every package source can be read", "an update might be missed",
     "repair the node's access to it, or remove it from /etc/apt/sources.list.d"},
    {"update.installable", "apt can install the updates", "the update would stop halfway",
     "run \"apt-get --simulate upgrade\" on that node for details"},
    {"update.servers_only", "no other package is changed, and none is removed",
     "other software on the node may depend on it",
     "first install these packages on every node with apt-get install, or correct the package "
     "sources"},
    {"update.unheld", "no package to be updated is held",
     "an administrator has pinned that version",
     "release the package with apt-mark unhold; if needed, run apt-mark hold after the update"},
    {"update.same_system", "the operating system stays at its release",
     "another C library may sort text differently, which corrupts indexes",
     "follow the manual's page on the operating system, one node at a time"},
    {"update.branch", "{manager} stays at {version}",
     "its configuration is rendered for that branch",
     "site.yml keeps apt on the inventory's branch; run it first"},
    {"update.space", "there is space on disk for the updates", "the update would stop halfway",
     "free disk space on that node, for example with \"apt-get clean\""},
    {"update.same_versions", "all nodes get the same versions",
     "an older standby might not replay what a newer primary writes",
     "\"apt-cache policy {package}\" shows each node's package sources"},
    {"update.no_downgrade", "no node has a newer pgmahout than this machine",
     "the nodes get this machine's version", "install that version on this machine first"},

    // upgrade.
    {"upgrade.supported", "the nodes can go to that version",
     "the upgrade uses Debian's packages and units",
     "name a newer major version with --to; on other systems, dump the data and load them into a "
     "new cluster"},
    {"upgrade.agents", "every node answers, and can take part", "each has both versions",
     "see pgmahout status; a node with an older pgmahout needs site.yml first"},
    {"upgrade.same_version", "the nodes have the controller's version of pgmahout",
     "the new version's files are written for it", "run site.yml"},
    {"upgrade.lost", "--lost names an unreachable node of a switch that was cut off",
     "a node that runs on could serve the other version", "run the command without --lost"},
    {"upgrade.order", "this phase is due", "each phase builds on the one before",
     "see pgmahout status"},
    {"upgrade.places", "the new version's directories and the port beside can be used",
     "a cancelled upgrade removes what is there",
     "move it away, give the directory to postgres, or name others with --data-directory and "
     "--port"},
    {"upgrade.packages", "the new version and its extensions can be installed",
     "pg_upgrade needs every extension's library",
     "add a package source that has it and run apt-get update, or install it by hand, or drop the "
     "extension"},
    {"upgrade.room", "every node has disk space for a second copy of the data",
     "the old data stay until the end",
     "free disk space, or name another disk with --data-directory"},
    {"upgrade.settings", "the other version accepts what ALTER SYSTEM has set",
     "it would not start", "remove it with ALTER SYSTEM RESET on that node"},
    {"upgrade.pg_upgrade", "pg_upgrade finds no obstacle", "it would fail later",
     "mend what it names; online, run pgmahout upgrade cancel first, because DDL is refused"},
    {"upgrade.slots", "no logical slot is lost, or its loss is allowed",
     "slots stay behind, except offline from 17 on",
     "give them up with --allow-slot-loss; afterwards their subscribers must copy all data again"},
    {"upgrade.subscriptions", "the cluster subscribes to nothing",
     "a subscription would lose its place", "drop them, and make them anew afterwards"},
    {"upgrade.transactions", "no transaction is prepared, and online none writes for long",
     "the upgrade would wait for it", "let it end, or end it"},
    {"upgrade.wal_level", "wal_level is logical", "the online upgrade uses logical replication",
     "set pgmahout_logical_slots: true, and run site.yml -e pgmahout_restart_primary=true"},
    {"upgrade.capacity", "there is a slot, a sender and a worker for each database",
     "each has its subscription",
     "raise it in the inventory, and run site.yml -e pgmahout_restart_primary=true"},
    {"upgrade.identity", "every table has a key or another replica identity",
     "a published table without one refuses UPDATE and DELETE",
     "add a primary key, or run ALTER TABLE NAME REPLICA IDENTITY FULL, which is slow on large "
     "tables that change"},
    {"upgrade.unlogged", "no table is unlogged", "its rows would not arrive",
     "run ALTER TABLE NAME SET LOGGED, or upgrade offline"},
    {"upgrade.large_objects", "there are no large objects", "their changes would not arrive",
     "move them into bytea columns, or upgrade offline"},
    {"upgrade.copyable", "a second copy can run beside the first",
     "jobs and such triggers would run twice, and tablespaces have one place",
     "remove it for the time, or upgrade offline"},
    {"upgrade.templates", "no template database has tables",
     "templates are not replicated, so changes there would be lost",
     "run ALTER DATABASE NAME IS_TEMPLATE false for the time, or upgrade offline"},
    {"upgrade.functions", "the functions of indexes and constraints find their names",
     "a subscription has an empty search path, and would stop at the first row",
     "run ALTER FUNCTION NAME SET search_path = SCHEMA"},
    {"upgrade.write_rate", "the slots keep the WAL of a whole build",
     "nobody reads them until the copy is converted",
     "raise pgmahout_max_slot_wal_keep_size, wait for a quieter time, or upgrade offline"},
    {"upgrade.follows", "the other version follows the serving one", "a switch would lose commits",
     "see journalctl -u pgmahout-upgrade on the primary; pgmahout upgrade build makes a new copy"},
    {"upgrade.primary", "{node} is primary", "it has the primary of the other version",
     "pgmahout switchover --to {node}"},

    // move.
    {"move.replica", "one replica in Kubernetes streams from {node}", "it needs every commit",
     "see its pods; if it follows another node, make that one primary with pgmahout switchover"},
    {"move.slots", "no logical slot is lost, or its loss is allowed", "a replica has no slots",
     "give them up with --allow-slot-loss; afterwards their subscribers must copy all data again"},

    // site.
    {"site.pair", "the inventories describe two sites of one database",
     "the data bring their passwords along, and each site must admit the other",
     "correct the inventories, and run site.yml with both"},
    {"site.follows", "most servers of the other site stream, and are less than 64 MB behind",
     "clients wait until they have all WAL", "see pgmahout status of both sites"},
    {"site.not_down", "no node of the site that shall lead is held down",
     "it may have commits that the other site lacks", "run pgmahout site follow there first"},
    {"site.is_follower", "this site follows the other", "a site that leads has a primary already",
     "see pgmahout status"},
    {"site.majority", "most nodes of this site answer", "the new primary needs a quorum",
     "bring another host back"},
    {"site.other_is_silent", "no server of the other site is seen to accept writes",
     "there would be two writers",
     "pgmahout site switchover loses nothing; a primary of another tool must be stopped first"},
    {"site.other_leads", "this site sees a primary at the other site", "it is to be followed",
     "run site.yml with the other site's inventory, and open the way to its port"},
    {"site.may_give_way", "this site has no data, or the other has taken over from it",
     "what only this site has is discarded",
     "if the other site's data are the right ones, add --allow-data-loss"},

    // drill.
    {"drill.three_nodes", "the cluster has three nodes or more",
     "a smaller cluster loses its quorum when a node is down",
     "add a node with playbooks/add_node.yml"},
    {"drill.healthy", "pgmahout status finds no problem", "the drill would add a second fault",
     "see pgmahout status"},
});

using PreconditionId = RuleBookId<kPreconditionRules, &PreconditionRule::id>;

}  // namespace pgmahout::decide
