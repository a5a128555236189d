#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "controller/inventory/rules/rule_tables.hpp"
#include "settings/nearest.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 4> kRoles{
    "pgmahout_users", "pgmahout_superuser", "pgmahout_replication_user", "pgmahout_pgpool_user"};
constexpr std::array<std::string_view, 5> kDatabases{
    "pgmahout_databases", "pgmahout_users", "pgmahout_superuser", "pgmahout_replication_user",
    "pgmahout_pgpool_user"};
constexpr std::array<std::string_view, 6> kNamed{
    "pgmahout_users",       "pgmahout_superuser", "pgmahout_replication_user",
    "pgmahout_pgpool_user", "pgmahout_databases", "pgmahout_extensions"};
constexpr std::array<std::string_view, 2> kExtensions{"pgmahout_extensions", "pgmahout_databases"};

struct Role {
  std::string_view key;
  std::string name;
};

std::vector<Role> all_roles(const model::Cluster& cluster) {
  std::vector<Role> roles{{kRoles[1], cluster.postgresql.superuser},
                          {kRoles[2], cluster.postgresql.replication_user},
                          {kRoles[3], cluster.pgpool.user}};
  for (const auto& user : cluster.postgresql.users) roles.push_back({kRoles[0], user.name});
  return roles;
}

RuleContext about(const RuleContext& context, std::string_view key) {
  RuleContext other = context;
  other.key = key;
  return other;
}

bool is_role(const model::Cluster& cluster, const std::string& name) {
  const auto roles = all_roles(cluster);
  return std::ranges::contains(roles, name, &Role::name);
}

void distinct_roles(const RuleContext& context) {
  std::map<std::string, std::string_view> owners;
  for (const auto& role : all_roles(context.cluster())) {
    const auto [owner, is_new] = owners.try_emplace(role.name, role.key);
    if (!is_new)
      about(context, role.key)
          .refuse(fmt::format("the role {} is named in {} already", role.name, owner->second),
                  "use a separate role for each purpose");
  }
}

void usable_role_names(const RuleContext& context) {
  for (const auto& role : all_roles(context.cluster())) {
    if (role.name.find(':') != std::string::npos)
      about(context, role.key)
          .refuse(fmt::format("the role name {} holds a colon, which pool_passwd cannot carry",
                              role.name),
                  "choose a name without a colon");
    if (role.name == model::kNodeRole || role.name == model::kPoolerRole)
      about(context, role.key)
          .refuse(fmt::format("the nodes' own programs use the role {}", role.name),
                  "choose another name");
    if (role.name == model::kReplicaRole && context.cluster().has_outside_replicas())
      about(context, role.key)
          .refuse(fmt::format("replicas outside of the cluster use the role {}", role.name),
                  "choose another name");
    if (role.name.starts_with("pg_") || role.name == "public" || role.name == "none")
      about(context, role.key)
          .refuse(fmt::format("PostgreSQL reserves the role name {}", role.name),
                  "choose another name, not beginning with pg_");
  }
}

// The Ansible collection that creates these objects quotes names without escaping them. An adopted
// server has its objects already.
void names_pass_sql(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  if (!context.cluster().adopt.empty()) return;
  std::vector<Role> names = all_roles(context.cluster());
  for (const auto& user : postgresql.users)
    for (const auto& group : user.groups) names.push_back({kRoles[0], group});
  for (const auto& database : postgresql.databases) names.push_back({kDatabases[0], database.name});
  for (const auto& extension : postgresql.extensions)
    names.push_back({kExtensions[0], extension.name});
  std::set<std::string> reported;
  for (const auto& [key, name] : names)
    if (name.find_first_of("\"%") != std::string::npos && reported.insert(name).second)
      about(context, key)
          .refuse(fmt::format("the name {} holds a double quote or a percent sign", name),
                  "choose a name without them: Ansible cannot create this one");
}

void known_attributes(const RuleContext& context) {
  constexpr std::array<std::string_view, 14> kAttributes{
      "SUPERUSER",    "NOSUPERUSER",   "CREATEDB",  "NOCREATEDB", "CREATEROLE",
      "NOCREATEROLE", "INHERIT",       "NOINHERIT", "LOGIN",      "NOLOGIN",
      "REPLICATION",  "NOREPLICATION", "BYPASSRLS", "NOBYPASSRLS"};
  for (const auto& user : context.cluster().postgresql.users) {
    for (const auto& attribute : user.attributes) {
      if (std::ranges::contains(kAttributes, attribute)) continue;
      const std::string near = settings::nearest(attribute, kAttributes);
      // Unknown text is not shown: it may be "PASSWORD 'x'".
      const bool printable = !near.empty() || settings::is_harmless(attribute);
      context.refuse(fmt::format("{} of {} is not a role attribute",
                                 printable ? attribute : "an attribute", user.name),
                     near.empty() ? "use SUPERUSER, CREATEDB, CREATEROLE, INHERIT, "
                                    "REPLICATION, BYPASSRLS, each also with NO"
                                  : fmt::format("did you mean {}?", near));
    }
  }
}

