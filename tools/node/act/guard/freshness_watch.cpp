#include "node/act/guard/freshness_watch.hpp"

#include <fmt/format.h>

#include "node/act/ask_nodes.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/sorting/sorting_watch.hpp"
#include "node/act/troubles.hpp"
#include "node/decide/offer.hpp"
#include "node/observe/sql_values.hpp"
#include "render/pg_hba.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kFreshnessInterval{500};
constexpr ports::Duration kFreshnessTimeout{1000};
constexpr ports::Duration kOldestFreshRows{5000};
// A burst of writes shall cost no reader its session.
constexpr ports::Duration kStaleReadersDelay{5000};
// Most failovers are over by then, and need the processors more.
constexpr ports::Duration kOtherStandbysDelay{2000};

// The primary flushes whole pages of an open transaction's WAL, and the replay waits for the rest
// of the last record. Only that little counts unreplayed, because a suspended replay seems to wait
// too.
constexpr const char* kAskShown = R"(
  SELECT CASE WHEN (received - '0/0') % current_setting('wal_block_size')::int = 0
               AND received - replayed BETWEEN 1 AND 65536
               AND EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event
                                  IN ('RecoveryWalStream', 'RecoveryRetrieveRetryInterval'))
              THEN received ELSE replayed END,
         (SELECT sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming')
    FROM pg_last_wal_receive_lsn() AS received, pg_last_wal_replay_lsn() AS replayed
   WHERE pg_is_in_recovery())";

// A report that began on fresh rows may finish.
constexpr const char* kEndReaders = R"(
  SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
   WHERE pg_is_in_recovery() AND backend_type = 'client backend' AND client_addr = $1::inet
     AND (state = 'idle' OR xact_start > now() - $2::bigint * interval '1 ms'))";

}  // namespace

FreshnessWatch::FreshnessWatch(const Context& context, LastObservation& last_observation)
    : context_(context),
      last_observation_(last_observation),
      sessions_(context.sql),
      asking_(with_sql_port(context, sessions_)) {}

void FreshnessWatch::run() {
  if (context_.self.serves_reads())
    poll_until_stopped(*this, context_.deadline, kFreshnessInterval);
  end_trouble(context_, model::kStaleTrouble);
}

void FreshnessWatch::poll() {
  const int postmaster = context_.server.postmaster().value_or(0);
  if (std::exchange(postmaster_, postmaster) != postmaster) {
    lag_ = {};
    stale_since_.reset();
  }
  if (postmaster == 0 || !context_.server.has_standby_signal()) {
    sessions_.end();
    return end_trouble(context_, model::kStaleTrouble);
  }
  if (const auto done = measure(); !done) context_.log.debug("{}", to_string(done.error()));
  const ports::Duration age{lag_.age(uptime().count()).value_or(0)};
  const auto limit = kOldestFreshRows * context_.cluster.slowness;
  const bool is_fresh =
      lag_.has_reached_one() && age < limit && is_known_to_sort_right(context_, postmaster);
  const auto now = context_.deadline.clock().now();
  last_observation_.set_fresh(postmaster, is_fresh ? now + limit - age : now);
  stale_since_ = is_fresh ? std::nullopt : std::optional(stale_since_.value_or(uptime()));
  const auto stale_for = uptime() - stale_since_.value_or(uptime());
  if (stale_for >= kStaleReadersDelay) end_readers(stale_for);
  // A standby that does not stream has a finding of its own.
  if (age < limit + kStaleReadersDelay || uptime() - primary_answered_ > limit)
    return end_trouble(context_, model::kStaleTrouble);
  note_trouble(context_, model::kStaleTrouble,
               {.what = fmt::format("its rows are {}{} s old",
                                    lag_.has_reached_one() ? "" : "over ", age.count() / 1000)});
}

// Only the sender counts: a standby that cannot stream from a server may have other WAL at the same
// positions.
model::Result<void> FreshnessWatch::measure() {
  const auto rows = ask_own_server(within(asking_, kFreshnessTimeout), {.text = kAskShown});
  if (!rows || rows->rows.empty()) return model::without_value(rows);
  observe::RowReader row(rows->rows.front());
  const auto shown = model::parse_lsn(row.text());
  if (!shown) return std::unexpected(shown.error());
  const auto asked = uptime();
  auto end = ask_sender(row.text());
  if (end)
    primary_answered_ = asked;
  else if (asked - primary_answered_ >= kOtherStandbysDelay)
    end = decide::end_without_primary(poll_servers(asking_, kFreshnessInterval), context_.self.id);
  if (end) lag_.primary_was_at(*end, asked.count());
  lag_.standby_is_at(*shown);
  return {};
}

// A login at the other site takes many long round trips.
std::optional<model::Lsn> FreshnessWatch::ask_sender(const std::string& address) {
  if (address.empty()) return std::nullopt;
  const bool is_far = std::ranges::contains(context_.cluster.other_site.addresses, address);
  auto target = superuser_at(context_, {.name = address, .address = address});
  if (is_far) target.spare_user.clear();
  const auto rows = ports::query(sessions_, target, {.text = "SELECT pg_current_wal_flush_lsn()"},
                                 context_.deadline.within(kFreshnessTimeout * (is_far ? 3 : 1)));
  const auto end = rows.and_then(
      [](const ports::Rows& one) { return model::parse_lsn(observe::first_column(one).at(0)); });
  return end ? std::optional(*end) : std::nullopt;
}

void FreshnessWatch::end_readers(ports::Duration stale_for) {
  const auto rows =
      ask_own_server(within(asking_, kFreshnessTimeout),
                     {kEndReaders, {render::kProxySource, std::to_string(stale_for.count())}});
  if (const auto ended = rows ? observe::first_column(*rows).at(0) : "0"; ended != "0")
    context_.log.warn("its rows are not fresh: ended {} sessions of the read port", ended);
}

}  // namespace pgmahout::act
