#include "node/act/upgrade/new_version.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "node/act/pooler/lookup_keeper.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/act/upgrade/aftercare.hpp"
#include "node/act/upgrade/catalogs.hpp"
#include "node/act/upgrade/linking.hpp"
#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/obstacles.hpp"
#include "node/act/upgrade/old_copy.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kReplayPoll{200};

// Under another name than a standby's, and with more patience.
std::string conninfo_for_copy(const Context& serving) {
  return primary_conninfo(serving, serving.self) +
         " application_name=pgmahout_upgrade options='-c wal_sender_timeout=0'";
}

// pg_upgrade refuses them. The subscriptions bring those that commit later.
Done roll_back_prepared(const Context& old) {
  return in_each_database(
      old,
      [&](const std::string&, ports::SqlSession& session) {
        return run_found(
            old, session,
            {.text = "SELECT format('ROLLBACK PREPARED %L', gid) FROM pg_prepared_xacts"
                     " WHERE database = current_database()"});
      },
      true);
}

// Otherwise the build would go on for hours, and be of no use.
Done check_slots_last(const Context& serving) {
  const auto lost = ask_column(
      serving,
      {.text = "SELECT database FROM pg_replication_slots"
               " WHERE starts_with(slot_name, 'pgmahout_upgrade_') AND wal_status = 'lost'"});
  if (!lost || lost->empty()) return model::without_value(lost);
  return std::unexpected(model::Error{
      .what = "clients have written more WAL during the build than its slots may keep",
      .hint = "build at a quieter time, or raise max_slot_wal_keep_size, or upgrade offline"});
}

// The copy ends before the first record at `lsn`, and the subscriptions begin with it.
Done replay_copy(const Context& serving, const Context& old, const std::string& data,
                 const std::string& lsn) {
  auto options = closed_options(old);
  if (!options) return std::unexpected(options.error());
  for (const auto& option : std::initializer_list<std::string>{
           "data_directory=" + data, fmt::format("port={}", old.cluster.postgresql.port),
           "listen_addresses=", "hot_standby=off", "recovery_target_lsn=" + lsn,
           "recovery_target_inclusive=off", "recovery_target_action=promote",
           "recovery_target_timeline=current", "default_transaction_read_only=on"})
    options->insert(options->end(), {"-c", option});
  const auto source = serving.server.postmaster();
  auto done = clone::write_standby_files(data, {.primary_conninfo = conninfo_for_copy(serving)});
  if (done) done = forbid_new_tablespaces(data);
  if (done) done = pg_ctl(old, data, {"--options=" + ports::quote(*options), "start"});
  if (!done) return done;
  bool is_there = false;
  const auto has_ended = [&] {
    is_there = ask_if_primary(old).value_or(false);
    return is_there || serving.server.postmaster() != source ||
           !ports::local::find_postmaster(data);
  };
  if (ports::wait_until(has_ended, old.deadline, kReplayPoll) && is_there) {
    done = roll_back_prepared(old);
    return done ? pg_ctl(old, data, {"--mode=fast", "stop"}) : done;
  }
  return std::unexpected(model::Error{.what = "the copy of the primary did not reach its slots",
                                      .node = old.self.name,
                                      .hint = "see " + home_of(old) + "/copy.log"});
}

// The slots come first: they keep the WAL that the copy needs. Returns where the copy ends.
model::Result<std::string> copy_primary(const Context& serving, const Context& old,
                                        const std::string& data) {
  auto done = in_each_database(serving, [&](const std::string&, ports::SqlSession& session) {
    return make_slot(serving, session);
  });
  ports::Command copy{.argv = {serving.layout.postgresql_bin + "/pg_basebackup", "--pgdata=" + data,
                               "--dbname=" + conninfo_for_copy(serving), "--wal-method=stream",
                               "--checkpoint=fast", "--no-sync", "--no-password"},
                      .is_long = true};
  const auto wal = free_wal_place(serving);
  if (wal && !wal->empty()) copy.argv.push_back("--waldir=" + *wal);
  if (done)
    done = wal ? model::without_value(run_program(serving, copy)) : model::without_value(wal);
  if (done) done = check_slots_last(serving);
  if (!done) return std::unexpected(done.error());
  const auto session = open_session(serving);
  if (!session) return std::unexpected(session.error());
  const auto marker = write_marker(serving, **session);
  if (!marker) return std::unexpected(marker.error());
  if (done = replay_copy(serving, old, data, marker->lsn); !done)
    return std::unexpected(done.error());
  return marker->lsn;
}

// pg_upgrade brings neither the settings nor Pgpool-II's scripts, nor PgBouncer's function.
Done start_new_primary(const Context& serving, const Context& next) {
  const std::string& data = next.cluster.postgresql.data_directory;
  auto done = ports::write_file(data + "/postgresql.auto.conf", own_settings(serving));
  for (const std::string name : {"recovery_1st_stage", "pgpool_remote_start"}) {
    constexpr unsigned kExecutable = 0700;
    if (const auto script = serving.server.data_file(name); done && !script.empty())
      done = ports::create_file(std::filesystem::path(data) / name, script, kExecutable);
  }
  if (done) done = start_beside(next, next.self);
  if (!done || !next.cluster.pooler.wanted) return done;
  return model::without_value(LookupKeeper(next).put_back());
}

Done make_standbys(const Context& next, AgentCrew& crew, const OnStep& on_step) {
  on_step("making the standbys of the new version");
  return crew.on_peers("copy", next.deadline);
}

