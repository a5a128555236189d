#include <algorithm>
#include <filesystem>
#include <sstream>

#include "node/observe/inspect_parts.hpp"

namespace pgmahout::observe {

namespace {

using EquipmentNames = std::vector<std::string>;

// A mount that hangs must leave time for the rest of the inspection.
constexpr std::chrono::seconds kLongestListing{2};

// The exit status does not count: find also complains of folders that are missing or closed.
std::optional<EquipmentNames> listed_by(EquipmentNames argv, char separator, ports::Shell& shell,
                                        const ports::Deadline& deadline) {
  const auto shown = shell.run({}, {.argv = std::move(argv)}, deadline.within(kLongestListing));
  if (!shown) return std::nullopt;
  EquipmentNames names;
  std::istringstream output(shown->output);
  for (std::string name; std::getline(output, name, separator);) names.push_back(name);
  std::ranges::sort(names);
  return names;
}

std::optional<EquipmentNames> extensions_in(const std::string& folder, ports::Shell& shell,
                                            const ports::Deadline& deadline) {
  auto names = listed_by({"find", folder + "/", "-maxdepth", "1", "-name", "*.control", "!",
                          "-name", "*--*", "-print0"},
                         '\0', shell, deadline);
  if (!names) return std::nullopt;
  for (auto& name : *names) name = std::filesystem::path(name).stem();
  return names;
}

// A tablespace begins as an empty directory of the server's user. The directories of data and of
// WAL have empty directories too, which differ from node to node.
std::optional<EquipmentNames> empty_directories(const EquipmentPlaces& places, ports::Shell& shell,
                                                const ports::Deadline& deadline) {
  EquipmentNames argv{"find", "-H"};
  argv.append_range(places.disks);
  argv.insert(argv.end(),
              {"-maxdepth", "3", "(", "-name", "PG_VERSION", "-o", "-name", "archive_status", "-o",
               "-type", "d", "-user", places.owner, "-empty", ")", "-print0"});
  auto paths = listed_by(std::move(argv), '\0', shell, deadline);
  if (!paths) return std::nullopt;
  for (const std::filesystem::path path : EquipmentNames(*paths)) {
    if (path.filename() != "PG_VERSION" && path.filename() != "archive_status") continue;
    const std::string data = path.parent_path().string() + "/";
    std::erase_if(*paths, [&](const std::string& each) { return each.starts_with(data); });
  }
  return paths;
}

}  // namespace

EquipmentPlaces equipment_places(const InspectRequest& request) {
  const std::string major = std::to_string(request.postgresql_major);
  return {.extensions = request.os_family == model::OsFamily::debian
                            ? "/usr/share/postgresql/" + major + "/extension"
                            : "/usr/pgsql-" + major + "/share/extension",
          .disks = {"/srv", "/mnt", "/data"},
          .owner = "postgres"};
}

model::Equipment inspect_equipment(const EquipmentPlaces& places, ports::Shell& shell,
                                   const ports::Deadline& deadline) {
  model::Equipment equipment;
  const auto keep = [&](const char* kind, std::optional<EquipmentNames> names) {
    if (names) equipment[kind] = *std::move(names);
  };
  keep(model::kExtension, extensions_in(places.extensions, shell, deadline));
  keep(model::kLocale, listed_by({"locale", "-a"}, '\n', shell, deadline));
  keep(model::kEmptyDirectory, empty_directories(places, shell, deadline));
  return equipment;
}

}  // namespace pgmahout::observe
