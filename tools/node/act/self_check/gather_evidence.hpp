#pragma once

#include "model/node_evidence.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Collects diagnostic data of this node: disk space, log tails, how its units exited, and the
/// server's WAL receiver and archiver state; with `files` also its configuration. Changes nothing.
/// A part that is not available in time holds the error instead. Known secrets, and anything that
/// looks like a secret, are removed from all text before it leaves the node.
[[nodiscard]] model::NodeEvidence gather_evidence(const Context& context, bool files);

/// Usage of the disks that hold the database and pgmahout's state.
[[nodiscard]] std::vector<model::DiskSpace> disks_of(const Context& context);

/// The passwords in the text of a .pgpass or .pcppass: the last fields, unescaped.
[[nodiscard]] std::vector<model::Secret> passwords_in(const std::string& passfile);

/// The reason for a failed start or stream at the end of PostgreSQL's log, without secrets; empty
/// if there is none.
[[nodiscard]] std::string last_fatal(const Context& context);

/// "block 7 of relation base/5/16384", as the end of PostgreSQL's log names it; empty if it does
/// not.
[[nodiscard]] std::string last_damaged_page(const Context& context);

/// Tells `status` why this node is no standby yet.
void note_failed_rejoin(const Context& context, model::Error error);

/// Adds PostgreSQL's own reason to the error of a start.
[[nodiscard]] model::Error with_last_fatal(const Context& context, model::Error error);

}  // namespace pgmahout::act
