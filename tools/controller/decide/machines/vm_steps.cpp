#include "controller/decide/machines/vm_steps.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "controller/decide/machines/placement.hpp"
#include "controller/decide/machines/token_rights.hpp"
#include "decide/refuse.hpp"
#include "model/parse.hpp"

namespace pgmahout::decide {

namespace {

using model::MachineAction;
using model::ProxmoxVm;

std::string vm_in_words(const ProxmoxVm& vm) { return fmt::format("VM {} on {}", vm.id, vm.host); }

bool vm_has_address(const ProxmoxVm& vm, const std::string& address) {
  const std::string network = vm.setting("ipconfig0");
  return model::field_of(network, address.contains(':') ? "ip6" : "ip").starts_with(address + "/");
}

// Without a name server in the inventory, a clone keeps its template's.
bool has_wanted_network(const model::Proxmox& proxmox, const model::Node& node,
                        const ProxmoxVm& vm) {
  const std::string device = vm.setting("net0");
  return vm_has_address(vm, node.address) && model::field_of(device, "bridge") == proxmox.bridge &&
         model::field_of(device, "tag") ==
             (proxmox.vlan == 0 ? "" : std::to_string(proxmox.vlan)) &&
         model::field_of(vm.setting("ipconfig0"), node.address.contains(':') ? "gw6" : "gw") ==
             proxmox.gateway &&
         (proxmox.name_server.empty() || vm.setting("nameserver") == proxmox.name_server);
}

bool may_be_out_of_reach(const ProxmoxVm& vm, const std::string& node) {
  return vm.in_pool && vm.config.empty() && (vm.name.empty() || vm.name == node);
}

auto out_of_reach(const ProxmoxVm& vm) {
  return refuse(fmt::format("{} may be one of this cluster, but {} does not answer",
                            vm_in_words(vm), vm.host),
                fmt::format("bring {0} back. If it is lost for good, delete /etc/pve/nodes/{0}/"
                            "qemu-server/{1}.conf, so that the VM never starts again",
                            vm.host, vm.id));
}

// Proxmox allows two VMs of one name. Another cluster's mark explains the name.
model::Result<void> check_no_rival(const model::ProxmoxState& state, const model::Node& node) {
  for (const ProxmoxVm& vm : state.vms) {
    if (may_be_out_of_reach(vm, node.name)) return out_of_reach(vm);
    const bool namesake = is_unmarked_namesake(vm, node.name);
    if (vm.is_template() || (!namesake && !vm_has_address(vm, node.address))) continue;
    return refuse(fmt::format("{} has the {} of {}, but not this cluster's mark", vm_in_words(vm),
                              namesake ? "name" : "address", node.name),
                  "pgmahout leaves it alone. If it is this node, start it and pin its host key; "
                  "otherwise change it or the inventory");
  }
  if (!state.taken.contains(node.vm.id)) return {};
  return refuse(fmt::format("another VM has the ID {}, which {} is to get", node.vm.id, node.name),
                fmt::format("change pgmahout_proxmox_vmid, or see \"qm config {}\": a crash during "
                            "a creation leaves a locked VM for the administrator to remove",
                            node.vm.id));
}

model::Result<void> check_source(const model::ProxmoxState& state, const model::Node& node) {
  constexpr model::Version kImportsImages{8, 4};
  if (node.vm.template_id != 0 || state.version >= kImportsImages) return {};
  return refuse("Proxmox " + to_string(state.version) + " cannot import a cloud image for a token",
                "upgrade it to 8.4, or name a template in pgmahout_proxmox_template");
}

class MachinePlanner {
 public:
  explicit MachinePlanner(const MachineSituation& situation)
      : situation_(situation), cluster_(situation.cluster), state_(situation.state) {}

