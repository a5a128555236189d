#include "node/act/backup/other_version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

std::filesystem::path kept_configuration(const Context& context, int major) {
  return fmt::format("{}/postgresql-{}/postgresql.conf", context.layout.state, major);
}

model::Result<void> write_kept_configuration(const std::filesystem::path& path,
                                             const std::string& text) {
  const auto made = ports::make_directories(path.parent_path());
  return made ? ports::write_file(path, text) : made;
}

}  // namespace

model::Result<void> keep_configuration(const Context& context, const std::string& file) {
  const auto text = ports::read_file(file);
  if (!text) return std::unexpected(text.error());
  return write_kept_configuration(
      kept_configuration(context, context.cluster.postgresql.version.major_number), *text);
}

// A node that has never run that version uses its defaults.
model::Result<VersionOfBackups> VersionOfBackups::find(
    const Context& context, ports::Backups& backups,
    const std::optional<model::SystemIdentifier>& cluster) {
  VersionOfBackups found;
  found.cluster_ = context.cluster;
  found.layout_ = context.layout;
  if (!cluster) return found;
  const auto stored = backups.clusters(context.deadline);
  if (!stored) return std::unexpected(stored.error());
  const auto theirs = std::ranges::find(*stored, *cluster, &model::StoredCluster::identifier);
  auto& version = found.cluster_.postgresql.version;
  if (theirs == stored->end() || theirs->major_version == 0 ||
      theirs->major_version == version.major_number)
    return found;
  version = {theirs->major_version, 0, 0};
  found.layout_.postgresql_bin = model::layout_of(found.cluster_, context.self).postgresql_bin;
  const auto configuration = kept_configuration(context, version.major_number);
  found.layout_.postgresql_conf = configuration.parent_path();
  std::error_code failure;
  if (!std::filesystem::exists(found.layout_.postgresql_bin + "/postgres", failure))
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = fmt::format("these backups are of PostgreSQL {}, which is not installed",
                            version.major_number),
        .node = context.self.name,
        .hint = "install its server's package there, or name another node with --on"});
  if (!std::filesystem::exists(configuration, failure))
    if (auto done = write_kept_configuration(configuration, ""); !done)
      return std::unexpected(done.error());
  return found;
}

Context VersionOfBackups::context(const Context& own) const {
  return with_parts(own, {cluster_, layout_, own.server, own.store});
}

}  // namespace pgmahout::act
