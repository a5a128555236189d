#include "controller/observe/proxmox_probe.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "controller/model/safe_text.hpp"
#include "model/json.hpp"
#include "model/parse.hpp"
#include "settings/address.hpp"

namespace pgmahout::observe {

namespace {

using model::ProxmoxHost;
using model::ProxmoxVm;

// Proxmox writes a number or a switch now as a number, now as text.
std::string api_text(const nlohmann::json& object, const std::string& name) {
  const auto found = object.find(name);
  if (found == object.end() || found->is_null()) return {};
  if (found->is_boolean()) return found->get<bool>() ? "1" : "0";
  return found->is_string() ? found->get<std::string>() : model::to_line(*found);
}

template <typename Number>
Number api_number(const nlohmann::json& object, const std::string& name) {
  return model::leading_number<Number>(api_text(object, name)).value_or(0);
}

bool set_has_address(const nlohmann::json& entries, const std::string& text) {
  const auto address = settings::parse_address(text);
  bool has = false;
  for (const auto& entry : entries) {
    const std::string listed = api_text(entry, "cidr");
    const auto network = settings::parse_network(listed);
    const bool matches = address && (network ? network->contains(*address)
                                             : settings::parse_address(listed) == address);
    if (matches && api_text(entry, "nomatch") == "1") return false;
    has = has || matches;
  }
  return has;
}

// The first error ends the probe: every later question then has an empty answer.
class ProxmoxProbe {
 public:
  ProxmoxProbe(ports::ProxmoxApi& api, const model::Cluster& cluster)
      : api_(api), cluster_(cluster), proxmox_(cluster.proxmox) {}

  model::Result<model::ProxmoxState> run() {
    state_.version =
        model::parse_version(api_text(ask("/version"), "release")).value_or(model::Version{});
    read_hosts();
    read_rights();
    for (ProxmoxHost& host : state_.hosts)
      if (host.online) read_host(host);
    read_pool();
    for (ProxmoxVm& vm : state_.vms)
      if (matters(vm)) read_vm(vm);
    read_rights();  // those that the templates show to be needed
    read_taken_ids();
    if (error_) return std::unexpected(*error_);
    return std::move(state_);
  }

 private:
  nlohmann::json ask(const std::string& path, const ports::ApiParameters& parameters = {}) {
    if (error_) return {};
    auto answer = api_.get(path, parameters);
    if (answer) return *std::move(answer);
    error_ = answer.error();
    return {};
  }

  void read_hosts() {
    for (const auto& each : ask("/nodes"))
      state_.hosts.push_back({.name = api_text(each, "node"),
                              .online = api_text(each, "status") == "online",
                              .free_memory = api_number<std::int64_t>(each, "maxmem") -
                                             api_number<std::int64_t>(each, "mem")});
    std::ranges::sort(state_.hosts, {}, &ProxmoxHost::name);
    // A VM that is being made is in no list yet.
    for (ProxmoxHost& host : state_.hosts) {
      if (!host.online || error_) continue;
      const auto quiet = api_.await_own_tasks(host.name);
      host.online = quiet.has_value();
      if (!quiet && quiet.error().kind != model::ErrorKind::no_answer) error_ = quiet.error();
    }
  }

  void read_rights() {
    for (const auto& needed : needed_rights(cluster_, state_)) {
      if (state_.rights.contains(needed.path)) continue;
      const auto answer = ask("/access/permissions", {{"path", needed.path}});
      if (!answer.contains(needed.path)) continue;
      for (const auto& right : answer[needed.path].items())
        state_.rights[needed.path].insert(right.key());
    }
  }

