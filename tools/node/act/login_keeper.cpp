#include "node/act/login_keeper.hpp"

#include <fmt/ranges.h>

#include <sstream>

#include "model/json.hpp"
#include "model/logical_slots.hpp"
#include "model/quoted_name.hpp"
#include "model/stored_password.hpp"
#include "node/act/journal.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/passfile.hpp"
#include "node/observe/sql_values.hpp"
#include "ports/files.hpp"
#include "ports/salt.hpp"
#include "render/saslprep.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLoginsTimeout{20000};
// site.yml changes the server's passwords first, and the passfiles a moment later.
constexpr ports::Duration kPasswordChangeGrace{3000};
constexpr ports::Duration kPutBackShown{3600000};

// A row is a statement with what it mends, or a role with its verifier. The statements of one round
// may be needed before those of the next can be found. Explicit grants outlive a REVOKE from
// PUBLIC. A PgBouncer that was turned off leaves its role, whose password nobody would change.
constexpr const char* kFindRepairs = R"(
  WITH wanted AS (
    SELECT w.*, r.oid, r.rolcanlogin, r.rolsuper, r.rolreplication, r.rolconnlimit, r.rolvaliduntil,
           r.rolpassword
      FROM json_to_recordset({roles}) AS w (name text, kind text)
      LEFT JOIN pg_authid r ON r.rolname = w.name),
  home AS (SELECT * FROM pg_database WHERE datname = 'postgres'),
  kinds AS (
    SELECT g.name, r.oid, g.super FROM (VALUES ('{superusers}', true), ('{replicators}', false)) AS g (name, super)
      LEFT JOIN pg_authid r ON r.rolname = g.name),
  found (step, statement, mends) AS (
    SELECT 1, 'CREATE DATABASE postgres TEMPLATE template0', 'the database postgres'
     WHERE NOT EXISTS (SELECT FROM home)
    UNION ALL
    SELECT 1, 'ALTER DATABASE postgres ALLOW_CONNECTIONS true CONNECTION LIMIT -1',
           'connections to the database postgres'
      FROM home WHERE NOT datallowconn
        OR (datconnlimit <> -1 AND EXISTS (SELECT FROM wanted WHERE kind = 'pool'))
    UNION ALL
    SELECT 2, format('%s ROLE %I LOGIN %s CONNECTION LIMIT -1 VALID UNTIL %L',
                     CASE WHEN oid IS NULL THEN 'CREATE' ELSE 'ALTER' END, name,
                     CASE kind WHEN 'node' THEN 'SUPERUSER' WHEN 'standby' THEN 'REPLICATION' END, 'infinity'),
           CASE WHEN oid IS NOT NULL OR kind NOT IN ('node', 'pooler') THEN 'the login of the role ' || name END
      FROM wanted
     WHERE kind <> 'exporter'
       AND (oid IS NULL OR NOT rolcanlogin OR rolconnlimit <> -1 OR rolvaliduntil <> 'infinity'
            OR (kind = 'node' AND NOT rolsuper) OR (kind = 'standby' AND NOT rolreplication))
    UNION ALL
    SELECT 2, format('ALTER ROLE %I PASSWORD NULL', rolname), NULL
      FROM pg_authid
     WHERE rolname = '{pooler}' AND rolpassword IS NOT NULL AND rolname NOT IN (SELECT name FROM wanted)
    UNION ALL
    SELECT 3, format('GRANT CONNECT ON DATABASE postgres TO %I', name),
           CASE WHEN NOT has_database_privilege(w.oid, home.oid, 'CONNECT')
                THEN 'the right of ' || name || ' to connect' END
      FROM wanted w, home
     WHERE (kind IN ('pool', 'exporter', 'pooler') OR (kind = 'standby' AND {copies_slots})) AND w.oid IS NOT NULL
       AND NOT EXISTS (SELECT FROM aclexplode(datacl) WHERE grantee = w.oid AND privilege_type = 'CONNECT')
    UNION ALL
    SELECT 2, format('CREATE ROLE %I', name), NULL FROM kinds WHERE oid IS NULL
    UNION ALL
    SELECT 3, format(CASE WHEN belongs THEN 'GRANT %I TO %I' ELSE 'REVOKE %I FROM %I' END, name, rolname), NULL
      FROM kinds g, pg_authid r,
           LATERAL (SELECT CASE WHEN super THEN rolsuper ELSE rolreplication AND NOT rolsuper END) AS b (belongs)
     WHERE g.oid IS NOT NULL AND r.rolname NOT IN (SELECT name FROM kinds)
       AND belongs <> EXISTS (SELECT FROM pg_auth_members WHERE roleid = g.oid AND member = r.oid)
    UNION ALL
    SELECT 3, format('GRANT pg_monitor TO %I', name), NULL
      FROM wanted WHERE kind = 'pool' AND NOT pg_has_role(oid, 'pg_monitor', 'MEMBER')
    UNION ALL
    SELECT 3, format('GRANT EXECUTE ON FUNCTION %s TO %I', used, name),
           'the right of ' || name || ' to call ' || used
      FROM wanted, unnest(ARRAY['pg_is_in_recovery()', 'pg_current_wal_lsn()',
                                'pg_last_wal_replay_lsn()', 'version()']) AS used
     WHERE kind = 'pool' AND current_database() = 'postgres'
       AND NOT has_function_privilege(oid, used, 'EXECUTE')
    UNION ALL
    SELECT 3, format('GRANT SELECT ON %s TO %I', used, name), 'the right of ' || name || ' to read ' || used
      FROM wanted, unnest(ARRAY['pg_stat_replication', 'pg_stat_wal_receiver']) AS used
     WHERE kind = 'pool' AND current_database() = 'postgres'
       AND NOT has_table_privilege(oid, used, 'SELECT')
    UNION ALL
    SELECT 4, format('ALTER ROLE %I IN DATABASE postgres SET %I = %L', name, key, value), NULL
      FROM wanted w CROSS JOIN home CROSS JOIN json_each_text({settings})
      LEFT JOIN pg_db_role_setting ON setrole = w.oid AND setdatabase = home.oid
     WHERE kind <> 'standby' AND w.oid IS NOT NULL
       AND NOT coalesce(lower(key || '=' || value) = ANY (lower(setconfig::text)::text[]), false))
  SELECT statement, mends, role, verifier FROM (
    SELECT *, NULL AS role, NULL AS verifier FROM found
    UNION ALL
    SELECT 5, NULL, NULL, name, rolpassword FROM wanted WHERE kind <> 'exporter' AND oid IS NOT NULL) AS everything
   WHERE NOT pg_is_in_recovery() ORDER BY step)";

