#include "node/observe/server.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "model/parse.hpp"
#include "node/model/heard.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// - On a primary the timeline comes from the current WAL file's name, because after a promotion the
//   control file keeps the old one until the next checkpoint.
// - In recovery the highest known timeline counts: the control file lags until a restartpoint, and
//   the WAL receiver may have exited. The name of the file with the last byte gives its timeline.
// - A server always keeps the history file of its timeline; timeline 1 has none.
// - The file "promote" in the data directory means that a promotion has been requested.
// - pg_locks shows a single-key advisory lock as two halves with objsubid 1. This key is that of
//   the failover lock (act::FailoverLock).
constexpr const char* kAsk = R"(
WITH last AS (
  SELECT trunc((greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0' - 1)
               / pg_size_bytes(current_setting('wal_segment_size')))::bigint AS segment,
         4294967296 / pg_size_bytes(current_setting('wal_segment_size')) AS in_a_log),
state AS (
  SELECT pg_is_in_recovery() AS in_recovery,
         pg_is_in_recovery() AND current_setting('recovery_min_apply_delay') <> '0' AS is_delayed,
         CASE WHEN pg_is_in_recovery()
              THEN greatest(c.timeline_id, r.min_recovery_end_timeline, w.received_tli,
                            (SELECT max(('x' || substr(name, 1, 8))::bit(32)::int)
                               FROM pg_ls_waldir(), last
                              WHERE length(name) = 24
                                AND substr(name, 9) =
                                    lpad(upper(to_hex(segment / in_a_log)), 8, '0') ||
                                    lpad(upper(to_hex(segment % in_a_log)), 8, '0')))
              ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int
         END AS timeline,
         w.status, w.last_msg_receipt_time, w.sender_host, w.sender_port
    FROM pg_control_checkpoint() c
   CROSS JOIN pg_control_recovery() r
    LEFT JOIN pg_stat_wal_receiver w ON true)
SELECT in_recovery,
       (SELECT system_identifier FROM pg_control_system()),
       timeline,
       pg_read_file('pg_wal/' || lpad(upper(to_hex(timeline)), 8, '0') || '.history',
                    0, 1048576, true) AS history,
       CASE WHEN in_recovery THEN NULL ELSE pg_current_wal_lsn() END AS write_lsn,
       pg_last_wal_receive_lsn() AS receive_lsn,
       pg_last_wal_replay_lsn() AS replay_lsn,
       in_recovery AND current_setting('primary_conninfo') = '' AS frozen,
       (pg_stat_file('promote', true)).size IS NOT NULL AS promoting,
       coalesce(status = 'streaming', false) AS receiving,
       (extract(epoch FROM clock_timestamp() - last_msg_receipt_time) * 1000)::bigint AS heard_ms_ago,
       sender_host, sender_port,
       pg_read_file('/var/run/postgresql/.pgmahout-heard', 0, 100, true) AS heard,
       pg_read_file('/proc/uptime', 0, 100) AS uptime,
       CASE WHEN in_recovery
            THEN substring(current_setting('primary_conninfo') FROM $$host='?([^' ]*)$$)
       END AS follows_host,
       CASE WHEN in_recovery AND current_setting('primary_conninfo') = ''
            THEN current_setting('pgmahout.followed', true)
       END AS followed_host,
       timeline = 1 OR
         coalesce(current_setting('pgmahout.promoted', true) = timeline::text, false) AS elected,
       EXISTS (SELECT FROM pg_locks
                WHERE locktype = 'advisory' AND objsubid = 1 AND classid = x'70676d61'::int::oid
                  AND objid = x'686f7574'::int::oid) AS in_turn,
       current_setting('pgmahout.claimed', true) AS claimed,
       CASE WHEN is_delayed THEN EXISTS (
         SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND coalesce(wait_event, '')
                NOT IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream', 'RecoveryWalAll'))
       END AS has_backlog,
       CASE WHEN is_delayed THEN pg_is_wal_replay_paused() END AS is_held_back,
       (pg_stat_file('/var/run/postgresql/.pgmahout-trouble-handover', true)).size > 0 OR
         (pg_stat_file('/var/run/postgresql/.pgmahout-trouble-full', true)).size > 0 AS is_shut_in,
       (pg_stat_file('/var/run/postgresql/.pgmahout-trouble-pages', true)).size > 0 AS is_damaged,
       CASE WHEN in_recovery AND coalesce(pg_last_wal_receive_lsn() < pg_last_wal_replay_lsn(), true)
            THEN NOT EXISTS (
              SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event
                     IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream', 'RecoveryWalAll'))
       END AS hides_its_end,
       (pg_stat_file('/var/run/postgresql/.pgmahout-trouble-sorting', true)).size > 0 AS sorts_otherwise,
       (pg_stat_file('/var/lib/pgmahout/alone.json', true)).size IS NOT NULL AS knows_of_alone,
       pg_read_file('/var/lib/pgmahout/alone.json', 0, 1000, true) LIKE '%"survivor":true%' AS is_survivor
  FROM state)";

// Also parses LSNs and similar values, and remembers the first malformed cell.
class StateReader : public RowReader {
 public:
  using RowReader::RowReader;

  model::Lsn lsn() {
    const auto found = optional_text();
    return found ? keep(model::parse_lsn(*found)) : model::Lsn{};
  }
  template <typename T>
  T keep(model::Result<T> result) {
    if (result) return *result;
    if (!failure_) failure_ = result.error();
    return {};
  }
  [[nodiscard]] const std::optional<model::Error>& failure() const { return failure_; }

 private:
  std::optional<model::Error> failure_;
};

// Parses /proc/uptime ("12345.67 ...", in seconds). An impossible value, whose conversion to an
// integer could be undefined, gives 0; no record counts as fresh at uptime 0.
std::int64_t uptime_ms(const std::string& text) {
  constexpr double kLongest = 1e12;
  const double seconds = model::leading_number<double>(text).value_or(0);
  return seconds > 0 && seconds < kLongest ? static_cast<std::int64_t>(seconds * 1000) : 0;
}

// Messages of strerror(3) in the C locale, which our executables keep. A connection is aborted when
// the guard gives its host up (end_connections).
constexpr std::array<std::string_view, 6> kOutOfReach{"No route to host", "Network is unreachable",
                                                      "Network is down",  "Connection timed out",
                                                      "Host is down",     "connection abort"};
// How libpq words any other failure of the socket.
constexpr std::array<std::string_view, 9> kBrokenConnection{
    "Connection refused",       "Connection reset", "closed the connection",
    "Is the server running on", "could not send",   "could not receive data",
    "SSL SYSCALL error",        "unexpected eof",   "closed unexpectedly"};

template <std::size_t N>
bool says_one_of(const model::Error& error, const std::array<std::string_view, N>& words) {
  return std::ranges::any_of(words,
                             [&](std::string_view each) { return error.what.contains(each); });
}

}  // namespace

