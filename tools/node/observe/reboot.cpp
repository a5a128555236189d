#include "node/observe/reboot.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>

namespace pgmahout::observe {

namespace {

// When process 1 started, because a container shares the kernel's own boot time.
std::optional<std::int64_t> boot_time(const std::string& root) {
  constexpr int kStartTimeField = 22;
  std::ifstream kernel(root + "/proc/stat");
  std::string word;
  while (kernel >> word && word != "btime") continue;
  std::int64_t booted = 0;
  if (!(kernel >> booted)) return std::nullopt;
  std::ifstream first(root + "/proc/1/stat");
  for (int field = 1; field < kStartTimeField; ++field) first >> word;
  std::int64_t ticks = 0;
  first >> ticks;
  return booted + (ticks / sysconf(_SC_CLK_TCK));
}

// A package keeps the time at which its file was built, so only the inode's time shows its arrival.
std::string new_kernel(const std::string& root) {
  const auto booted = boot_time(root);
  if (!booted) return "";
  std::error_code failure;
  for (std::filesystem::directory_iterator file(root + "/boot", failure), end;
       !failure && file != end; file.increment(failure))
    if (struct stat status{}; file->path().filename().string().starts_with("vmlinuz-") &&
                              stat(file->path().c_str(), &status) == 0 && status.st_ctime > *booted)
      return file->path().filename();
  return "";
}

// pgmahout update restarts the server for its own files.
std::string replaced_library(const std::string& maps) {
  constexpr std::string_view kDeleted = " (deleted)";
  std::ifstream file(maps);
  for (std::string line; std::getline(file, line);)
    if (line.ends_with(kDeleted) && line.contains(" r-xp ") && line.contains("/lib") &&
        !line.contains("/postgresql/") && !line.contains("/pgsql-"))
      return std::filesystem::path(line.substr(0, line.size() - kDeleted.size())).filename();
  return "";
}

}  // namespace

std::string reason_to_reboot(std::optional<int> postmaster, const std::string& root) {
  if (const auto kernel = new_kernel(root); !kernel.empty())
    return "it has the new kernel " + kernel;
  if (const auto library =
          postmaster ? replaced_library(root + "/proc/" + std::to_string(*postmaster) + "/maps")
                     : "";
      !library.empty())
    return "its PostgreSQL runs with the old " + library;
  std::error_code failure;
  return std::filesystem::exists(root + "/run/reboot-required", failure)
             ? "/run/reboot-required exists"
             : "";
}

}  // namespace pgmahout::observe
