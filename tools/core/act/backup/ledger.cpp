#include "act/backup/ledger.hpp"

#include <fmt/format.h>

#include "model/moment.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kForLedger{30000};

// An idle cluster gets no row, because each row would cost a WAL file. The commit is local: with
// the standbys down, a synchronous commit would leave one hanging session a minute.
constexpr const char* kEnterMoment = R"(DO $$ BEGIN
  IF current_setting('transaction_read_only')::bool THEN RETURN; END IF;
  SET LOCAL synchronous_commit = local;
  SET LOCAL lock_timeout = '5s';
  IF to_regclass('pgmahout_backup.ledger') IS NULL THEN
    CREATE SCHEMA IF NOT EXISTS pgmahout_backup;
    CREATE TABLE pgmahout_backup.ledger (txid bigint PRIMARY KEY, at timestamptz NOT NULL);
  END IF;
  IF EXISTS (SELECT FROM pgmahout_backup.ledger
              WHERE txid = txid_snapshot_xmax(txid_current_snapshot()) - 1) THEN RETURN; END IF;
  DELETE FROM pgmahout_backup.ledger WHERE at < now() - interval '{} days';
  INSERT INTO pgmahout_backup.ledger VALUES (txid_current(), clock_timestamp())
    ON CONFLICT DO NOTHING;
END $$)";

// Time of the last row up to `until`, in seconds since 1970; 0 if there is none.
model::Result<std::int64_t> last_entry(const Context& context, const ports::SqlTarget& server,
                                       const std::string& until) {
  const auto deadline = context.deadline.within(kForLedger);
  auto rows = ports::query(context.sql, server,
                           {.text = "SELECT to_regclass('pgmahout_backup.ledger')"}, deadline);
  if (rows && rows->rows.at(0).at(0))
    rows = ports::query(context.sql, server,
                        {.text = "SELECT floor(extract(epoch FROM max(at)))::bigint"
                                 "  FROM pgmahout_backup.ledger WHERE at <= $1::timestamptz",
                         .parameters = {until}},
                        deadline);
  if (!rows) return std::unexpected(rows.error());
  return std::stoll(rows->rows.at(0).at(0).value_or("0"));
}

}  // namespace

model::Result<void> write_ledger(const Context& context) {
  // The oldest backup can be up to a week older than keep_days.
  const int days = context.cluster.backup.keep_days + 8;
  const auto done =
      ports::query(context.sql, local_superuser(context), {.text = fmt::format(kEnterMoment, days)},
                   context.deadline.within(kForLedger));
  if (!done) return std::unexpected(done.error());
  return {};
}

model::Result<void> check_ledger(const Context& context, const ports::SqlTarget& restored,
                                 std::int64_t moment) {
  // A row commits slightly later than its timestamp.
  constexpr std::int64_t kToCommit = 5;
  const auto due =
      last_entry(context, local_superuser(context), model::moment_in_words(moment - kToCommit));
  if (!due) return std::unexpected(due.error());
  const auto found = last_entry(context, restored, "infinity");
  if (!found) return std::unexpected(found.error());
  if (*due <= *found && *found <= moment) return {};
  return std::unexpected(model::Error{
      .what = *found > moment
                  ? "the restored data hold a later commit, of " + model::moment_in_words(*found)
                  : "the restored data lack the commit of " + model::moment_in_words(*due),
      .node = context.self.name});
}

}  // namespace pgmahout::act
