#pragma once

#include "model/node_report.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// SlotUse::synced of the row `s` of pg_replication_slots. Before 17 it asks for the files of
/// node/act/logical/decoding_snapshots.hpp.
inline constexpr const char* kIsSynced = R"(
  coalesce((to_jsonb(s) -> 'synced')::bool, slot_type = 'logical' AND EXISTS (
    SELECT FROM unnest(ARRAY['.snap', '.snap.none']) AS ending,
                pg_stat_file('pg_logical/snapshots/' || replace(restart_lsn::text, '/', '-') || ending, true)
     WHERE size IS NOT NULL)))";

/// Queries a running server for its state, its standbys and its replication slots, over one
/// connection.
[[nodiscard]] model::Result<model::ServerReport> ask_server_report(ports::Sql& sql,
                                                                   const ports::SqlTarget& target,
                                                                   const ports::Deadline& deadline);

}  // namespace pgmahout::observe