void known_groups(const RuleContext& context) {
  for (const auto& user : context.cluster().postgresql.users) {
    for (const auto& group : user.groups) {
      if (group.starts_with("pg_") || is_role(context.cluster(), group)) continue;
      context.refuse(fmt::format("{} cannot be a member of {}, which is not a role of this cluster",
                                 user.name, group),
                     "add it to pgmahout_users");
    }
  }
}

constexpr std::array<std::string_view, 3> kBuiltIn{"postgres", "template0", "template1"};

// An adopted server may have other templates.
void templates_exist(const RuleContext& context) {
  if (!context.cluster().adopt.empty()) return;
  std::set<std::string, std::less<>> there(kBuiltIn.begin(), kBuiltIn.end());
  for (const auto& database : context.cluster().postgresql.databases) {
    if (!database.template_name.empty() && !there.contains(database.template_name))
      context.refuse(
          fmt::format("the database {} uses the template {}, which is not created before it",
                      database.name, database.template_name),
          fmt::format("list {} above it", database.template_name));
    there.insert(database.name);
  }
}

void usable_databases(const RuleContext& context) {
  std::set<std::string> seen;
  for (const auto& database : context.cluster().postgresql.databases) {
    if (!seen.insert(database.name).second)
      context.refuse(fmt::format("the database {} is listed twice", database.name), "list it once");
    if (std::ranges::contains(kBuiltIn, database.name))
      context.refuse(fmt::format("the database {} exists in every cluster", database.name),
                     "remove it from the list");
    if (database.name == "pgbouncer" && context.cluster().pooler.wanted)
      context.refuse(
          "no client would reach the database pgbouncer: PgBouncer keeps that name for its console",
          "choose another name, or set pgmahout_pgbouncer to false");
    if (!database.owner.empty() && !is_role(context.cluster(), database.owner))
      context.refuse(fmt::format("{} cannot own the database {}: it is not a role of this cluster",
                                 database.owner, database.name),
                     "add it to pgmahout_users");
  }
}

// An adopted server has further roles.
void readers_exist(const RuleContext& context) {
  if (!context.cluster().adopt.empty()) return;
  for (const auto& database : context.cluster().postgresql.databases)
    for (const auto* roles : {&database.readers, &database.writers})
      for (const auto& role : *roles)
        if (!is_role(context.cluster(), role))
          context.refuse(
              fmt::format(
                  "{} cannot get rights in the database {}: it is not a role of this cluster", role,
                  database.name),
              "add it to pgmahout_users");
}

void one_scheduler(const RuleContext& context) {
  if (std::ranges::count(context.cluster().postgresql.extensions, "pg_cron",
                         &model::Extension::name) > 1)
    context.refuse("pg_cron can be created in only one database",
                   "list it once; cron.schedule_in_database() runs jobs in the others");
}

void extensions_have_databases(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  std::set<std::pair<std::string, std::string>> seen;
  for (const auto& extension : postgresql.extensions) {
    if (!seen.insert({extension.name, extension.database}).second)
      context.refuse(
          fmt::format("the extension {} in {} is listed twice", extension.name, extension.database),
          "list it once");
    const bool built_in = extension.database == "postgres" || extension.database == "template1";
    const bool listed =
        std::ranges::contains(postgresql.databases, extension.database, &model::Database::name);
    if (!built_in && !listed)
      context.refuse(
          fmt::format(
              "the extension {} cannot be created in {}, which is not a database of this cluster",
              extension.name, extension.database),
          "add it to pgmahout_databases");
  }
}

constexpr std::array<Rule, 10> kNameRules{{
    {"distinct-roles",
     "Superuser, replication, Pgpool-II's and the listed users are different "
     "roles.",
     kRoles, distinct_roles},
    {"usable-role-names", "No role name holds a colon or is reserved.", kRoles, usable_role_names},
    {"names-pass-sql", "No name of a role, database or extension needs escaping.", kNamed,
     names_pass_sql},
    {"known-attributes", "Attributes of users are those of CREATE ROLE.", kRoles, known_attributes},
    {"known-groups", "Users are members of roles that exist.", kRoles, known_groups},
    {"usable-databases", "Databases are listed once, are not built in, and have owners that exist.",
     kDatabases, usable_databases},
    {"readers-exist", "A database's readers and writers are roles that exist.", kDatabases,
     readers_exist},
    {"one-scheduler", "pg_cron is created in one database.", kExtensions, one_scheduler},
    {"templates-exist", "A database's template exists before the database is created.", kDatabases,
     templates_exist},
    {"extensions-have-databases", "Extensions are listed once and their databases exist.",
     kExtensions, extensions_have_databases},
}};

}  // namespace

std::span<const Rule> name_rules() { return kNameRules; }

}  // namespace pgmahout::inventory::rules
