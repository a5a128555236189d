#include "node/act/failover/locked_standbys.hpp"

#include <utility>
#include <vector>

#include "node/act/ask_nodes.hpp"
#include "node/act/failover/freeze.hpp"
#include "node/act/failover/promote.hpp"
#include "node/act/replication/repoint.hpp"
#include "node/act/witness_state.hpp"
#include "node/decide/election.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kFreezeTimeout{3000};

}  // namespace

model::Result<void> LockedStandbys::lock() {
  auto taken = FailoverLock::take(context_, seen_, lost_id_);
  if (!taken) return std::unexpected(taken.error());
  lock_ = std::move(*taken);
  return {};
}

bool LockedStandbys::takes_part(int id) const {
  return lock_.at(id) != nullptr && !dropped_.contains(id) && !unfrozen_.contains(id);
}

// A standby that cannot be frozen, as with a full disk, would confirm the old primary's commits
// again. It counts as silent.
void LockedStandbys::note_freeze(int id, const model::Result<void>& result) {
  if (result) frozen_.insert(id);
  if (!result && result.error().kind == model::ErrorKind::failed) unfrozen_.insert(id);
}

// The witness thaws by itself when it finds the standby unlocked.
model::Result<void> LockedStandbys::unfreeze(int id) const {
  if (node(id).witness) return {};
  return repoint_locked(context_, id, followed_by(id));
}

// The node that a standby followed before any failover froze it; if unknown, the lost node.
const model::Node& LockedStandbys::followed_by(int standby) const {
  const auto& server = seen_.at(standby).server;
  const auto* followed = server ? context_.cluster.find(server->confirmed_to()) : nullptr;
  return followed == nullptr ? node(lost_id_) : *followed;
}

std::optional<model::ServerState> LockedStandbys::frozen_witness() const {
  return witness_ && !dropped_.contains(context_.cluster.witness()->id) ? witness_ : std::nullopt;
}

model::Result<void> LockedStandbys::freeze_witness(const model::Node& witness) {
  model::Timeline newest;
  for (const auto& each : seen_.nodes)
    if (each.server && each.confirms) newest = std::max(newest, each.server->timeline);
  const Context bounded = within(context_, kFreezeTimeout);
  const witness::FreezeOrder order{node(lost_id_).name, newest.number};
  auto state = witness.id == context_.self.id
                   ? witness::freeze(bounded, node(lost_id_), newest)
                   : state_of_witness(ask_agent(bounded, witness, agent::to_wire(order)));
  if (state) witness_ = *state;
  return model::without_value(state);
}

model::Result<void> LockedStandbys::freeze_one(int id) {
  if (node(id).witness) return freeze_witness(node(id));
  ports::SqlSession* session = lock_.at(id);
  const auto& seen = seen_.at(id).server;
  if (session != nullptr)
    return freeze(*session, seen ? seen->follows_host : "",
                  context_.deadline.within(kFreezeTimeout));
  return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                      .what = "it did not answer any more",
                                      .node = node(id).name});
}

// A failover repoints a standby only over the session that holds its lock. Once that session is
// gone, a second failover may have frozen the standby, and rely on it to confirm nothing.
model::Result<void> LockedStandbys::repoint_locked(const Context& context, int id,
                                                   const model::Node& primary) const {
  if (ports::SqlSession* session = lock_.at(id))
    return repoint(context, *session, node(id), primary);
  return std::unexpected(
      model::Error{.what = "this failover holds no lock on it", .node = node(id).name});
}

model::Result<void> LockedStandbys::promote_winner(int id, model::Timeline claim,
                                                   const nlohmann::json& record) {
  if (auto done = lock_.renew(id, dropped_, context_.deadline.within(kFreezeTimeout)); !done)
    return done;
  if (!decide::needs_claims(context_.cluster.confirmers_beside(lost_id_),
                            context_.cluster.replication))
    return promote(context_, *lock_.at(id), node(id), [&] { let_others_follow(id); }, &record);
  const auto claimed =
      lock_.claim(claim, node(id), dropped_, context_.deadline.within(kFreezeTimeout));
  if (!claimed) return claimed;
  // They must follow the claimant by then, or its gate could not let it finish the job.
  let_others_follow(id);
  return promote(context_, *lock_.at(id), node(id), [] {}, &record);
}

// Commits wait until a standby follows, which takes longer than the promotion. So both run at once.
// A standby that is silent now is repointed later.
void LockedStandbys::let_others_follow(int winner) {
  const Context bounded = within(context_, kFreezeTimeout);
  std::vector<int> others;
  for (const auto& each : seen_.nodes)
    if (each.id != winner && each.id != lost_id_ && each.is_standby() && takes_part(each.id))
      others.push_back(each.id);
  const auto done = ports::at_once(context_.runner, others, [&](int id) {
    return repoint_locked(bounded, id, node(winner)).has_value();
  });
  for (std::size_t index = 0; index < others.size(); ++index)
    if (done[index]) following_.insert(others[index]);
}

model::Result<void> LockedStandbys::follow_winner(int id, int winner) const {
  if (following_.contains(id)) return {};
  return repoint_locked(context_, id, node(winner));
}

void LockedStandbys::drop(int id) {
  dropped_.insert(id);
  const auto others = std::exchange(following_, {});
  const auto frozen = ports::at_once(context_.runner, others, [&](int each) {
    return std::pair(each, freeze_one(each).has_value());
  });
  for (const auto& [each, done] : frozen)
    if (!done) unfrozen_.insert(each);
}

}  // namespace pgmahout::act
