#include <fmt/format.h>

#include <array>
#include <regex>

#include "controller/inventory/rules/rule_tables.hpp"
#include "controller/model/cnpg.hpp"
#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "model/private_value.hpp"
#include "settings/derived.hpp"
#include "settings/parameter_value.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 1> kCnpgName{"pgmahout_kubernetes_name"};
constexpr std::array<std::string_view, 2> kCnpgImage{"pgmahout_kubernetes_image",
                                                     "pgmahout_postgresql_version"};
constexpr std::array<std::string_view, 3> kCnpgSettings{
    "pgmahout_postgresql_settings", "pgmahout_postgresql_version", "pgmahout_kubernetes_memory_mb"};
constexpr std::array<std::string_view, 1> kCnpgUsers{"pgmahout_users"};
constexpr std::array<std::string_view, 1> kCnpgHba{"pgmahout_postgresql_hba"};
constexpr std::array<std::string_view, 1> kCnpgNetworks{"pgmahout_kubernetes_networks"};
constexpr std::array<std::string_view, 1> kCnpgSuperuser{"pgmahout_superuser"};

void cnpg_takes_name(const RuleContext& context) {
  const auto& name = context.cluster().kubernetes.name;
  if (std::regex_match(name, std::regex("[a-z]([-a-z0-9]{0,48}[a-z0-9])?"))) return;
  RuleContext written = context;
  if (!context.bound->places.contains({std::string(context.key), ""}))
    written.key = "pgmahout_cluster_name";
  written.refuse(fmt::format("CloudNativePG does not take the name {}", name),
                 "set pgmahout_kubernetes_name: 50 small letters, digits and \"-\" at most, a "
                 "letter first");
}

void image_names_version(const RuleContext& context) {
  const auto& image = context.cluster().kubernetes.image;
  const int major = context.cluster().postgresql.version.major_number;
  if (!image.empty() && model::leading_number<int>(model::tag_of_image(image)) != major)
    context.refuse(fmt::format("the image's tag does not begin with {}", major),
                   "the operator reads PostgreSQL's version from the tag");
}

void no_fixed_parameters(const RuleContext& context) {
  for (const auto& [name, value] : context.cluster().postgresql.settings) {
    const std::string plain = model::lower_case(name);
    // The manifest has a list of its own for the libraries.
    if (plain != "shared_preload_libraries" && model::is_fixed_by_cnpg(plain))
      context.refuse_parameter(name, "CloudNativePG does not let you set " + name,
                               "remove it, or render with other settings: -e @FILE");
    if (plain == "wal_log_hints" && model::parse_flag(value) == false)
      context.refuse_parameter(name, "CloudNativePG needs wal_log_hints", "remove it");
    if (plain == "wal_level" && model::lower_case(value) != "replica" &&
        model::lower_case(value) != "logical")
      context.refuse_parameter(name, "CloudNativePG needs wal_level replica or logical",
                               "remove it");
  }
}

void cnpg_takes_sizes(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (const auto buffers = settings::given_size(cluster, "shared_buffers", 0);
      buffers.megabytes > cluster.kubernetes.memory_mb)
    context.refuse_parameter(
        buffers.name,
        fmt::format("shared_buffers is more than a pod's {} MiB", cluster.kubernetes.memory_mb),
        "raise pgmahout_kubernetes_memory_mb");
  const auto least = settings::given_size(cluster, "min_wal_size", 80);
  const auto most = settings::given_size(cluster, "max_wal_size", 1024);
  if (least.megabytes >= most.megabytes)
    context.refuse_parameter(least.name.empty() ? most.name : least.name,
                             "CloudNativePG needs min_wal_size below max_wal_size",
                             "set both; there they are 80MB and 1GB by default");
}

void no_roles_of_cnpg(const RuleContext& context) {
  for (const auto& user : context.cluster().postgresql.users)
    if (user.name == "postgres" || user.name == model::kReplicaRole ||
        user.name.starts_with("cnpg_"))
      context.refuse("CloudNativePG reserves the role " + user.name, "choose another name");
}

// Leaving such a rule out would change who may log in.
void no_secrets_in_hba(const RuleContext& context) {
  for (const auto& rule : context.cluster().postgresql.hba_rules)
    if (model::shown_options(rule.options) != rule.options)
      context.refuse(
          fmt::format("a rule with {} has a secret, which the Cluster would show", rule.method),
          "render without the rule; for LDAP the Cluster has a section that names a Secret");
}

void pods_have_network(const RuleContext& context) {
  if (context.cluster().kubernetes.networks.empty())
    context.refuse("without it anybody could log in from anywhere",
                   "set it to the pods' network; for a replica, then run site.yml");
}

void superuser_is_postgres(const RuleContext& context) {
  if (context.cluster().postgresql.superuser != "postgres")
    context.refuse("CloudNativePG can run a copy only if its superuser is postgres",
                   "render without --replica, and move the data with pg_dump");
}

constexpr auto kManifestRules = std::to_array<Rule>({
    {"cnpg-name", "The name is a short DNS label.", kCnpgName, cnpg_takes_name},
    {"cnpg-image", "The image's tag names the major version.", kCnpgImage, image_names_version},
    {"cnpg-network", "The pods' network is known.", kCnpgNetworks, pods_have_network},
    {"cnpg-parameters", "No parameter is the operator's.", kCnpgSettings, no_fixed_parameters},
    {"cnpg-sizes", "The sizes of memory and WAL fit.", kCnpgSettings, cnpg_takes_sizes},
    {"cnpg-roles", "No role is the operator's.", kCnpgUsers, no_roles_of_cnpg},
    {"cnpg-hba", "No access rule has a secret.", kCnpgHba, no_secrets_in_hba},
});

constexpr auto kReplicaRules = std::to_array<Rule>({
    {"replica-superuser", "The superuser is postgres.", kCnpgSuperuser, superuser_is_postgres},
});

}  // namespace

std::span<const Rule> manifest_rules() { return kManifestRules; }
std::span<const Rule> replica_rules() { return kReplicaRules; }

}  // namespace pgmahout::inventory::rules
