#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// A VM's own firewall. The token cannot see whether the datacenter's switch is on.
struct VmFirewall {
  bool drops_incoming = false;  ///< unless a rule allows it
  bool drops_vip = false;       ///< its filter of source addresses lacks the virtual IP
};

/// A VM that the token sees.
struct ProxmoxVm {
  int id = 0;
  std::string host;
  std::string name;  ///< empty: unknown
  bool in_pool = false;
  bool running = false;
  std::map<std::string, std::string> config;  ///< empty: it was not read
  VmFirewall firewall;

  /// One entry of the configuration; empty if it is not set.
  [[nodiscard]] std::string setting(const std::string& key) const;
  [[nodiscard]] bool is_template() const { return setting("template") == "1"; }
  /// The keys of its disks, such as "scsi0". The one that it boots from comes first.
  [[nodiscard]] std::vector<std::string> disks() const;
  [[nodiscard]] std::set<std::string> storages() const;
  /// The size of that first disk; 0: unknown.
  [[nodiscard]] double disk_gb() const;
};

struct ProxmoxStorage {
  std::set<std::string> content;
  bool shared = false;
};

/// A node of the Proxmox cluster. It is called a host here, because a node is one of ours.
struct ProxmoxHost {
  std::string name;
  bool online = false;
  std::int64_t free_memory = 0;
  std::map<std::string, ProxmoxStorage> storages;  ///< the active ones
  std::set<std::string> bridges;
  bool has_image = false;
};

/// The Proxmox cluster as the token sees it. Its lists silently omit everything else.
struct ProxmoxState {
  Version version;
  std::map<std::string, std::set<std::string>> rights;  ///< by path
  std::vector<ProxmoxHost> hosts;
  std::vector<ProxmoxVm> vms;
  std::set<int> taken;  ///< the inventory's IDs that any VM has, seen or not

  [[nodiscard]] bool may(const std::string& path, const std::string& right) const;
  [[nodiscard]] const ProxmoxVm* find(int id) const;
  [[nodiscard]] bool is_shared(const std::string& storage) const;
};

/// Rights that the token needs on one path.
struct NeededRights {
  std::string path;
  std::string role;  ///< a name for the role that has them
  std::vector<std::string> rights;
};

/// The path on which the token has its rights to the VMs.
[[nodiscard]] std::string pool_path(const Proxmox& proxmox);
[[nodiscard]] std::vector<NeededRights> needed_rights(const Cluster& cluster,
                                                      const ProxmoxState& state);

/// A field of a value like "local:vm-1-disk-0,cache=none"; empty if it has none.
[[nodiscard]] std::string field_of(std::string_view value, std::string_view key);
[[nodiscard]] std::vector<std::string> split_at(std::string_view text, char separator);

/// The image's name on the storage. It changes with its URL or checksum.
[[nodiscard]] std::string image_file(const Proxmox& proxmox);
[[nodiscard]] std::string image_volume(const Proxmox& proxmox);

/// A line of a VM's notes, from its creation until its host key is pinned.
inline constexpr std::string_view kUnfinishedLine = "pgmahout has not finished this VM.";

/// The line of the notes that makes a VM ours. It has the ID, because a clone inherits the notes.
[[nodiscard]] std::string mark_line(const Proxmox& proxmox, const std::string& name, int id);
/// Whether its pool, name, ID and mark all agree.
[[nodiscard]] bool is_ours(const Proxmox& proxmox, const ProxmoxVm& vm);
/// Whether it has that name, and the mark of no cluster.
[[nodiscard]] bool is_unmarked_namesake(const ProxmoxVm& vm, const std::string& node);
[[nodiscard]] bool is_unfinished(const ProxmoxVm& vm);
/// Our VM for that node, or null.
[[nodiscard]] const ProxmoxVm* own_vm(const Proxmox& proxmox, const ProxmoxState& state,
                                      const std::string& node);

/// The beginning of the serial number by which a VM proves its host key. The rest is random.
[[nodiscard]] std::string serial_prefix(int id);
/// That serial number; empty if the VM has none, or that of its template.
[[nodiscard]] Secret secret_serial(const ProxmoxVm& vm);

}  // namespace pgmahout::model
