#include "node/observe/stray_files.hpp"

#include <unistd.h>

#include <array>
#include <cerrno>

namespace pgmahout::observe {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostStrayFiles = 5;

constexpr std::array kNeededFiles{"PG_VERSION", "global/pg_control", "global/pg_filenode.map"};
constexpr std::array kNeededFolders{"base",
                                    "pg_commit_ts",
                                    "pg_logical/mappings",
                                    "pg_logical/snapshots",
                                    "pg_multixact/members",
                                    "pg_multixact/offsets",
                                    "pg_notify",
                                    "pg_replslot",
                                    "pg_subtrans",
                                    "pg_tblspc",
                                    "pg_twophase",
                                    "pg_wal",
                                    "pg_xact"};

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

std::vector<std::string> lacking_files(const fs::path& data_directory) {
  std::vector<std::string> found;
  const auto look_for = [&](const char* name, int rights) {
    if (access((data_directory / name).c_str(), rights) != 0 &&
        (errno == ENOENT || errno == EACCES))
      found.emplace_back(name);
  };
  for (const char* name : kNeededFiles) look_for(name, R_OK);
  for (const char* name : kNeededFolders) look_for(name, R_OK | X_OK);
  return found;
}

}  // namespace pgmahout::observe
