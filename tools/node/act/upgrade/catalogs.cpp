#include "node/act/upgrade/catalogs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "node/act/upgrade/both_versions.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr std::size_t kDifferencesShown = 3;

/// One sentence for each object of the users, sorted. The sentences are the same in all versions.
using Catalog = std::vector<std::string>;

// Each change of a row gives it a newer xmin.
constexpr const char* kCatalogMark = R"(
  SELECT count(*) || ' ' || sum(xmin::text::bigint) FROM (
    SELECT xmin FROM pg_class UNION ALL SELECT xmin FROM pg_attribute UNION ALL SELECT xmin FROM pg_namespace
    UNION ALL SELECT xmin FROM pg_proc UNION ALL SELECT xmin FROM pg_type UNION ALL SELECT xmin FROM pg_enum
    UNION ALL SELECT xmin FROM pg_constraint UNION ALL SELECT xmin FROM pg_trigger UNION ALL SELECT xmin FROM pg_rewrite
    UNION ALL SELECT xmin FROM pg_policy UNION ALL SELECT xmin FROM pg_inherits UNION ALL SELECT xmin FROM pg_default_acl
    UNION ALL SELECT xmin FROM pg_extension UNION ALL SELECT xmin FROM pg_publication_rel UNION ALL SELECT xmin FROM pg_attrdef) AS catalogs (xmin))";

// Versions quote names and print expressions differently, so names are bare. pg_upgrade drops
// invalid indexes.
constexpr const char* kExpressions = R"(
  WITH spaces AS (
    SELECT * FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|pgmahout_(upgrade|backup|drill)$)'),
  relations AS (
    SELECT c.*, nspname || '.' || relname AS name FROM pg_class c JOIN spaces n ON n.oid = relnamespace
     WHERE relkind <> 'i' OR (SELECT indisvalid AND indisready FROM pg_index WHERE indexrelid = c.oid)),
  definitions (what, text) AS (
    SELECT format('the policy %s on %s', polname, name),
           concat_ws(' / ', polpermissive, polroles::regrole[], pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid))
      FROM pg_policy JOIN relations r ON r.oid = polrelid
    UNION ALL
    SELECT format('the constraint %s on %s', conname, name), pg_get_constraintdef(c.oid)
      FROM pg_constraint c JOIN relations r ON r.oid = conrelid WHERE contype <> 'n'
    UNION ALL
    SELECT format('the default of %s.%s', name, attname), pg_get_expr(adbin, adrelid)
      FROM pg_attrdef JOIN relations r ON r.oid = adrelid JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum)
    UNION ALL
    SELECT 'the view or a rule of ' || name, concat(pg_get_ruledef(w.oid), ARRAY(SELECT unnest(reloptions) WHERE relkind = 'v'))
      FROM pg_rewrite w JOIN relations r ON r.oid = ev_class
    UNION ALL
    SELECT format('the trigger %s on %s', tgname, name), pg_get_triggerdef(t.oid)
      FROM pg_trigger t JOIN relations r ON r.oid = tgrelid WHERE NOT tgisinternal
    UNION ALL
    SELECT 'the index ' || name, pg_get_indexdef(oid) FROM relations WHERE relkind IN ('i', 'I')),
  expressions (what, digest) AS (
    SELECT what, md5(string_agg(text, '' ORDER BY text COLLATE "C")) FROM definitions GROUP BY what))";

// In a comment, because that is not replicated.
constexpr const char* kNoteExpressions = R"(
  SELECT format('COMMENT ON SCHEMA pgmahout_upgrade IS %L', jsonb_object_agg(what, digest)) FROM expressions)";

