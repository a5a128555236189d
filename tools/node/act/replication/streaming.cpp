#include "node/act/replication/streaming.hpp"

#include <fmt/format.h>

#include "node/act/ask_nodes.hpp"

namespace pgmahout::act {

namespace {

// Measures the progress of a standby that is not streaming yet: it may have much to replay before
// it connects.
model::Lsn reached(const Context& context, const model::Node& standby) {
  const auto state = ask_server(context, standby, ports::Duration{2000});
  return state ? state->position().lsn : model::Lsn{};
}

bool replays_its_backlog(const Context& context, const model::Node& standby,
                         const model::Node& primary) {
  constexpr ports::Duration kPatience{2000};
  return standby.is_delayed() && poll_server(context, standby, kPatience)
                                     .is_on_its_way_to(poll_server(context, primary, kPatience));
}

model::Error not_streaming(const model::Node& standby, const model::Node& primary) {
  return {.kind = model::ErrorKind::failed,
          .what = fmt::format("the standby does not stream from {}", primary.name),
          .node = standby.name,
          .hint =
              "see its log for the reason; pg_stat_replication on the primary lists the streaming "
              "standbys"};
}

}  // namespace

bool streams_to(const Context& context, const model::Node& standby, const model::Node& primary) {
  const ports::Query ask{
      "SELECT 1 FROM pg_stat_replication"
      " WHERE application_name = $1 AND host(client_addr) = host($2::inet)"
      "   AND state = 'streaming'",
      {standby.name, standby.address}};
  const auto rows = ports::query(context.sql, superuser_at(context, primary), ask,
                                 context.deadline.within(ports::Duration{2000}));
  return rows && !rows->rows.empty();
}

model::Result<void> wait_until_streaming(const Context& context, const model::Node& standby,
                                         const model::Node& primary) {
  constexpr ports::Duration kNoProgress{30000};
  model::Lsn last;
  auto moved = context.deadline.clock().now();
  bool streams = false;
  const auto settled = [&] {
    streams =
        streams_to(context, standby, primary) || replays_its_backlog(context, standby, primary);
    if (streams) return true;
    const auto now = context.deadline.clock().now();
    if (const auto lsn = reached(context, standby); lsn != last) {
      last = lsn;
      moved = now;
    }
    return now - moved > kNoProgress;
  };
  (void)ports::wait_until(settled, context.deadline, ports::Duration{200});
  if (streams) return {};
  return std::unexpected(not_streaming(standby, primary));
}

}  // namespace pgmahout::act
