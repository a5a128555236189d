#include "node/act/alone/alone_keeper.hpp"

#include "model/commit_guard_names.hpp"
#include "model/stack.hpp"
#include "model/synchronous.hpp"
#include "node/act/alone/go_alone.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/troubles.hpp"
#include "node/decide/alone_decision.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

namespace guard_names = model::commit_guard;

constexpr ports::Duration kAloneInterval{1000};
constexpr ports::Duration kAloneTimeout{3000};

// A stranger in a node's slot keeps that node out, and lets the WAL go that it needs.
// Only its replay shows that a standby has got WAL and not zeros. A witness reports none.
constexpr const char* kAskCommits = R"(
  SELECT pg_is_in_recovery(), (SELECT system_identifier FROM pg_control_system()),
         current_setting('synchronous_standby_names'), current_setting($1, true) = 'on',
         CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() END,
         (SELECT least(flush_lsn, replay_lsn) FROM pg_stat_replication
           WHERE sync_state IN ('sync', 'quorum')
           ORDER BY 1 DESC NULLS LAST OFFSET $2::int - 1 LIMIT 1),
         pg_last_wal_replay_lsn(),
         (SELECT count(pg_terminate_backend(pid))
            FROM pg_stat_replication JOIN pg_replication_slots ON active_pid = pid
           WHERE slot_type = 'physical' AND starts_with(application_name, $3)
             AND slot_name = ANY (string_to_array($4, ' '))))";

// ALTER SYSTEM replaces the whole list, as people do for an extension.
constexpr const char* kPutGuardBack = R"(
  SELECT 'ALTER SYSTEM SET shared_preload_libraries = ' || string_agg(quote_literal(library), ', ')
    FROM pg_file_settings,
         unnest(regexp_split_to_array(setting, ',') || $1::text) AS given, btrim(given, ' "') AS library
   WHERE name = 'shared_preload_libraries' AND sourcefile LIKE '%/postgresql.auto.conf' AND library <> ''
  HAVING count(*) > 0)";

bool promises_standbys(const model::Replication& replication) {
  return replication.synchronous != model::Synchronous::off &&
         replication.standbys_lost == model::StandbysLost::block;
}

// Patroni chooses the names, and keeps them in a file of its own.
bool is_as_wanted(const Context& context, const std::string& names) {
  if (names == model::synchronous_names(context.cluster, context.self)) return true;
  return model::traits_of(context.cluster).runs_server && !names.empty() &&
         !context.server.data_file("postgresql.auto.conf").contains("synchronous_standby_names");
}

model::Result<void> put_guard_back(const Context& context) {
  const std::string library = context.layout.libexec + guard_names::kLibrary;
  const auto altered = context.server.data_file("postgresql.auto.conf");
  if (!altered.contains("shared_preload_libraries") || altered.contains(library)) return {};
  const auto rows = ask_own_server(context, {kPutGuardBack, {library}});
  if (!rows || rows->rows.empty()) return model::without_value(rows);
  context.log.warn("ALTER SYSTEM has left {} out of shared_preload_libraries: adding it", library);
  return model::without_value(
      ask_own_server(context, {.text = observe::first_column(*rows).front()}));
}

// The record is read before the primary is asked, and a primary writes its own first.
model::Result<void> follow_primarys_word(const Context& context, const Alone& record) {
  const auto own = poll_server(context, context.self, kAloneInterval);
  const auto* sender =
      own.server && own.server->receiving ? context.cluster.find(own.server->sender) : nullptr;
  if (sender == nullptr) return {};
  const auto primary = poll_server(context, *sender, kAloneInterval);
  if (!primary.accepts_writes()) return {};
  // The WAL receiver of a former primary also runs for a moment before it is refused.
  if (record.node == context.self.name && own.server->history != primary.server->history) return {};
  if (primary.server->knows_of_alone)
    return record.node == context.self.name
               ? write_alone(context, {.node = sender->name, .since = record.since})
               : model::Result<void>{};
  return remove_alone(context, record);
}

}  // namespace

struct AloneKeeper::Look {
  bool is_standby = false;
  std::string cluster;
  std::string names;
  bool is_guarded = false;
  model::Lsn end;
  model::Result<model::Lsn> acknowledged;
  model::Lsn recovered;  ///< commits up to here became visible at its start
};

void keep_alone_records(const Context& context) {
  AloneKeeper keeper(context);
  poll_until_stopped(keeper, context.deadline, kAloneInterval);
}

void AloneKeeper::poll() {
  const auto done = keep(within(with_sql_port(context_, sessions_), kAloneTimeout));
  const std::string error = done ? "" : to_string(done.error());
  if (std::exchange(reported_, error) != error && !done)
    context_.log.warn("cannot see to it that commits wait: {}", error);
}