model::Result<model::ServerState> parse_server_state(const ports::Rows& rows) {
  if (rows.rows.size() != 1)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::internal,
                     .what = "the query for the server's state did not return exactly one row"});
  StateReader row(rows.rows.front());
  model::ServerState state;
  state.in_recovery = row.flag();
  state.system_identifier = row.keep(model::parse_system_identifier(row.text()));
  state.timeline = row.keep(model::parse_timeline(row.text()));
  state.history = row.keep(model::parse_history(state.timeline, row.text()));
  state.write = row.lsn();
  state.receive = row.lsn();
  state.replay = row.lsn();
  state.frozen = row.flag();
  state.promoting = row.flag();
  state.receiving = row.flag();
  state.heard_ms_ago = row.optional_number();
  state.sender_host = row.text();
  state.sender_port = static_cast<int>(row.number());
  const std::string heard = row.text();
  const auto uptime = uptime_ms(row.text());
  state.silent_ms = model::silence_by(heard, uptime);
  state.longest_silence_ms = model::longest_silence_by(heard, uptime);
  state.follows_host = row.text();
  state.followed_host = row.text();
  state.elected = row.flag();
  state.in_turn = row.flag();
  const std::string claim = row.text();  // "TIMELINE NODE"
  state.claimed = {model::leading_number<std::uint32_t>(claim).value_or(0)};
  state.claimant = claim.substr(claim.find(' ') + 1);
  state.has_backlog = row.flag();
  state.is_held_back = row.flag();
  state.is_shut_in = row.flag();
  state.is_damaged = row.flag();
  state.hides_its_end = row.flag();
  state.sorts_otherwise = row.flag();
  state.knows_of_alone = row.flag();
  state.is_survivor = row.flag();
  if (row.failure()) return std::unexpected(*row.failure());
  return state;
}

