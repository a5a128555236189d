#include <algorithm>
#include <array>
#include <cctype>

#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::int64_t kHighestVmId = 999'999'999;
constexpr std::size_t kFingerprintLength = 95;
constexpr std::size_t kSha256Length = 64;
constexpr std::size_t kSha512Length = 128;

bool has_only(std::string_view text, std::string_view besides_letters_and_digits) {
  return std::ranges::all_of(text, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           besides_letters_and_digits.contains(c);
  });
}

bool is_hexadecimal(char c) { return std::isxdigit(static_cast<unsigned char>(c)) != 0; }

bool is_api_address(const std::string& text) {
  constexpr std::string_view kScheme = "https://";
  if (!text.starts_with(kScheme)) return text.empty();
  std::string_view host = std::string_view(text).substr(kScheme.size());
  if (host.ends_with('/')) host.remove_suffix(1);
  return !host.empty() && has_only(host, "-._:[]");
}

bool is_fingerprint(const std::string& text) {
  for (std::size_t at = 0; at < text.size(); ++at)
    if (at % 3 == 2 ? text[at] != ':' : !is_hexadecimal(text[at])) return false;
  return text.empty() || text.size() == kFingerprintLength;
}

bool is_checksum(const std::string& text) {
  return (text.empty() || text.size() == kSha256Length || text.size() == kSha512Length) &&
         std::ranges::all_of(text, is_hexadecimal);
}

bool is_download(const std::string& text) {
  return text.empty() || ((text.starts_with("https://") || text.starts_with("http://")) &&
                          has_only(text, "-._~:/?[]&+,=%"));
}

constexpr TextForm kApiAddress{"URL", "an address like https://pve1.example.com:8006",
                               is_api_address};
constexpr TextForm kFingerprint{"fingerprint", "32 pairs of hexadecimal digits with colons between",
                                is_fingerprint};
constexpr TextForm kChecksum{"checksum", "a SHA-256 or SHA-512 in hexadecimal digits", is_checksum};
constexpr TextForm kDownload{"URL", "an http or https address without a password", is_download};
constexpr TextForm kNameOrNothing{"name", "letters, digits, \"_\", \"-\" or \".\"",
                                  [](const std::string& text) { return has_only(text, "_-."); }};

template <std::string model::Proxmox::* kField>
constexpr Setting proxmox_text(std::string_view key, const TextForm& form,
                               std::string_view default_text, std::string_view doc) {
  return {.key = key,
          .scope = Scope::cluster,
          .type = TextType{&form, [](Target& t,
                                     std::string v) { t.cluster->proxmox.*kField = std::move(v); }},
          .default_text = default_text,
          .doc = doc};
}

template <int model::WantedVm::* kField>
constexpr Setting vm_number(std::string_view key, std::pair<std::int64_t, std::int64_t> range,
                            std::string_view default_text, std::string_view doc) {
  return {.key = key,
          .scope = Scope::node,
          .type = IntegerType{range.first, range.second,
                              [](Target& t, std::int64_t v) {
                                t.node->vm.*kField = static_cast<int>(v);
                              }},
          .default_text = default_text,
          .doc = doc};
}

using model::Proxmox;
using model::WantedVm;

