#include "controller/act/machines/vm_requests.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "controller/model/safe_text.hpp"
#include "model/byte_text.hpp"
#include "model/lower_case.hpp"
#include "model/parse.hpp"

namespace pgmahout::act {

namespace {

using model::MachineAction;
using model::MachineStep;
using model::ProxmoxVm;
using ports::ApiParameters;
using ports::ApiRequest;

ApiParameters merged(ApiParameters first, ApiParameters second) {
  first.merge(second);
  return first;
}

// Proxmox generates no UUID if smbios1 is given.
std::string smbios_for(int id, const std::string& random) {
  const std::string digits = model::to_hex(random);
  return fmt::format("uuid={}-{}-4{}-8{}-{},base64=1,serial={}", digits.substr(0, 8),
                     digits.substr(8, 4), digits.substr(13, 3), digits.substr(17, 3),
                     digits.substr(20, 12),
                     model::to_base64(model::serial_prefix(id) + digits.substr(32)));
}

// The same for an imported image and a clone.
ApiParameters own_settings(const model::Cluster& cluster, const MachineStep& step,
                           const VmIdentity& identity) {
  const model::Proxmox& proxmox = cluster.proxmox;
  const model::Node& node = *cluster.find(step.node);
  const auto key = model::split_at(identity.public_key, ' ');
  ApiParameters settings{
      {"cores", std::to_string(node.vm.cores)},
      {"memory", std::to_string(node.vm.memory_mb)},
      {"balloon", "0"},
      {"onboot", "1"},
      {"serial0", "socket"},  // without it Debian 12 panics after its disk has grown
      {"net0", "virtio,bridge=" + proxmox.bridge +
                   (proxmox.vlan == 0 ? "" : fmt::format(",tag={}", proxmox.vlan))},
      {"ciuser", identity.user},
      {"ciupgrade", "0"},
      // Proxmox wants it encoded once more, and would put a comment into YAML without quotes.
      {"sshkeys", model::percent_encoded(key.at(0) + " " + key.at(1))},
      {"ipconfig0", fmt::format("ip{0}={1}/{2},gw{0}={3}", node.address.contains(':') ? "6" : "",
                                node.address, cluster.network_prefix, proxmox.gateway)},
      {"smbios1", smbios_for(step.id, identity.random)}};
  if (!proxmox.name_server.empty()) settings["nameserver"] = proxmox.name_server;
  return settings;
}

// The mark comes with the creating request, so no VM of ours is ever without it.
ApiParameters marked(const model::Cluster& cluster, const MachineStep& step) {
  return {{"name", step.node},
          {"pool", cluster.proxmox.pool},
          {"description",
           fmt::format("A node of the PostgreSQL cluster {}. Do not roll it back to a snapshot.\n\n"
                       "{}\n\n{}",
                       cluster.name, mark_line(cluster.proxmox, step.node, step.id),
                       model::kUnfinishedLine)}};
}

ApiRequest download_request(const model::Proxmox& proxmox, const MachineStep& step) {
  constexpr std::size_t kBitsOfDigit = 4;
  ApiRequest request{
      "POST",
      fmt::format("/nodes/{}/storage/{}/download-url", step.host, proxmox.image_storage),
      {{"content", "import"}, {"url", proxmox.image}, {"filename", image_file(proxmox)}}};
  if (proxmox.image_checksum.empty()) return request;
  request.parameters["checksum"] = model::lower_case(proxmox.image_checksum);
  request.parameters["checksum-algorithm"] =
      fmt::format("sha{}", proxmox.image_checksum.size() * kBitsOfDigit);
  return request;
}

ApiRequest create_request(const model::Cluster& cluster, const MachineStep& step,
                          const VmIdentity& identity) {
  const model::Proxmox& proxmox = cluster.proxmox;
  const ApiParameters hardware{
      {"vmid", std::to_string(step.id)},
      {"ostype", "l26"},
      {"cpu", "x86-64-v2-AES"},
      {"scsihw", "virtio-scsi-single"},
      {"boot", "order=scsi0"},
      {"scsi0", fmt::format("{}:0,import-from={},cache=none,iothread=1,discard=on", proxmox.storage,
                            image_volume(proxmox))},
      {"scsi1", proxmox.storage + ":cloudinit"}};
  return {"POST", "/nodes/" + step.host + "/qemu",
          merged(merged(hardware, marked(cluster, step)), own_settings(cluster, step, identity))};
}

ApiRequest clone_request(const model::Cluster& cluster, const model::ProxmoxState& state,
                         const MachineStep& step) {
  const ProxmoxVm& source = *state.find(cluster.find(step.node)->vm.template_id);
  ApiParameters copy{
      {"newid", std::to_string(step.id)}, {"full", "1"}, {"storage", cluster.proxmox.storage}};
  if (source.host != step.host) copy["target"] = step.host;
  return {"POST", fmt::format("/nodes/{}/qemu/{}/clone", source.host, source.id),
          merged(copy, marked(cluster, step))};
}

// A template may lack the drive. Under UEFI it is missed on IDE, so SCSI is preferred.
ApiParameters cloud_init_drive(const model::Proxmox& proxmox, const ProxmoxVm& vm) {
  if (std::ranges::any_of(vm.config, [](const auto& entry) {
        return entry.second.contains("cloudinit") && entry.second.contains("media=cdrom");
      }))
    return {};
  const std::string bus = vm.setting("scsihw").starts_with("virtio") ? "scsi" : "ide";
  int slot = 0;
  while (vm.config.contains(bus + std::to_string(slot))) ++slot;
  return {{bus + std::to_string(slot), proxmox.storage + ":cloudinit"}};
}

// A clone has all settings of its template. The password would open an account with sudo, and
// most snippets replace our login or address.
ApiParameters clone_settings(ApiParameters own, const ProxmoxVm& vm) {
  for (const std::string kept : {"firewall", "mtu", "queues", "rate"})
    if (const auto value = model::field_of(vm.setting("net0"), kept); !value.empty())
      own["net0"] += fmt::format(",{}={}", kept, value);
  std::vector<std::string> deleted;
  for (const char* name : {"cipassword", "sockets", "vcpus"})
    if (vm.config.contains(name)) deleted.emplace_back(name);
  if (const auto vendor = model::field_of(vm.setting("cicustom"), "vendor"); !vendor.empty())
    own["cicustom"] = "vendor=" + vendor;
  else if (vm.config.contains("cicustom"))
    deleted.emplace_back("cicustom");
  if (!deleted.empty()) own["delete"] = fmt::format("{}", fmt::join(deleted, ","));
  return own;
}

// Any user with VM.Audit can read the serial number, so it goes when it has served.
ApiParameters finished(const ProxmoxVm& vm) {
  std::string notes;
  for (const auto& line : model::split_at(vm.setting("description"), '\n'))
    if (model::trimmed(line) != model::kUnfinishedLine) notes += line + "\n";
  return {{"description", std::string(model::trimmed(notes))},
          {"smbios1", "uuid=" + model::field_of(vm.setting("smbios1"), "uuid")},
          {"protection", "1"}};
}

}  // namespace

ports::ApiRequest request_for(const model::Cluster& cluster, const model::ProxmoxState& state,
                              const MachineStep& step, const VmIdentity& identity) {
  if (step.action == MachineAction::download) return download_request(cluster.proxmox, step);
  if (step.action == MachineAction::create) return create_request(cluster, step, identity);
  if (step.action == MachineAction::clone) return clone_request(cluster, state, step);
  const ProxmoxVm& vm = *state.find(step.id);
  const std::string path = fmt::format("/nodes/{}/qemu/{}", vm.host, vm.id);
  // With the digest, Proxmox refuses if the VM has changed since it was judged to be ours.
  const auto put = [&](const std::string& part, ApiParameters parameters) {
    parameters["digest"] = vm.setting("digest");
    return ApiRequest{"PUT", path + part, std::move(parameters)};
  };
  switch (step.action) {
    case MachineAction::configure:
      return put("/config", merged(clone_settings(own_settings(cluster, step, identity), vm),
                                   cloud_init_drive(cluster.proxmox, vm)));
    case MachineAction::grow:
      return put("/resize", {{"disk", vm.disks().empty() ? "scsi0" : vm.disks().front()},
                             {"size", fmt::format("{}G", cluster.find(step.node)->vm.disk_gb)}});
    case MachineAction::start:
      return {"POST", path + "/status/start", {}};
    case MachineAction::unprotect:
      return put("/config", {{"protection", "0"}});
    case MachineAction::stop:
      return {"POST", path + "/status/stop", {}};
    case MachineAction::destroy:
      return {"DELETE", path, {{"purge", "1"}}};
    default:
      return put("/config", finished(vm));
  }
}

}  // namespace pgmahout::act
