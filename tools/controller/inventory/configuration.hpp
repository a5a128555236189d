#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace pgmahout::inventory {

/// The path with a leading "~/" replaced by the current user's home directory.
[[nodiscard]] std::filesystem::path expand_home(const std::string& path);

/// One of Ansible's own settings: from the environment variable, else from that section and key of
/// the ansible.cfg that Ansible would use. Empty if neither sets it.
[[nodiscard]] std::string configured(const char* variable, std::string_view key,
                                     std::string_view section = "[defaults]");

/// Like configured(), for a path in [defaults]. A path in ansible.cfg is relative to that file.
[[nodiscard]] std::filesystem::path configured_path(const char* variable, std::string_view key);

}  // namespace pgmahout::inventory
