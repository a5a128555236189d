#include "node/act/upgrade/carry_over.hpp"

#include <fmt/format.h>

#include <ranges>
#include <set>

#include "model/json.hpp"
#include "model/parse.hpp"
#include "node/act/upgrade/both_versions.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act::upgrade {

namespace {

// pg_sequence_last_value() hides the value of a sequence that was set and not used since.
constexpr const char* kSequences = R"(
  SELECT coalesce(json_object_agg(oid::regclass::text, substring(query_to_xml(
           format('SELECT last_value || '' '' || is_called AS state FROM %s', oid::regclass), false, true, '')::text
           FROM '<state>(.*)</state>')), '{}')
    FROM pg_class WHERE relkind = 'S' AND relpersistence <> 't')";

constexpr const char* kSetSequences =
    "SELECT count(setval(key::regclass, split_part(value, ' ', 1)::bigint,"
    " split_part(value, ' ', 2)::bool)) FROM json_each_text($1::json)";

// Before PostgreSQL 15 there are none. The first superuser (10) has them on every parameter that
// has any.
constexpr const char* kParameterRights = R"(
  WITH parameter_rights AS (
    SELECT format('PARAMETER %I', parname), a.* FROM pg_parameter_acl, aclexplode(paracl) AS a WHERE grantee <> 10))";
constexpr const char* kNoParameterRights =
    "WITH parameter_rights AS (SELECT text '', * FROM aclexplode(NULL))";