  model::Result<model::MachinePlan> run() {
    if (!sees_pool(cluster_, state_))
      return std::unexpected(check_rights(cluster_, state_).error());
    const auto planned = situation_.wish.destroys ? plan_destruction() : plan_creation();
    // Missing rights come first: they hide storages, bridges and templates.
    if (changes_)
      if (auto may = check_rights(cluster_, state_); !may) return std::unexpected(may.error());
    if (!planned) return std::unexpected(planned.error());
    for (const auto& step : plan_.steps)
      if (const auto* vm = state_.find(step.id); vm != nullptr && vm->config.contains("lock"))
        return refuse(fmt::format("{} is locked ({})", vm_in_words(*vm), vm->setting("lock")),
                      "run it again when that work has ended");
    // All VMs boot at once, before the first one is waited for.
    std::ranges::stable_partition(
        plan_.steps, [](const auto& step) { return step.action != MachineAction::prove; });
    return std::move(plan_);
  }

 private:
  void add(MachineAction action, const ProxmoxVm& vm, const std::string& words) {
    changes_ = true;
    plan_.steps.push_back({action, vm.name, vm.host, vm.id, vm.name + ": " + words});
  }

  model::Result<void> plan_destruction() {
    for (const ProxmoxVm& vm : state_.vms) {
      const bool wished = is_wished(situation_.wish, vm.name);
      if (vm.in_pool && vm.config.empty() && (vm.name.empty() || wished)) return out_of_reach(vm);
      if (!wished) continue;
      if (!is_ours(cluster_.proxmox, vm)) {
        if (cluster_.find(vm.name) != nullptr)
          plan_.notes.push_back(fmt::format("{}: {} lacks this cluster's mark and is left alone",
                                            vm.name, vm_in_words(vm)));
        continue;
      }
      if (vm.setting("protection") == "1") add(MachineAction::unprotect, vm, "lift the protection");
      if (vm.running) add(MachineAction::stop, vm, "switch it off");
      add(MachineAction::destroy, vm,
          "destroy " + vm_in_words(vm) + " with its disks, and forget its host key");
    }
    return {};
  }

  model::Result<void> plan_creation() {
    std::vector<const model::Node*> missing;
    for (const model::Node& node : cluster_.nodes) {
      const ProxmoxVm* vm = own_vm(cluster_.proxmox, state_, node.name);
      if (vm != nullptr || !node.vm.host.empty())
        placed_[node.name] = vm != nullptr ? vm->host : node.vm.host;
      if (!is_wished(situation_.wish, node.name)) continue;
      if (vm != nullptr) complete(node, *vm);
      if (vm == nullptr) missing.push_back(&node);
    }
    // The next free ID must not be one that the inventory has given to a later node.
    std::ranges::stable_partition(missing, [](const auto* node) { return node->vm.id != 0; });
    for (const model::Node* node : missing)
      if (auto done = begin(*node); !done) return done;
    if (auto crowded = crowded_host(cluster_, placed_); !crowded.empty())
      plan_.notes.push_back(std::move(crowded));
    return {};
  }

  model::Result<void> begin(const model::Node& node) {
    const auto known = situation_.addresses.find(node.name);
    const auto use = known == situation_.addresses.end() ? model::AddressUse{} : known->second;
    if (use.answers && use.pinned) {
      plan_.notes.push_back(node.name + ": it runs without this cluster's mark and is left alone");
      return {};
    }
    changes_ = true;
    if (auto free = check_no_rival(state_, node); !free) return free;
    if (auto free = check_address(node, use); !free) return free;
    if (auto able = check_source(state_, node); !able) return able;
    const auto host = choose_host(cluster_, state_, node, placed_);
    if (!host) return std::unexpected(host.error());
    placed_[node.name] = *host;
    const ProxmoxVm vm{.id = node.vm.id, .host = *host, .name = node.name};
    if (use.pinned) add(MachineAction::unpin, vm, "forget the lost machine's host key");
    make(node, vm);
    finish(node, vm);
    return {};
  }

  [[nodiscard]] model::Result<void> check_address(const model::Node& node,
                                                  const model::AddressUse& use) const {
    if (use.answers)
      return refuse(fmt::format("an unknown machine answers at {}, which {} is to get",
                                node.ssh_host, node.name),
                    "choose a free address; if that machine is the node, pin its host key");
    if (use.is_taken && !situation_.wish.addresses_are_free)
      return refuse(fmt::format("a machine without SSH answers at {}, which {} is to get",
                                node.address, node.name),
                    "choose a free address; if only a router answers there, run pgmahout machines "
                    "create --addresses-are-free");
    if (!use.pinned || situation_.wish.replaces) return {};
    return refuse(
        fmt::format("{} has no VM, but a host key is pinned for {}", node.name, node.ssh_host),
        fmt::format("if the node was lost, run replace_node.yml. If the key is that of a former "
                    "machine, remove it: ssh-keygen -f {} -R {}",
                    cluster_.known_hosts_file, node.ssh_host));
  }

