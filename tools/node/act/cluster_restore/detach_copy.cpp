#include "node/act/cluster_restore/detach_copy.hpp"

#include <unistd.h>

#include <array>
#include <bit>

#include "node/observe/contents.hpp"
#include "node/observe/sql_values.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::cluster_restore {

namespace {

// As initdb makes it.
std::uint64_t new_identifier(const Context& context) {
  using std::chrono::duration_cast;
  const auto now = duration_cast<std::chrono::microseconds>(
      context.deadline.clock().wall_time().time_since_epoch());
  const auto seconds = duration_cast<std::chrono::seconds>(now);
  return static_cast<std::uint64_t>(seconds.count()) << 32U |
         static_cast<std::uint64_t>((now - seconds).count()) << 12U |
         (static_cast<std::uint64_t>(getpid()) & 0xFFFU);
}

// The identifier is the control file's first field in every version. pg_resetwal corrects the
// file's checksum, and begins the WAL anew under that identifier. After an orderly stop it loses
// nothing.
model::Result<void> replace_identifier(const Context& context, const std::string& data) {
  const std::string file = data + "/global/pg_control";
  auto control = ports::read_file(file);
  if (!control) return std::unexpected(control.error());
  const auto identifier =
      std::bit_cast<std::array<char, sizeof(std::uint64_t)>>(new_identifier(context));
  control->replace(0, identifier.size(), identifier.data(), identifier.size());
  if (auto done = ports::write_file(file, *control); !done) return done;
  return model::without_value(run_program(
      context,
      {.argv = {context.layout.postgresql_bin + "/pg_resetwal", "--force", "--pgdata=" + data}}));
}

// - The trigger of pg_cron's table fails unless the library is preloaded, which the copy need not
// do.
// - A foreign server without an address would be the local one.
constexpr const char* kCutTiesOfDatabase = R"(DO $$ DECLARE mapping record; jobs regclass; BEGIN
  SET LOCAL session_replication_role = replica;
  IF EXISTS (SELECT FROM pg_extension WHERE extname = 'pg_cron') THEN
    UPDATE cron.job SET active = false;
  END IF;
  FOR jobs IN SELECT oid FROM pg_class WHERE relname = 'bgw_job' AND relkind = 'r' AND relnamespace::regnamespace::text ^@ '_timescaledb_' LOOP
    EXECUTE format('UPDATE %s SET scheduled = false', jobs);
  END LOOP;
  FOR mapping IN SELECT * FROM pg_user_mappings LOOP
    EXECUTE format('DROP USER MAPPING FOR %s SERVER %I',
                   CASE mapping.umuser WHEN 0 THEN 'PUBLIC' ELSE quote_ident(mapping.usename) END, mapping.srvname);
  END LOOP;
  UPDATE pg_foreign_server SET srvoptions = '{host=of-the-original.invalid}'
   WHERE srvfdw NOT IN (SELECT oid FROM pg_foreign_data_wrapper WHERE fdwname = 'file_fdw');
  UPDATE pg_foreign_table SET ftoptions = '{program=false}' WHERE EXISTS (SELECT FROM unnest(ftoptions) AS each WHERE each ^@ 'program=');
END $$)";

model::Result<void> cut_ties_of_databases(const Context& context, const PrivateServer& server) {
  auto target = as_accepted(context, server.login());
  const auto databases =
      ports::query(context.sql, target, {.text = observe::kOpenDatabases}, context.deadline);
  if (!databases) return std::unexpected(databases.error());
  target.spare_user.clear();
  for (const auto& database : observe::first_column(*databases)) {
    target.database = database;
    if (const auto done =
            ports::query(context.sql, target, {.text = kCutTiesOfDatabase}, context.deadline);
        !done)
      return std::unexpected(done.error());
  }
  return {};
}

}  // namespace

// Both catalogs are shared, so this also reaches databases that accept no sessions.
model::Result<void> cut_ties(const Context& context, const PrivateServer& server) {
  const std::array<ports::Query, 2> queries{
      {{.text =
            "UPDATE pg_subscription SET subenabled = false, subslotname = NULL, subconninfo = ''"},
       {.text = "UPDATE pg_authid SET rolpassword = NULL WHERE rolpassword IS NOT NULL"}}};
  const auto done = context.sql.run(server.login(), queries, context.deadline);
  return done ? cut_ties_of_databases(context, server) : model::without_value(done);
}

model::Result<void> give_identity(const Context& context, PrivateServer& server,
                                  const model::SystemIdentifier& original) {
  const std::string mark = std::string("COMMENT ON ROLE ") + model::kNodeRole + " IS " +
                           ports::sql_literal(observe::kCopyOf + to_string(original));
  auto done = model::without_value(
      ports::query(context.sql, server.login(), {.text = mark}, context.deadline));
  if (done) done = server.stop(ports::StopMode::orderly, context.deadline);
  if (done) done = replace_identifier(context, server.data());
  // pg_resetwal leaves wal_level at minimal, with which no standby starts.
  return done ? server.start() : done;
}

}  // namespace pgmahout::act::cluster_restore
