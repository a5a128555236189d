#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace pgmahout::observe {

/// A user who logs in by a key, as sshd sees it.
struct SshdUser {
  std::string name;
  std::vector<std::string> groups;
  std::string home;
};

/// The user that this process runs as.
[[nodiscard]] SshdUser this_user();

/// The obstacles to this user's key login in sshd's configuration, its includes and the user's own
/// files, each as "FILE:LINE: the line: what to do". Unreadable files are reported too. Match
/// conditions other than User and Group are assumed to be met.
[[nodiscard]] std::vector<std::string> sshd_login_obstacles(const SshdUser& user,
                                                            const std::filesystem::path& config);

}  // namespace pgmahout::observe
