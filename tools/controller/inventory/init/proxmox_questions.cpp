#include "controller/inventory/init/proxmox_questions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "controller/inventory/init/new_files.hpp"
#include "model/parse.hpp"
#include "model/platforms.hpp"
#include "settings/address.hpp"

namespace pgmahout::inventory {

namespace {

constexpr std::string_view kNoProxmoxValue = "none";

std::string usual_image(const InitInput& input) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 2> kReleases{
      {{"debian12", "bookworm/latest/debian-12"}, {"debian13", "trixie/latest/debian-13"}}};
  for (const auto& [system, release] : kReleases)
    if (system == input.system)
      return fmt::format("https://cloud.debian.org/images/cloud/{}-genericcloud-amd64.qcow2",
                         release);
  return {};
}

std::string usual_gateway(const InitInput& input) {
  auto network = settings::parse_network(input.network);
  if (!network) return {};
  network->base.bytes.at(static_cast<std::size_t>(network->base.bits() / 8 - 1)) |= 1U;
  return to_string(network->base);
}

std::string unless_none(const std::string& answer) {
  return answer == kNoProxmoxValue ? "" : answer;
}

std::string objection_unless_none(std::string_view key, const std::string& answer) {
  return answer == kNoProxmoxValue ? "" : objection_of_table(key, answer);
}

std::string objection_to_system(const InitInput& input) {
  std::vector<std::string_view> known;
  for (const auto& platform : model::platforms()) known.push_back(platform.id);
  return std::ranges::contains(known, input.system)
             ? ""
             : fmt::format("must be one of {}", fmt::join(known, ", "));
}

// The versions of the packages have followed from the system.
bool is_of_another_system(const InitInput& input) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kNames{
      {{"ubuntu", "ubuntu"}, {"debian-12", "debian12"}, {"debian-13", "debian13"}}};
  const std::string file = input.proxmox_source.substr(input.proxmox_source.rfind('/') + 1);
  return !input.system.empty() && std::ranges::any_of(kNames, [&](const auto& each) {
    return file.contains(each.first) && !input.system.starts_with(each.second);
  });
}

std::string objection_to_source(const InitInput& input) {
  if (is_of_another_system(input))
    return "this image is not of the system " + input.system + "; begin again to choose another";
  const bool is_template = model::parse_number<int>(input.proxmox_source).has_value();
  return objection_of_table(is_template ? "pgmahout_proxmox_template" : "pgmahout_proxmox_image",
                            input.proxmox_source);
}

constexpr std::array kProxmoxQuestions{
    Question{"--proxmox-url", "pgmahout_proxmox_url", "Address of a Proxmox node",
             "https://10.0.0.11:8006", &InitInput::proxmox_url, nullptr,
             [](const InitInput& input) {
               return objection_of_table("pgmahout_proxmox_url", input.proxmox_url);
             }},
    Question{"--proxmox-fingerprint", "pgmahout_proxmox_fingerprint",
             "Fingerprint of its certificate (\"pvenode cert info\" there), or none if this "
             "machine trusts its CA",
             "3A:F1:...:9C", &InitInput::proxmox_fingerprint, nullptr,
             [](const InitInput& input) {
               return objection_unless_none("pgmahout_proxmox_fingerprint",
                                            input.proxmox_fingerprint);
             }},
    Question{"--proxmox-storage", "pgmahout_proxmox_storage", "Storage for the disks", "local-zfs",
             &InitInput::proxmox_storage,
             [](const InitInput&) { return default_of_table("pgmahout_proxmox_storage"); },
             [](const InitInput& input) {
               return objection_of_table("pgmahout_proxmox_storage", input.proxmox_storage);
             }},
    Question{"--proxmox-bridge", "pgmahout_proxmox_bridge", "Bridge to the nodes' network", "vmbr1",
             &InitInput::proxmox_bridge,
             [](const InitInput&) { return default_of_table("pgmahout_proxmox_bridge"); },
             [](const InitInput& input) {
               return objection_of_table("pgmahout_proxmox_bridge", input.proxmox_bridge);
             }},
    Question{"--proxmox-vlan", "pgmahout_proxmox_vlan", "VLAN tag of that network", "20",
             &InitInput::proxmox_vlan,
             [](const InitInput&) { return std::string(kNoProxmoxValue); },
             [](const InitInput& input) {
               return objection_unless_none("pgmahout_proxmox_vlan", input.proxmox_vlan);
             }},
    Question{"--proxmox-gateway", "pgmahout_proxmox_gateway", "Router of that network", "10.0.0.1",
             &InitInput::proxmox_gateway, usual_gateway,
             [](const InitInput& input) {
               return objection_of_table("pgmahout_proxmox_gateway", input.proxmox_gateway);
             }},
    Question{"--proxmox-name-server", "pgmahout_proxmox_name_server",
             "DNS server, or none if the VMs reach that of their Proxmox node", "10.0.0.53",
             &InitInput::proxmox_name_server,
             [](const InitInput&) { return std::string(kNoProxmoxValue); },
             [](const InitInput& input) {
               return objection_unless_none("pgmahout_proxmox_name_server",
                                            input.proxmox_name_server);
             }},
    Question{"--proxmox-source", "pgmahout_proxmox_image",
             "URL of a cloud image, or ID of a template with cloud-init", "9000",
             &InitInput::proxmox_source, usual_image, objection_to_source},
};

}  // namespace

