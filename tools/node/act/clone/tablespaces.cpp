#include "node/act/clone/tablespaces.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <array>
#include <filesystem>

#include "model/parse.hpp"
#include "node/act/storage/own_places.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::clone {

namespace fs = std::filesystem;

namespace {

constexpr std::array<const char*, 2> kOurNames{"pgmahout-a", "pgmahout-b"};

bool is_our_name(const fs::path& location) {
  return location.filename() == kOurNames[0] || location.filename() == kOurNames[1];
}

bool is_free(const fs::path& location) {
  std::error_code failure;
  if (!fs::exists(location, failure)) return !failure;
  return fs::is_directory(location, failure) && fs::is_empty(location, failure) && !failure;
}

std::uint64_t to_number(const std::optional<std::string>& text) {
  return model::leading_number<std::uint64_t>(text.value_or("")).value_or(0);
}

}  // namespace

model::Result<std::vector<Tablespace>> ask_tablespaces(const Context& context,
                                                       const ports::SqlTarget& primary) {
  const auto rows = ports::query(
      context.sql, primary,
      {"SELECT pg_tablespace_location(oid), sum(pg_tablespace_size(oid)), min(oid::bigint)"
       "  FROM pg_tablespace GROUP BY 1 ORDER BY 1"},
      context.deadline);
  if (!rows) return std::unexpected(rows.error());
  std::vector<Tablespace> tablespaces;
  auto own = own_places(context).tablespaces;
  for (const auto& row : rows->rows)
    tablespaces.push_back({.location = row.at(0).value_or(""),
                           .bytes = to_number(row.at(1)),
                           .own_location = own[row.at(2).value_or("")]});
  return tablespaces;
}

model::Result<std::string> free_location(const std::string& location) {
  const fs::path given(location);
  const fs::path base = is_our_name(given) ? given.parent_path() : given;
  if (is_free(base)) return base.string();
  for (const char* name : kOurNames)
    if (is_free(base / name)) return (base / name).string();
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "no free directory for the tablespace " + location +
                                              ": the path, and pgmahout-a and " +
                                              "pgmahout-b below it, hold files already",
                                      .hint = "move the files out of " + base.string()});
}

model::Result<TablespaceMap> map_tablespaces(const std::vector<Tablespace>& tablespaces) {
  TablespaceMap map;
  for (const auto& tablespace : tablespaces) {
    if (tablespace.location.empty()) continue;
    auto place = free_location(tablespace.own_location.empty() ? tablespace.location
                                                               : tablespace.own_location);
    if (!place) return std::unexpected(place.error());
    map[tablespace.location] = std::move(*place);
  }
  return map;
}

std::vector<std::string> used_locations(const std::string& data_directory) {
  std::vector<std::string> locations;
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(data_directory + "/pg_tblspc", failure)) {
    if (!entry.is_symlink(failure)) continue;
    const auto location = fs::read_symlink(entry.path(), failure);
    if (!failure) locations.push_back(location.string());
  }
  return locations;
}

model::Result<void> clear_location(const std::string& location, int major_version) {
  const std::string prefix = "PG_" + std::to_string(major_version) + "_";
  std::error_code failure;
  std::vector<fs::path> doomed;
  for (const auto& entry : fs::directory_iterator(location, failure))
    if (entry.path().filename().string().starts_with(prefix)) doomed.push_back(entry.path());
  for (const auto& path : doomed)
    if (auto done = ports::remove_tree(path); !done) return done;
  if (is_our_name(location)) fs::remove(location, failure);
  return {};
}

namespace fs = std::filesystem;

namespace {

fs::path nearest_existing(fs::path path) {
  std::error_code failure;
  while (!fs::exists(path, failure) && path.has_relative_path()) path = path.parent_path();
  return path;
}

struct Demand {
  fs::path path;
  std::uint64_t bytes = 0;
};

}  // namespace

model::Result<void> check_space(const std::vector<Tablespace>& tablespaces,
                                const TablespaceMap& map, const std::string& data_parent) {
  std::map<dev_t, Demand> demands;
  for (const auto& tablespace : tablespaces) {
    const auto mapped = map.find(tablespace.location);
    const auto path = nearest_existing(mapped == map.end() ? data_parent : mapped->second);
    struct stat status{};
    if (stat(path.c_str(), &status) != 0) continue;
    Demand& demand = demands[status.st_dev];
    demand.path = path;
    demand.bytes += tablespace.bytes;
  }
  for (const auto& [device, demand] : demands) {
    std::error_code failure;
    const auto space = fs::space(demand.path, failure);
    if (failure || space.available >= demand.bytes) continue;
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::failed,
        .what = fmt::format("the copy needs {} MiB on the filesystem of {}, and {} MiB are free",
                            demand.bytes >> 20U, demand.path.string(), space.available >> 20U),
        .hint = "the old data directory is kept until the copy is complete; free some space, or "
                "give it up: pgmahout clone, with --replace --discard-first"});
  }
  return {};
}

model::Result<TablespaceMap> find_room(const std::vector<Tablespace>& tablespaces,
                                       const std::string& data_directory) {
  auto map = map_tablespaces(tablespaces);
  if (!map) return map;
  if (auto done = check_space(tablespaces, *map, fs::path(data_directory).parent_path()); !done)
    return std::unexpected(done.error());
  return map;
}

std::uint64_t total_bytes(const std::vector<Tablespace>& tablespaces) {
  std::uint64_t bytes = 0;
  for (const auto& each : tablespaces) bytes += each.bytes;
  return bytes;
}

}  // namespace pgmahout::act::clone
