#include <fmt/format.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <sstream>

#include "node/observe/inspect_parts.hpp"
#include "observe/load_description.hpp"
#include "observe/sha256.hpp"
#include "ports/files.hpp"
#include "settings/timers.hpp"

namespace pgmahout::observe {

namespace {

// The user's name, or the numeric id if it has none.
std::string owner_name(uid_t id) {
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 4096> buffer{};
  getpwuid_r(id, &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? std::to_string(id) : found->pw_name;
}

std::string group_name(gid_t id) {
  group entry{};
  group* found = nullptr;
  std::array<char, 4096> buffer{};
  getgrgid_r(id, &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? std::to_string(id) : found->gr_name;
}

std::string kind_of(const std::string& password) {
  for (const char* kind : {"AES", "TEXT", "md5"})
    if (password.starts_with(kind)) return kind;
  return "other";
}

// Directories that hold only configuration managed by pgmahout, on any system.
constexpr std::array<std::string_view, 4> kFolders{"/etc/pgmahout/", "/etc/postgresql/",
                                                   "/etc/pgpool2/", "/etc/pgpool-II/"};
constexpr std::array<std::string_view, 2> kHomes{"/var/lib/postgresql/", "/var/lib/pgsql/"};
constexpr std::array<std::string_view, 4> kInHome{".pgpass", ".pcppass", ".pgpoolkey",
                                                  ".ssh/known_hosts"};
// These files are in the data directory, which may be anywhere.
constexpr std::array<std::string_view, 2> kInData{"recovery_1st_stage", "pgpool_remote_start"};

bool lies_in_home(std::string_view path) {
  return std::ranges::any_of(kHomes, [&](std::string_view home) {
    return path.starts_with(home) && std::ranges::contains(kInHome, path.substr(home.size()));
  });
}

}  // namespace

bool may_be_inspected(const std::string& path) {
  const std::filesystem::path file(path);
  if (!file.is_absolute() || file.lexically_normal() != file) return false;
  if (std::ranges::any_of(kFolders, [&](auto folder) { return path.starts_with(folder); }))
    return true;
  const std::string name = file.filename();
  if (std::ranges::contains(kInData, name)) return true;
  return lies_in_home(path) ||
         (path.starts_with("/etc/") && name.find("pgmahout") != std::string::npos);
}

model::FileState inspect_file(const std::string& path) {
  struct stat status{};
  if (stat(path.c_str(), &status) != 0) return {.path = path, .present = errno == EACCES};
  const auto text = S_ISREG(status.st_mode)
                        ? ports::read_file(path)
                        : std::unexpected(model::Error{.what = "not a plain file"});
  return {.path = path,
          .present = true,
          .owner = owner_name(status.st_uid),
          .group = group_name(status.st_gid),
          .mode = fmt::format("{:04o}", status.st_mode & 07777U),
          .sha256 = text ? sha256(*text) : std::string()};
}

std::vector<model::FileState> inspect_folder(const std::string& folder) {
  std::vector<model::FileState> files;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder, ignored))
    files.push_back(inspect_file(entry.path()));
  std::ranges::sort(files, {}, &model::FileState::path);
  return files;
}

std::map<std::string, std::string> parse_pool_passwords(const std::string& text) {
  std::map<std::string, std::string> kinds;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const auto colon = line.find(':');
    if (line.starts_with('#') || colon == std::string::npos) continue;
    kinds[line.substr(0, colon)] = kind_of(line.substr(colon + 1));
  }
  return kinds;
}

model::Result<model::GuardTimers> inspect_guard_timers(const model::Layout& layout) {
  const auto cluster = load_description(layout.etc + "/cluster.json");
  if (!cluster) return std::unexpected(cluster.error());
  const auto timers = settings::effective_timers(*cluster);
  if (!timers) return std::unexpected(timers.error());
  return model::GuardTimers{.fence_after_ms = static_cast<int>(timers->fence_after.count()),
                            .stop_bound_ms = static_cast<int>(timers->stop_bound.count()),
                            .promotion_wait_ms = static_cast<int>(timers->promotion_wait.count())};
}

}  // namespace pgmahout::observe
