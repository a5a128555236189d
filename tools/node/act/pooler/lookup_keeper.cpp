#include "node/act/pooler/lookup_keeper.hpp"

#include <fmt/format.h>

#include "node/act/pooler/lookup_rules.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLookupTimeout{5000};
constexpr ports::Duration kLookupVisitInterval{600000};
constexpr ports::Duration kLookupRetryDelay{10000};

// CONNECT may have been revoked from PUBLIC. A limit of -2 marks a half dropped database.
constexpr const char* kListDatabases = R"(
  SELECT d.oid, datname,
         CASE WHEN NOT has_database_privilege(r.oid, d.oid, 'CONNECT')
              THEN format('GRANT CONNECT ON DATABASE %I TO %I', datname, rolname) END
    FROM pg_database d, pg_roles r
   WHERE rolname = '{}' AND datallowconn AND datconnlimit <> -2 AND NOT pg_is_in_recovery())";

// Superusers, replication roles and whoever can become one get no answer, and so no login. A client
// may get a session that is open already, so this also asks what the server would ask of a new one.
constexpr const char* kLookupBody = R"(
  SELECT rolname::text, rolpassword FROM pg_catalog.pg_authid asked, pg_catalog.pg_database here
   WHERE session_user = '{}' AND rolname = $1::name AND datname = current_database()
     AND rolpassword IS NOT NULL AND rolcanlogin AND coalesce(rolvaliduntil > now(), true) AND rolconnlimit <> 0
     AND datallowconn AND datconnlimit <> 0 AND has_database_privilege(asked.oid, here.oid, 'CONNECT')
     AND NOT EXISTS (SELECT FROM pg_catalog.pg_authid WHERE (rolsuper OR rolreplication)
                        AND pg_has_role(asked.oid, oid, 'MEMBER'))
     AND {})";

// In pg_catalog no owner of a database can replace it, and pg_dump leaves it out. pg_dump would
// keep a GRANT on it, so the body checks the caller instead.
constexpr const char* kMakeLookup =
    "CREATE OR REPLACE FUNCTION pg_catalog.pgmahout_lookup(text, OUT name text, OUT secret text)"
    " RETURNS SETOF record LANGUAGE sql STABLE SECURITY DEFINER"
    " SET search_path = pg_catalog, pg_temp AS {}";

constexpr const char* kHasLookup =
    "SELECT FROM pg_proc WHERE oid = to_regprocedure('pg_catalog.pgmahout_lookup(text)')"
    " AND prosrc = $1 AND prosecdef";

}  // namespace

void LookupKeeper::poll() {
  const auto done = context_.server.postmaster() ? put_back() : std::size_t{0};
  if (done || done.error().kind != model::ErrorKind::refused)
    return end_trouble(context_, model::kLookupTrouble);
  note_trouble(context_, model::kLookupTrouble, done.error());
}

model::Result<std::size_t> LookupKeeper::put_back() {
  const auto databases = ports::query(sessions_, local_superuser(context_),
                                      {.text = fmt::format(kListDatabases, model::kPoolerRole)},
                                      context_.deadline.within(kLookupTimeout));
  if (!databases) return std::unexpected(databases.error());
  std::map<std::string, ports::TimePoint> next_visit;
  std::size_t changed = 0;
  for (const auto& cells : databases->rows) {
    observe::RowReader row(cells);
    const std::string oid = row.text();
    const std::string name = row.text();
    const std::string grant = row.text();
    const auto now = context_.deadline.clock().now();
    auto& next = next_visit[oid] = next_visit_[oid];
    if (now < next && (grant.empty() || failures_.contains(oid))) continue;
    const auto mended = mend(name, grant);
    next = now + (mended ? kLookupVisitInterval : kLookupRetryDelay);
    changed += mended.value_or(false) ? 1U : 0U;
    failures_.erase(oid);
    if (!mended)
      failures_[oid] = {
          .kind = model::ErrorKind::refused,
          .what = "PgBouncer cannot look passwords up in " + name + ": " + mended.error().what};
  }
  next_visit_ = std::move(next_visit);
  std::erase_if(failures_, [&](const auto& each) { return !next_visit_.contains(each.first); });
  if (!failures_.empty()) return std::unexpected(failures_.begin()->second);
  return changed;
}

// The session is short: it would block DROP DATABASE, and CREATE DATABASE from this one. The users'
// event triggers stay silent.
model::Result<bool> LookupKeeper::mend(const std::string& database, const std::string& grant) {
  auto target = local_superuser(context_);
  target.database = database;
  target.spare_user.clear();
  const auto deadline = context_.deadline.within(kLookupTimeout);
  const std::string body =
      fmt::format(kLookupBody, model::kPoolerRole, passes_access_rules(context_.cluster));
  const auto session = context_.sql.connect(target, deadline);
  if (!session) return std::unexpected(session.error());
  const auto present = (*session)->run({kHasLookup, {body}}, deadline);
  if (!present) return std::unexpected(present.error());
  if (!present->rows.empty() && grant.empty()) return false;
  const auto done = (*session)->run(
      {.text = fmt::format(
           "SET synchronous_commit = local; SET session_replication_role = replica; {}; {}",
           fmt::format(kMakeLookup, ports::sql_literal(body)), grant)},
      deadline);
  if (!done) return std::unexpected(done.error());
  return true;
}

}  // namespace pgmahout::act
