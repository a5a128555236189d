#include "node/observe/commit_probe.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

using model::Probe;

// - A commit that waits for standbys outlives its client. So none is begun while an earlier one
//   waits, or the probes would use up max_connections.
// - 64 kB is more than a checkpoint and the backups' own row put into a new WAL file.
// - The comment keeps Pgpool-II from sending the statement to a standby.
constexpr const char* kProbeCommit = R"(/*NO LOAD BALANCE*/
  SELECT is_standby, waits, confirmed, repeat('.', {size}),
         CASE WHEN is_standby OR waits OR NOT {may_commit} THEN NULL
              WHEN current_setting('archive_timeout') = '0' OR others_write
                OR (pg_current_wal_insert_lsn() - '0/0') % pg_size_bytes(current_setting('wal_segment_size')) > 65536
              THEN pg_logical_emit_message(true, 'pgmahout', repeat('.', {message})::text) END
    FROM (SELECT pg_is_in_recovery() AS is_standby,
                 count(*) FILTER (WHERE usename = session_user AND wait_event = 'SyncRep'
                                    AND query_start < now() - interval '2 s') > 0 AS waits,
                 count(backend_xid) > 0 AS others_write,
                 (SELECT flush_lsn FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')
                   ORDER BY 1 DESC NULLS LAST OFFSET {skipped} LIMIT 1) AS confirmed
            FROM pg_stat_activity) AS state /*{padding}*/)";

std::string probe_statement(const ProbeWish& wish) {
  return fmt::format(kProbeCommit, fmt::arg("size", kMoreThanOnePacket),
                     fmt::arg("may_commit", wish.may_commit && wish.expects != Expects::reads),
                     fmt::arg("message", wish.expects == Expects::either ? kMoreThanOnePacket : 0),
                     fmt::arg("skipped", std::max(wish.confirmations - 1, 0)),
                     fmt::arg("padding", std::string(kMoreThanOnePacket, '.')));
}

// A standby commits nothing, so its pass says nothing about an error of the commit. Any other than
// these comes from the data, which every successor has too.
bool may_lie_with_the_host(const model::Error& error) {
  const auto kind = error.sqlstate.substr(0, 2);
  return kind.empty() || kind == "08" || kind == "53" || kind == "57" || kind == "58" ||
         kind == "XX" || error.sqlstate == "42501";
}

ProbeAnswer failed_with(const model::Error& error) {
  auto probe = probe_with(error);
  if (probe == Probe::fails && error.command != "connect" && !may_lie_with_the_host(error))
    probe = Probe::declined;
  if (probe == Probe::silent) return {probe, "no answer in time"};
  if (is_refused(error)) return {probe, "the connection is refused"};
  // libpq begins with the address, which the reader knows, and ends with its guesses. After a
  // refusal it tries again without TLS, which is refused for that alone.
  const std::string what = error.what.substr(
      0, std::min(error.what.find(" \t"),
                  error.what.find(" connection to server ", error.what.find("failed: "))));
  const auto own = what.rfind("failed: ");
  return {probe, own == std::string::npos ? what : what.substr(own + 8)};
}

}  // namespace

Probe probe_with(const model::Error& error) {
  const auto& state = error.sqlstate;
  // PostgreSQL uses the same code when the system denies it a file. That concerns every client.
  const auto names = [&](const char* word) { return error.what.contains(word); };
  const bool lacks_right = state == "42501" && !names("Permission denied") && !names("global/") &&
                           !names("base/") && !names("pg_tblspc/");
  if (state.starts_with("28") || lacks_right || state == "3D000" || state == "55000" ||
      error.what.contains("no password supplied"))
    return Probe::untested;
  if (state == "53300" || state == "54000" || names("too many clients") || names("max_client_conn"))
    return Probe::declined;
  if (is_refused(error) || ports::is_starting(error) || state == "57P01") return Probe::absent;
  // That is the statement_timeout of our own session.
  if (error.kind == model::ErrorKind::no_answer || state == "57014") return Probe::silent;
  return Probe::fails;
}

ProbeAnswer probe_commit(ports::Sql& sql, const ports::SqlTarget& target, const ProbeWish& wish,
                         const ports::Deadline& deadline) {
  const auto rows = ports::query(sql, target, {.text = probe_statement(wish)}, deadline);
  if (!rows) return failed_with(rows.error());
  if (rows->rows.empty()) return {Probe::fails, "the answer has no row"};
  RowReader row(rows->rows.front());
  const bool is_standby = row.flag();
  const bool waits = row.flag();
  if (wish.expects == Expects::reads) return {};
  if (is_standby && wish.expects == Expects::writes) return {Probe::fails, "it leads to a standby"};
  if (waits) return {Probe::waits, "commits wait for a standby", row.text()};
  return {.confirmed = row.text()};
}

}  // namespace pgmahout::observe
