#include "node/act/upgrade/linking.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <fstream>
#include <map>
#include <ranges>
#include <set>
#include <vector>

#include "model/wal_file.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

namespace fs = std::filesystem;

// Each line has a relation's path in the new data, and that in the old.
constexpr const char* kListOfLinks = "pgmahout.links";
constexpr std::uintmax_t kPageBytes = 8192;

/// By the path of its first file, as in "base/5/16384": the endings of a relation's files, as in
/// "", ".1" and "_vm". Those of standbys may differ from the primary's.
using Relations = std::map<std::string, std::set<std::string>>;

// A tablespace's location may also have the files of another version.
std::vector<Path> folders_of_databases(const Path& data) {
  std::string major;
  std::ifstream(data / "PG_VERSION") >> major;
  std::vector<Path> parents{"base"};
  for (const auto& link : fs::directory_iterator(data / "pg_tblspc"))
    for (const auto& version : fs::directory_iterator(link))
      if (version.path().filename().string().starts_with("PG_" + major + "_"))
        parents.push_back(version.path().lexically_relative(data));
  std::vector<Path> folders;
  for (const auto& parent : parents)
    for (const auto& database : fs::directory_iterator(data / parent))
      if (database.is_directory() && database.path().filename() != "pgsql_tmp")
        folders.push_back(parent / database.path().filename());
  return folders;
}

Relations relations_in(const Path& data) {
  Relations found;
  for (const auto& folder : folders_of_databases(data))
    for (const auto& file : fs::directory_iterator(data / folder)) {
      const std::string name = file.path().filename();
      const auto digits = std::min(name.find_first_not_of("0123456789"), name.size());
      if (digits > 0) found[folder / name.substr(0, digits)].insert(name.substr(digits));
    }
  return found;
}

bool is_unlogged(const std::set<std::string>& endings) { return endings.contains("_init"); }

// A standby has a sequence's value as of up to 32 calls later. Its file has one page.
bool is_other_page(const Path& original, const Path& copied) {
  std::error_code missing;
  return fs::file_size(original, missing) == kPageBytes &&
         ports::read_file(original).value_or("") != ports::read_file(copied).value_or("");
}

void copy_wal_of_slots(const Path& old_data, const Path& copy, const std::string& oldest,
                       const std::string& newest) {
  const auto number = [](const std::string& name) { return name.substr(model::kTimelineDigits); };
  for (const auto& file : fs::directory_iterator(old_data / "pg_wal"))
    if (const std::string name = file.path().filename(); name.size() == model::kWalNameLength &&
                                                         number(name) >= number(oldest) &&
                                                         number(name) <= number(newest))
      fs::copy_file(file, copy / "pg_wal" / name, fs::copy_options::skip_existing);
}

void move_tablespaces_up(const Path& new_data) {
  std::string major;
  std::ifstream(new_data / "PG_VERSION") >> major;
  for (const auto& link : std::vector(fs::directory_iterator(new_data / "pg_tblspc"), {})) {
    if (!link.is_symlink()) continue;
    const Path place = fs::read_symlink(link);
    for (const auto& version : std::vector(fs::directory_iterator(place), {}))
      if (const auto name = version.path().filename();
          name.string().starts_with("PG_" + major + "_"))
        fs::rename(version, place.parent_path() / name);
    fs::remove(link);
    fs::create_directory_symlink(place.parent_path(), link);
  }
}

Done sync_folders(const Path& data) {
  auto folders = folders_of_databases(data);
  folders.insert(folders.end(), {".", "pg_tblspc"});
  for (const auto& link : fs::directory_iterator(data / "pg_tblspc"))
    folders.push_back(link.path());
  for (const auto& folder : folders)
    if (auto done = ports::sync_directory(data / folder); !done) return done;
  return {};
}

// There is a call to the file system in nearly every line, and all fail alike.
Done with_files(const std::function<Done()>& work) {
  try {
    return work();
  } catch (const fs::filesystem_error& failure) {
    return std::unexpected(model::Error{
        .what = fmt::format("{}: {}", failure.path1().string(), failure.code().message())});
  }
}

}  // namespace

// pg_upgrade syncs what it links.
Done complete_copy(const Path& old_data, const Path& copy, const std::string& oldest_wal,
                   const std::string& newest_wal) {
  return with_files([&] {
    const auto take = [&](const std::string& file) {
      fs::copy_file(old_data / file, copy / file, fs::copy_options::overwrite_existing);
    };
    for (const auto& [relation, endings] : relations_in(old_data))
      for (const auto& ending : endings)
        if (is_unlogged(endings) ||
            (ending.empty() && is_other_page(old_data / relation, copy / relation)))
          take(relation + ending);
    take("global/pg_control");
    if (oldest_wal.empty()) return Done{};
    for (const char* folder : {"pg_replslot", "pg_logical"}) {
      fs::remove_all(copy / folder);
      fs::copy(old_data / folder, copy / folder, fs::copy_options::recursive);
    }
    copy_wal_of_slots(old_data, copy, oldest_wal, newest_wal);
    return Done{};
  });
}

Done list_links(const Path& copy, const Path& new_data) {
  return with_files([&] {
    const auto identity = [](const Path& file) {
      struct stat status{};
      return stat(file.c_str(), &status) == 0 && status.st_nlink > 1
                 ? std::optional(std::pair(status.st_dev, status.st_ino))
                 : std::nullopt;
    };
    move_tablespaces_up(new_data);
    std::map<std::pair<dev_t, ino_t>, std::string> linked;
    for (const auto& [relation, endings] : relations_in(copy))
      if (const auto file = identity(copy / relation)) linked[*file] = relation;
    std::string list;
    for (const auto& [relation, endings] : relations_in(new_data)) {
      const auto file = identity(new_data / relation);
      if (!file || !linked.contains(*file)) continue;
      list += fmt::format("{} {}\n", relation, linked.at(*file));
      for (const auto& ending : endings)
        if (ending != "_init") fs::remove(new_data / (relation + ending));
    }
    return ports::write_file(new_data / kListOfLinks, list);
  });
}

// The first file comes last, because autovacuum must not find a part of a table.
Done make_links(const Path& copy, const Path& new_data) {
  return with_files([&]() -> Done {
    const auto relations = relations_in(copy);
    std::ifstream list(new_data / kListOfLinks);
    for (std::string to, from; list >> to >> from;) {
      const auto found = relations.find(from);
      if (found == relations.end() || !(found->second.contains("") || is_unlogged(found->second)))
        return std::unexpected(model::Error{.what = (copy / from).string() + " is missing"});
      for (const auto& ending : std::views::reverse(found->second))
        if (ending != "_init")
          fs::create_hard_link(copy / (from + ending), new_data / (to + ending));
    }
    if (!list.eof() || list.bad())
      return std::unexpected(
          model::Error{.what = (new_data / kListOfLinks).string() + " cannot be read"});
    fs::remove(new_data / kListOfLinks);
    return sync_folders(new_data);
  });
}

}  // namespace pgmahout::act::upgrade
