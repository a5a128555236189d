#include <array>

#include "model/names.hpp"
#include "settings/address.hpp"
#include "settings/scalars.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array<std::string_view, 5> kFirewalls{"auto", "firewalld", "ufw", "nftables",
                                                     "none"};

void set_networks(Target& target, std::string given) {
  const std::string text = std::move(given);
  const auto networks = words_between_commas(text);
  auto& cluster = *target.cluster;
  cluster.network = networks.front();
  cluster.other_networks.assign(networks.begin() + 1, networks.end());
  if (const auto first = parse_network(cluster.network)) cluster.network_prefix = first->prefix;
}

constexpr std::array kRows{
    Setting{.key = "pgmahout_cluster_name",
            .scope = Scope::cluster,
            .type = TextType{&form::kClusterName,
                             [](Target& t, std::string v) { t.cluster->name = std::move(v); }},
            .default_text = "pgmahout",
            .doc = "Name of the cluster in messages and in its description on the nodes. With only "
                   "one cluster, the default is enough."},
    Setting{.key = "pgmahout_stack",
            .scope = Scope::cluster,
            .type = ChoiceType{model::kNames<model::Stack>,
                               [](Target& t, std::size_t v) {
                                 t.cluster->stack = static_cast<model::Stack>(v);
                               }},
            .default_text = "pgpool",
            .doc = "The cluster manager: Pgpool-II with its watchdog, or Patroni with etcd and "
                   "HAProxy. [Stacks](stacks.md) helps to choose."},
    Setting{.key = "pgmahout_network",
            .scope = Scope::cluster,
            .type = TextType{&form::kNodeNetworks, set_networks},
            .doc = "The network of the nodes and the virtual IP. Without a virtual IP, you may "
                   "list several networks, separated by commas. The access rules and the virtual "
                   "address's prefix length are derived from it, so it is never guessed.",
            .required = true},
    Setting{.key = "pgmahout_vip",
            .scope = Scope::cluster,
            .type = TextType{&form::kAddressOrNone,
                             [](Target& t, std::string v) { t.cluster->vip = std::move(v); }},
            .default_text = "",
            .doc = "The virtual IP address that clients connect to: an unused address in "
                   "pgmahout_network. Empty: clients use [another endpoint](entrance.md), which "
                   "needs HAProxy."},
    Setting{
        .key = "pgmahout_vip_interface",
        .scope = Scope::cluster,
        .type = TextType{&form::kInterface,
                         [](Target& t, std::string v) { t.cluster->vip_interface = std::move(v); }},
        .default_text = "",
        .doc = "Network device for the virtual address. Empty: the device that holds each node's "
               "own address, because device names differ between machines."},
    Setting{.key = "pgmahout_firewall",
            .scope = Scope::cluster,
            .type = ChoiceType{kFirewalls,
                               [](Target& t, std::size_t v) {
                                 t.cluster->firewall = std::string(kFirewalls.at(v));
                               }},
            .default_text = "auto",
            .doc = "The firewall in which the cluster's ports are opened. auto uses the one "
                   "running on the host, and changes nothing on a host without one."},
    Setting{.key = "pgmahout_known_hosts_file",
            .scope = Scope::cluster,
            .type = TextType{&form::kHomePath,
                             [](Target& t, std::string v) {
                               t.cluster->known_hosts_file = std::move(v);
                             }},
            .default_text = "~/.ssh/known_hosts",
            .doc = "File with the pinned SSH host keys on the controller. The default is ssh's own "
                   "file, so hosts that you have logged in to are already known."},
    Setting{.key = "pgmahout_allow_weak_passwords",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.policy->allow_weak_passwords = v; }},
            .default_text = "false",
            .doc = "Accepts short and well-known passwords. For throw-away labs only: a guessed "
                   "superuser password gives control of the hosts."},
};

}  // namespace

std::span<const Setting> cluster_rows() { return kRows; }

}  // namespace pgmahout::settings
