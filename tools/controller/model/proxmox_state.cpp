#include "controller/model/proxmox_state.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "controller/model/safe_text.hpp"
#include "model/byte_text.hpp"
#include "model/lower_case.hpp"
#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

constexpr std::string_view kMarkBegins = "pgmahout-mark: ";

bool is_disk(const std::string& key, const std::string& value) {
  constexpr std::array<std::string_view, 4> kBuses{"scsi", "virtio", "sata", "ide"};
  const std::size_t digit = key.find_first_of("0123456789");
  return digit != std::string::npos && std::ranges::contains(kBuses, key.substr(0, digit)) &&
         field_of(value, "media") != "cdrom" && !value.contains("cloudinit");
}

bool has_note(const ProxmoxVm& vm, std::string_view wanted) {
  return std::ranges::any_of(split_at(vm.setting("description"), '\n'),
                             [&](const std::string& line) { return trimmed(line) == wanted; });
}

// The bridge of an SDN zone is listed only with a right in that zone, whose name the token cannot
// read.
void add_bridge(const ProxmoxState& state, const std::string& bridge,
                std::vector<NeededRights>& needed) {
  const std::string path = "/sdn/zones/localnetwork/" + bridge;
  const bool is_listed = std::ranges::any_of(
      state.hosts, [&](const ProxmoxHost& host) { return host.bridges.contains(bridge); });
  if ((!is_listed || state.rights.contains(path)) &&
      !std::ranges::contains(needed, path, &NeededRights::path))
    needed.push_back({path, "pgmahout-bridge", {"SDN.Use"}});
}

// Its storages matter only if the clone could go to another Proxmox node.
void add_template(const Proxmox& proxmox, const ProxmoxState& state, int id,
                  std::vector<NeededRights>& needed) {
  needed.push_back({fmt::format("/vms/{}", id), "pgmahout-template", {"VM.Audit", "VM.Clone"}});
  const ProxmoxVm* source = state.find(id);
  if (source == nullptr) return;
  for (const auto& [key, value] : source->config)
    if (key.starts_with("net") && !field_of(value, "bridge").empty())
      add_bridge(state, field_of(value, "bridge"), needed);
  if (!state.is_shared(proxmox.storage)) return;
  for (const auto& storage : source->storages())
    if (storage != proxmox.storage)
      needed.push_back({"/storage/" + storage, "pgmahout-look", {"Datastore.Audit"}});
}

}  // namespace

std::set<std::string> ProxmoxVm::storages() const {
  std::set<std::string> names;
  for (const auto& [key, value] : config)
    if (is_disk(key, value) || key.starts_with("efidisk") || key.starts_with("tpmstate"))
      names.insert(value.substr(0, value.find(':')));
  return names;
}

bool ProxmoxState::is_shared(const std::string& storage) const {
  return std::ranges::any_of(hosts, [&](const ProxmoxHost& host) {
    return host.storages.contains(storage) && host.storages.at(storage).shared;
  });
}

std::string ProxmoxVm::setting(const std::string& key) const {
  const auto found = config.find(key);
  return found == config.end() ? "" : found->second;
}

std::vector<std::string> ProxmoxVm::disks() const {
  std::vector<std::string> keys;
  for (const auto& key : split_at(field_of(setting("boot"), "order"), ';'))
    if (config.contains(key) && is_disk(key, setting(key))) keys.push_back(key);
  for (const auto& [key, value] : config)
    if (is_disk(key, value) && !std::ranges::contains(keys, key)) keys.push_back(key);
  return keys;
}

double ProxmoxVm::disk_gb() const {
  constexpr std::string_view kUnits = "KMGT";
  constexpr double kStep = 1024;
  const auto keys = disks();
  const std::string size = keys.empty() ? "" : field_of(setting(keys.front()), "size");
  if (size.empty()) return 0;
  const auto unit = kUnits.find(size.back());
  const double steps = unit == std::string_view::npos ? 0 : static_cast<double>(unit) + 1;
  return leading_number<double>(size).value_or(0) * std::pow(kStep, steps - 3);
}

bool ProxmoxState::may(const std::string& path, const std::string& right) const {
  const auto found = rights.find(path);
  return found != rights.end() && found->second.contains(right);
}

