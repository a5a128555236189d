#include "controller/act/bootstrap/node_package.hpp"

#include <algorithm>
#include <vector>

#include "observe/sha256.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

constexpr const char* kCarried = "/usr/lib/pgmahout";

// Takes the last file in sort order, as the role does.
fs::path last_in(const fs::path& folder, const std::string& begin) {
  fs::path last;
  std::error_code failure;
  for (const auto& entry : fs::directory_iterator(folder, failure)) {
    const fs::path& path = entry.path();
    const bool fits = path.extension() == ".deb" && path.filename().string().starts_with(begin);
    if (fits && path > last) last = path;
  }
  return last;
}

fs::path search_package(const fs::path& root) {
  for (const fs::path& folder : {root / "build/release", fs::path(kCarried)})
    if (auto found = last_in(folder, "pgmahout-node"); !found.empty()) return found;
  return {};
}

// Parses NAME_VERSION_ARCHITECTURE.deb. Any other name gets a placeholder version.
std::string version_in(const fs::path& file) {
  const std::string name = file.stem().string();
  const auto begin = name.find('_');
  const auto end = name.find('_', begin + 1);
  if (begin == std::string::npos || end == std::string::npos) return "the one of " + name;
  return name.substr(begin + 1, end - begin - 1);
}

}  // namespace

model::Result<model::NodePackage> find_node_package(const fs::path& given, const fs::path& root) {
  const fs::path file = given.empty() ? search_package(root) : given;
  if (file.empty()) return model::NodePackage{};
  const auto content = ports::read_file(file);
  if (!content) {
    auto error = content.error();
    error.kind = model::ErrorKind::usage;
    return std::unexpected(std::move(error));
  }
  return model::NodePackage{.version = version_in(file), .sha256 = observe::sha256(*content)};
}

}  // namespace pgmahout::act
