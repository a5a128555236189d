#include <array>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/lower_case.hpp"
#include "model/repositories.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 3> kAccess{"pgmahout_backup_target", "pgmahout_backup_key",
                                                  "pgmahout_backup_secret"};
constexpr std::array<std::string_view, 2> kCommand{"pgmahout_postgresql_settings",
                                                   "pgmahout_backup_target"};
constexpr std::array<std::string_view, 3> kPlaces{"pgmahout_backup_target",
                                                  "pgmahout_postgresql_data_directory",
                                                  "pgmahout_postgresql_archive_directory"};

constexpr std::array<std::string_view, 4> kSecond{
    "pgmahout_second_backup_target", "pgmahout_backup_target", "pgmahout_second_backup_key",
    "pgmahout_second_backup_secret"};

void check_keys(const RuleContext& context, const model::Backup& backup) {
  if (!settings::parse_object_store(backup.target)) return;
  const std::string set = backup.is_second ? "set pgmahout_second_backup_" : "set pgmahout_backup_";
  if (backup.key.empty())
    context.refuse("the object store needs an access key", set + "key in a vault");
  if (backup.secret.empty())
    context.refuse("the object store needs the access key's secret", set + "secret in a vault");
}

void object_store_wants_keys(const RuleContext& context) {
  check_keys(context, context.cluster().backup);
}

void one_way_to_archive(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (!cluster.backup.wanted()) return;
  for (const auto& [name, value] : cluster.postgresql.settings)
    if (model::lower_case(name) == "archive_command" ||
        model::lower_case(name) == "archive_library")
      context.refuse_parameter(name, name + " would keep WAL from reaching pgmahout_backup_target",
                               "remove it, or leave backups to the program that it calls and "
                               "remove pgmahout_backup_target");
}

void check_place(const RuleContext& context, const model::Cluster& cluster) {
  const auto on_node = settings::repository_on_node(cluster);
  const auto& place = on_node.empty() ? cluster.backup.target : on_node;
  for (const auto& directory :
       {cluster.postgresql.data_directory, cluster.postgresql.archive_directory})
    if ((place + "/").starts_with(directory + "/"))
      context.refuse(place + " is inside " + directory,
                     "name a directory of another machine that every node has mounted");
  const auto host = settings::backup_host_of(cluster);
  for (const auto& node : cluster.nodes)
    if (host && (host->host == node.name || host->host == node.address))
      context.refuse(cluster.backup.is_second
                         ? "the second repository would be lost with the node " + node.name
                         : node.name + " cannot make backups, because it has no current data",
                     "name a host of the inventory outside of the group postgres");
}

void backups_lie_apart(const RuleContext& context) { check_place(context, context.cluster()); }

void second_repository_differs(const RuleContext& context) {
  const auto& first = context.cluster().backup.target;
  for (const auto& second : model::by_other_repository(context.cluster())) {
    const auto& target = second.backup.target;
    if (first.empty())
      context.refuse("there is no first repository", "name this one in pgmahout_backup_target");
    else if ((target + "/").starts_with(first + "/") || (first + "/").starts_with(target + "/"))
      context.refuse("both repositories are in the same place",
                     "name one that does not fail with the first");
    else if (settings::backup_host_of(context.cluster()) && settings::parse_backup_host(target))
      context.refuse("only one of the repositories can be a host that is reached by SSH",
                     "take an object store or a mounted directory for the other");
    check_keys(context, second.backup);
    check_place(context, second);
  }
}

constexpr std::array<Rule, 4> kBackupRules{{
    {"second-repository",
     "A second repository follows the same rules, and lies apart from the first.", kSecond,
     second_repository_differs},
    {"object-store-wants-keys", "An object store has an access key and its secret.", kAccess,
     object_store_wants_keys},
    {"one-way-to-archive",
     "WAL is archived either to the backups or by the user's archive_command.", kCommand,
     one_way_to_archive},
    {"backups-lie-apart",
     "Backups are stored outside the data directory and the nodes' WAL archive.", kPlaces,
     backups_lie_apart},
}};

}  // namespace

std::span<const Rule> backup_rules() { return kBackupRules; }

}  // namespace pgmahout::inventory::rules
