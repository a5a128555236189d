#include "node/observe/data_directory.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "model/control_data.hpp"
#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "node/ports/local/systemd_server.hpp"

namespace pgmahout::observe {

namespace fs = std::filesystem;

namespace {

// Our services write into a data directory even after somebody has emptied it.
DirectoryContent content_of(const fs::path& directory, std::error_code& failure) {
  if (!fs::exists(directory, failure)) return DirectoryContent::absent;
  const auto has = [&](const char* name) { return fs::exists(directory / name, failure); };
  bool has_other_files = false;
  bool has_folders = false;
  for (fs::directory_iterator entry(directory, failure), none; !failure && entry != none;
       entry.increment(failure)) {
    const std::string name = entry->path().filename();
    has_other_files |= !std::ranges::contains(kEntriesOfData, name) &&
                       !(name.starts_with('.') && name.ends_with(".new"));
    has_folders |= name == "base" || name == "global" || name == "pg_wal" || name == "pg_tblspc";
  }
  if (failure) return DirectoryContent::other_files;
  if (has("global/pg_control")) return DirectoryContent::cluster;
  if (!has_other_files && !has_folders) return DirectoryContent::empty;
  const bool was_one = !has_other_files || (has("PG_VERSION") && has("postgresql.auto.conf"));
  return was_one ? DirectoryContent::unreadable : DirectoryContent::other_files;
}

bool is_mount_point(const fs::path& directory) {
  struct stat here{};
  struct stat above{};
  if (stat(directory.c_str(), &here) != 0) return false;
  if (stat((directory / "..").c_str(), &above) != 0) return false;
  return here.st_dev != above.st_dev || here.st_ino == above.st_ino;
}

// Kind invalid: the control file is damaged. pg_controldata exits with 1 if it cannot read the
// file, and only warns of a wrong checksum. That may be a write in progress while a server runs.
model::Result<model::SystemIdentifier> identifier_of(ports::Shell& shell, const fs::path& directory,
                                                     const std::string& binaries,
                                                     const ports::Deadline& deadline) {
  const ports::Target here;
  // pg_controldata translates its labels.
  const ports::Command command{.argv = {binaries + "/pg_controldata", "-D", directory.string()},
                               .environment = {{"LC_ALL", "C"}}};
  auto result = ports::run_checked(shell, here, command, deadline.within(ports::Duration{10000}));
  if (!result && result.error().what.contains("global/pg_control"))
    result.error().kind = model::ErrorKind::invalid;
  if (!result) return std::unexpected(result.error());
  if ((result->output + result->errors).contains("CRC checksum does not match") &&
      !ports::local::find_postmaster(directory))
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "its control file has a wrong checksum"});
  return model::parse_system_identifier(
      model::control_value(result->output, "Database system identifier"));
}

// 24 hexadecimal digits, or 8 and ".history": the first 8 are the timeline (xlog_internal.h).
model::Timeline timeline_of(const std::string& name) {
  const bool has_one = name.size() == model::kWalNameLength || name.ends_with(".history");
  if (!has_one) return {};
  return {
      model::parse_number<std::uint32_t>(name.substr(0, model::kTimelineDigits), 16).value_or(0)};
}

}  // namespace

model::Timeline newest_timeline_in(const std::string& directory) {
  std::error_code failure;
  model::Timeline newest;
  for (fs::directory_iterator entry(fs::path(directory) / "pg_wal", failure), none; entry != none;
       entry.increment(failure)) {
    if (failure) break;
    newest = std::max(newest, timeline_of(entry->path().filename().string()));
  }
  return newest;
}

model::Result<DataDirectory> inspect_directory(ports::Shell& shell, const std::string& directory,
                                               const std::string& binaries,
                                               const ports::Deadline& deadline) {
  DataDirectory seen;
  std::error_code failure;
  seen.content = content_of(directory, failure);
  if (std::error_code above;
      failure == std::errc::permission_denied && fs::is_directory(directory, above)) {
    seen.content = DirectoryContent::unreadable;
    seen.is_mount_point = is_mount_point(directory);
    seen.damage = "the user postgres may not read it";
    return seen;
  }
  if (failure)
    return std::unexpected(
        model::Error{.what = "cannot read " + directory + ": " + failure.message(),
                     .hint = "it must belong to the user postgres, who also needs execute "
                             "permission on all directories above it"});
  seen.is_mount_point = is_mount_point(directory);
  if (seen.content == DirectoryContent::unreadable) seen.damage = "its control file is missing";
  if (seen.content != DirectoryContent::cluster && seen.damage.empty()) return seen;
  seen.standby_signal = fs::exists(fs::path(directory) / "standby.signal", failure);
  seen.postmaster = ports::local::find_postmaster(directory);
  if (!seen.damage.empty()) return seen;
  const auto identifier = identifier_of(shell, directory, binaries, deadline);
  if (identifier) {
    seen.system_identifier = *identifier;
  } else if (identifier.error().kind == model::ErrorKind::invalid) {
    seen.content = DirectoryContent::unreadable;
    seen.damage = identifier.error().what;
  } else {
    return std::unexpected(identifier.error());
  }
  return seen;
}

}  // namespace pgmahout::observe
