#include "node/act/storage/own_places.hpp"

#include <fcntl.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <regex>

#include "model/json.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace fs = std::filesystem;

namespace {

constexpr const char* kPlacesRecord = "places.json";
constexpr std::string_view kFolderLetters = "abcdefgh";
// The other side of a move. Copies and backups leave out names with this prefix.
constexpr const char* kMovingWal = "pgsql_tmp.pg_wal";

std::vector<fs::path> entries_in(const fs::path& directory) {
  std::vector<fs::path> entries;
  std::error_code failure;
  for (fs::directory_iterator entry(directory, failure), none; !failure && entry != none;
       entry.increment(failure))
    entries.push_back(entry->path());
  return entries;
}

std::string target_of(const fs::path& link) {
  std::error_code failure;
  const auto target = fs::read_symlink(link, failure);
  if (failure) return "";
  const auto path = (link.parent_path() / target).lexically_normal();
  return (path.has_filename() ? path : path.parent_path()).string();
}

bool is_our_folder(const fs::path& path) {
  const std::string name = path.filename();
  return name.size() == std::string_view("pgmahout-a").size() && name.starts_with("pgmahout-");
}

std::string above_our_folder(const fs::path& path) {
  return is_our_folder(path) ? path.parent_path() : path;
}

bool belongs_to_wal(const fs::path& entry) {
  static const std::regex of_postgresql(
      R"([0-9A-F]{24}([.]partial|[.][0-9A-F]{8}[.]backup)?|[0-9A-F]{8}[.]history|archive_status)"
      R"(|summaries|xlogtemp[.][0-9]+|RECOVERY(XLOG|HISTORY)|pgsql_tmp[.].*)");
  return std::regex_match(entry.filename().string(), of_postgresql);
}

model::Error from_file_system(const fs::path& path, const std::error_code& failure) {
  return {.what = path.string() + ": " + failure.message()};
}

// The link goes first: one that outlived its WAL might lead to that of later data.
model::Result<void> remove_link_and_wal(const fs::path& link, const std::string& spared) {
  const fs::path place = target_of(link);
  auto done = ports::remove_tree(link);
  if (!done || place.empty() || place == spared) return done;
  done = ports::sync_directory(link.parent_path());
  for (const auto& entry : entries_in(place))
    if (done && belongs_to_wal(entry)) done = ports::remove_tree(entry);
  std::error_code not_empty;
  if (is_our_folder(place)) fs::remove(place, not_empty);
  return done;
}

model::Result<void> duplicate_wal(const fs::path& from, const fs::path& to, bool is_shared) {
  auto done = ports::make_directories(to);
  for (const auto& entry : entries_in(from)) {
    if (!done || (is_shared && !belongs_to_wal(entry))) continue;
    std::error_code other_disk;
    if (fs::is_directory(entry, other_disk))
      done = duplicate_wal(entry, to / entry.filename(), false);
    else if (fs::create_hard_link(entry, to / entry.filename(), other_disk); other_disk)
      done = ports::copy_file(entry, to / entry.filename());
  }
  return done ? ports::sync_directory(to) : done;
}

// The link is made first, so that the next run finds what an interrupted one has copied.
model::Result<void> move_wal(const fs::path& data, const fs::path& to) {
  std::error_code failure;
  if (fs::directory_iterator(data / "pg_wal", failure); !failure)
    fs::create_directory_symlink(to, data / kMovingWal, failure);
  if (failure) return std::unexpected(from_file_system(data / "pg_wal", failure));
  // Other programs' files stay behind a link. A plain directory goes, so they come along.
  auto done = duplicate_wal(data / "pg_wal", to, !wal_link_in(data).empty());
  if (done && renameat2(AT_FDCWD, (data / kMovingWal).c_str(), AT_FDCWD, (data / "pg_wal").c_str(),
                        RENAME_EXCHANGE) != 0)
    done = std::unexpected(from_file_system(data / "pg_wal", {errno, std::generic_category()}));
  if (done) done = ports::sync_directory(data);
  const auto removed = remove_link_and_wal(data / kMovingWal, wal_link_in(data));
  return done ? removed : done;
}

}  // namespace

std::string wal_link_in(const std::string& data_directory) {
  return target_of(fs::path(data_directory) / "pg_wal");
}