constexpr std::array kProxmoxRows{
    proxmox_text<&Proxmox::url>("pgmahout_proxmox_url", kApiAddress, "",
                                "A node of the [Proxmox](machines.md) cluster on which pgmahout "
                                "makes the VMs. Empty: the machines exist already."),
    Setting{.key = "pgmahout_proxmox_token",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->proxmox.token = std::move(v);
            }},
            .default_text = "",
            .doc = "The API token, as USER@REALM!NAME=SECRET. It stays on the controller."},
    proxmox_text<&Proxmox::fingerprint>(
        "pgmahout_proxmox_fingerprint", kFingerprint, "",
        "SHA-256 fingerprint of that node's certificate. It changes when the certificate is "
        "renewed. Empty: a CA must have signed the certificate."),
    proxmox_text<&Proxmox::authorities>(
        "pgmahout_proxmox_ca", form::kCertificates, "",
        "That CA, such as /etc/pve/pve-root-ca.pem. Empty: the controller's trust store."),
    proxmox_text<&Proxmox::mark>("pgmahout_proxmox_mark", kNameOrNothing, "",
                                 "A random word that no other cluster has. It goes into the notes "
                                 "of each VM, and only VMs with it are changed. Never change it."),
    proxmox_text<&Proxmox::pool>("pgmahout_proxmox_pool", form::kClusterName, "pgmahout",
                                 "The pool of the VMs. The token needs no rights on other VMs."),
    proxmox_text<&Proxmox::storage>(
        "pgmahout_proxmox_storage", form::kClusterName, "local-lvm",
        "Storage for the disks. Local storage is best: the nodes replicate by themselves."),
    proxmox_text<&Proxmox::bridge>(
        "pgmahout_proxmox_bridge", form::kClusterName, "vmbr0",
        "The bridge of the Proxmox nodes that leads to pgmahout_network."),
    Setting{.key = "pgmahout_proxmox_vlan",
            .scope = Scope::cluster,
            .type = IntegerType{0, 4094,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxmox.vlan = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "VLAN tag of the VMs on that bridge. 0: their traffic is untagged."},
    proxmox_text<&Proxmox::gateway>("pgmahout_proxmox_gateway", form::kAddressOrNone, "",
                                    "The VMs' router, by which they fetch their packages."),
    proxmox_text<&Proxmox::name_server>("pgmahout_proxmox_name_server", form::kAddressOrNone, "",
                                        "The VMs' DNS server. Empty: that of their Proxmox node."),
    proxmox_text<&Proxmox::image>("pgmahout_proxmox_image", kDownload, "",
                                  "A qcow2 image with cloud-init, which Proxmox 8.4 or newer "
                                  "downloads once to each node."),
    proxmox_text<&Proxmox::image_checksum>(
        "pgmahout_proxmox_image_checksum", kChecksum, "",
        "The image's checksum. Without one, only the https certificate protects the image."),
    proxmox_text<&Proxmox::image_storage>(
        "pgmahout_proxmox_image_storage", form::kClusterName, "local",
        "Storage for the image; its content must include Import."),
    Setting{
        .key = "pgmahout_proxmox_node",
        .scope = Scope::node,
        .type = TextType{&kNameOrNothing,
                         [](Target& t, std::string v) { t.node->vm.host = std::move(v); }},
        .default_text = "",
        .doc = "The Proxmox node for a new VM. Empty: the one with the fewest of this cluster."},
    vm_number<&WantedVm::id>("pgmahout_proxmox_vmid", {0, kHighestVmId}, "0",
                             "The ID that a new VM gets in Proxmox. 0: the next free one."),
    vm_number<&WantedVm::template_id>(
        "pgmahout_proxmox_template", {0, kHighestVmId}, "0",
        "ID of a template with cloud-init, which is cloned in place of the image. 0: none."),
    vm_number<&WantedVm::cores>("pgmahout_proxmox_cores", {1, 1024}, "2",
                                "Cores of a new VM. An existing VM keeps its cores."),
    vm_number<&WantedVm::memory_mb>("pgmahout_proxmox_memory_mb", {1024, 1 << 24}, "4096",
                                    "Memory of a new VM, in MiB. Proxmox never takes it back."),
    vm_number<&WantedVm::disk_gb>(
        "pgmahout_proxmox_disk_gb", {8, 1 << 20}, "40",
        "Disk of a new VM, in GiB. It holds the system, the data and the WAL archive."),
};

}  // namespace

std::span<const Setting> proxmox_rows() { return kProxmoxRows; }

}  // namespace pgmahout::settings
