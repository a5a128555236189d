#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "controller/decide/machines/placement.hpp"
#include "controller/decide/preflight/preflight_tables.hpp"

namespace pgmahout::decide {

namespace {

// Looking harms nobody, so a VM that was made by hand counts by its name.
const model::ProxmoxVm* vm_of(const model::Cluster& cluster, const model::ProxmoxState& state,
                              const model::Node& node) {
  if (const auto* own = own_vm(cluster.proxmox, state, node.name)) return own;
  const auto found = std::ranges::find_if(state.vms, [&](const model::ProxmoxVm& vm) {
    return !vm.config.empty() && is_unmarked_namesake(vm, node.name);
  });
  return found == state.vms.end() ? nullptr : &*found;
}

Outcome each_vm(const PreflightSituation& situation,
                const std::function<void(const model::ProxmoxVm&, Outcome&)>& judge) {
  const auto& state = situation.seen.proxmox;
  if (!state || !*state) return {model::Verdict::skipped, {"Proxmox was not asked"}};
  Outcome all;
  for (const model::Node& node : situation.cluster.nodes) {
    Outcome one;
    if (const auto* vm = vm_of(situation.cluster, **state, node))
      judge(*vm, one);
    else
      one.add(model::Verdict::skipped, "the token sees no VM of it");
    all.merge(node.name, one);
  }
  return all;
}

// The cluster does not depend on Proxmox's API, so a silent one fails nothing.
Outcome judge_proxmox_api(const PreflightSituation& situation) {
  const auto& state = situation.seen.proxmox;
  if (!state || *state) return {};
  return {model::Verdict::warn, {state->error().what}};
}

Outcome judge_spread(const PreflightSituation& situation) {
  Placement placed;
  std::map<std::string, std::size_t> shared;
  Outcome outcome = each_vm(situation, [&](const model::ProxmoxVm& vm, Outcome& /*one*/) {
    placed[vm.name] = vm.host;
    const auto disks = vm.disks();
    const std::string volume = disks.empty() ? "" : vm.setting(disks.front());
    for (const auto& host : (*situation.seen.proxmox)->hosts)
      for (const auto& [name, storage] : host.storages)
        if (host.name == vm.host && storage.shared && volume.starts_with(name + ":"))
          ++shared[name];
  });
  if (auto crowded = crowded_host(situation.cluster, placed); !crowded.empty())
    outcome.add(model::Verdict::warn, std::move(crowded));
  for (const auto& [name, users] : shared)
    if (users == situation.cluster.nodes.size())
      outcome.add(model::Verdict::warn, "all nodes depend on the one storage " + name);
  return outcome;
}

Outcome judge_cache(const PreflightSituation& situation) {
  return each_vm(situation, [](const model::ProxmoxVm& vm, Outcome& outcome) {
    for (const auto& disk : vm.disks())
      if (model::field_of(vm.setting(disk), "cache") == "unsafe")
        outcome.add(model::Verdict::warn,
                    fmt::format("{} of VM {} has cache=unsafe, which ignores fsync: a power cut "
                                "loses commits and damages the data",
                                disk, vm.id));
  });
}

Outcome judge_vm_firewall(const PreflightSituation& situation) {
  const std::string& vip = situation.cluster.vip;
  const std::string also = vip.empty() ? "" : ", also to " + vip;
  return each_vm(situation, [&](const model::ProxmoxVm& vm, Outcome& outcome) {
    if (vm.firewall.drops_vip && !vip.empty())
      outcome.add(
          model::Verdict::warn,
          fmt::format("the IP filter of VM {} does not list the virtual IP {}", vm.id, vip));
    if (vm.firewall.drops_incoming)
      outcome.add(model::Verdict::warn,
                  fmt::format("the firewall of VM {} drops what no rule allows{}; its "
                              "rules are not checked",
                              vm.id, also));
  });
}

constexpr auto kProxmoxChecks = std::to_array<PreflightRule>({
    {"proxmox.api", "the inventory's Proxmox answers",
     "pgmahout machines create --check tells more", judge_proxmox_api},
    {"proxmox.spread", "the cluster survives the loss of any Proxmox node or storage",
     "migrate the VMs, so that each has a Proxmox node and a storage of its own", judge_spread},
    {"proxmox.cache", "the VMs' disks obey fsync",
     "set the disk's cache to \"No cache\" in the VM's hardware, then stop and start the VM",
     judge_cache},
    {"proxmox.firewall", "the VMs' firewalls let the virtual IP pass",
     "list the node's address and the virtual IP in each VM's IP set ipfilter-net0, and allow the "
     "cluster's ports to both",
     judge_vm_firewall},
});

}  // namespace

std::span<const PreflightRule> proxmox_checks() { return kProxmoxChecks; }

}  // namespace pgmahout::decide