  void make(const model::Node& node, const ProxmoxVm& vm) {
    const auto& proxmox = cluster_.proxmox;
    const std::string what = vm.id == 0 ? "a VM on " + vm.host : vm_in_words(vm);
    if (node.vm.template_id != 0) {
      add(MachineAction::clone, vm,
          fmt::format("clone the template {} as {}", node.vm.template_id, what));
      return configure(node, vm);
    }
    const auto host = std::ranges::find(state_.hosts, vm.host, &model::ProxmoxHost::name);
    const bool shared = host->storages.at(proxmox.image_storage).shared;
    if (!host->has_image && downloads_.insert(shared ? "" : vm.host).second)
      add(MachineAction::download, vm, fmt::format("download {} to {}", proxmox.image, vm.host));
    add(MachineAction::create, vm, fmt::format("create {} with {}", what, equipment(node)));
  }

  static std::string equipment(const model::Node& node) {
    return fmt::format("{} cores, {} MiB and the address {}", node.vm.cores, node.vm.memory_mb,
                       node.address);
  }

  void configure(const model::Node& node, const ProxmoxVm& vm) {
    add(MachineAction::configure, vm, "give it " + equipment(node));
  }

  void finish(const model::Node& node, const ProxmoxVm& vm) {
    if (vm.disk_gb() < node.vm.disk_gb && !situation_.grown.contains(vm.id))
      add(MachineAction::grow, vm, fmt::format("grow its disk to {} GiB", node.vm.disk_gb));
    if (!vm.running) add(MachineAction::start, vm, "start it");
    add(MachineAction::prove, vm, "prove and pin its host key, and protect the VM");
  }

  // cloud-init reads the network only at a boot.
  void resume(const model::Node& node, ProxmoxVm vm) {
    if (secret_serial(vm).empty() || !has_wanted_network(cluster_.proxmox, node, vm)) {
      if (vm.running)
        add(MachineAction::stop, vm, "switch it off, because its network is not the inventory's");
      vm.running = false;
      configure(node, vm);
    }
    finish(node, vm);
  }

  // A finished VM belongs to its administrator: differences are only reported.
  void complete(const model::Node& node, const ProxmoxVm& vm) {
    if (is_unfinished(vm)) return resume(node, vm);
    if (!vm.running) add(MachineAction::start, vm, "start it");
    const std::string memory = vm.setting("memory");
    const int memory_mb =
        model::leading_number<int>(memory.substr(memory.find('=') + 1)).value_or(0);
    const bool same = vm.setting("cores") == std::to_string(node.vm.cores) &&
                      memory_mb == node.vm.memory_mb && vm.disk_gb() >= node.vm.disk_gb &&
                      vm_has_address(vm, node.address);
    if (!same)
      plan_.notes.push_back(
          fmt::format("{}: {} is left as it is, although the inventory asks for {} GiB, {}",
                      node.name, vm_in_words(vm), node.vm.disk_gb, equipment(node)));
    else if (!has_wanted_network(cluster_.proxmox, node, vm))
      plan_.notes.push_back(
          fmt::format("{}: {} keeps its bridge, VLAN, gateway and name server, although the "
                      "inventory differs. Change them in Proxmox",
                      node.name, vm_in_words(vm)));
  }

  const MachineSituation& situation_;
  const model::Cluster& cluster_;
  const model::ProxmoxState& state_;
  model::MachinePlan plan_;
  Placement placed_;
  std::set<std::string> downloads_;  // by Proxmox node; "" for a shared storage
  bool changes_ = false;
};

}  // namespace

bool is_wished(const model::MachineWish& wish, const std::string& node) {
  return wish.nodes.empty() || std::ranges::contains(wish.nodes, node);
}

model::Result<model::MachinePlan> plan_machines(const MachineSituation& situation) {
  return MachinePlanner(situation).run();
}

}  // namespace pgmahout::decide