model::Result<model::ServerState> ask_server(ports::Sql& sql, const ports::SqlTarget& target,
                                             const ports::Deadline& deadline) {
  const auto session = sql.connect(target, deadline);
  if (!session) return std::unexpected(session.error());
  return ask_server(**session, deadline);
}

model::Result<model::ServerState> ask_server(ports::SqlSession& session,
                                             const ports::Deadline& deadline) {
  const auto rows = session.run({.text = kAsk}, deadline);
  if (!rows) return std::unexpected(rows.error());
  return parse_server_state(*rows);
}

bool turns_away(const model::Error& error) {
  return error.kind == model::ErrorKind::failed && !says_one_of(error, kOutOfReach) &&
         !says_one_of(error, kBrokenConnection);
}

// A local postmaster creates its socket a moment after its start.
bool rejects(const model::Error& error) {
  if (error.kind != model::ErrorKind::failed) return false;
  if (!error.sqlstate.empty()) return !ports::is_starting(error);
  return turns_away(error) && !error.what.contains("No such file or directory");
}

bool is_out_of_reach(const model::Error& error) {
  return error.kind == model::ErrorKind::no_answer || says_one_of(error, kOutOfReach);
}

bool is_refused(const model::Error& error) { return error.what.contains("Connection refused"); }

bool refuses_connections(const model::NodeState& node) {
  return node.silence && is_refused(*node.silence);
}

std::string name_at(const model::Cluster& cluster, const std::string& address) {
  const auto found = std::ranges::find(cluster.nodes, address, &model::Node::address);
  return found == cluster.nodes.end() ? "" : found->name;
}

model::NodeState node_state(const model::Cluster& cluster, const model::Node& node,
                            const model::Result<model::ServerState>& answer) {
  auto seen = model::unobserved(cluster, node);
  if (!answer) {
    seen.silence = answer.error();
    seen.rejects = node.has_server() && rejects(answer.error());
    return seen;
  }
  seen.server = *answer;
  seen.server->sender = name_at(cluster, answer->sender_host);
  seen.server->follows = name_at(cluster, answer->follows_host);
  seen.server->followed = name_at(cluster, answer->followed_host);
  return seen;
}

std::string out_of_reach(const model::Observation& seen) {
  const auto found = std::ranges::find_if(seen.nodes, [](const model::NodeState& node) {
    return node.confirms && node.silence && is_out_of_reach(*node.silence);
  });
  return found == seen.nodes.end() ? "" : found->name;
}

std::string to_string(const model::NodeState& node) {
  if (!node.server)
    return fmt::format("node={} silent: {}", node.name, node.silence ? node.silence->what : "");
  const auto position = node.server->position();
  return fmt::format("node={} role={} timeline={} lsn={} from={}", node.name,
                     node.server->in_recovery ? "standby" : "primary", position.timeline.number,
                     model::to_string(position.lsn),
                     node.server->receiving ? node.server->sender_host : "-");
}

}  // namespace pgmahout::observe
