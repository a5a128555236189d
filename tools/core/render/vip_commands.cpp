#include "render/vip_commands.hpp"

#include <fmt/core.h>

namespace pgmahout::render {

VipCommands vip_commands(const Subject& subject, const std::string& device,
                         const std::string& vip) {
  const auto command = [&](std::vector<std::string> words) {
    if (device == kDeviceOfAddress)
      words.insert(words.begin(), {subject.layout.libexec + "/on_device", subject.node.address});
    return words;
  };
  const auto& layout = subject.layout;
  const std::string address = fmt::format("{}/{}", vip, subject.cluster.network_prefix);
  // No label: it would be cut at 15 characters.
  VipCommands all{.add = command({layout.ip_command, "addr", "add", address, "dev", device}),
                  .remove = command({layout.ip_command, "addr", "del", address, "dev", device})};
  if (is_ipv6(subject.cluster.vip)) {
    // Otherwise IPv6 could choose it as the source address of the node's own connections.
    all.add.insert(all.add.end(), {"preferred_lft", "0"});
    return all;
  }
  all.announce = command({layout.arping_command, "-U", vip, "-w", "1", "-I", device});
  all.probe = command({layout.arping_command, "-D", vip, "-w", "1", "-I", device});
  return all;
}

}  // namespace pgmahout::render
