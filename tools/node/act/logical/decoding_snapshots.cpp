#include "node/act/logical/decoding_snapshots.hpp"

#include <filesystem>

#include "model/byte_text.hpp"
#include "node/observe/sql_values.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kOwnSnapshots = R"(
  SELECT coalesce(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()),
         (SELECT coalesce(json_agg(name), '[]') FROM pg_ls_dir('pg_logical/snapshots') AS name))";

// A new slot starts where it needs no snapshot, and an empty file says so. PostgreSQL removes it
// with the others. A snapshot beyond the standby's WAL would be wrong after its promotion.
constexpr const char* kMissingSnapshots = R"(
  WITH stored AS (SELECT name FROM pg_ls_dir('pg_logical/snapshots') AS name WHERE name ~ '^[0-9A-F]+-[0-9A-F]+\.snap$'),
  wanted AS (
    SELECT name FROM stored
    UNION
    SELECT start || '.none' FROM pg_replication_slots, concat(replace(restart_lsn::text, '/', '-'), '.snap') AS start
     WHERE confirmed_flush_lsn IS NOT NULL AND restart_lsn IS NOT NULL AND start NOT IN (TABLE stored)),
  missing AS (
    SELECT name, replace(split_part(name, '.', 1), '-', '/')::pg_lsn AS lsn FROM wanted
     WHERE name NOT IN (SELECT json_array_elements_text($2::json)))
  SELECT name, translate(encode(pg_read_binary_file('pg_logical/snapshots/' || name, 0, 1 << 24, true), 'base64'), E'\n', '')
    FROM (SELECT name FROM missing WHERE lsn < $1::pg_lsn ORDER BY lsn DESC LIMIT 50) AS newest)";

}  // namespace

model::Result<void> copy_decoding_snapshots(const Context& context, const model::Node& primary) {
  const auto own = ask_own_server(context, {.text = kOwnSnapshots});
  if (!own) return std::unexpected(own.error());
  const auto missing = ports::query(context.sql, superuser_at(context, primary),
                                    {kMissingSnapshots, own->rows.at(0)}, context.deadline);
  if (!missing) return std::unexpected(missing.error());
  const auto directory =
      std::filesystem::path(context.cluster.postgresql.data_directory) / "pg_logical/snapshots";
  for (const auto& cells : missing->rows) {
    observe::RowReader row(cells);
    const auto name = std::filesystem::path(row.text()).filename();
    const auto content = model::from_base64(row.text()).value_or("");
    // The primary may have removed it since the listing.
    if (content.empty() && name.extension() != ".none") continue;
    if (auto done = ports::write_file(directory / name, content); !done) return done;
  }
  return {};
}

}  // namespace pgmahout::act
