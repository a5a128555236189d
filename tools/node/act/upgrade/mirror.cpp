#include "node/act/upgrade/mirror.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/logical_slots.hpp"
#include "model/parse.hpp"
#include "node/act/replication/conninfo.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kMirrorPoll{5};
constexpr ports::Duration kSlotReleaseTimeout{10000};
constexpr int kFirstWithStreaming = 14;
constexpr int kFirstThatAppliesAsTableOwner = 16;

// Temporary objects stay free. A concurrent command is refused at its start, because it commits
// before its end. Data that are restored after the upgrade find no directory, and refuse nothing.
constexpr const char* kRefuseDdl = R"(
  DROP SCHEMA IF EXISTS pgmahout_upgrade CASCADE;
  CREATE SCHEMA pgmahout_upgrade;
  CREATE FUNCTION pgmahout_upgrade.refuse() RETURNS event_trigger LANGUAGE plpgsql
    SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
  BEGIN
    IF session_user = '{role}' OR TG_TAG = 'REINDEX' OR (pg_stat_file('{files}', true)).size IS NULL THEN
      RETURN;
    ELSIF TG_EVENT = 'ddl_command_start' THEN
      IF current_query() !~* '\mconcurrently\M' THEN RETURN; END IF;
    ELSIF TG_EVENT = 'sql_drop' THEN
      IF NOT EXISTS (SELECT FROM pg_event_trigger_dropped_objects() WHERE original AND NOT is_temporary) THEN
        RETURN;
      END IF;
    ELSIF NOT EXISTS (SELECT FROM pg_event_trigger_ddl_commands() WHERE schema_name IS DISTINCT FROM 'pg_temp') THEN
      RETURN;
    END IF;
    RAISE EXCEPTION '% is refused during the upgrade from PostgreSQL {from} to {to}', TG_TAG
      USING ERRCODE = 'object_not_in_prerequisite_state',
            HINT = 'It works again after "pgmahout upgrade finish" or "pgmahout upgrade cancel".';
  END $body$;
  CREATE EVENT TRIGGER pgmahout_upgrade_start ON ddl_command_start
    WHEN TAG IN ('CREATE INDEX', 'DROP INDEX', 'ALTER TABLE') EXECUTE FUNCTION pgmahout_upgrade.refuse();
  CREATE EVENT TRIGGER pgmahout_upgrade_drop ON sql_drop EXECUTE FUNCTION pgmahout_upgrade.refuse();
  CREATE EVENT TRIGGER pgmahout_upgrade_end ON ddl_command_end EXECUTE FUNCTION pgmahout_upgrade.refuse();
  ALTER EVENT TRIGGER pgmahout_upgrade_start ENABLE ALWAYS;
  ALTER EVENT TRIGGER pgmahout_upgrade_drop ENABLE ALWAYS;
  ALTER EVENT TRIGGER pgmahout_upgrade_end ENABLE ALWAYS)";

// A subscription cannot set the timeout itself, and that of the standbys is too short for it.
constexpr const char* kPublish = R"(
  SELECT 'SET lock_timeout = ''30s''; DROP PUBLICATION IF EXISTS pgmahout_upgrade;'
         || ' CREATE PUBLICATION pgmahout_upgrade' || coalesce(' FOR TABLE ONLY ' || string_agg(name, ', ONLY '), '')
         || format('; ALTER ROLE CURRENT_USER IN DATABASE %I SET wal_sender_timeout = ''60s''', current_database())
    FROM ({}) AS tables)";

constexpr const char* kOurSubscription =
    "pg_subscription WHERE subname = 'pgmahout_upgrade'"
    " AND subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())";

// The table's owner could not write where row security is forced.
constexpr const char* kSubscribe = R"(
  SELECT format('CREATE SUBSCRIPTION pgmahout_upgrade CONNECTION %L PUBLICATION pgmahout_upgrade'
                ' WITH (create_slot = false, slot_name = %L, copy_data = false, enabled = false{streaming}%s)',
                $1::text, {slot},
                CASE WHEN {has_owner_option} AND EXISTS (SELECT FROM pg_class WHERE relforcerowsecurity)
                     THEN ', run_as_owner = true' END)
    FROM current_database() AS datname WHERE NOT EXISTS (SELECT FROM {ours}))";

