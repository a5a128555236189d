#include "decide/present_primary.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/fence.hpp"
#include "node/act/rejoin/rejoin.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"

namespace pgmahout::agent {

namespace {

// If so, a newer timeline on this node comes from a manual promotion, which the guard undoes too.
bool keeps_its_standbys(const act::Context& context, const model::Node& primary) {
  const auto seen = act::poll_servers(context);
  return decide::keeps_its_standbys(seen.at(primary.id), seen, context.cluster.replication);
}

model::Result<nlohmann::json> answer_preview(const act::Context& context,
                                             const act::rejoin::Request& wanted) {
  const auto decision = act::rejoin::preview(context, wanted);
  if (!decision) return std::unexpected(decision.error());
  return nlohmann::json{{"action", to_string(decision->action)}, {"reason", decision->reason}};
}

// Its guard does the work. A person's word stands in for that of the other server.
model::Result<nlohmann::json> rejoin_witness(const act::Context& context,
                                             const model::Node& primary, bool dry_run) {
  if (auto free = act::check_not_held(context); !free) return std::unexpected(free.error());
  const bool is_there =
      !context.cluster.keeps_wal(context.self) || act::streams_to(context, context.self, primary);
  if (!is_there && !dry_run) {
    const act::Fence fence{.reason = "it is to follow " + primary.name, .gives_way = true};
    auto done = model::without_value(act::fence(context, fence, ports::StopMode::immediate));
    if (done) done = act::wait_until_streaming(context, context.self, primary);
    if (!done) return std::unexpected(done.error());
  }
  return nlohmann::json{
      {"action", is_there ? "nothing" : "repoint"},
      {"reason", is_there ? "the witness is in its place"
                          : "the witness sets aside any WAL that the primary does not have"},
      {"lost_bytes", 0},
      {"lost_transactions", nullptr}};
}

// Without "for", any operation's fence is meant: the user is trusted to know what happened.
model::Result<nlohmann::json> answer_fence(const Request& request, const Session& session,
                                           model::Result<bool> (*answer)(const act::Context&,
                                                                         const std::string&)) {
  const auto operation = request.text("for");
  if (!operation) return std::unexpected(operation.error());
  const auto changed = answer(session.context, *operation);
  if (!changed) return std::unexpected(changed.error());
  return nlohmann::json{{"changed", *changed}};
}

}  // namespace

model::Result<nlohmann::json> rejoin(const Request& request, const Session& session) {
  const auto primary = primary_named(request, session.context);
  if (!primary) return std::unexpected(primary.error());
  const auto by_hand = request.boolean("by_hand", false);
  if (!by_hand) return std::unexpected(by_hand.error());
  const auto dry_run = request.boolean("dry_run", false);
  if (!dry_run) return std::unexpected(dry_run.error());
  if (session.context.self.witness)
    return rejoin_witness(session.context, **primary, *dry_run || !*by_hand);
  const act::rejoin::Request wanted{
      .primary = **primary,
      .primary_keeps_standbys = *by_hand && keeps_its_standbys(session.context, **primary),
      .by_hand = *by_hand,
      .on_progress = [&](const act::clone::Progress& progress) {
        session.progress({{"bytes", progress.bytes}, {"total", progress.total}});
      }};
  if (*dry_run) return answer_preview(session.context, wanted);
  const auto outcome = act::rejoin::run(session.context, wanted);
  if (!outcome) return std::unexpected(outcome.error());
  nlohmann::json answer{{"action", to_string(outcome->action)},
                        {"reason", outcome->reason},
                        {"lost_bytes", outcome->lost.bytes},
                        {"lost_transactions", nullptr}};
  if (outcome->lost.transactions) answer["lost_transactions"] = *outcome->lost.transactions;
  return answer;
}

model::Result<nlohmann::json> release(const Request& request, const Session& session) {
  return answer_fence(request, session, act::release);
}

model::Result<nlohmann::json> unfence(const Request& request, const Session& session) {
  return answer_fence(request, session, act::unfence_after);
}

}  // namespace pgmahout::agent
