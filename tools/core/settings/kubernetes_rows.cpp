#include <algorithm>
#include <array>

#include "model/lower_case.hpp"
#include "settings/scalars.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr TextForm kPodNetworks{
    "list of networks", "networks like 10.42.0.0/16, with commas between them",
    [](const std::string& text) { return text.empty() || form::kNodeNetworks.fits(text); }};

void derive_kubernetes_name(Target& target) {
  auto name = model::lower_case(target.cluster->name);
  std::ranges::replace_if(name, [](char c) { return c == '_' || c == '.'; }, '-');
  target.cluster->kubernetes.name = name;
}

constexpr std::array kKubernetesRows{
    Setting{.key = "pgmahout_kubernetes_networks",
            .scope = Scope::cluster,
            .type = TextType{&kPodNetworks,
                             [](Target& t, std::string v) {
                               const std::string networks = std::move(v);
                               t.cluster->kubernetes.networks = words_between_commas(networks);
                             }},
            .default_text = "",
            .doc = "The pods' network, and that of Kubernetes' machines if the pods' connections "
                   "arrive from there. With it site.yml prepares the nodes for [a replica in "
                   "Kubernetes](kubernetes.md#the-move)."},
    Setting{.key = "pgmahout_kubernetes_name",
            .scope = Scope::cluster,
            .type = TextType{&form::kClusterName,
                             [](Target& t, std::string v) {
                               t.cluster->kubernetes.name = std::move(v);
                             }},
            .default_text = "the cluster's, in lower case and with `-`",
            .doc = "The name of the Cluster in Kubernetes. The other objects' names begin with it.",
            .derive = derive_kubernetes_name},
    Setting{.key = "pgmahout_kubernetes_image",
            .scope = Scope::cluster,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) {
                               t.cluster->kubernetes.image = std::move(v);
                             }},
            .default_text = "",
            .doc = "PostgreSQL's image. Empty: CloudNativePG's standard image; for a replica that "
                   "of the primary's version and Debian release."},
    Setting{.key = "pgmahout_kubernetes_memory_mb",
            .scope = Scope::cluster,
            .type = IntegerType{512, 16'777'216,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->kubernetes.memory_mb = static_cast<int>(v);
                                }},
            .default_text = "2048",
            .doc = "MiB of memory of each pod. PostgreSQL's sizes are derived from it."},
    Setting{.key = "pgmahout_kubernetes_storage_gb",
            .scope = Scope::cluster,
            .type = IntegerType{1, 1'048'576,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->kubernetes.storage_gb = static_cast<int>(v);
                                }},
            .default_text = "20",
            .doc = "GiB of each pod's volume, for data and WAL."},
};

}  // namespace

std::span<const Setting> kubernetes_rows() { return kKubernetesRows; }

}  // namespace pgmahout::settings
