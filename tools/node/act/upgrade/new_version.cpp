#include "node/act/upgrade/new_version.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "node/act/pooler/lookup_keeper.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/obstacles.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kReplayPoll{200};

std::string copy_directory(const Record& record) { return record.data_directory + ".pgmahout-old"; }

// Under another name than a standby's, and with more patience.
std::string conninfo_for_copy(const Context& serving) {
  return primary_conninfo(serving, serving.self) +
         " application_name=pgmahout_upgrade options='-c wal_sender_timeout=0'";
}

Done pg_ctl(const Context& old, const std::string& data, const std::vector<std::string>& words) {
  ports::Command command{.argv = {old.layout.postgresql_bin + "/pg_ctl", "--pgdata=" + data,
                                  "--log=" + home_of(old) + "/copy.log", "--timeout=86400"}};
  command.argv.insert(command.argv.end(), words.begin(), words.end());
  auto done = model::without_value(run_program(old, command));
  if (!done) done.error().hint = "see " + home_of(old) + "/copy.log";
  return done;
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
  if (done) done = pg_ctl(old, data, {"--options=" + ports::quote(*options), "start"});
  if (!done) return done;
  bool is_there = false;
  const auto has_ended = [&] {
    is_there = ask_if_primary(old).value_or(false);
    return is_there || serving.server.postmaster() != source ||
           !ports::local::find_postmaster(data);
  };
  if (ports::wait_until(has_ended, old.deadline, kReplayPoll) && is_there)
    return pg_ctl(old, data, {"--mode=fast", "stop"});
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
  if (done)
    done = model::without_value(run_program(
        serving, {.argv = {serving.layout.postgresql_bin + "/pg_basebackup", "--pgdata=" + data,
                           "--dbname=" + conninfo_for_copy(serving), "--wal-method=stream",
                           "--checkpoint=fast", "--no-sync", "--no-password"},
                  .is_long = true}));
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

Done analyze_and_copy(const Context& next, Crew& crew, const OnStep& on_step) {
  on_step("gathering statistics");
  const auto done = in_each_database(
      next,
      [&](const std::string&, ports::SqlSession& session) {
        return execute(next, session, {.text = "ANALYZE"});
      },
      true);
  if (!done) return done;
  on_step("making the standbys of the new version");
  return crew.on_peers("copy", next.deadline);
}

Done convert_copy(const Context& context, const BothVersions& both, Crew& crew,
                  const OnStep& on_step) {
  const Record& record = crew.record();
  const Context next = both.beside(record.to);
  const auto beginnings = ask_beginnings(context, record.to);
  if (!beginnings) return std::unexpected(beginnings.error());
  on_step("copying the primary's data");
  const auto end = copy_primary(context, both.beside(record.from), copy_directory(record));
  if (!end) return std::unexpected(end.error());
  on_step("converting the copy with pg_upgrade");
  auto done = run_pg_upgrade({both.beside(record.from), next, *beginnings, copy_directory(record),
                              record.data_directory, Transfer::link});
  if (done) done = remove_data(context, copy_directory(record), record.from);
  if (done) done = start_new_primary(context, next);
  if (done) done = subscribe(next, context, *end);
  return done ? analyze_and_copy(next, crew, on_step) : done;
}

}  // namespace

// Identities are checked when no table can be added any more.
Done prepare_mirror(const Context& context, const Record& record) {
  return in_each_database(context, [&](const std::string&, ports::SqlSession& session) {
    auto done = refuse_ddl(context, session, record);
    if (done) done = check_identities(context, session);
    return done ? publish(context, session) : done;
  });
}

Done build_online(const Context& context, const Record& record, const OnStep& on_step) {
  constexpr ports::Duration kCleanUpTimeout{120000};
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  Crew crew(context, record);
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

Done build_offline(const Context& context, Crew& crew, const Beginnings& beginnings,
                   const OnStep& on_step) {
  const Record& record = crew.record();
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  const Context old = both->beside(record.from);
  const Context next = both->beside(record.to);
  on_step("converting the data with pg_upgrade");
  // The fence keeps the unit from starting it.
  auto done = old.server.set_standby_signal(false);
  // A postmaster that was killed after its last checkpoint leaves this file. pg_upgrade would then
  // start the server, and look for it at another socket.
  if (done && !old.server.postmaster())
    done = ports::remove_tree(old.cluster.postgresql.data_directory + "/postmaster.pid");
  if (done)
    done = run_pg_upgrade({old, next, beginnings, old.cluster.postgresql.data_directory,
                           record.data_directory, Transfer::copy});
  if (done) done = start_new_primary(old, next);
  if (done) done = update_extensions(next);
  return done ? analyze_and_copy(next, crew, on_step) : done;
}

Done update_extensions(const Context& context) {
  return in_each_database(
      context,
      [&](const std::string&, ports::SqlSession& session) {
        return run_found(context, session,
                         {.text = "SELECT format('ALTER EXTENSION %I UPDATE', name)"
                                  " FROM pg_available_extensions"
                                  " WHERE installed_version <> default_version"});
      },
      true);
}

}  // namespace pgmahout::act::upgrade
