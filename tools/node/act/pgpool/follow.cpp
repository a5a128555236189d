#include "node/act/pgpool/follow.hpp"

#include <algorithm>

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kFollowerQueryTimeout{1000};
constexpr ports::Duration kFollowerRejoinTimeout{5000};
constexpr ports::Duration kPrimaryQueryTimeout{3000};

model::Result<void> check_primary(const Context& context, const model::Node& primary) {
  const auto state = ask_server(context, primary, kPrimaryQueryTimeout);
  if (!state) return std::unexpected(state.error());
  if (!state->in_recovery) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the node to follow is in recovery",
                                      .node = primary.name});
}

// Why this command does not touch the node, or empty.
// - Only quick cases are handled here. Pgpool-II holds a lock while the command runs, and a leader
//   that dies meanwhile leaves the other nodes locked forever (pool_acquire_follow_primary_lock).
// - After a partition this command may belong to a primary that has been replaced. It must not take
//   standbys from the successor. A sender that does not answer may be that successor.
std::string why_left_to_guard(const Context& context, const model::Node& node,
                              const model::Node& primary) {
  const auto ask = [&](const model::Node& asked) {
    return ask_server(context, asked, kFollowerQueryTimeout);
  };
  const auto state = ask(node);
  if (!state || !state->in_recovery) return "is not a running standby";
  const auto* sender = context.cluster.find(observe::name_at(context.cluster, state->sender_host));
  if (!state->receiving || sender == nullptr || sender->id == primary.id) return "";
  const auto upstream = ask(*sender);
  return upstream && upstream->in_recovery ? "" : "streams from " + sender->name + " instead";
}

model::Result<void> order_rejoin(const Context& context, const model::Node& node,
                                 const model::Node& primary) {
  auto answer = ask_agent(within(context, kFollowerRejoinTimeout), node,
                          {{"operation", "rejoin"}, {"primary", primary.name}});
  if (answer) {
    context.log.info("node={} rejoined: {}", node.name, model::to_line(*answer));
    return {};
  }
  auto& error = answer.error();
  if (error.kind == model::ErrorKind::no_answer) error.kind = model::ErrorKind::incomplete;
  error.what = "the node stays detached until its guard has repaired it: " + error.what;
  return std::unexpected(error);
}

}  // namespace

model::Result<void> follow_primary(const Context& context, const decide::PgpoolCall& call) {
  const model::Node* node = context.cluster.find(call.node_id);
  const model::Node* primary = context.cluster.find(call.new_main_id);
  if (node == nullptr || primary == nullptr)
    return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                        .what = "Pgpool-II names a node that is not in the "
                                                "cluster's description"});
  if (auto checked = check_primary(context, *primary); !checked) return checked;
  if (const auto why = why_left_to_guard(context, *node, *primary); !why.empty()) {
    context.log.info("node={} {}: its guard will rejoin and attach it", node->name, why);
    return {};
  }
  // Usually the failover has repointed it already.
  if (!streams_to(context, *node, *primary)) {
    if (auto slots = make_peer_slots(context, *primary); !slots)
      context.log.warn("node={} slots: {}", primary->name, to_string(slots.error()));
    if (auto done = order_rejoin(context, *node, *primary); !done) return done;
    if (auto done = wait_until_streaming(context, *node, *primary); !done) return done;
  }
  context.log.info("node={} streams from {}", node->name, primary->name);
  // Checked again before each attempt: after a crash or another failover, clients would read stale
  // data.
  return attach(context, *node, [&] { return streams_to(context, *node, *primary); });
}

}  // namespace pgmahout::act