// During an upgrade both versions share the record, so it is not in the context's store.
OwnPlaces own_places(const Context& context) {
  const auto& postgresql = context.cluster.postgresql;
  const fs::path data = postgresql.data_directory;
  const fs::path file = fs::path(context.layout.state) / kPlacesRecord;
  const auto record = model::parse_json(ports::read_file(file).value_or(""));
  const OwnPlaces noted{.wal = model::field<std::string>(record, "wal", ""),
                        .tablespaces = record.is_object()
                                           ? record.value("tablespaces", OwnPlaces{}.tablespaces)
                                           : OwnPlaces{}.tablespaces};
  OwnPlaces places = noted;
  std::error_code unknown;
  if (exists(fs::symlink_status(data / "pg_wal", unknown)))
    places.wal = above_our_folder(wal_link_in(data));
  if (fs::exists(data / "pg_tblspc", unknown)) places.tablespaces.clear();
  for (const auto& link : entries_in(data / "pg_tblspc"))
    if (const auto location = target_of(link); !location.empty())
      places.tablespaces[link.filename()] = location;
  if (places.wal != noted.wal || places.tablespaces != noted.tablespaces)
    std::ignore = ports::write_file(
        file, model::to_line({{"wal", places.wal}, {"tablespaces", places.tablespaces}}));
  if (!postgresql.wal_directory.empty()) places.wal = postgresql.wal_directory;
  return places;
}

model::Result<std::string> free_wal_place(const Context& context) {
  const fs::path home = own_places(context).wal;
  if (home.empty()) return "";
  const std::string in_use = wal_link_in(context.cluster.postgresql.data_directory);
  if (entries_in(home).empty() && home != in_use) return home.string();
  for (const char letter : kFolderLetters)
    if (const auto place = home / (std::string("pgmahout-") + letter);
        entries_in(place).empty() && place != in_use)
      return place.string();
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "all folders for WAL in " + home.string() + " are taken",
                   .hint = "remove those that pgmahout status names as old"});
}

model::Result<void> remove_linked_wal(const std::string& data_directory,
                                      const std::string& in_use) {
  if (wal_link_in(data_directory).empty()) return {};
  return remove_link_and_wal(fs::path(data_directory) / "pg_wal",
                             in_use.empty() ? "" : wal_link_in(in_use));
}

// A copy to another disk takes time, which a crashed primary does not have.
model::Result<void> arrange_wal(const Context& context) {
  const fs::path data = context.cluster.postgresql.data_directory;
  const std::string now = wal_link_in(data);
  if (auto done = remove_link_and_wal(data / kMovingWal, now); !done) return done;
  const std::string home = own_places(context).wal;
  if (home == now) return {};
  if (above_our_folder(now) == home)
    return entries_in(home) == std::vector<fs::path>{now} ? move_wal(data, home)
                                                          : model::Result<void>{};
  const auto control = context.server.control_data(context.deadline);
  if (!control || !control->consistent) return model::without_value(control);
  const auto place = free_wal_place(context);
  if (!place) return std::unexpected(place.error());
  context.log.info("moving the WAL to {}", *place);
  return move_wal(data, *place);
}

bool is_wal_elsewhere(const Context& context) {
  const auto& postgresql = context.cluster.postgresql;
  return !postgresql.wal_directory.empty() &&
         above_our_folder(wal_link_in(postgresql.data_directory)) != postgresql.wal_directory;
}

std::vector<std::string> other_wal(const Context& context) {
  const std::string own = wal_link_in(context.cluster.postgresql.data_directory);
  if (own.empty()) return {};
  const fs::path home = above_our_folder(own);
  std::vector<std::string> found;
  const auto look_into = [&](const fs::path& place, const char* which) {
    if (place != own && std::ranges::any_of(entries_in(place), belongs_to_wal))
      found.push_back(which + place.string());
  };
  look_into(home, "the WAL files directly in ");
  for (const char letter : kFolderLetters)
    look_into(home / (std::string("pgmahout-") + letter), "");
  return found;
}

std::vector<std::string> other_tablespaces(const Context& context) {
  const auto& postgresql = context.cluster.postgresql;
  std::vector<fs::path> own;
  for (const auto& link : entries_in(fs::path(postgresql.data_directory) / "pg_tblspc"))
    if (const fs::path location = target_of(link); !location.empty()) own.push_back(location);
  const auto of_version = "PG_" + std::to_string(postgresql.version.major_number) + "_";
  std::vector<std::string> found;
  for (const auto& location : own) {
    const fs::path home = above_our_folder(location);
    // The files directly in it may be those of somebody else's server.
    for (const auto& place : {home / "pgmahout-a", home / "pgmahout-b"})
      for (const auto& entry : entries_in(place))
        if (!std::ranges::contains(own, place) && entry.filename().string().starts_with(of_version))
          found.push_back(entry);
  }
  return found;
}

}  // namespace pgmahout::act
