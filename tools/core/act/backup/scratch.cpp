#include "act/backup/scratch.hpp"

#include "act/backup/private_server.hpp"
#include "ports/files.hpp"
#include "ports/process.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToThrowAway{120000};

std::string scratch_directory(const Context& context) {
  return context.cluster.postgresql.data_directory + ".pgmahout-restored";
}

// Has its own deadline, because the caller's may have expired.
model::Result<void> throw_away(const Context& context, const std::string& directory) {
  ports::SystemClock clock;
  PrivateServer server(context, directory);
  if (auto done = server.stop(ports::StopMode::immediate, ports::Deadline(clock, kToThrowAway));
      !done)
    return done;
  return ports::remove_tree(directory);
}

}  // namespace

model::Result<ports::FileDescriptor> take_scratch(const Context& context) {
  auto alone = ports::lock_file(scratch_directory(context) + ".lock", "restore beside the data");
  if (!alone) return alone;
  if (auto done = throw_away(context, scratch_directory(context)); !done)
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
  if (auto gone = throw_away(context, order.directory); !gone) return gone;
  return used;
}

ports::SqlTarget superuser_of(const Context& context, const Aside& aside) {
  auto target = local_superuser(context);
  target.host = aside.directory;
  return target;
}

}  // namespace pgmahout::act