// The publisher is whichever node is primary.
std::string publisher_of(const Context& serving, const std::string& database) {
  std::vector<std::string> hosts{serving.self.address};
  for (const auto* node : peers(serving)) hosts.push_back(node->address);
  const std::string authorities = authorities_file(serving);
  return fmt::format(
      "host={} port={} user={} dbname={} passfile={} connect_timeout=5 target_session_attrs={}{}",
      fmt::join(hosts, ","), serving.cluster.postgresql.port, model::kNodeRole,
      conninfo_value(database), conninfo_value(passfile(serving)),
      major_of(serving) >= kFirstWithStreaming ? "primary" : "read-write",
      authorities.empty() ? "" : " sslmode=verify-full sslrootcert=" + conninfo_value(authorities));
}

// A session that has just been ended holds its slot a moment longer.
Done drop_slots_where(const Context& context, ports::SqlSession& session,
                      const std::string& condition) {
  const ports::Query drop{
      .text =
          "SELECT CASE WHEN active THEN pg_terminate_backend(active_pid)::text"
          " ELSE pg_drop_replication_slot(slot_name)::text END FROM pg_replication_slots"
          " WHERE starts_with(slot_name, 'pgmahout_upgrade_') AND " +
          condition};
  model::Result<std::vector<std::string>> found;
  const auto are_gone = [&] {
    return (found = ask_column(context, session, drop)) && found->empty();
  };
  if (ports::wait_until(are_gone, context.deadline.within(kSlotReleaseTimeout), kMirrorPoll))
    return {};
  return std::unexpected(found ? model::Error{.what = "a slot of the upgrade stays in use"}
                               : found.error());
}

// Waits until the query returns no more names.
Done await_none(const Context& context, ports::SqlSession& session, const ports::Query& query,
                const std::string& what) {
  std::vector<std::string> late;
  for (auto pause = kMirrorPoll; !context.deadline.over(); pause += pause / kMirrorPoll.count()) {
    auto found = ask_column(context, session, query);
    if (!found && !context.deadline.over()) return std::unexpected(found.error());
    if (found && found->empty()) return {};
    if (found) late = std::move(*found);
    context.deadline.sleep(std::min(pause, ports::Duration{200}));
  }
  return std::unexpected(model::Error{.what = fmt::format("{}: {}", what, fmt::join(late, ", ")),
                                      .node = context.self.name,
                                      .hint = "see journalctl -u pgmahout-upgrade there"});
}

}  // namespace

// With the version in its name, a subscription cannot mistake its own server for the publisher.
std::string slot_name_sql(int major) {
  return fmt::format("('pgmahout_upgrade_{}_' || abs(hashtext(datname::text)::bigint))", major);
}

Done refuse_ddl(const Context& context, ports::SqlSession& session, const Record& record) {
  return execute(context, session,
                 {.text = fmt::format(kRefuseDdl, fmt::arg("role", model::kNodeRole),
                                      fmt::arg("files", kKeptFiles), fmt::arg("from", record.from),
                                      fmt::arg("to", record.to))});
}

Done publish(const Context& context, ports::SqlSession& session) {
  return run_found(context, session, {.text = fmt::format(kPublish, kUsersTables)});
}

Done make_slot(const Context& context, ports::SqlSession& session) {
  if (auto done = drop_slots_where(context, session, "database = current_database()"); !done)
    return done;
  const bool survives = model::slot_copier(context.cluster) == model::SlotCopier::postgresql;
  return execute(context, session,
                 {.text = fmt::format("SELECT pg_create_logical_replication_slot({}, 'pgoutput'{})"
                                      " FROM current_database() AS datname",
                                      slot_name_sql(major_of(context)),
                                      survives ? ", failover => true" : "")});
}

// PostgreSQL drops the copies of a slot itself.
Done drop_slots(const Context& context) {
  const auto session = open_session(context);
  if (!session) return std::unexpected(session.error());
  return drop_slots_where(context, **session,
                          "(NOT pg_is_in_recovery() OR to_jsonb(pg_replication_slots) -> 'synced' "
                          "IS DISTINCT FROM 'true')");
}

Done drop_slot_of_upgrade(const Context& context, const std::string& name) {
  const auto session = open_session(context);
  if (!session) return std::unexpected(session.error());
  return drop_slots_where(context, **session, "slot_name = " + ports::sql_literal(name));
}

