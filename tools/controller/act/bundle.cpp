#include "controller/act/bundle.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <stdlib.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <nlohmann/json.hpp>
#include <ranges>
#include <sstream>
#include <system_error>

#include "model/scrub.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace fs = std::filesystem;

namespace {

constexpr const char* kFolder = "pgmahout-diagnosis";
constexpr unsigned kOwnerOnly = 0600;

model::Error failure_of(const std::string& what, int number) {
  return {.what = what + ": " + std::generic_category().message(number)};
}

// A temporary directory (mode 0700) next to the archive, so that the result can be renamed into
// place.
class Workplace {
 public:
  explicit Workplace(const fs::path& beside) {
    std::string name = (beside / ".pgmahout-bundle-XXXXXX").string();
    if (mkdtemp(name.data()) != nullptr) path_ = name;
  }
  ~Workplace() {
    std::error_code failure;
    if (!path_.empty()) fs::remove_all(path_, failure);
  }
  Workplace(const Workplace&) = delete;
  Workplace& operator=(const Workplace&) = delete;
  [[nodiscard]] const fs::path& path() const { return path_; }

 private:
  fs::path path_;
};

// Some of the paths come from the nodes.
bool stays_inside(const fs::path& path) {
  return !path.empty() && path.is_relative() && !std::ranges::contains(path, "..");
}

// Any file may quote output of nodes and servers, and the inventory's settings may hold anything.
std::string clean(const std::string& content, std::span<const model::Secret> secrets) {
  const auto text = model::without_secrets(content, secrets);
  const auto document = nlohmann::ordered_json::parse(text, nullptr, false);
  if (!document.is_structured()) return model::without_secret_shapes(text);
  const auto replace = nlohmann::ordered_json::error_handler_t::replace;
  return model::document_without_secret_shapes(document).dump(2, ' ', false, replace) + "\n";
}

// npos if the line has none of them.
std::size_t end_of_first(const std::string& line, std::initializer_list<std::string_view> leads) {
  auto end = std::string::npos;
  for (const auto lead : leads)
    if (const auto at = line.find(lead); at != std::string::npos)
      end = std::min(end, at + lead.size());
  return end;
}

// A statement, and any error that it causes, may quote the application's rows. So an error ends
// before its first name or number, unless it is known to be about files. The further lines of an
// entry are indented.
std::size_t harmless_length(const std::string& line) {
  if (line.starts_with(' ')) return 1;
  if (line.contains("CONTEXT:  WAL redo ")) return std::string::npos;
  const auto error =
      end_of_first(line, {"ERROR:  ", "WARNING:  ", "NOTICE:  ", "DETAIL:  ", "HINT:  "});
  const auto statement =
      end_of_first(line, {"statement: ", "STATEMENT:  ", "QUERY:  ", " execute ", " parse ",
                          " bind ", " plan:", "CONTEXT:  ", "arameters: "});
  const auto of_files =
      end_of_first(line, {" file \"", " directory \"", " block ", " WAL segment "});
  const auto value = line.find_first_of("\"'(:0123456789", error);
  return of_files != std::string::npos && of_files - 1 <= value ? statement
                                                                : std::min(statement, value);
}

// The application writes all words of a RAISE, which only the entry's last line tells.
std::string without_statements(const std::string& log) {
  std::vector<std::string> lines;
  std::size_t entry = 0;
  const auto cut = [](std::string& line, std::size_t kept) {
    if (kept != std::string::npos) line.replace(kept, line.size(), model::kScrubbed);
  };
  std::istringstream text(log);
  for (std::string line; std::getline(text, line);) {
    if (end_of_first(line, {"ERROR:  ", "WARNING:  ", "NOTICE:  ", "INFO:  ", "LOG:  "}) !=
        std::string::npos)
      entry = lines.size();
    if (line.contains("CONTEXT:  ") && line.ends_with(" at RAISE"))
      for (auto& earlier : lines | std::views::drop(entry))
        cut(earlier, end_of_first(earlier, {":  "}));
    cut(line, harmless_length(line));
    lines.push_back(line);
  }
  return fmt::format("{}\n", fmt::join(lines, "\n"));
}

model::Result<void> lay_out(const fs::path& root, const std::vector<BundleFile>& files,
                            std::span<const model::Secret> secrets) {
  for (const auto& file : files) {
    if (!stays_inside(file.path)) continue;
    const fs::path path = root / file.path;
    if (auto made = ports::make_directories(path.parent_path()); !made) return made;
    const bool is_of_server =
        path.filename() == "postgresql.log" || path.filename() == "journal.log";
    const auto content = is_of_server ? without_statements(file.content) : file.content;
    if (auto made = ports::create_file(path, clean(content, secrets), kOwnerOnly); !made)
      return made;
  }
  return {};
}

model::Result<void> pack(ports::Shell& shell, const fs::path& directory, const fs::path& archive,
                         const ports::Deadline& deadline) {
  // Created first, so that other users can never read it.
  if (auto made = ports::create_file(archive, "", kOwnerOnly); !made) return made;
  const ports::Command command{.argv = {"tar", "--create", "--gzip", "--force-local", "--sort=name",
                                        "--owner=0", "--group=0", "--numeric-owner",
                                        "--file=" + archive.string(),
                                        "--directory=" + directory.string(), kFolder}};
  return model::without_value(ports::run_checked(shell, {}, command, deadline));
}

// Never overwrites a file that appeared in the meantime.
model::Result<void> put_in_place(const fs::path& from, const fs::path& to) {
  if (renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0)
    return ports::sync_directory(to.parent_path());
  auto error = failure_of("cannot create " + to.string(), errno);
  if (errno == EEXIST) error.kind = model::ErrorKind::refused;
  return std::unexpected(error);
}

}  // namespace

model::Result<void> write_bundle(ports::Shell& shell, const fs::path& archive,
                                 const std::vector<BundleFile>& files,
                                 std::span<const model::Secret> secrets,
                                 const ports::Deadline& deadline) {
  const fs::path target = fs::absolute(archive);
  const Workplace workplace(target.parent_path());
  if (workplace.path().empty())
    return std::unexpected(failure_of("cannot write in " + target.parent_path().string(), errno));
  const fs::path packed = workplace.path() / "archive";
  if (auto done = lay_out(workplace.path() / kFolder, files, secrets); !done) return done;
  if (auto done = pack(shell, workplace.path(), packed, deadline); !done) return done;
  return put_in_place(packed, target);
}

}  // namespace pgmahout::act