// The commits are local: the standbys may be waiting for these very changes. Verifiers stay out of
// the log and of the statistics, which members of pg_monitor read.
constexpr const char* kRepairQuietly =
    "SET synchronous_commit = local; SET lock_timeout = '2s'; SET log_statement = 'none';"
    " SET log_min_duration_statement = -1; SET log_min_error_statement = 'panic';"
    " SET track_activities = off; SET pg_stat_statements.track = 'none'";

std::string repairs_query(const model::Cluster& cluster) {
  nlohmann::json roles = nlohmann::json::array();
  const auto add = [&](const std::string& name, const char* kind) {
    roles.push_back({{"name", name}, {"kind", kind}});
  };
  add(model::kNodeRole, "node");
  add(cluster.postgresql.replication_user, "standby");
  add(cluster.pgpool.user, "pool");  // also without Pgpool-II: verify logs in with it
  if (cluster.pooler.wanted) add(model::kPoolerRole, "pooler");
  if (cluster.monitoring.wanted()) add(cluster.monitoring.user, "exporter");
  return fmt::format(
      kFindRepairs, fmt::arg("roles", ports::sql_literal(model::to_line(roles))),
      fmt::arg("pooler", model::kPoolerRole), fmt::arg("superusers", model::kSuperusersGroup),
      fmt::arg("replicators", model::kReplicatorsGroup),
      fmt::arg("copies_slots", model::slot_copier(cluster) != model::SlotCopier::none),
      fmt::arg("settings", ports::sql_literal(model::to_line(settings::role_settings(cluster)))));
}

std::string password_statement(const std::string& role, const model::Secret& verifier) {
  return "ALTER ROLE " + model::quoted_name(role) + " PASSWORD " +
         ports::sql_literal(verifier.reveal());
}

}  // namespace

model::Secret password_of(const Context& context, const std::string& role) {
  std::istringstream lines(ports::read_file(passfile(context)).value_or(""));
  for (std::string line; std::getline(lines, line);) {
    const auto fields = observe::passfile_fields(line);
    if (fields.size() == 5 && fields[0] == context.self.address && fields[3] == role)
      return model::Secret(fields[4]);
  }
  return {};
}

// A server that does not answer has findings of its own.
void LoginKeeper::poll() {
  if (context_.deadline.clock().since(last_mended_) > kPutBackShown)
    end_trouble(context_, model::kPutBackTrouble);
  const auto done = context_.server.postmaster() ? put_back() : std::size_t{0};
  if (done || done.error().kind != model::ErrorKind::refused)
    return end_trouble(context_, model::kLoginsTrouble);
  note_trouble(context_, model::kLoginsTrouble, done.error());
}

