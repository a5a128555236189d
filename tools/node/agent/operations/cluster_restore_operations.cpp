#include "node/act/ask_nodes.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/neighbours.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/cluster_restore/lead.hpp"
#include "node/act/cluster_restore/prepare.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/agent/operations/restore_target.hpp"
#include "node/agent/operations/source_repository.hpp"
#include "node/observe/contents.hpp"
#include "observe/backup_json.hpp"
#include "ports/process.hpp"

namespace pgmahout::agent {

namespace {

model::Result<model::SystemIdentifier> cluster_in(const std::string& text, const Session& session) {
  return text.empty() ? act::data_identifier(session.context)
                      : model::parse_system_identifier(text);
}

using act::cluster_restore::Order;

// A running primary knows it best.
model::Result<std::optional<model::WalEnd>> replaced_in(const PlanRequest& request,
                                                        const act::Context& context,
                                                        const model::Node* primary) {
  constexpr ports::Duration kPrimaryTimeout{10000};
  if (primary != nullptr) {
    const auto state = act::ask_server(context, *primary, kPrimaryTimeout);
    if (!state) return std::unexpected(state.error());
    return model::WalEnd{state->system_identifier, state->position()};
  }
  if (!request.replaced) return std::nullopt;
  return observe::wal_end_from_json(*request.replaced);
}

model::Result<void> take_present(const PlanRequest& request, const act::Context& context,
                                 Order& order) {
  const auto replaced = replaced_in(request, context, order.primary);
  if (!replaced) return std::unexpected(replaced.error());
  order.replaced = *replaced;
  order.may_lose = request.may_lose.value_or(false);
  const auto verifiers = request.verifiers.value_or(nlohmann::json::object());
  for (const auto& [role, verifier] : verifiers.items())
    if (verifier.is_string())
      order.verifiers.emplace(role, model::Secret(verifier.get<std::string>()));
  return {};
}

model::Result<Order> order_in(const Request& request, const Session& session,
                              const SourceRepository& source) {
  const auto asked = request.as<PlanRequest>();
  if (!asked) return std::unexpected(asked.error());
  const auto cluster = cluster_in(asked->cluster, session);
  if (!cluster) return std::unexpected(cluster.error());
  const auto target = target_in(*asked);
  if (!target) return std::unexpected(target.error());
  const auto primary = node_named(asked->primary, session.context);
  if (!primary) return std::unexpected(primary.error());
  const auto timeline = timeline_in(*asked);
  if (!timeline) return std::unexpected(timeline.error());
  Order order{.cluster = *cluster,
              .primary = *primary,
              .timeline = *timeline,
              .target = *target,
              .moment = asked->moment,
              .is_copy = source.is_foreign()};
  order.on_step = session.on_step();
  if (auto done = take_present(*asked, session.context, order); !done)
    return std::unexpected(done.error());
  return order;
}

// The primary's current WAL file may hold the target, or be the first of its timeline.
model::Result<decide::RestoreSource> plan_with_last_wal(const act::Context& context,
                                                        ports::Backups& backups,
                                                        const Order& order) {
  auto source = act::cluster_restore::plan(context, backups, order);
  if (!order.is_own() || order.primary == nullptr) return source;
  const bool is_behind =
      source ? !order.timeline && source->timeline < order.replaced->position.timeline
             : source.error().kind == model::ErrorKind::refused;
  if ((is_behind || order.target.lacks_position()) &&
      act::await_wal_of(context, backups, *order.primary))
    return act::cluster_restore::plan(context, backups, order);
  return source;
}

// The restored cluster will archive under the name of the one that it continues.
model::Result<void> check_it_is_lost(const act::Context& context, ports::Backups& backups,
                                     const Order& order) {
  if (order.is_copy || !order.replaced || order.is_own()) return {};
  return act::check_nobody_writes(
      context, backups,
      [&](const std::string& cluster) { return cluster == to_string(order.cluster); },
      order.on_step);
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
  const auto text = request.text("cluster");
  if (!text) return std::unexpected(text.error());
  const auto cluster = cluster_in(*text, session);
  if (!cluster) return std::unexpected(cluster.error());
  const auto source = SourceRepository::open(request);
  if (!source) return std::unexpected(source.error());
  auto place = source->client(session.context);
  const auto found = act::survey(session.context, place, *cluster);
  if (!found) return std::unexpected(found.error());
  const auto history = act::kept_history(session.context, place, *cluster, found->newest);
  if (!history) return std::unexpected(history.error());
  return nlohmann::json{{"cluster", to_string(*cluster)}, {"history", *history}};
}

model::Result<nlohmann::json> clusters(const Request& request, const Session& session) {
  const auto source = SourceRepository::open(request);
  if (!source) return std::unexpected(source.error());
  auto place = source->client(session.context);
  const auto there = act::stored_clusters(session.context, place);
  if (!there) return std::unexpected(there.error());
  return nlohmann::json{{"clusters", observe::clusters_to_json(*there)}};
}

model::Result<nlohmann::json> contents(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  const auto server = act::local_superuser(context);
  // In doubt it is in use.
  return nlohmann::json{
      {"empty", observe::ask_if_empty(context.sql, server, context.deadline).value_or(false)},
      {"copy", observe::ask_if_copy(context.sql, server, context.deadline).value_or(false)}};
}

model::Result<nlohmann::json> restore_plan(const Request& request, const Session& session) {
  const auto& context = session.context;
  const auto repository = SourceRepository::open(request);
  if (!repository) return std::unexpected(repository.error());
  const auto order = order_in(request, session, *repository);
  if (!order) return std::unexpected(order.error());
  auto place = repository->client(context);
  auto own = act::backups_of(context);
  const auto source = plan_with_last_wal(context, place, *order);
  if (!source) return std::unexpected(source.error());
  PlanAnswer answer{.backup = source->backup.label,
                    .bytes = source->backup.bytes,
                    .timeline = source->timeline.number,
                    .no_undo = act::cluster_restore::obstacle_to_undo(context, own, *order)};
  if (order->target.lacks_position() && order->is_own() &&
      act::data_identifier(context) == order->cluster) {
    const auto mark = act::cluster_restore::find_mark(context, own, *order, *source);
    if (!mark) return std::unexpected(mark.error());
    answer.marked = to_string(*mark);
  }
  if (auto done = check_it_is_lost(context, place, *order); !done)
    return std::unexpected(done.error());
  return to_wire(answer);
}

model::Result<nlohmann::json> restore_prepare(const Request& request, const Session& session) {
  const auto repository = SourceRepository::open(request);
  if (!repository) return std::unexpected(repository.error());
  const auto order = order_in(request, session, *repository);
  if (!order) return std::unexpected(order.error());
  auto place = repository->client(session.context);
  auto own = act::backups_of(session.context);
  const auto last_commit = act::cluster_restore::prepare(session.context, place, own, *order);
  if (!last_commit) return std::unexpected(last_commit.error());
  return to_wire(RestoredAnswer{*last_commit});
}

model::Result<nlohmann::json> restore_lead(const Request& request, const Session& session) {
  const auto asked = request.as<LeadRequest>();
  if (!asked) return std::unexpected(asked.error());
  const auto from = node_named(asked->from, session.context);
  if (!from) return std::unexpected(from.error());
  const auto alone = act::clone::workplace_of(session.context).lock();
  if (!alone) return std::unexpected(alone.error());
  const auto done =
      act::cluster_restore::lead(session.context, *from, asked->moment, session.on_step());
  if (!done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> restore_give_up(const Request& request, const Session& session) {
  const auto asked = request.as<GiveUpRequest>();
  if (!asked) return std::unexpected(asked.error());
  const auto primary = primary_named(asked->primary, session.context);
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

model::Result<nlohmann::json> last_wal(const Request& request, const Session& session) {
  const auto unclean = request.boolean("unclean", false);
  if (!unclean) return std::unexpected(unclean.error());
  const auto may_lose = request.boolean("may_lose", false);
  if (!may_lose) return std::unexpected(may_lose.error());
  auto place = act::backups_of(session.context);
  if (auto done = act::push_last_wal(session.context, place,
                                     {.is_unclean = *unclean, .may_lose = *may_lose});
      !done)
    return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> wal_end(const Request& /*request*/, const Session& session) {
  const auto end = act::own_wal_end(session.context);
  if (!end) return std::unexpected(end.error());
  return observe::wal_end_to_json(*end);
}

model::Result<nlohmann::json> save_wal(const Request& /*request*/, const Session& session) {
  auto place = act::backups_of(session.context);
  const auto end = act::save_wal(session.context, place);
  if (!end) return std::unexpected(end.error());
  return observe::wal_end_to_json(*end);
}

}  // namespace pgmahout::agent
