#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "controller/inventory/rules/rule_tables.hpp"

namespace pgmahout::inventory::rules {

namespace {

namespace fs = std::filesystem;

constexpr std::array<std::string_view, 2> kPaths{"pgmahout_postgresql_archive_directory",
                                                 "pgmahout_postgresql_data_directory"};
constexpr std::array<std::string_view, 1> kData{"pgmahout_postgresql_data_directory"};
constexpr std::array<std::string_view, 1> kArchive{"pgmahout_postgresql_archive_directory"};
constexpr std::array<std::string_view, 1> kWalPath{"pgmahout_postgresql_wal_directory"};

bool is_inside(const fs::path& inner, const fs::path& outer) {
  return std::mismatch(outer.begin(), outer.end(), inner.begin(), inner.end()).first == outer.end();
}

void data_and_archive_apart(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  const fs::path data = postgresql.data_directory;
  const fs::path archive = postgresql.archive_directory;
  if (data == archive)
    context.refuse(fmt::format("{} is the data directory too", archive.string()),
                   "give the archive a directory of its own");
  else if (is_inside(archive, data))
    context.refuse(
        fmt::format("{} is inside the data directory, which base backups copy and clones "
                    "replace",
                    archive.string()),
        "put it beside the data directory");
  else if (is_inside(data, archive))
    context.refuse(fmt::format("{} holds the data directory", archive.string()),
                   "put it beside the data directory");
}

bool is_system_directory(const fs::path& path) {
  constexpr std::array<std::string_view, 18> kSystem{
      "/",    "/bin", "/boot", "/dev",  "/etc", "/home", "/lib", "/lib64", "/media",
      "/mnt", "/opt", "/proc", "/root", "/run", "/sbin", "/srv", "/sys",   "/tmp"};
  constexpr std::array<std::string_view, 3> kMore{"/usr", "/var", "/var/lib"};
  return std::ranges::contains(kSystem, path.string()) ||
         std::ranges::contains(kMore, path.string());
}

void refuse_system(const RuleContext& context, const std::string& directory) {
  if (is_system_directory(directory))
    context.refuse(fmt::format("{} belongs to the system; its owner and contents would be replaced",
                               directory),
                   "name a directory below it");
}

void own_data_directory(const RuleContext& context) {
  refuse_system(context, context.cluster().postgresql.data_directory);
}

// Only a warning: an existing cluster keeps working, because PostgreSQL owns the parent already.
void room_beside_data(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  const std::string above = fs::path(postgresql.data_directory).parent_path().string();
  if (is_system_directory(above))
    context.warn(
        fmt::format("{0} is directly in {1}, which PostgreSQL does not own, and clones are created "
                    "beside the data directory: new nodes are refused; {0}/{2}/data works",
                    postgresql.data_directory, above, postgresql.version.major_number));
}

void own_archive_directory(const RuleContext& context) {
  refuse_system(context, context.cluster().postgresql.archive_directory);
}

void own_wal_directory(const RuleContext& context) {
  const auto& postgresql = context.cluster().postgresql;
  if (postgresql.wal_directory.empty()) return;
  refuse_system(context, postgresql.wal_directory);
  for (const auto& other : {postgresql.data_directory, postgresql.archive_directory})
    if (is_inside(postgresql.wal_directory, other) || is_inside(other, postgresql.wal_directory))
      context.refuse(fmt::format("{} and {} overlap", postgresql.wal_directory, other),
                     "give the WAL a directory of its own");
}

constexpr std::array<Rule, 5> kPathRules{{
    {"own-wal-directory", "The WAL's directory is apart from the data, the archive and the system.",
     kWalPath, own_wal_directory},
    {"data-and-archive-apart", "The data directory and the archive do not contain each other.",
     kPaths, data_and_archive_apart},
    {"own-data-directory", "The data directory is not a system directory.", kData,
     own_data_directory},
    {"room-beside-data", "The parent of the data directory is not a system directory.", kData,
     room_beside_data},
    {"own-archive-directory", "The archive is not a system directory.", kArchive,
     own_archive_directory},
}};

}  // namespace

std::span<const Rule> path_rules() { return kPathRules; }

}  // namespace pgmahout::inventory::rules