std::span<const Question> proxmox_questions() { return kProxmoxQuestions; }

Question system_question() {
  return {"--system",
          "",
          "System of the VMs' image or template",
          "ubuntu24",
          &InitInput::system,
          [](const InitInput&) { return std::string("debian13"); },
          objection_to_system};
}

model::NewProxmox new_proxmox(const InitInput& input) {
  const int template_id = model::parse_number<int>(input.proxmox_source).value_or(0);
  return {.settings = {.url = input.proxmox_url,
                       .fingerprint = unless_none(input.proxmox_fingerprint),
                       .storage = input.proxmox_storage,
                       .bridge = input.proxmox_bridge,
                       .vlan = model::parse_number<int>(input.proxmox_vlan).value_or(0),
                       .gateway = input.proxmox_gateway,
                       .name_server = unless_none(input.proxmox_name_server),
                       .image = template_id == 0 ? input.proxmox_source : ""},
          .template_id = template_id};
}

std::string proxmox_text(const model::NewProxmox& wanted) {
  const model::Proxmox& proxmox = wanted.settings;
  const std::string source = wanted.template_id == 0
                                 ? "pgmahout_proxmox_image: " + yaml_text(proxmox.image)
                                 : fmt::format("pgmahout_proxmox_template: {}", wanted.template_id);
  return fmt::format(
      "---\n"
      "# pgmahout makes the VMs here. The API token is in the vault.\n"
      "pgmahout_proxmox_url: {}\n"
      "pgmahout_proxmox_fingerprint: {}\n"
      "# Only VMs with this mark in their notes are changed. Never edit it.\n"
      "pgmahout_proxmox_mark: {}\n"
      "pgmahout_proxmox_pool: {}\n"
      "# These apply to new VMs only.\n"
      "{}\n"
      "pgmahout_proxmox_storage: {}\n"
      "pgmahout_proxmox_bridge: {}\n"
      "pgmahout_proxmox_vlan: {}\n"
      "pgmahout_proxmox_gateway: {}\n"
      "pgmahout_proxmox_name_server: {}\n"
      "pgmahout_proxmox_cores: {}\n"
      "pgmahout_proxmox_memory_mb: {}\n"
      "pgmahout_proxmox_disk_gb: {}\n",
      yaml_text(proxmox.url), yaml_text(proxmox.fingerprint), yaml_text(proxmox.mark),
      default_of_table("pgmahout_proxmox_pool"), source, yaml_text(proxmox.storage),
      yaml_text(proxmox.bridge), proxmox.vlan, yaml_text(proxmox.gateway),
      yaml_text(proxmox.name_server), default_of_table("pgmahout_proxmox_cores"),
      default_of_table("pgmahout_proxmox_memory_mb"), default_of_table("pgmahout_proxmox_disk_gb"));
}

}  // namespace pgmahout::inventory