const ProxmoxVm* ProxmoxState::find(int id) const {
  const auto found = std::ranges::find(vms, id, &ProxmoxVm::id);
  return found == vms.end() ? nullptr : &*found;
}

std::string pool_path(const Proxmox& proxmox) { return "/pool/" + proxmox.pool; }

std::vector<NeededRights> needed_rights(const Cluster& cluster, const ProxmoxState& state) {
  const Proxmox& proxmox = cluster.proxmox;
  std::vector<NeededRights> needed{
      {pool_path(proxmox),
       "pgmahout-pool",
       {"Pool.Audit", "VM.Allocate", "VM.Audit", "VM.PowerMgmt", "VM.Config.CDROM", "VM.Config.CPU",
        "VM.Config.Cloudinit", "VM.Config.Disk", "VM.Config.HWType", "VM.Config.Memory",
        "VM.Config.Network", "VM.Config.Options"}},
      {"/storage/" + proxmox.storage,
       "pgmahout-disks",
       {"Datastore.AllocateSpace", "Datastore.Audit"}}};
  add_bridge(state, proxmox.bridge, needed);
  std::set<int> templates;
  for (const Node& node : cluster.nodes) templates.insert(node.vm.template_id);
  const bool downloads = templates.erase(0) > 0;
  for (const int id : templates) add_template(proxmox, state, id, needed);
  if (!downloads) return needed;
  needed.push_back({"/storage/" + proxmox.image_storage,
                    "pgmahout-images",
                    {"Datastore.AllocateTemplate", "Datastore.Audit"}});
  for (const ProxmoxHost& host : state.hosts)
    if (std::ranges::any_of(cluster.nodes, [&](const Node& node) {
          return node.vm.host.empty() || node.vm.host == host.name;
        }))
      needed.push_back({"/nodes/" + host.name, "pgmahout-download", {"Sys.AccessNetwork"}});
  return needed;
}

std::vector<std::string> split_at(std::string_view text, char separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

std::string field_of(std::string_view value, std::string_view key) {
  const std::string begins = std::string(key) + "=";
  for (const auto& part : split_at(value, ','))
    if (part.starts_with(begins)) return part.substr(begins.size());
  return {};
}

std::string image_file(const Proxmox& proxmox) {
  std::string stem = proxmox.image.substr(0, proxmox.image.find('?'));
  stem = stem.substr(stem.rfind('/') + 1);
  stem = stem.substr(0, stem.rfind('.'));
  std::erase_if(stem, [](char c) { return percent_encoded({&c, 1}).size() > 1 || c == '~'; });
  // Proxmox refuses other endings, such as Ubuntu's .img.
  return fmt::format("pgmahout-{}-{}.qcow2", stem,
                     short_hash(proxmox.image + lower_case(proxmox.image_checksum)));
}

std::string image_volume(const Proxmox& proxmox) {
  return proxmox.image_storage + ":import/" + image_file(proxmox);
}

std::string mark_line(const Proxmox& proxmox, const std::string& name, int id) {
  return fmt::format("{}{} {} {}", kMarkBegins, proxmox.mark, name, id);
}

bool is_ours(const Proxmox& proxmox, const ProxmoxVm& vm) {
  return vm.in_pool && !vm.is_template() &&
         has_note(vm, mark_line(proxmox, vm.setting("name"), vm.id));
}

bool is_unmarked_namesake(const ProxmoxVm& vm, const std::string& node) {
  return vm.name == node && !vm.setting("description").contains(kMarkBegins);
}

bool is_unfinished(const ProxmoxVm& vm) { return has_note(vm, kUnfinishedLine); }

const ProxmoxVm* own_vm(const Proxmox& proxmox, const ProxmoxState& state,
                        const std::string& node) {
  const auto found = std::ranges::find_if(
      state.vms, [&](const ProxmoxVm& vm) { return vm.name == node && is_ours(proxmox, vm); });
  return found == state.vms.end() ? nullptr : &*found;
}

std::string serial_prefix(int id) { return fmt::format("pgmahout-{}-", id); }

Secret secret_serial(const ProxmoxVm& vm) {
  const auto serial = from_base64(field_of(vm.setting("smbios1"), "serial")).value_or("");
  return Secret(serial.starts_with(serial_prefix(vm.id)) ? serial : "");
}

}  // namespace pgmahout::model
