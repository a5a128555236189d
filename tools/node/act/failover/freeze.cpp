#include "node/act/failover/freeze.hpp"

#include <string>
#include <vector>

namespace pgmahout::act {

namespace {

// A receiver reports the end of its WAL. A standby that restarted without a primary has no such
// report, so its replay must reach the end first. Only its wait for more WAL shows that: it also
// stands still for a disk, a reader or its restore_command.
constexpr const char* kAsk =
    "SELECT (SELECT count(*) FROM pg_stat_wal_receiver) = 0,"
    "       coalesce(pg_last_wal_receive_lsn() >= pg_last_wal_replay_lsn(), false),"
    "       pg_last_wal_replay_lsn(),"
    "       NOT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event"
    "                   IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream', "
    "'RecoveryWalAll'))";

// A promotion waits for the worker that copies logical slots, which may wait for the lost primary.
constexpr const char* kResumeAlone =
    "SELECT pg_wal_replay_resume(), (SELECT count(pg_terminate_backend(pid))"
    " FROM pg_stat_activity WHERE backend_type = 'slotsync worker')";

struct ReplayProgress {
  bool cut_off = false;
  bool knows_its_end = false;
  std::string replayed;
  bool is_at_work = false;
};

ReplayProgress ask(ports::SqlSession& standby, const ports::Deadline& deadline) {
  const auto rows = standby.run({kAsk, {}}, deadline);
  if (!rows || rows->rows.empty()) return {};
  const auto& row = rows->rows.front();
  return {.cut_off = row.at(0) == "t",
          .knows_its_end = row.at(1) == "t",
          .replayed = row.at(2).value_or(""),
          .is_at_work = row.at(3) == "t"};
}

enum class Frozen : std::uint8_t { not_cut_off, replaying, yes };

Frozen how_frozen(ports::SqlSession& standby, const ports::Deadline& deadline) {
  constexpr ports::Duration kQuiet{250};
  const auto before = ask(standby, deadline);
  if (!before.cut_off) return Frozen::not_cut_off;
  if (before.knows_its_end) return Frozen::yes;
  deadline.sleep(kQuiet);
  const auto after = ask(standby, deadline);
  if (!after.cut_off) return Frozen::replaying;
  if (after.replayed != before.replayed) deadline.note_progress();
  return after.replayed == before.replayed && !after.is_at_work ? Frozen::yes : Frozen::replaying;
}

// Before PostgreSQL 17, ALTER SYSTEM accepts a custom parameter only from a session that has set
// it.
std::vector<ports::Query> queries_of(const std::string& followed) {
  std::vector<ports::Query> queries;
  if (!followed.empty())
    queries = {{"SET pgmahout.followed = ''", {}},
               {"ALTER SYSTEM SET pgmahout.followed = " + ports::sql_literal(followed), {}}};
  queries.push_back({"ALTER SYSTEM SET primary_conninfo = ''", {}});
  queries.push_back({"SELECT pg_reload_conf()", {}});
  queries.push_back({kResumeAlone, {}});
  return queries;
}

}  // namespace

model::Result<void> freeze(ports::SqlSession& standby, const std::string& followed,
                           const ports::Deadline& deadline) {
  // pg_wal_replay_resume() fails once a promotion is under way (xlogfuncs.c).
  for (const auto& query : queries_of(followed))
    if (const auto done = standby.run(query, deadline); !done) {
      auto error = done.error();
      if (error.what.find("promotion is ongoing") != std::string::npos)
        error.kind = model::ErrorKind::refused;
      return std::unexpected(error);
    }
  bool has_replayed = false;
  const auto is_frozen = [&] {
    const auto frozen = how_frozen(standby, deadline);
    has_replayed = has_replayed || frozen == Frozen::replaying;
    return frozen == Frozen::yes;
  };
  if (ports::wait_until(is_frozen, deadline, ports::Duration{10})) return {};
  // The election sees a receiver by itself, but would take the replay's position for the end.
  if (has_replayed)
    return std::unexpected(
        model::Error{.what = "it has not replayed to the end of its WAL, so that end is unknown"});
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer, .what = "it still receives WAL"});
}

}  // namespace pgmahout::act
