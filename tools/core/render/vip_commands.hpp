#pragma once

#include <string>
#include <vector>

#include "render/subject.hpp"

namespace pgmahout::render {

/// In place of a name: the device that has the node's address when the command runs.
inline constexpr const char* kDeviceOfAddress = "DEVICE";

/// The commands for the virtual IP, which need root. sudoers, pgpool.conf and the guard must agree
/// on every word.
struct VipCommands {
  std::vector<std::string> add;
  std::vector<std::string> remove;
  std::vector<std::string> announce;  ///< empty for IPv6, which the kernel announces
  std::vector<std::string> probe;     ///< asks whether another host has it; empty for IPv6
};

[[nodiscard]] VipCommands vip_commands(const Subject& subject, const std::string& device,
                                       const std::string& vip);

}  // namespace pgmahout::render