  // The node's own list of VMs is fresh. That of the whole cluster lags behind.
  void read_host(ProxmoxHost& host) {
    const std::string path = "/nodes/" + model::percent_encoded(host.name);
    for (const auto& each : ask(path + "/qemu"))
      state_.vms.push_back({.id = api_number<int>(each, "vmid"),
                            .host = host.name,
                            .name = api_text(each, "name"),
                            .running = api_text(each, "status") == "running"});
    for (const auto& each : ask(path + "/network", {{"type", "any_bridge"}}))
      host.bridges.insert(api_text(each, "iface"));
    for (const auto& each : ask(path + "/storage")) {
      const auto content = model::split_at(api_text(each, "content"), ',');
      if (api_text(each, "active") == "1")
        host.storages[api_text(each, "storage")] = {{content.begin(), content.end()},
                                                    api_text(each, "shared") == "1"};
    }
    const auto images = host.storages.find(proxmox_.image_storage);
    if (images == host.storages.end() || !images->second.content.contains("import")) return;
    for (const auto& each :
         ask(path + "/storage/" + proxmox_.image_storage + "/content", {{"content", "import"}}))
      host.has_image = host.has_image || api_text(each, "volid") == image_volume(proxmox_);
  }

  void read_pool() {
    if (!state_.may(model::pool_path(proxmox_), "Pool.Audit")) return;
    for (const auto& pool : ask("/pools", {{"poolid", proxmox_.pool}})) {
      if (!pool.contains("members")) continue;
      for (const auto& member : pool["members"]) {
        if (api_text(member, "type") != "qemu") continue;
        const int id = api_number<int>(member, "vmid");
        if (state_.find(id) == nullptr)
          state_.vms.push_back(
              {.id = id, .host = api_text(member, "node"), .name = api_text(member, "name")});
        std::ranges::find(state_.vms, id, &ProxmoxVm::id)->in_pool = true;
      }
    }
  }

  [[nodiscard]] bool matters(const ProxmoxVm& vm) const {
    const auto host = std::ranges::find(state_.hosts, vm.host, &ProxmoxHost::name);
    return host != state_.hosts.end() && host->online &&
           state_.may(model::pool_path(proxmox_), "VM.Audit") &&
           (vm.in_pool || cluster_.find(vm.name) != nullptr ||
            std::ranges::any_of(cluster_.nodes, [&](const model::Node& node) {
              return node.vm.template_id == vm.id;
            }));
  }

  void read_vm(ProxmoxVm& vm) {
    const std::string path = fmt::format("/nodes/{}/qemu/{}", vm.host, vm.id);
    const auto config = ask(path + "/config");
    for (const auto& entry : config.items()) vm.config[entry.key()] = api_text(config, entry.key());
    vm.name = vm.setting("name");
    if (model::field_of(vm.setting("net0"), "firewall") == "1")
      vm.firewall = read_firewall(path + "/firewall");
  }

  // The IP set filters also while the option ipfilter is off.
  model::VmFirewall read_firewall(const std::string& path) {
    constexpr const char* kFilter = "ipfilter-net0";
    const auto options = ask(path + "/options");
    if (api_text(options, "enable") != "1") return {};
    model::VmFirewall firewall{.drops_incoming = api_text(options, "policy_in") != "ACCEPT",
                               .drops_vip = api_text(options, "ipfilter") == "1"};
    for (const auto& set : ask(path + "/ipset"))
      if (api_text(set, "name") == kFilter)
        firewall.drops_vip = !set_has_address(ask(path + "/ipset/" + kFilter), cluster_.vip);
    return firewall;
  }

  void read_taken_ids() {
    for (const model::Node& node : cluster_.nodes) {
      if (node.vm.id == 0 || error_) continue;
      const auto free = api_.get("/cluster/nextid", {{"vmid", std::to_string(node.vm.id)}});
      if (free) continue;
      if (!free.error().what.contains("already exists")) error_ = free.error();
      state_.taken.insert(node.vm.id);
    }
  }

  ports::ProxmoxApi& api_;
  const model::Cluster& cluster_;
  const model::Proxmox& proxmox_;
  model::ProxmoxState state_;
  std::optional<model::Error> error_;
};

}  // namespace

model::Result<model::ProxmoxState> probe_proxmox(ports::ProxmoxApi& api,
                                                 const model::Cluster& cluster) {
  return ProxmoxProbe(api, cluster).run();
}

}  // namespace pgmahout::observe