Done subscribe(const Context& beside, const Context& serving,
               const std::optional<std::string>& from) {
  const std::string create = fmt::format(
      kSubscribe, fmt::arg("slot", slot_name_sql(major_of(serving))),
      fmt::arg("streaming", major_of(beside) >= kFirstWithStreaming ? ", streaming = false" : ""),
      fmt::arg("has_owner_option", major_of(beside) >= kFirstThatAppliesAsTableOwner),
      fmt::arg("ours", kOurSubscription));
  const std::string skip = fmt::format(
      "SELECT pg_replication_origin_advance('pg_' || oid, $1::pg_lsn) FROM {}", kOurSubscription);
  return in_each_database(beside, [&](const std::string& database, ports::SqlSession& session) {
    auto done = run_found(beside, session, {create, {publisher_of(serving, database)}});
    if (done && from) done = execute(beside, session, {skip, {from}});
    if (!done) return done;
    return execute(beside, session, {.text = "ALTER SUBSCRIPTION pgmahout_upgrade ENABLE"});
  });
}

// The slot is another server's business.
Done unsubscribe(const Context& context) {
  const std::string statements = fmt::format(
      "SELECT unnest(ARRAY['ALTER SUBSCRIPTION pgmahout_upgrade DISABLE',"
      " 'ALTER SUBSCRIPTION pgmahout_upgrade SET (slot_name = NONE)',"
      " 'DROP SUBSCRIPTION pgmahout_upgrade']) FROM {}",
      kOurSubscription);
  return in_each_database(context, [&](const std::string&, ports::SqlSession& session) {
    return run_found(context, session, {.text = statements});
  });
}

Done remove_mirror(const Context& context) {
  auto done = drop_slots(context);
  if (done) done = unsubscribe(context);
  if (!done) return done;
  return in_each_database(
      context,
      [&](const std::string&, ports::SqlSession& session) {
        return run_found(context, session,
                         {.text = "SELECT format('DROP PUBLICATION IF EXISTS pgmahout_upgrade;"
                                  " DROP SCHEMA IF EXISTS pgmahout_upgrade CASCADE; ALTER ROLE"
                                  " CURRENT_USER IN DATABASE %I RESET wal_sender_timeout',"
                                  " current_database())"});
      },
      true);
}

// The snapshot is older than the transaction's id. The commit flushes the WAL, also that of clients
// who did not wait for it.
model::Result<Marker> write_marker(const Context& serving, ports::SqlSession& session) {
  const auto cells = ask_column(
      serving, session,
      {.text = "SELECT unnest(ARRAY[txid_snapshot_xmin(txid_current_snapshot())::text,"
               " txid_current()::text, pg_logical_emit_message(true, 'pgmahout', '')::text])"});
  if (!cells) return std::unexpected(cells.error());
  return Marker{.lsn = cells->at(2),
                .transaction = model::parse_number<std::int64_t>(cells->at(1)).value_or(0),
                .is_last = cells->at(0) == cells->at(1)};
}

// A database without a slot counts as late.
Done await_marker(const Context& serving, ports::SqlSession& session, const Marker& marker) {
  return await_none(
      serving, session,
      {fmt::format(
           "SELECT datname FROM pg_database LEFT JOIN pg_replication_slots ON slot_name = {}"
           " WHERE datallowconn AND datconnlimit <> -2 AND NOT datistemplate"
           " AND (confirmed_flush_lsn >= $1::pg_lsn) IS NOT TRUE",
           slot_name_sql(major_of(serving))),
       {marker.lsn}},
      "the copy of these databases did not catch up in time");
}

Done catch_up(const Context& serving, ports::SqlSession& session) {
  const auto marker = write_marker(serving, session);
  return marker ? await_marker(serving, session, *marker) : model::without_value(marker);
}

Done await_standbys(const Context& context, ports::SqlSession& session) {
  const auto marker = write_marker(context, session);
  if (!marker) return std::unexpected(marker.error());
  std::vector<std::string> names;
  for (const auto* node : peers(context))
    if (node->is_backend()) names.push_back(node->name);
  return await_none(
      context, session,
      {"SELECT unnest(string_to_array($1, ',')) EXCEPT"
       " SELECT application_name FROM pg_stat_replication WHERE flush_lsn >= $2::pg_lsn",
       {fmt::format("{}", fmt::join(names, ",")), marker->lsn}},
      fmt::format("these standbys of PostgreSQL {} did not catch up in time", major_of(context)));
}

}  // namespace pgmahout::act::upgrade