// A row is a fact: its name, the statement that makes it true, and the one that takes it back.
// The cluster's own roles get their settings from pgmahout-heal, by version. A list in SET would
// be quoted as one name. From 16 on, whoever makes a role administers it without being its member.
// Before 16 CREATEROLE says that, so with such a version ($2) the grant is left out.
constexpr const char* kRoleFacts = R"(,
  roles AS (SELECT * FROM pg_authid WHERE rolname !~ '^pg_'),
  members AS (
    SELECT g.rolname AS granted, m.rolname AS member, m.rolinherit, bool_or(admin_option) AS admin,
           coalesce(bool_or((to_jsonb(a) -> 'inherit_option')::bool), m.rolinherit) AS inherits,
           coalesce(bool_or((to_jsonb(a) -> 'set_option')::bool), true) AS may_set
      FROM pg_auth_members a JOIN pg_authid g ON g.oid = roleid JOIN roles m ON m.oid = member
     WHERE NOT ($2::bool AND m.rolcreaterole AND to_jsonb(a) @> '{"inherit_option": false, "set_option": false}')
     GROUP BY 1, 2, 3),
  settings AS (
    SELECT format('ALTER ROLE %s%s', coalesce(quote_ident(rolname), 'ALL'), ' IN DATABASE ' || quote_ident(datname))
             AS prefix, split_part(entry, '=', 1) AS name, substr(entry, strpos(entry, '=') + 1) AS value
      FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry
      LEFT JOIN pg_authid r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase
     WHERE NOT coalesce(rolname IN (SELECT json_array_elements_text($1::json)), false)),
  databases AS (SELECT * FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND NOT datistemplate),
  rights AS (
    SELECT format('%s ON %s', privilege_type, object) AS what, bool_or(is_grantable) AS may_grant,
           CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS whom
      FROM (SELECT format('DATABASE %I', datname), (aclexplode(coalesce(datacl, acldefault('d', datdba)))).* FROM databases
            UNION ALL TABLE parameter_rights) AS granted (object) GROUP BY 1, 3),
  facts (step, name, make, take_back) AS (
    SELECT 1, format('the role %I', rolname), format('CREATE ROLE %I', rolname), format('DROP ROLE %I', rolname) FROM roles
    UNION ALL
    SELECT 2, format('the attributes of %I', rolname),
           format('ALTER ROLE %I %sSUPERUSER %sINHERIT %sCREATEROLE %sCREATEDB %sLOGIN %sREPLICATION %sBYPASSRLS'
                  ' CONNECTION LIMIT %s PASSWORD %L VALID UNTIL %L',
                  VARIADIC ARRAY[rolname::text] || ARRAY(
                    SELECT CASE WHEN has THEN '' ELSE 'NO' END
                      FROM unnest(ARRAY[rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolreplication,
                                        rolbypassrls]) AS has)
                  || ARRAY[rolconnlimit::text, rolpassword, coalesce(rolvaliduntil, 'infinity')::text]), NULL
      FROM roles
    UNION ALL
    SELECT 3, format('%I in %I', member, granted), format('GRANT %I TO %I', granted, member),
           format('REVOKE %I FROM %I', granted, member) FROM members
    UNION ALL
    SELECT 4, format('%I administers %I', member, granted), format('GRANT %I TO %I WITH ADMIN OPTION', granted, member),
           format('REVOKE ADMIN OPTION FOR %I FROM %I', granted, member) FROM members WHERE admin
    UNION ALL
    SELECT 4, format('the options of %I in %I', member, granted),
           format('GRANT %I TO %I WITH INHERIT %s, SET %s', granted, member, inherits::text, may_set::text),
           format('GRANT %I TO %I WITH INHERIT %s, SET true', granted, member, rolinherit::text)
      FROM members WHERE inherits <> rolinherit OR NOT may_set
    UNION ALL
    SELECT 5, format('%s SET %s', prefix, name),
           CASE WHEN name ~ '^(search_path|temp_tablespaces|(session|local)_preload_libraries)$'
                THEN format('SELECT set_config(%L, %L, true); %s SET %I FROM CURRENT', name, value, prefix, name)
                ELSE format('%s SET %I = %L', prefix, name, value) END,
           format('%s RESET %I', prefix, name) FROM settings
    UNION ALL
    SELECT 5, format('the comment on %I', rolname), format('COMMENT ON ROLE %I IS %L', rolname, description),
           format('COMMENT ON ROLE %I IS NULL', rolname)
      FROM roles r JOIN pg_shdescription ON (objoid, classoid) = (r.oid, 'pg_authid'::regclass)
    UNION ALL
    SELECT 5, format('the label of %I on %I', provider, rolname),
           format('SECURITY LABEL FOR %I ON ROLE %I IS %L', provider, rolname, label),
           format('SECURITY LABEL FOR %I ON ROLE %I IS NULL', provider, rolname)
      FROM roles r JOIN pg_shseclabel ON (objoid, classoid) = (r.oid, 'pg_authid'::regclass)
    UNION ALL
    SELECT 6, format('the owner and limit of %I', datname),
           format('ALTER DATABASE %1$I OWNER TO %s; ALTER DATABASE %1$I CONNECTION LIMIT %3$s', datname,
                  datdba::regrole, datconnlimit), NULL FROM databases
    UNION ALL
    SELECT 7, format('%s for %s', what, whom), format('GRANT %s TO %s', what, whom),
           format('REVOKE %s FROM %s CASCADE', what, whom) FROM rights
    UNION ALL
    SELECT 8, format('the grant of %s by %s', what, whom), format('GRANT %s TO %s WITH GRANT OPTION', what, whom),
           format('REVOKE GRANT OPTION FOR %s FROM %s CASCADE', what, whom) FROM rights WHERE may_grant)
  SELECT name, make, take_back FROM facts ORDER BY step, name)";

struct RoleFact {
  std::string name;
  std::string make;
  std::string take_back;
};

