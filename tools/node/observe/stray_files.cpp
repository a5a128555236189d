#include "node/observe/stray_files.hpp"

#include <unistd.h>

#include <cerrno>

namespace pgmahout::observe {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostStrayFiles = 5;

// There may be millions, and only the server makes them.
bool is_table_file(const fs::directory_entry& entry) {
  const std::string name = entry.path().filename().string();
  std::error_code failure;
  return name.find_first_not_of("0123456789._fsmvint") == std::string::npos &&
         name.front() <= '9' && name.front() >= '0' && entry.is_regular_file(failure);
}

// Copies follow only the links to WAL and tablespaces.
bool is_followed(const fs::path& link) {
  return link.filename() == "pg_wal" || link.parent_path().filename() == "pg_tblspc";
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the directories, which hold no loop that is
// followed
void look_below(const fs::path& directory, std::vector<std::string>& found) {
  std::error_code failure;
  for (fs::directory_iterator entry(directory, failure), end;
       !failure && entry != end && found.size() < kMostStrayFiles; entry.increment(failure)) {
    std::error_code gone;
    if (is_table_file(*entry) || (entry->is_symlink(gone) && !is_followed(entry->path()))) continue;
    const bool is_directory = entry->is_directory(gone);
    if (access(entry->path().c_str(), R_OK | W_OK | (is_directory ? X_OK : 0)) != 0) {
      if (errno == EACCES || errno == EPERM) found.push_back(entry->path().string());
    } else if (is_directory) {
      look_below(entry->path(), found);
    }
  }
}

}  // namespace

std::vector<std::string> stray_files(const fs::path& data_directory) {
  std::vector<std::string> found;
  look_below(data_directory, found);
  return found;
}

}  // namespace pgmahout::observe
