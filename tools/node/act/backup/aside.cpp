#include "node/act/backup/aside.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/private_server.hpp"
#include "node/act/backup/repository.hpp"
#include "ports/files.hpp"
#include "ports/process.hpp"

namespace pgmahout::act {

namespace {

model::Error refused(const Context& context, std::string what, std::string hint) {
  return {.kind = model::ErrorKind::refused,
          .what = std::move(what),
          .node = context.self.name,
          .hint = std::move(hint)};
}

// Runs before the slow steps, so that a bad directory fails early.
model::Result<void> take_directory(const Context& context, const fs::path& directory) {
  const fs::path data = context.cluster.postgresql.data_directory;
  const auto beside = data.parent_path() / "before";
  std::error_code failure;
  if ((directory.lexically_normal().string() + "/").starts_with(data.string() + "/"))
    return std::unexpected(refused(context, directory.string() + " is inside the data directory",
                                   "name a directory outside it, such as " + beside.string()));
  if (fs::exists(directory, failure) && !fs::is_empty(directory, failure))
    return std::unexpected(refused(context, "there are files in " + directory.string(),
                                   "name a directory that is empty or does not exist"));
  if (directory.is_absolute() && ports::make_directories(directory)) return {};
  return std::unexpected(
      refused(context, directory.string() + " cannot be created",
              "give an absolute path that postgres can write to, such as " + beside.string()));
}

// archive_wal drops WAL when only 2 GiB are free, so keep more than that free.
model::Result<void> check_room(const Context& context, const fs::path& directory,
                               const model::StoredBackup& backup) {
  constexpr std::uint64_t kSpare = std::uint64_t{4} << 30U;
  std::error_code failure;
  const auto space = fs::space(directory.parent_path(), failure);
  const std::uint64_t needed = backup.bytes + kSpare;
  if (failure || space.available >= needed) return {};
  return std::unexpected(
      refused(context,
              fmt::format("{} MiB are needed in {}, and {} are free", needed >> 20U,
                          directory.parent_path().string(), space.available >> 20U),
              directory == scratch_directory(context)
                  ? "free disk space there, or set pgmahout_backup_test_directory"
                  : "name a directory on another disk"));
}

// Waits for the latest WAL first: it shows whether the cluster has started a new timeline.
model::Result<Aside> bring_back(const Context& context, ports::Backups& backups,
                                const model::SystemIdentifier& cluster, const AsideOrder& order) {
  bool came = false;
  if (order.primary != nullptr && !order.lost) {
    order.on_step("waiting for the last WAL to get to the backups");
    const auto done = await_wal_of(context, backups, *order.primary);
    came = done && order.target.by == model::RestoreTarget::By::time;
    if (!done) {
      order.on_step("the last WAL did not arrive, continuing without it: " + done.error().what);
      order.on_missing_wal();
    }
  }
  const auto own = order.lost ? std::nullopt : running_timeline(context, order.primary);
  const auto there = survey(context, backups, cluster, {order.timeline, own, order.target});
  if (!there) return std::unexpected(there.error());
  const auto source = decide::choose_source(*there, order.target);
  if (!source) return std::unexpected(source.error());
  if (auto done = check_room(context, order.directory, source->backup); !done)
    return std::unexpected(done.error());
  PrivateServer server(context, order.directory);
  order.on_step("copying the data back");
  if (auto done = restore_files(context, backups, cluster, *source, {.directory = server.data()});
      !done)
    return std::unexpected(done.error());
  order.on_step("replaying what was written after the backup");
  const auto last_commit = server.replay(*source, came && source->has_all_since);
  if (!last_commit) return std::unexpected(last_commit.error());
  return Aside{order.directory, *last_commit};
}

}  // namespace

std::string scratch_directory(const Context& context) {
  const auto& given = context.cluster.backup.test_directory;
  if (!given.empty()) return given + "/pgmahout-" + context.self.name + "/restored";
  return context.cluster.postgresql.data_directory + ".pgmahout-restored";
}

model::Result<Aside> restore_aside(const Context& context, ports::Backups& backups,
                                   const AsideOrder& order) {
  const auto cluster = order.lost ? *order.lost : data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  if (auto done = take_directory(context, order.directory); !done)
    return std::unexpected(done.error());
  auto aside = bring_back(context, backups, *cluster, order);
  if (aside) return aside;
  if (const auto gone = PrivateServer(context, order.directory).clear(); !gone)
    context.log.warn("{}", to_string(gone.error()));
  return aside;
}

model::Result<ports::FileDescriptor> take_scratch(const Context& context) {
  auto alone = ports::lock_file(scratch_directory(context) + ".lock", "restore beside the data");
  if (!alone) return alone;
  if (auto done = PrivateServer(context, scratch_directory(context)).clear(); !done)
    return std::unexpected(done.error());
  return alone;
}

model::Result<void> with_restored_data(
    const Context& context, ports::Backups& backups, AsideOrder order,
    const std::function<model::Result<void>(const Aside& aside)>& use) {
  order.directory = scratch_directory(context);
  const auto aside = restore_aside(context, backups, order);
  if (!aside) return std::unexpected(aside.error());
  const auto used = use(*aside);
  if (auto gone = PrivateServer(context, order.directory).clear(); !gone) return gone;
  return used;
}

ports::SqlTarget superuser_of(const Context& context, const Aside& aside) {
  return PrivateServer(context, aside.directory).login();
}

ports::Command client_of(const Context& context, const Aside& aside,
                         std::vector<std::string> argv) {
  const auto target = as_accepted(context, superuser_of(context, aside));
  argv.insert(argv.end(), {"--host=" + target.host, "--port=" + std::to_string(target.port),
                           "--username=" + target.user, "--no-password"});
  return {.argv = std::move(argv), .environment = {{"PGOPTIONS", target.options}}};
}

}  // namespace pgmahout::act