model::Result<AloneKeeper::Look> AloneKeeper::look(const Context& bounded) const {
  std::string slots;
  for (const auto& node : context_.cluster.nodes) slots += node.slot_name + " ";
  const auto rows = ask_own_server(
      bounded, {kAskCommits,
                {guard_names::kIsLoaded,
                 std::to_string(std::max(context_.cluster.replication.confirmations, 1)),
                 guard_names::kStrangersPrefix, slots}});
  if (!rows) return std::unexpected(rows.error());
  observe::RowReader row(rows->rows.at(0));
  return Look{.is_standby = row.flag(),
              .cluster = row.text(),
              .names = row.text(),
              .is_guarded = row.flag(),
              .end = model::parse_lsn(row.text()).value_or(model::Lsn{}),
              .acknowledged = model::parse_lsn(row.text()),
              .recovered = model::parse_lsn(row.text()).value_or(model::Lsn{})};
}

model::Result<void> AloneKeeper::keep(const Context& bounded) {
  const auto record = read_alone(context_);
  if (!promises_standbys(context_.cluster.replication)) {
    end_trouble(context_, model::kCommitGuardTrouble);
    if (context_.store.read(guard_names::kPromiseRecord).value_or(std::nullopt))
      return context_.store.remove(guard_names::kPromiseRecord);
    return record ? remove_alone(context_, *record) : model::Result<void>{};
  }
  if (context_.self.witness)
    return record ? follow_primarys_word(bounded, *record) : model::Result<void>{};
  // Other tasks look after a server that does not answer.
  const auto server =
      context_.server.postmaster() ? look(bounded) : std::unexpected(model::Error{});
  if (!server) {
    due_.reset();
    return {};
  }
  if (server->is_guarded)
    end_trouble(context_, model::kCommitGuardTrouble);
  else
    note_trouble(context_, model::kCommitGuardTrouble,
                 {.what = "it runs without the commit guard"});
  if (auto done = put_guard_back(bounded); !done) context_.log.debug("{}", done.error().what);
  if (!server->is_standby) return as_primary(bounded, *server, record);
  due_.reset();
  if (context_.store.read(guard_names::kPromiseRecord) != server->cluster)
    if (auto done = context_.store.write(guard_names::kPromiseRecord, server->cluster); !done)
      return done;
  return record ? follow_primarys_word(bounded, *record) : model::Result<void>{};
}

model::Result<void> AloneKeeper::as_primary(const Context& bounded, const Look& server,
                                            const std::optional<Alone>& record) {
  const bool waits = is_as_wanted(context_, server.names);
  const bool is_promised = context_.store.read(guard_names::kPromiseRecord) == server.cluster;
  if (!waits || !is_promised || !record)
    due_.reset();
  else if (!due_)
    due_ = server.end;
  const auto decision = decide::decide_alone(
      {.waits = waits,
       .is_empty = server.names.empty(),
       .is_guarded = server.is_guarded,
       .is_promised = is_promised,
       .is_recorded = record.has_value(),
       .is_ordered = record && record->is_ordered,
       .has_standbys = server.acknowledged.has_value(),
       .they_have_all = due_ && server.acknowledged && *server.acknowledged >= *due_});
  model::Result<void> restored;
  model::Result<void> done;
  if (decision.restores)
    context_.log.warn("synchronous_standby_names was changed: setting it back");
  context_.runner.run({[&] {
                         if (decision.restores)
                           restored = context_.manager.wait_for_standbys(bounded, true);
                       },
                       [&] {
                         if (decision.records || (record && !decision.ends))
                           done = tell_others(record);
                       }});
  if (done && decision.promises && !is_promised)
    done = context_.store.write(guard_names::kPromiseRecord, server.cluster);
  if (done && decision.withdraws) done = context_.store.remove(guard_names::kPromiseRecord);
  if (done && decision.ends && record) {
    context_.log.info("standbys have all commits again");
    Journal(context_, "guard").note({{"synchronous", "standbys have all commits again"}});
    done = remove_alone(context_, *record);
  }
  if (done) done = record_visible(context_, server.recovered);
  return done ? restored : done;
}

// Repeated until all have it, so that a host that was down learns of it too.
model::Result<void> AloneKeeper::tell_others(const std::optional<Alone>& record) {
  if (record && record == known_to_all_) return {};
  const auto present = read_alone(context_);
  const Alone alone =
      present && present->node == context_.self.name
          ? *present
          : Alone{.node = context_.self.name, .since = ports::timestamp(context_.deadline.clock())};
  const auto told = announce_alone(context_, alone);
  if (told && std::ssize(*told) == context_.cluster.confirmers_beside(context_.self.id))
    known_to_all_ = alone;
  return model::without_value(told);
}

}  // namespace pgmahout::act
