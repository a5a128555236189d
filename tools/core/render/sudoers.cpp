#include "render/sudoers.hpp"

#include "render/quote.hpp"
#include "render/template.hpp"
#include "render/vip_commands.hpp"

namespace pgmahout::render {

namespace {

using model::Result;
using Words = std::vector<std::string>;

Result<std::string> command_line(const Words& words) {
  std::string text;
  for (const auto& word : words) {
    const auto quoted = quote_sudoers(word);
    if (!quoted) return quoted;
    text += (text.empty() ? "" : " ") + *quoted;
  }
  return text;
}

void add_vip_commands(const Subject& subject, const std::string& device, std::vector<Words>& all) {
  if (subject.cluster.vip.empty()) return;
  const auto vip = vip_commands(subject, device, subject.cluster.vip);
  for (const auto& words : {vip.add, vip.remove, vip.announce, vip.probe})
    if (!words.empty()) all.push_back(words);
}

}  // namespace

// No wildcards: `ip` with arbitrary arguments would amount to root access.
std::vector<Words> root_commands(const Subject& subject, const std::string& device) {
  const auto& [cluster, node, layout] = subject;
  std::vector<Words> all;
  Words services;
  if (node.has_server()) services.push_back(layout.postgresql_service);
  if (layout.arbiter_service == layout.pgpool_service) services.push_back(layout.pgpool_service);
  for (const auto& service : services)
    for (const char* verb : {"start", "stop", "restart", "reload"})
      all.push_back({layout.systemctl_command, verb, service});
  if (cluster.other_site.exists() && node.has_server())
    for (const char* verb : {"start", "stop"})
      all.push_back({layout.systemctl_command, verb, model::kFollowerService});
  if (cluster.proxy.wanted)
    for (const char* verb : {"restart", "reload"})
      all.push_back({layout.systemctl_command, verb, layout.proxy_service});
  if (cluster.pooler.wanted)
    all.push_back({layout.systemctl_command, "restart", layout.pooler_service});
  add_vip_commands(subject, device, all);
  if (!cluster.vip.empty() && cluster.proxy.wanted)
    all.push_back({layout.libexec + "/wake_clients", cluster.vip});
  for (const auto& other : cluster.nodes)
    if (other.id != node.id) all.push_back({layout.ss_command, "-K", "dst", other.address});
  return all;
}

Files sudoers(const Subject& subject) {
  const auto device = vip_interface(subject);
  if (!device) return std::unexpected(device.error());
  TemplateData list(TemplateData::type::list);
  auto commands = root_commands(subject, *device);
  if (subject.cluster.vip_interface.empty()) add_vip_commands(subject, kDeviceOfAddress, commands);
  // This command only inspects the firewall. No failover needs it.
  commands.push_back(model::show_internal_rules());
  for (const auto& words : commands) {
    const auto text = command_line(words);
    if (!text) return std::unexpected(text.error());
    TemplateData row;
    row.set("command", *text);
    list.push_back(row);
  }
  TemplateData data;
  data.set("commands", list);
  return std::vector{RenderedFile{.stage = Stage::node,
                                  .destination = "/etc/sudoers.d/pgmahout",
                                  .mode = "0440",
                                  .content = fill("sudoers", data),
                                  .validate = "visudo -cf %s"}};
}

}  // namespace pgmahout::render