model::Result<std::vector<RoleFact>> role_facts(const Context& context, ports::SqlSession& session,
                                                int oldest_major) {
  constexpr int kFirstWithParameterRights = 15;
  constexpr int kFirstWithGrantOptions = 16;
  const auto& cluster = context.cluster;
  auto ours = nlohmann::json::array({model::kNodeRole, model::kPoolerRole, cluster.pgpool.user});
  if (cluster.monitoring.wanted()) ours.push_back(cluster.monitoring.user);
  const std::string begin =
      oldest_major < kFirstWithParameterRights ? kNoParameterRights : kParameterRights;
  const auto rows =
      session.run({begin + kRoleFacts,
                   {model::to_line(ours), oldest_major < kFirstWithGrantOptions ? "t" : "f"}},
                  context.deadline);
  if (!rows) return std::unexpected(rows.error());
  std::vector<RoleFact> facts;
  for (const auto& cells : rows->rows) {
    observe::RowReader row(cells);
    facts.push_back({.name = row.text(), .make = row.text(), .take_back = row.text()});
  }
  return facts;
}

// Each has its statement in `make`.
std::vector<RoleFact> role_changes(const std::vector<RoleFact>& wanted,
                                   const std::vector<RoleFact>& present) {
  std::set<std::string> wanted_names;
  std::set<std::string> present_statements;
  for (const auto& fact : wanted) wanted_names.insert(fact.name);
  for (const auto& fact : present) present_statements.insert(fact.make);
  std::vector<RoleFact> changes;
  for (const auto& fact : wanted)
    if (!present_statements.contains(fact.make)) changes.push_back(fact);
  for (const auto& fact : std::views::reverse(present))
    if (!wanted_names.contains(fact.name) && !fact.take_back.empty())
      changes.push_back({.name = fact.name, .make = fact.take_back});
  return changes;
}

std::unexpected<model::Error> not_carried(const RoleFact& fact, const std::string& why) {
  return std::unexpected(
      model::Error{.what = "cannot carry over " + fact.name + ": " + why,
                   .hint = "undo that change; before a switch, pgmahout upgrade build also helps"});
}

}  // namespace

Done carry_sequences(const Context& context, ports::SqlSession& source, ports::SqlSession& target) {
  const auto states = ask_column(context, source, {.text = kSequences});
  if (!states) return std::unexpected(states.error());
  return execute(context, target, {kSetSequences, {states->at(0)}});
}

// One change may bring another about, as a new owner does.
Done carry_roles(const Context& context, ports::SqlSession& source, const Context& other,
                 ports::SqlSession& target) {
  constexpr int kRounds = 2;
  const int oldest_major = std::min(major_of(context), major_of(other));
  const auto wanted = role_facts(context, source, oldest_major);
  if (!wanted) return std::unexpected(wanted.error());
  for (int round = 0;; ++round) {
    const auto present = role_facts(context, target, oldest_major);
    if (!present) return std::unexpected(present.error());
    const auto changes = role_changes(*wanted, *present);
    if (changes.empty()) return {};
    if (round == kRounds) return not_carried(changes.front(), "it still differs");
    for (const auto& change : changes)
      if (const auto done = ask_column(context, target, {.text = change.make}); !done)
        return not_carried(change, done.error().what);
  }
}

// In portions, so that progress shows.
Done use_up_transaction_ids(const Context& context, ports::SqlSession& target, std::int64_t last) {
  constexpr std::int64_t kPortion = 200000;
  while (true) {
    const auto taken = ask_column(context, target, {.text = "SELECT txid_current()"});
    if (!taken) return std::unexpected(taken.error());
    const auto lacking = last - model::parse_number<std::int64_t>(taken->at(0)).value_or(0);
    if (lacking <= 0) return {};
    const auto done = execute(
        context, target,
        {.text = fmt::format(
             "DO $$BEGIN FOR n IN 1..{} LOOP PERFORM txid_current(); ROLLBACK; END LOOP; END$$",
             std::min(lacking, kPortion))});
    if (!done) return done;
    if (lacking > kPortion)
      context.deadline.note_progress(fmt::format("using up transaction ids: {} left", lacking));
  }
}

}  // namespace pgmahout::act::upgrade
