#include <algorithm>
#include <array>
#include <stdexcept>
#include <unordered_map>

#include "session.hpp"

// The statements that our code sends, and how PostgreSQL 15 answers them. An unknown statement ends
// the run: left unanswered it would look like a silent server.

namespace pgmahout::simulate {

namespace {

using model::ErrorKind;
using ports::Row;
using ports::Rows;

std::string array_item(std::string_view& text) {
  const auto end = text.find_first_of(",}");
  std::string item(text.substr(0, end));
  text.remove_prefix(end + 1);
  return item;
}

std::set<std::string> array_of(std::string_view text) {
  std::set<std::string> items;
  text.remove_prefix(1);
  while (!text.empty())
    if (auto item = array_item(text); !item.empty()) items.insert(std::move(item));
  return items;
}

/// The text that identifies a statement, and its answer.
struct Statement {
  std::string_view part;
  model::Result<Rows> (*answer)(Session& session, const ports::Query& query);
};

Rows one(std::optional<std::string> cell) { return {.columns = {}, .rows = {{std::move(cell)}}}; }

std::string parameter(const ports::Query& query, std::size_t index) {
  return query.parameters.at(index).value_or("");
}

model::Result<Rows> not_in_recovery(const Session& session) {
  return sql_error(ErrorKind::failed, "recovery is not in progress", session.name());
}

model::Result<Rows> no_rows(Session& /*session*/, const ports::Query& /*query*/) { return Rows{}; }

model::Result<Rows> try_lock(Session& session, const ports::Query& query) {
  auto& server = session.server();
  auto& holder = query.text.contains("7067706f6f6c") ? server.pgpool_lock : server.lock;
  const bool free = holder == 0 || holder == session.id();
  if (free) holder = session.id();
  return one(flag(free));
}

model::Result<Rows> resume_replay(Session& session, const ports::Query& /*query*/) {
  auto& self = session.server();
  if (self.promoting)
    return sql_error(ErrorKind::failed, "standby promotion is ongoing", session.name());
  if (self.phase != Phase::recovery) return not_in_recovery(session);
  if (!self.replay_is_stuck) self.held.reset();
  return one("");
}

// In recovery, and since when it runs.
model::Result<Rows> recovery_and_start(Session& session, const ports::Query& /*query*/) {
  const auto& self = session.server();
  return Rows{
      .columns = {},
      .rows = {{flag(self.phase == Phase::recovery), std::to_string(self.incarnation),
                to_string(self.replayed()), to_string(self.received.value_or(model::Lsn{}))}}};
}

model::Result<Rows> promote(Session& session, const ports::Query& query) {
  if (session.server().phase != Phase::recovery) return not_in_recovery(session);
  session.server().promote();
  return recovery_and_start(session, query);
}

model::Result<Rows> drop_slots(Session& session, const ports::Query& query) {
  auto& slots = session.server().slots;
  const bool only_while_it_receives =
      query.text.contains("EXISTS (SELECT FROM pg_stat_wal_receiver");
  if (only_while_it_receives && session.server().source() < 0) return Rows{};
  if (query.text.contains("= $1"))
    slots.erase(parameter(query, 0));
  else
    for (const auto& slot : array_of(parameter(query, 0))) slots.erase(slot);
  return Rows{};
}

model::Result<Rows> make_slots(Session& session, const ports::Query& query) {
  auto& server = session.server();
  for (const auto& slot : array_of(parameter(query, 0)))
    if (server.slots.insert(slot).second) server.slot_positions[slot] = server.end;
  return Rows{};
}

model::Result<Rows> wal_and_slot(Session& session, const ports::Query& query) {
  auto& server = session.server();
  if (server.phase != Phase::primary)
    return sql_error(ErrorKind::failed, "recovery is in progress", session.name());
  Row row{to_string(server.end), std::to_string(kWitnessSegment), std::nullopt};
  for (const auto& slot : array_of(parameter(query, 0)))
    if (server.slots.contains(slot))
      row.back() = to_string(server.slot_positions.try_emplace(slot, server.end).first->second);
  row.push_back(flag(std::ranges::any_of(
      server.streaming(), [&](const auto& standby) { return !server.is_witness(standby.first); })));
  row.push_back(flag(false));
  return Rows{.rows = {row}};
}

model::Result<Rows> how_commits_wait(Session& session, const ports::Query& /*query*/) {
  const auto& server = session.server();
  return Rows{
      .rows = {{flag(server.phase == Phase::recovery), to_string(server.control.system_identifier),
                server.live().names, flag(server.is_guarded), to_string(server.end),
                server.acknowledged().transform([](auto lsn) { return to_string(lsn); }),
                std::nullopt}}};
}

model::Result<Rows> is_streaming(Session& session, const ports::Query& query) {
  Rows rows = session.senders({"name"});
  std::erase_if(rows.rows, [&](const Row& row) { return row.front() != parameter(query, 0); });
  return rows;
}

// The first that the statement contains.
constexpr std::array kStatements{
    Statement{"pg_control_recovery",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return Rows{.columns = {}, .rows = {session.state()}};
              }},
    Statement{"starts_with(application_name", how_commits_wait},
    Statement{"AS can_commit",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                const auto& server = session.server();
                return one(flag(server.live().names.empty() || server.acknowledged()));
              }},
    Statement{"pg_try_advisory_lock", try_lock},
    // No collation has a version here. Which standby sorts otherwise is the day's choice.
    Statement{"AND NOT datistemplate", no_rows},
    Statement{"pg_database_collation_actual_version", no_rows},
    Statement{"::int >= 150000",
              [](Session&, const ports::Query&) -> model::Result<Rows> { return one("t"); }},
    // No WAL file is deleted under a server.
    Statement{"WITH needed(lsn", no_rows},
    Statement{"AND safe_wal_size <", no_rows},
    // A copy takes no time.
    Statement{"application_name IN ($2, $3)", no_rows},
    Statement{"pg_current_wal_flush_lsn", wal_and_slot},
    Statement{"SELECT pg_current_wal_insert_lsn()",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return one(to_string(session.server().end));
              }},
    Statement{"pg_wal_replay_resume", resume_replay},
    // No reader holds up a replay, every role waits for standbys, and no login is put back.
    Statement{"pg_terminate_backend", no_rows},
    Statement{"pg_db_role_setting", no_rows},
    Statement{"modification > now()",
              [](Session&, const ports::Query&) -> model::Result<Rows> { return one("f"); }},
    Statement{"SELECT size > 0 FROM pg_stat_file",
              [](Session& session, const ports::Query& query) -> model::Result<Rows> {
                return one(flag(!session.note(parameter(query, 0)).empty()));
              }},
    Statement{"default_transaction_read_only", no_rows},
    Statement{"checksum_failures",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return Rows{.rows = {session.checksum_failures()}};
              }},
    Statement{"RecoveryApplyDelay",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return one(flag(!session.server().replay_is_stuck));
              }},
    Statement{"(pg_stat_file($1, true)).size",
              [](Session& session, const ports::Query& query) -> model::Result<Rows> {
                return one(flag(session.note(parameter(query, 0)).empty()));
              }},
    // It always looks for the latest timeline.
    Statement{"current_setting('primary_slot_name')",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return one(flag(session.server().live().uses_slot));
              }},
    Statement{"ALTER SYSTEM",
              [](Session& session, const ports::Query& query) -> model::Result<Rows> {
                return session.alter(query.text);
              }},
    // Whether the control file knows the timeline that is written.
    Statement{"SELECT timeline_id =",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                const auto& self = session.server();
                return one(flag(self.control.checkpoint.timeline == self.branch->number()));
              }},
    // Only that its next ALTER SYSTEM may name it.
    Statement{"SET pgmahout.",
              [](Session&, const ports::Query&) -> model::Result<Rows> { return Rows{}; }},
    Statement{"SET statement_timeout",
              [](Session&, const ports::Query&) -> model::Result<Rows> { return Rows{}; }},
    Statement{"pg_reload_conf",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                session.server().reload();
                return one("t");
              }},
    Statement{"FROM pg_stat_wal_receiver) = 0",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                const auto& self = session.server();
                return Rows{.columns = {},
                            .rows = {{flag(self.source() < 0),
                                      flag(self.received && *self.received >= self.replayed()),
                                      to_string(self.replayed()), flag(false)}}};
              }},
    Statement{"pg_promote", promote},
    Statement{"pg_postmaster_start_time", recovery_and_start},
    Statement{"SELECT pg_is_in_recovery()", recovery_and_start},
    Statement{"CHECKPOINT",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                session.server().checkpoint();
                return Rows{};
              }},
    Statement{"SHOW synchronous_standby_names",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return one(session.server().live().names);
              }},
    Statement{"reply_time::text",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return session.senders({"name", "reply_time", "flush_lsn", "is_ahead"});
              }},
    Statement{"SELECT application_name FROM pg_stat_replication",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return session.senders({"name"});
              }},
    Statement{"TO PROGRAM",
              [](Session& session, const ports::Query& query) -> model::Result<Rows> {
                session.run_agent(query.text);
                return Rows{};
              }},
    Statement{"clock_timestamp() - pg_postmaster_start_time()",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return one(std::to_string(session.server().started.count() / 1000 + 1));
              }},
    // No server runs out of connections here.
    Statement{"superuser_reserved_connections",
              [](Session&, const ports::Query&) -> model::Result<Rows> { return one("f"); }},
    Statement{"SELECT 1 FROM pg_stat_replication", is_streaming},
    Statement{"SELECT 1",
              [](Session&, const ports::Query&) -> model::Result<Rows> { return one("1"); }},
    // No link loses only its large packets here.
    Statement{"SELECT /*.", no_rows},
    Statement{"pg_drop_replication_slot", drop_slots},
    Statement{"pg_create_physical_replication_slot", make_slots},
    // No slot is short of WAL here.
    Statement{"redo_lsn FROM pg_ls_waldir()",
              [](Session&, const ports::Query&) -> model::Result<Rows> {
                return Rows{.rows = {{"000000010000000000000001", "0/1000000"}}};
              }},
    Statement{"name = 'primary_conninfo'",
              [](Session& session, const ports::Query&) -> model::Result<Rows> {
                return one(session.conninfo());
              }},
};

// A good hash of a long statement costs more than answering it, and the lengths differ.
struct ByLength {
  std::size_t operator()(const std::string& text) const { return text.size(); }
};

// Cached, because searching a long statement takes longer than answering it.
const Statement& statement_of(const std::string& text) {
  static std::unordered_map<std::string, const Statement*, ByLength> known;
  auto& statement = known[text];
  if (statement == nullptr) {
    const auto found = std::ranges::find_if(
        kStatements, [&](const Statement& each) { return text.contains(each.part); });
    if (found == kStatements.end())
      throw std::logic_error("nobody knows what PostgreSQL says to: " + text);
    statement = &*found;
  }
  return *statement;
}

}  // namespace

model::Result<Rows> Session::answer(const ports::Query& query) {
  // It quotes a failover's record, so no two are alike.
  if (query.text.starts_with("COPY (VALUES")) {
    note_promotion(query.text);
    return Rows{};
  }
  return statement_of(query.text).answer(*this, query);
}

}  // namespace pgmahout::simulate
