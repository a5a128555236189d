#include "node/act/witness/catch_up.hpp"
#include "node/act/witness_state.hpp"
#include "node/agent/operations/operations.hpp"
#include "observe/report_json.hpp"

namespace pgmahout::agent {

namespace {

std::unexpected<model::Error> not_a_witness() {
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "this node is no witness that receives WAL",
                                      .hint = "run site.yml: the nodes' descriptions differ"});
}

}  // namespace

model::Result<nlohmann::json> witness_freeze(const Request& request, const Session& session) {
  const auto& context = session.context;
  if (!context.cluster.keeps_wal(context.self)) return not_a_witness();
  const auto order = request.as<act::witness::FreezeOrder>();
  if (!order) return std::unexpected(order.error());
  const auto* lost = context.cluster.find(order->lost);
  if (lost == nullptr)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid, .what = "\"lost\" must name a node"});
  const auto state = act::witness::freeze(context, *lost, {order->timeline});
  if (!state) return std::unexpected(state.error());
  return observe::server_to_json(*state);
}

model::Result<nlohmann::json> witness_wal(const Request& request, const Session& session) {
  if (!session.context.cluster.keeps_wal(session.context.self)) return not_a_witness();
  const auto wish = request.as<act::witness::WalWish>();
  if (!wish) return std::unexpected(wish.error());
  return act::witness::hand_out(session.context, *wish, session.progress);
}

model::Result<nlohmann::json> catch_up(const Request& request, const Session& session) {
  const auto wish = request.as<act::witness::WalWish>();
  if (!wish) return std::unexpected(wish.error());
  const auto reached = act::witness::fetch(session.context, *wish);
  if (!reached) return std::unexpected(reached.error());
  return nlohmann::json{{"reached", reached->bytes}};
}

}  // namespace pgmahout::agent
