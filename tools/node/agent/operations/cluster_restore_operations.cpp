#include "node/act/ask_nodes.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/cluster_restore/lead.hpp"
#include "node/act/cluster_restore/prepare.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/agent/operations/restore_target.hpp"
#include "ports/process.hpp"

namespace pgmahout::agent {

namespace {

model::Result<model::SystemIdentifier> cluster_in(const Request& request, const Session& session) {
  const auto text = request.text("cluster");
  if (!text) return std::unexpected(text.error());
  return text->empty() ? act::data_identifier(session.context)
                       : model::parse_system_identifier(*text);
}

model::Result<act::cluster_restore::Order> order_in(const Request& request,
                                                    const Session& session) {
  const auto cluster = cluster_in(request, session);
  if (!cluster) return std::unexpected(cluster.error());
  const auto target = target_in(request);
  if (!target) return std::unexpected(target.error());
  const auto primary = node_named(request, "primary", session.context);
  if (!primary) return std::unexpected(primary.error());
  const auto timeline = timeline_in(request);
  if (!timeline) return std::unexpected(timeline.error());
  const auto moment = request.text("moment");
  if (!moment) return std::unexpected(moment.error());
  return act::cluster_restore::Order{.cluster = *cluster,
                                     .primary = *primary,
                                     .timeline = *timeline,
                                     .target = *target,
                                     .moment = *moment,
                                     .on_step =
                                         [&](const std::string& step) {
                                           session.progress({{"step", step}});
                                         },
                                     .on_progress =
                                         [&](int percent) {
                                           session.progress({{"percent", percent}});
                                         }};
}

// A timeline appears in the backups only with its first complete WAL file.
bool has_newer_timeline(const act::Context& context, const model::Node* primary,
                        model::Timeline kept) {
  constexpr ports::Duration kTimelineQueryTimeout{3000};
  if (primary == nullptr) return false;
  const auto state = act::ask_server(context, *primary, kTimelineQueryTimeout);
  return state && state->timeline > kept;
}

}  // namespace

// Reports progress every second, so that this host notices when the controller is unreachable.
model::Result<nlohmann::json> restore_lock(const Request& /*request*/, const Session& session) {
  constexpr ports::Duration kSecond{1000};
  const auto& context = session.context;
  model::Result<ports::FileDescriptor> lock;
  const auto take = [&] {
    lock = ports::lock_file(context.layout.state + "/restore.lock", "restore");
    return lock.has_value();
  };
  // The agent of a command that has just exited may hold the lock a moment longer.
  if (!ports::wait_until(take, context.deadline.within(2 * kSecond), kSecond / 10))
    return std::unexpected(lock.error());
  for (; !context.deadline.over(); context.deadline.sleep(kSecond))
    session.progress({{"held", true}});
  return nlohmann::json::object();
}

model::Result<nlohmann::json> given_up(const Request& request, const Session& session) {
  const auto cluster = cluster_in(request, session);
  if (!cluster) return std::unexpected(cluster.error());
  auto place = act::backups_of(session.context);
  const auto found = act::survey(session.context, place, *cluster);
  if (!found) return std::unexpected(found.error());
  const auto history = act::kept_history(session.context, place, *cluster, found->newest);
  if (!history) return std::unexpected(history.error());
  return nlohmann::json{{"cluster", to_string(*cluster)}, {"history", *history}};
}

model::Result<nlohmann::json> restore_plan(const Request& request, const Session& session) {
  const auto order = order_in(request, session);
  if (!order) return std::unexpected(order.error());
  auto place = act::backups_of(session.context);
  auto source = act::cluster_restore::plan(session.context, place, *order);
  if (source && has_newer_timeline(session.context, order->primary, source->newest) &&
      act::await_wal_of(session.context, place, *order->primary))
    source = act::cluster_restore::plan(session.context, place, *order);
  if (!source) return std::unexpected(source.error());
  return nlohmann::json{{"backup", source->backup.label},
                        {"bytes", source->backup.bytes},
                        {"timeline", source->timeline.number}};
}

model::Result<nlohmann::json> restore_prepare(const Request& request, const Session& session) {
  const auto order = order_in(request, session);
  if (!order) return std::unexpected(order.error());
  auto place = act::backups_of(session.context);
  const auto last_commit = act::cluster_restore::prepare(session.context, place, *order);
  if (!last_commit) return std::unexpected(last_commit.error());
  return nlohmann::json{{"last_commit", *last_commit}};
}

model::Result<nlohmann::json> restore_lead(const Request& request, const Session& session) {
  const auto from = node_named(request, "from", session.context);
  if (!from) return std::unexpected(from.error());
  const auto moment = request.text("moment");
  if (!moment) return std::unexpected(moment.error());
  const auto alone = act::clone::workplace_of(session.context).lock();
  if (!alone) return std::unexpected(alone.error());
  const auto done =
      act::cluster_restore::lead(session.context, *from, *moment, [&](const std::string& step) {
        session.progress({{"step", step}});
      });
  if (!done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> restore_give_up(const Request& request, const Session& session) {
  const auto primary = primary_named(request, session.context);
  if (!primary) return std::unexpected(primary.error());
  act::cluster_restore::end_pauses(session.context, **primary);
  if (auto done = act::cluster_restore::give_up(session.context, **primary); !done)
    return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> wal_so_far(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  auto place = act::backups_of(context);
  if (auto done = act::await_wal_of(context, place, context.self); !done)
    return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> last_wal(const Request& /*request*/, const Session& session) {
  auto place = act::backups_of(session.context);
  if (auto done = act::push_last_wal(session.context, place); !done)
    return std::unexpected(done.error());
  return nlohmann::json::object();
}

}  // namespace pgmahout::agent
