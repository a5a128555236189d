#pragma once

#include <string>

#include "ports/file_descriptor.hpp"

namespace pgmahout::ports::ssh {

/// The substitute for a host name that libssh rejects, such as one with "_".
inline constexpr const char* kStandIn = "pinned";

/// The name under which OpenSSH looks a host up in known_hosts.
[[nodiscard]] std::string name_in_known_hosts(const std::string& host, unsigned int port);

/// An in-memory known_hosts file with the entries of that name, renamed to kStandIn.
[[nodiscard]] FileDescriptor lines_for_stand_in(const std::string& name,
                                                const std::string& known_hosts_file);

/// The file's path, for this process alone.
[[nodiscard]] std::string path_of(const FileDescriptor& file);

}  // namespace pgmahout::ports::ssh