model::Result<std::size_t> LoginKeeper::put_back() {
  constexpr int kRounds = 3;  // the role, its rights, nothing more
  std::size_t statements = 0;
  for (int round = 0; round < kRounds; ++round) {
    const auto repairs = find_repairs(within(with_sql_port(context_, sessions_), kLoginsTimeout));
    if (!repairs) return std::unexpected(repairs.error());
    if (repairs->empty()) break;
    if (auto done = carry_out(*repairs); !done) return std::unexpected(done.error());
    statements += repairs->size();
  }
  return statements;
}

model::Result<std::vector<LoginKeeper::Repair>> LoginKeeper::find_repairs(const Context& context) {
  const auto rows = ports::query(context.sql, server_, {.text = repairs_query(context.cluster)},
                                 context.deadline);
  if (!rows) return std::unexpected(rows.error());
  std::vector<Repair> repairs;
  for (const auto& cells : rows->rows) {
    observe::RowReader row(cells);
    Repair repair{.statement = row.text(), .mends = row.text()};
    const std::string role = row.text();
    if (role.empty())
      repairs.push_back(std::move(repair));
    else if (auto password = check_password(role, row.text()))
      repairs.push_back(std::move(*password));
  }
  return repairs;
}

std::optional<LoginKeeper::Repair> LoginKeeper::check_password(const std::string& role,
                                                               const std::string& verifier) {
  const auto wanted = render::saslprep(password_of(context_, role));
  if (wanted.empty()) return std::nullopt;
  auto& known = passwords_[role];
  if (std::exchange(known.compared, verifier + wanted.reveal()) != verifier + wanted.reveal())
    known.fits = !verifier.starts_with("md5") &&
                 model::is_password_of(role, model::Secret(verifier), wanted);
  const auto wrong_for = known.wrong.poll(!known.fits, context_.deadline.clock().now());
  const bool may_be_changing =
      !is_private_ && !verifier.empty() && wrong_for < kPasswordChangeGrace;
  if (known.fits || may_be_changing) return std::nullopt;
  const bool is_new = verifier.empty() && (role == model::kNodeRole || role == model::kPoolerRole);
  return Repair{
      .statement = password_statement(role, model::scram_verifier(wanted, ports::new_salt())),
      .mends = is_new ? "" : "the password of the role " + role};
}

// The kept session does the work: no new one may get in. The note comes first, because a failover
// must never find the login mended and no sign that it was broken.
model::Result<void> LoginKeeper::carry_out(const std::vector<Repair>& repairs) {
  std::vector<std::string> mended;
  for (const auto& repair : repairs)
    if (!repair.mends.empty() && !is_private_) mended.push_back(repair.mends);
  if (!mended.empty()) {
    const std::string what = fmt::format("{}", fmt::join(mended, ", "));
    end_trouble(context_, model::kPutBackTrouble);
    note_trouble(context_, model::kPutBackTrouble, {.what = what});
    last_mended_ = context_.deadline.clock().now();
    context_.log.warn("putting back {}", what);
  }
  const auto deadline = context_.deadline.within(kLoginsTimeout);
  std::optional<model::Error> failure;
  for (const auto& repair : repairs) {
    const std::array<ports::Query, 2> queries{
        {{.text = kRepairQuietly, .is_once = true}, {.text = repair.statement, .is_once = true}}};
    const auto done = sessions_.run(server_, queries, deadline);
    if (!done && !failure)
      failure = {
          .kind = model::ErrorKind::refused, .what = done.error().what, .node = context_.self.name};
  }
  if (failure) return std::unexpected(*failure);
  if (!mended.empty()) Journal(context_, "guard").note({{"put_back", mended}});
  return {};
}

model::Result<void> renew_logins(const Context& context, const ports::SqlTarget& private_server,
                                 std::map<std::string, model::Secret> verifiers) {
  if (const auto done = LoginKeeper(context, private_server).put_back(); !done)
    return std::unexpected(done.error());
  const auto& superuser = context.cluster.postgresql.superuser;
  if (const auto password = password_of(context, superuser); !password.empty())
    verifiers[superuser] = model::scram_verifier(render::saslprep(password), ports::new_salt());
  const auto deadline = context.deadline.within(kLoginsTimeout);
  const auto roles =
      ports::query(context.sql, private_server, {.text = "SELECT rolname FROM pg_roles"}, deadline);
  if (!roles) return std::unexpected(roles.error());
  std::vector<ports::Query> queries{{.text = kRepairQuietly}};
  for (const auto& role : observe::first_column(*roles))
    if (const auto found = verifiers.find(role); found != verifiers.end())
      queries.push_back({.text = password_statement(role, found->second)});
  const auto done = context.sql.run(private_server, queries, deadline);
  if (done) return {};
  // Without the statement, which has a verifier.
  return std::unexpected(model::Error{.what = "cannot set today's passwords: " + done.error().what,
                                      .node = context.self.name});
}

}  // namespace pgmahout::act
