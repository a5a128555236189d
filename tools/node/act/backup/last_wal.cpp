#include "node/act/backup/last_wal.hpp"

#include "node/act/ask_nodes.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kArchiveCatchUpTimeout{90000};

}  // namespace

model::Result<void> push_last_wal(const Context& context, ports::Backups& backups) {
  if (context.server.postmaster())
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "its server is still running and writing WAL",
                                        .node = context.self.name});
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  const std::filesystem::path waiting = waiting_directory(context);
  for (const auto& file : archived_in(waiting)) {
    // The archiver may have pushed it meanwhile.
    const auto done = backups.push(*cluster, waiting / file, context.deadline);
    if (!done && std::filesystem::exists(waiting / file)) return std::unexpected(done.error());
    if (auto gone = ports::remove_tree(waiting / file); !gone) return gone;
  }
  return {};
}

model::Result<void> await_wal_of(const Context& context, ports::Backups& backups,
                                 const model::Node& primary) {
  const Context bounded = within(context, kArchiveCatchUpTimeout);
  if (primary.name != context.self.name)
    return model::without_value(ask_agent(bounded, primary, {{"operation", "wal-so-far"}}));
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  return backups.catch_up(*cluster, bounded.deadline);
}

}  // namespace pgmahout::act