// It follows kExpressions, and compares each with what the same version has noted. The privilege
// MAINTAIN, multiranges and the constraints NOT NULL are left out, because older versions lack
// them.
constexpr const char* kCatalog = R"(,
  replicated (oid) AS (
    SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid
     WHERE $1::bool AND pubname = 'pgmahout_upgrade'
    UNION ALL
    SELECT srrelid FROM pg_subscription_rel WHERE NOT $1),
  objects (what, owner, rights) AS (
    SELECT 'the schema ' || nspname, nspowner, nspacl FROM spaces
    UNION ALL
    SELECT concat('the ', CASE relkind WHEN 'v' THEN 'view' WHEN 'm' THEN 'materialized view' WHEN 'S' THEN 'sequence'
                                       WHEN 'c' THEN 'type' ELSE 'table' END, ' ', name,
                  CASE WHEN relpersistence = 'u' AND relkind <> 'S' THEN ', unlogged' END,
                  CASE WHEN relrowsecurity THEN ', with row security' END, CASE WHEN relforcerowsecurity THEN ', forced' END,
                  CASE WHEN relkind = 'r' AND relreplident <> 'd' THEN ', with the identity ' || relreplident::text END),
           relowner, relacl FROM relations WHERE relkind NOT IN ('i', 'I')
    UNION ALL
    SELECT concat('the column ', name, '.', attname,
                  CASE WHEN relkind NOT IN ('v', 'm')
                       THEN concat(' ', typname, '(' || nullif(atttypmod, -1) || ')', CASE WHEN attnotnull THEN ' not null' END,
                                   CASE WHEN atthasdef OR attidentity <> '' AND NOT relispartition THEN ' with a default' END) END),
           NULL, attacl
      FROM relations r JOIN pg_attribute ON attrelid = r.oid AND attnum > 0 AND NOT attisdropped JOIN pg_type t ON t.oid = atttypid
     WHERE relkind NOT IN ('i', 'I', 'S')
    UNION ALL
    SELECT format('the function %s.%s(%s) %s%s', nspname, proname,
                  array_to_string(ARRAY(SELECT typname FROM unnest(proargtypes) WITH ORDINALITY AS a (type, place)
                                          JOIN pg_type t ON t.oid = type ORDER BY place), ', '),
                  left(md5(prosrc), 8), CASE WHEN prosecdef THEN ', security definer' END),
           proowner, coalesce(proacl, acldefault('f', proowner))
      FROM pg_proc p JOIN spaces n ON n.oid = pronamespace
     WHERE NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'i')
    UNION ALL
    SELECT format('the type %s.%s%s', nspname, typname,
                  (SELECT ' (' || string_agg(enumlabel, ', ' ORDER BY enumsortorder) || ')' FROM pg_enum WHERE enumtypid = t.oid)),
           typowner, coalesce(typacl, acldefault('T', typowner))
      FROM pg_type t JOIN spaces n ON n.oid = typnamespace WHERE typtype IN ('d', 'e', 'r')
    UNION ALL
    SELECT format('the default rights on %s in %s', defaclobjtype, coalesce(nspname, 'all schemas')), defaclrole, defaclacl
      FROM pg_default_acl LEFT JOIN pg_namespace n ON n.oid = defaclnamespace)
  SELECT concat(what, ' of ' || pg_get_userbyid(owner),
                (SELECT ' with ' || string_agg(DISTINCT concat(privilege_type, CASE WHEN is_grantable THEN '*' END, ' for ',
                          CASE grantee WHEN 0 THEN 'PUBLIC' ELSE pg_get_userbyid(grantee) END) COLLATE "C", ', ')
                   FROM aclexplode(nullif(rights, '{}')) WHERE privilege_type <> 'MAINTAIN' AND grantee IS DISTINCT FROM owner))
    FROM objects
  UNION ALL
  SELECT 'a change of ' || what
    FROM expressions JOIN jsonb_each_text(obj_description(to_regnamespace('pgmahout_upgrade'), 'pg_namespace')::jsonb) ON key = what
   WHERE value <> digest
  UNION ALL
  SELECT 'the index ' || name FROM relations WHERE relkind IN ('i', 'I')
  UNION ALL
  SELECT format('the constraint %s on %s', conname, name) FROM pg_constraint JOIN relations r ON r.oid = conrelid
   WHERE contype <> 'n' AND conparentid = 0 AND conislocal
  UNION ALL
  SELECT format('the trigger %s on %s (%s)', tgname, name, tgenabled) FROM pg_trigger JOIN relations r ON r.oid = tgrelid
   WHERE NOT tgisinternal AND tgparentid = 0
  UNION ALL
  SELECT format('the rule %s on %s', rulename, name) FROM pg_rewrite JOIN relations r ON r.oid = ev_class WHERE rulename <> '_RETURN'
  UNION ALL
  SELECT format('the policy %s on %s (%s)', polname, name, polcmd) FROM pg_policy JOIN relations r ON r.oid = polrelid
  UNION ALL
  SELECT format('%s as a part of %s', part.name, whole.name)
    FROM pg_inherits JOIN relations part ON part.oid = inhrelid JOIN relations whole ON whole.oid = inhparent
  UNION ALL
  SELECT format('the extension %s %s', extname, extversion) FROM pg_extension
  UNION ALL
  SELECT format('the table %s outside its %s', name, CASE WHEN $1 THEN 'publication' ELSE 'subscription' END)
    FROM relations WHERE relkind = 'r' AND oid NOT IN (TABLE replicated)
     AND NOT (SELECT datistemplate FROM pg_database WHERE datname = current_database()))";