Done convert(const Conversion& conversion, const Record& record, const OnStep& on_step) {
  const auto notes = record.may_lose_slots ? run_pg_upgrade_without_late_slots(conversion)
                                           : run_pg_upgrade(conversion);
  if (notes) tell_notes(on_step, *notes);
  return model::without_value(notes);
}

Done convert_copy(const Context& context, const BothVersions& both, AgentCrew& crew,
                  const OnStep& on_step) {
  const Record& record = crew.record();
  const Context next = both.beside(record.to);
  const std::string copy = old_copy_directory(record);
  const auto beginnings = ask_beginnings(context, record.to);
  if (!beginnings) return std::unexpected(beginnings.error());
  on_step("copying the primary's data");
  const auto end = copy_primary(context, both.beside(record.from), copy);
  if (!end) return std::unexpected(end.error());
  on_step("converting the copy with pg_upgrade");
  auto done = convert(
      {both.beside(record.from), next, *beginnings, copy, record.data_directory, Transfer::link},
      record, on_step);
  if (done) done = remove_data(context, copy, record.from);
  if (done) done = start_new_primary(context, next);
  if (done) tell_notes(on_step, rebuild_suspect_indexes(next));
  if (done)
    done = in_each_database(next, [&](const std::string&, ports::SqlSession& session) {
      return note_expressions(next, session);
    });
  if (done) done = subscribe(next, context, *end);
  if (done) done = check_slots_last(context);
  if (!done) return done;
  on_step("gathering statistics");
  tell_notes(on_step, gather_statistics(next));
  return make_standbys(next, crew, on_step);
}

// The copies of all nodes then have the same rows, in files of the same names.
Done seal_copies(const Context& old, AgentCrew& crew, const Beginnings& beginnings) {
  const auto control = old.server.control_data(old.deadline);
  if (!control) return std::unexpected(control.error());
  if (!control->shut_down)
    return std::unexpected(model::Error{.what = "the primary has not shut down cleanly"});
  crew.record().checkpoint = to_string(control->checkpoint.lsn);
  const auto done = crew.on_all("seal");
  if (!done) return done;
  return complete_copy(old.cluster.postgresql.data_directory, old_copy_directory(crew.record()),
                       beginnings.oldest_wal, old.server.newest_wal_file());
}

}  // namespace

// Identities are checked when no table can be added any more.
Done prepare_mirror(const Context& context, const Record& record) {
  return in_each_database(context, [&](const std::string&, ports::SqlSession& session) {
    auto done = refuse_ddl(context, session, record);
    if (done) done = note_expressions(context, session);
    if (done) done = check_identities(context, session, record);
    return done ? publish(context, session) : done;
  });
}

Done build_online(const Context& context, const Record& record, const OnStep& on_step) {
  constexpr ports::Duration kCleanUpTimeout{120000};
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  AgentCrew crew(context, record);
  crew.record().stage = model::UpgradeStage::prepared;
  crew.record().primary = context.self.name;
  auto done = crew.on_all("clear");
  if (done) done = prepare_mirror(context, record);
  if (done) done = convert_copy(context, *both, crew, on_step);
  if (done) {
    crew.record().stage = model::UpgradeStage::built;
    return crew.on_all("note");
  }
  // Slots that nobody reads would keep WAL.
  const Context fresh = uninterrupted(context, kCleanUpTimeout);
  if (const auto cleared = take_step(fresh, "clear", crew.record()); !cleared)
    context.log.warn("the next build cleans up: {}", to_string(cleared.error()));
  return done;
}

Done build_copies(const Context& context, const Record& record, const OnStep& on_step) {
  AgentCrew crew(context, record);
  crew.record().primary = context.self.name;
  on_step("copying the data on every node");
  // A standby's copy replays from the last checkpoint on.
  auto done = checkpoint(context, context.self);
  if (done) done = crew.on_all("clear");
  return done ? crew.on_all("copy-old") : done;
}

// The primary's links come last, because the standbys would copy those files.
Done build_offline(const Context& context, AgentCrew& crew, const Beginnings& beginnings,
                   const OnStep& on_step) {
  const Record& record = crew.record();
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  const Context old = both->beside(record.from);
  const Context next = both->beside(record.to);
  const std::string source =
      record.links ? old_copy_directory(record) : old.cluster.postgresql.data_directory;
  // The fence keeps the unit from starting it.
  auto done = old.server.set_standby_signal(false);
  if (done && record.links) done = seal_copies(old, crew, beginnings);
  // A postmaster that was killed after its last checkpoint leaves this file. pg_upgrade would then
  // start the server, and look for it at another socket.
  if (done && !old.server.postmaster()) done = ports::remove_tree(source + "/postmaster.pid");
  if (!done) return done;
  on_step("converting the data with pg_upgrade");
  done = convert({old, next, beginnings, source, record.data_directory,
                  record.links ? Transfer::link : Transfer::copy},
                 record, on_step);
  if (done && record.links) done = list_links(source, record.data_directory);
  if (done) done = start_new_primary(old, next);
  if (done) done = make_standbys(next, crew, on_step);
  if (done && record.links) done = make_links(source, record.data_directory);
  if (done && record.links) done = crew.on_peers("follow", next.deadline);
  if (done) tell_notes(on_step, rebuild_suspect_indexes(next));
  return done;
}

}  // namespace pgmahout::act::upgrade
