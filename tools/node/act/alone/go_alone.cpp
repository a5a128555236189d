#include "node/act/alone/go_alone.hpp"

#include "decide/present_primary.hpp"
#include "decide/refuse.hpp"
#include "model/commit_guard_names.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kAnnounceTimeout{3000};

// A failover asks its nodes after it has stopped their WAL receipt. So it either finds the record,
// or is seen here.
model::Result<void> check_still_primary(const Context& context) {
  const auto seen = poll_servers(context);
  const auto* primary = decide::present_primary(seen, context.cluster.replication);
  if (primary == nullptr || primary->id != context.self.id)
    return decide::refuse(context.self.name + " is not the primary", "see pgmahout status");
  for (const auto& node : seen.nodes)
    if (node.server && (node.server->in_turn || node.server->promoting))
      return decide::refuse("a failover is at work on " + node.name, "see pgmahout status");
  return {};
}

}  // namespace

model::Result<std::vector<std::string>> announce_alone(const Context& context, const Alone& alone) {
  if (auto done = write_alone(context, alone); !done) return std::unexpected(done.error());
  auto others = peers(context);
  std::erase_if(others, [&](const model::Node* node) { return !context.cluster.confirms(*node); });
  auto told = ports::at_once(context.runner, others, [&](const model::Node* node) {
    const auto answer =
        ask_agent(within(context, kAnnounceTimeout), *node,
                  {{"operation", "note-alone"}, {"node", alone.node}, {"since", alone.since}});
    return answer ? node->name : std::string();
  });
  std::erase(told, "");
  return told;
}

model::Result<std::vector<std::string>> go_alone(const Context& context) {
  if (auto leads = check_still_primary(context); !leads) return std::unexpected(leads.error());
  Alone alone{.node = context.self.name, .since = ports::timestamp(context.deadline.clock())};
  const auto told = announce_alone(context, alone);
  if (!told) return told;
  if (std::ssize(*told) < context.cluster.replication.confirmations &&
      !context.manager.counts_no_standby(context))
    return decide::refuse("too few other nodes have stored that, and a failover would not know",
                          "bring another host back; its PostgreSQL need not run");
  auto done = check_still_primary(context);
  if (done && read_alone(context) != alone)
    return decide::refuse("a standby has caught up meanwhile", "see pgmahout status");
  alone.is_ordered = true;
  if (done) done = write_alone(context, alone);
  if (done) done = context.store.remove(model::commit_guard::kPromiseRecord);
  if (done) done = context.manager.wait_for_standbys(context, false);
  if (!done) return std::unexpected(done.error());
  Journal(context, "go-alone").note({{"synchronous", "commits wait for no standby any more"}});
  return told;
}

}  // namespace pgmahout::act