void add_only_in(std::vector<std::string>& told, const Context& version, const Catalog& own,
                 const Catalog& other) {
  Catalog only;
  std::ranges::set_difference(own, other, std::back_inserter(only));
  if (only.empty()) return;
  const auto more = only.size() - std::min(only.size(), kDifferencesShown);
  told.push_back(fmt::format("only PostgreSQL {} has {}{}", major_of(version),
                             fmt::join(only | std::views::take(kDifferencesShown), "; "),
                             more > 0 ? fmt::format("; and {} more", more) : ""));
}

// `publishes` says on which side of the replication it is.
model::Result<Catalog> read_catalog(const Context& context, ports::SqlSession& session,
                                    bool publishes) {
  auto catalog =
      ask_column(context, session, {std::string(kExpressions) + kCatalog, {publishes ? "t" : "f"}});
  if (catalog) std::ranges::sort(*catalog);
  return catalog;
}

}  // namespace

Done note_expressions(const Context& context, ports::SqlSession& session) {
  return run_found(context, session, {.text = std::string(kExpressions) + kNoteExpressions});
}

model::Result<std::string> catalog_mark(const Context& context, ports::SqlSession& session) {
  const auto mark = ask_column(context, session, {.text = kCatalogMark});
  if (!mark) return std::unexpected(mark.error());
  return mark->at(0);
}

Done compare_catalogs(const Context& serving, ports::SqlSession& source, const Context& other,
                      ports::SqlSession& target) {
  const auto served = read_catalog(serving, source, true);
  if (!served) return std::unexpected(served.error());
  const auto copied = read_catalog(other, target, false);
  if (!copied) return std::unexpected(copied.error());
  std::vector<std::string> told;
  add_only_in(told, serving, *served, *copied);
  add_only_in(told, other, *copied, *served);
  if (told.empty()) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("the two versions' schemas differ: {}", fmt::join(told, "; ")),
      .hint = "undo that change, or make it in both versions; before a switch, pgmahout upgrade "
              "build also helps"});
}

Done compare_catalogs(const Context& serving, const Context& other) {
  return in_each_database(
      serving,
      [&](const std::string& database, ports::SqlSession& source) -> Done {
        const auto target = open_session(other, database);
        return target ? compare_catalogs(serving, source, other, **target)
                      : model::without_value(target);
      },
      true);
}

}  // namespace pgmahout::act::upgrade
