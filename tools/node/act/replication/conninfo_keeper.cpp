#include "node/act/replication/conninfo_keeper.hpp"

#include <array>

#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/failover_lock.hpp"
#include "node/act/replication/repoint.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kConninfoTimeout{2000};

constexpr const char* kAskConninfo =
    "SELECT sender_host, current_setting('primary_conninfo') FROM pg_stat_wal_receiver"
    " WHERE status = 'streaming'";

// A renewal interrupts the stream, so other differences wait for the next change of primary.
constexpr std::array kPartsThatMatter{" sslmode=verify-", " dbname="};

// The lock keeps a failover from freezing the standby between the look and the change. A
// standby that cannot lead acknowledges nothing, and has no such lock.
model::Result<void> renew_conninfo(const Context& context, const model::Node& primary) {
  if (!context.self.may_lead()) return repoint(context, context.self, primary);
  const model::Observation own{{poll_server(context, context.self, kConninfoTimeout)}};
  const auto lock = FailoverLock::take(context, own, -1);
  if (!lock) return std::unexpected(lock.error());
  auto* session = lock->at(context.self.id);
  if (session == nullptr) return {};
  const auto state = observe::node_state(context.cluster, context.self,
                                         observe::ask_server(*session, context.deadline));
  if (!state.streams_from(primary.name) || state.server->follows != primary.name) return {};
  return repoint(context, *session, context.self, primary);
}

}  // namespace

void ConninfoKeeper::poll() const {
  if (model::traits_of(context.cluster).runs_server || !context.server.has_standby_signal()) return;
  const auto rows = ask_own_server(within(context, kConninfoTimeout), {.text = kAskConninfo});
  if (!rows || rows->rows.empty()) return;
  observe::RowReader row(rows->rows.front());
  const auto* primary = context.cluster.find(observe::name_at(context.cluster, row.text()));
  if (primary == nullptr) return;
  const std::string present = row.text();
  const std::string wanted = primary_conninfo(context, *primary);
  if (std::ranges::none_of(kPartsThatMatter, [&](const char* part) {
        return wanted.contains(part) && !present.contains(part);
      }))
    return;
  if (const auto done = renew_conninfo(within(context, kConninfoTimeout), *primary); !done)
    context.log.warn("cannot renew primary_conninfo: {}", to_string(done.error()));
}

}  // namespace pgmahout::act
