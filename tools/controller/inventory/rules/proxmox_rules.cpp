#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <map>

#include "controller/inventory/rules/rule_tables.hpp"
#include "settings/address.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 2> kProxmoxToken{"pgmahout_proxmox_token",
                                                        "pgmahout_proxmox_url"};
constexpr std::array<std::string_view, 2> kProxmoxMark{"pgmahout_proxmox_mark",
                                                       "pgmahout_proxmox_url"};
constexpr std::array<std::string_view, 3> kProxmoxGateway{
    "pgmahout_proxmox_gateway", "pgmahout_proxmox_url", "pgmahout_network"};
constexpr std::array<std::string_view, 4> kProxmoxSource{
    "pgmahout_proxmox_image", "pgmahout_proxmox_url", "pgmahout_proxmox_image_checksum",
    "pgmahout_proxmox_template"};
constexpr std::array<std::string_view, 2> kProxmoxVms{"pgmahout_proxmox_vmid",
                                                      "pgmahout_proxmox_url"};

bool is_word_with(std::string_view text, std::string_view others) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || others.contains(c);
  });
}

// The token goes into a header, and its name into commands that the user copies.
void token_is_whole(const RuleContext& context) {
  const auto& proxmox = context.cluster().proxmox;
  const std::string id = proxmox.token_id();
  const std::string& token = proxmox.token.reveal();
  if (!proxmox.wanted() || (is_word_with(id, "_-.+@!") && id.contains('@') && id.contains('!') &&
                            id != token && is_word_with(token.substr(id.size() + 1), "-")))
    return;
  context.refuse("must be an API token, as USER@REALM!NAME=SECRET",
                 "\"pveum user token add USER@REALM NAME\" makes one; put it into a vault");
}

void vms_have_a_mark(const RuleContext& context) {
  constexpr std::size_t kShortestMark = 8;
  const auto& proxmox = context.cluster().proxmox;
  if (proxmox.wanted() && proxmox.mark.size() < kShortestMark)
    context.refuse("the VMs need a mark of 8 characters or more",
                   "generate one: openssl rand -hex 16");
}

void vms_have_a_gateway(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (!cluster.proxmox.wanted()) return;
  const auto gateway = settings::parse_address(cluster.proxmox.gateway);
  const auto network = settings::parse_network(cluster.network);
  // An IPv6 router often has only a link-local address.
  if (!gateway || !network || gateway->v6 != network->base.v6 ||
      (!gateway->v6 && !network->contains(*gateway)))
    context.refuse("must be the address of a router in " + cluster.network,
                   "the VMs fetch their packages through it");
}

void vms_have_a_source(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const auto& proxmox = cluster.proxmox;
  const auto clones = [](const model::Node& node) { return node.vm.template_id != 0; };
  if (!proxmox.wanted() || std::ranges::all_of(cluster.nodes, clones)) return;
  if (proxmox.image.empty())
    context.refuse("the VMs need a cloud image", "set it, or pgmahout_proxmox_template");
  if (proxmox.image.starts_with("http://") && proxmox.image_checksum.empty())
    context.refuse("nothing verifies an image that comes by http",
                   "set pgmahout_proxmox_image_checksum, or use https");
}

void vms_can_be_named(const RuleContext& context) {
  constexpr int kLowestVmId = 100;
  if (!context.cluster().proxmox.wanted()) return;
  std::map<int, std::string> owners;
  for (const model::Node& node : context.cluster().nodes) {
    const int id = node.vm.id;
    if (!is_word_with(node.name, "-.") || !is_word_with(node.name.substr(node.name.size() - 1), ""))
      context.refuse(node, "Proxmox takes only a DNS name for the name of a VM",
                     "rename the host, with letters, digits and \"-\"");
    if (id != 0 && id < kLowestVmId)
      context.refuse(node, "Proxmox's IDs begin at 100", "0 takes the next free one");
    if (id != 0 && !owners.emplace(id, node.name).second)
      context.refuse(node, fmt::format("{} has the ID {} too", owners[id], id),
                     "give each host its own");
  }
}

constexpr std::array<Rule, 5> kProxmoxRules{{
    {"proxmox-token-is-whole", "Proxmox's token has its user, its name and its secret.",
     kProxmoxToken, token_is_whole},
    {"vms-have-a-mark", "VMs on Proxmox have a mark that tells them from other people's.",
     kProxmoxMark, vms_have_a_mark},
    {"vms-have-a-gateway", "VMs on Proxmox have a router in their network.", kProxmoxGateway,
     vms_have_a_gateway},
    {"vms-have-a-source", "VMs on Proxmox come from a template, or an image that can be trusted.",
     kProxmoxSource, vms_have_a_source},
    {"vms-can-be-named", "Each VM has a name and an ID that Proxmox accepts.", kProxmoxVms,
     vms_can_be_named},
}};

}  // namespace

std::span<const Rule> proxmox_rules() { return kProxmoxRules; }

}  // namespace pgmahout::inventory::rules
