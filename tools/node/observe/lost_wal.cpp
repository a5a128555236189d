#include "node/observe/lost_wal.hpp"

namespace pgmahout::observe {

namespace {

// A start reads from the last checkpoint on, and a promotion reads the last record again. The file
// may be of any timeline.
constexpr const char* kLostWal = R"(
  WITH needed(lsn, back) AS (
    SELECT redo_lsn, 0 FROM pg_control_checkpoint()
    UNION SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn()
                      ELSE pg_current_wal_flush_lsn() END, 1)
  SELECT pg_is_in_recovery()
    FROM needed, pg_size_bytes(current_setting('wal_segment_size')) AS bytes,
         CAST(lsn - '0/0' - back AS bigint) AS place
   WHERE NOT EXISTS (
     SELECT FROM pg_ls_waldir()
      WHERE CASE WHEN substr(name, 9) = upper(lpad(to_hex(place >> 32), 8, '0') ||
                                              lpad(to_hex((place & 4294967295) / bytes), 8, '0'))
                 THEN pg_read_binary_file('pg_wal/' || name, 0, 2, true) > decode('0000', 'hex')
            END))";

// A file that has not been written yet has zeros too.
constexpr const char* kSendsZeros = R"(
  WITH needed(lsn) AS (SELECT $1::pg_lsn)
  SELECT 1 FROM needed
   WHERE lsn <= pg_current_wal_flush_lsn()
     AND pg_read_binary_file('pg_wal/' || pg_walfile_name(lsn), 0, 2, true) = decode('0000', 'hex'))";

}  // namespace

// A checkpoint may recycle the file in the middle of one question, so a loss is asked twice.
LostWal lost_wal(ports::Sql& sql, const ports::SqlTarget& server, const ports::Deadline& deadline) {
  const auto ask = [&] {
    const auto rows = ports::query(sql, server, {.text = kLostWal}, deadline);
    if (!rows || rows->rows.empty()) return LostWal::none;
    return rows->rows.front().at(0) == "t" ? LostWal::of_standby : LostWal::of_primary;
  };
  return ask() == LostWal::none ? LostWal::none : ask();
}

bool sends_zeros(ports::Sql& sql, const ports::SqlTarget& primary, model::Lsn replayed,
                 const ports::Deadline& deadline) {
  const model::Lsn next{replayed.bytes + 1};
  const auto rows = ports::query(sql, primary, {kSendsZeros, {to_string(next)}}, deadline);
  return rows && !rows->rows.empty();
}

}  // namespace pgmahout::observe
