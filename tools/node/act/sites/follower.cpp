#include "node/act/sites/follower.hpp"

#include <algorithm>

#include "decide/refuse.hpp"
#include "decide/site_lead.hpp"
#include "node/act/fence.hpp"
#include "node/act/long_work.hpp"
#include "node/act/pause.hpp"
#include "node/act/rejoin/rejoin_state.hpp"
#include "node/act/replication/repoint.hpp"
#include "node/act/sites/follower_view.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/act/sites/site_servers.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act::sites {

namespace {

constexpr ports::Duration kFollowerLookInterval{1000};
constexpr ports::Duration kFollowerPeerTimeout{1000};
// Clients wait for the first standby of a site that has taken over.
constexpr ports::Duration kEagerAfterSender{15000};
// The server reconnects by itself every second.
constexpr ports::Duration kAstrayGrace{2000};
// Longer than a reader may hold the replay up by default.
constexpr ports::Duration kFollowerStandstill{60000};
constexpr ports::Duration kJoinTurn{10000};
constexpr ports::Duration kJoinTimeout{30000};
constexpr ports::Duration kFollowerStartTimeout{300000};

// Slots are left from the site's time as leader, and would keep WAL. site.yml reloads only the
// node's own unit.
constexpr const char* kTidyFollower =
    "SELECT (SELECT count(pg_drop_replication_slot(slot_name)) FROM pg_replication_slots"
    "         WHERE NOT active),"
    "       (SELECT pg_reload_conf() FROM unnest(ARRAY['config_file', 'hba_file']) AS file"
    "         WHERE (pg_stat_file(current_setting(file))).modification > pg_conf_load_time() LIMIT "
    "1)";

}  // namespace

model::Result<rejoin::Outcome> rejoin_other_site(const Context& context,
                                                 const model::SiteServer& primary) {
  const FollowerView view(within(context, std::chrono::hours{24}), primary.address);
  return rejoin::run(view.context(), {.primary = view.primary(),
                                      .primary_keeps_standbys = primary.has_standbys,
                                      .on_progress = [](const clone::Progress&) {}});
}

// A copy is made beside the old data, so only a rewind leaves them half changed.
model::Result<void> give_rejoin_up(const Context& context) {
  const FollowerView view(context);
  const auto fence = read_fence(view.context());
  if (!fence || !*fence) return model::without_value(fence);
  const auto rewind = rejoin::find_cut_off_rewind(view.context());
  const auto control = context.server.control_data(context.deadline);
  if ((*fence)->gives_way || !rewind || *rewind || !control || !control->was_standby)
    return decide::refuse("a rewind or a copy of its data is unfinished",
                          "it goes on when the other site has a primary again");
  return context.store.remove(model::kFollowerFenceRecord);
}

Follower::Follower(const Context& context, SiteWatch& watch)
    : context_(context),
      watch_(watch),
      sessions_(context.sql),
      asking_(with_sql_port(context, sessions_)) {}

void Follower::poll() {
  const auto record = read_record(context_);
  if (!record || record->is_down) return;
  const auto own = context_.self.witness ? model::SiteServer{} : ask_own_site_server(asking_);
  const auto& theirs = context_.cluster.other_site.addresses;
  const bool streams = std::ranges::contains(theirs, own.sender);
  const auto without_sender = without_sender_.poll(!streams, now());
  const bool is_due = now() >= next_look_;
  if (!is_due && (streams || without_sender > kEagerAfterSender)) return;
  if (is_due) next_look_ = now() + kFollowerLookInterval;
  const auto peers = ask_peers();
  const auto* leader = decide::site_primary(peers);
  if (leader == nullptr || !decide::may_join(*record, *leader)) {
    joining_.restart();
    if (is_due && context_.self.has_server()) keep_following(*record, own);
    return;
  }
  // The running server confirms commits at once. Its restart can wait for its turn.
  const auto& primary = *context_.cluster.find(observe::name_at(context_.cluster, leader->address));
  if (own.reach && std::exchange(followed_, primary.address) != primary.address)
    if (const auto done = repoint(within(context_, kJoinTurn), context_.self, primary); !done)
      context_.log.warn("{}", to_string(done.error()));
  if (own.reach && !is_its_turn(peers)) return;
  if (const auto done = join(*record, primary); !done)
    context_.log.error("not a standby of {} yet: {}", primary.name, to_string(done.error()));
}

std::vector<model::SiteServer> Follower::ask_peers() {
  return ports::at_once(context_.runner, peers_with_server(context_), [&](const model::Node* node) {
    return ask_site_server(asking_, node->address, kFollowerPeerTimeout);
  });
}

// One after the other by their ids, and only while all others stream, so that commits go on.
bool Follower::is_its_turn(const std::vector<model::SiteServer>& peers) {
  const auto* leader = decide::site_primary(peers);
  const auto is_in_the_way = [&](const model::SiteServer& peer) {
    if (peer.writes) return false;
    const bool goes_first =
        context_.cluster.find(observe::name_at(context_.cluster, peer.address))->id <
        context_.self.id;
    return peer.sender != leader->address || (goes_first && peer.is_follower);
  };
  return joining_.poll(true, now()) > kJoinTurn * (context_.self.id + 1) ||
         std::ranges::none_of(peers, is_in_the_way);
}

// The record goes last, so that an interrupted node begins again. If the rejoin takes long, the
// usual repairs go on with it.
model::Result<void> Follower::join(const model::SiteRecord& record, const model::Node& primary) {
  const Context steady = uninterrupted(context_, kJoinTimeout);
  const auto lock = take_lock(steady, SiteLock::role);
  if (!lock || read_record(steady) != record) return model::without_value(lock);
  auto done =
      context_.self.witness ? model::Result<void>{} : stop_server(FollowerView(steady).context());
  const Fence returning{.reason = "its site has taken over", .gives_way = context_.self.witness};
  if (done)
    done = model::without_value(steady.store.exchange(model::kFenceRecord, to_text(returning)));
  if (done) done = steady.store.remove(model::kFollowerFenceRecord);
  if (done && is_paused_by(steady, model::kByOtherSite))
    done = model::without_value(resume(steady));
  if (done) done = steady.store.remove(model::kSiteRecord);
  if (!done || context_.self.witness) return done;
  return model::without_value(rejoin::run(
      steady, {.primary = primary, .by_hand = true, .on_progress = [](const clone::Progress&) {}}));
}

// A node confirms commits for the new primary of its own site before its record says so.
bool Follower::is_replaced(const model::SiteServer& primary, const model::SiteServer& own) const {
  const auto reach = own.reach ? own.reach : reach_on_disk(context_);
  return reach && decide::is_replaced(primary, *reach);
}

void Follower::keep_following(const model::SiteRecord& record, const model::SiteServer& own) {
  const auto others = watch_.other_site();
  if (others.empty()) return;  // until the first look has ended
  const auto* primary = decide::site_primary(others);
  if (primary != nullptr && (!decide::may_follow(record, *primary) || is_replaced(*primary, own)))
    primary = nullptr;
  if (primary != nullptr && context_.cluster.other_site.is_foreign && primary->counts_anybody)
    return stop_acknowledging(*primary);
  if (primary != nullptr && own.sender != primary->address && awaits_its_rewind(*primary, own))
    primary = nullptr;
  const bool is_other_cluster =
      primary != nullptr && own.reach && own.reach->cluster != primary->reach->cluster;
  const bool is_behind =
      primary != nullptr && !is_other_cluster && own.replayed < primary->reach->end;
  if (!is_behind || context_.self.is_delayed()) replay_.restart();
  const bool stands_still = replay_.poll(own.replayed, now()) > kFollowerStandstill;
  const bool is_astray = primary != nullptr && own.sender != primary->address;
  const bool is_new = primary != nullptr && followed_ != primary->address;
  if (is_new) followed_ = primary->address;
  const bool is_late = astray_.poll(is_astray, now()) >= kAstrayGrace;
  if (is_new) retry_.reset();
  if (context_.server.postmaster() && !stands_still && !is_late && !(is_astray && is_new)) {
    if (primary != nullptr && !is_astray) tidy_up();
    if (primary == nullptr && own.reach) fetch_last_wal(own, others);
    return;
  }
  if (!retry_.is_due(now())) return;
  const auto done = repair(record, primary, stands_still ? cure_for_standstill(own) : Cure::rejoin);
  watch_.note_obstacle(done ? "" : done.error().what);
  if (stands_still) replay_.restart();
  astray_.restart();
  if (done) return retry_.reset();
  context_.log.error("it does not follow the other site, retrying in {} ms: {}",
                     retry_.failed(now()).count(), to_string(done.error()));
}

// The other tool's next primary would lack the commits that only this site has acknowledged.
void Follower::stop_acknowledging(const model::SiteServer& primary) {
  watch_.note_obstacle(primary.address +
                       " has * in synchronous_standby_names, so this node would "
                       "acknowledge its commits");
  if (!context_.server.postmaster()) return;
  const auto lock = take_lock(within(context_, kFollowerLookInterval), SiteLock::server);
  if (!lock || !read_record(context_)) return;
  const auto done = stop_server(FollowerView(within(context_, kJoinTimeout)).context());
  if (!done) context_.log.error("{}", to_string(done.error()));
}

// Without a peer to wait for it is copied instead, which leaves its data whole until the end.
bool Follower::awaits_its_rewind(const model::SiteServer& primary, const model::SiteServer& own) {
  const FollowerView view(context_);
  if (!context_.self.may_lead() || read_fence(view.context()).value_or(Fence{})) return false;
  const auto reach = own.reach ? own.reach : reach_on_disk(context_);
  auto peers = ask_peers();
  const auto node_of = [&](const model::SiteServer& peer) {
    return context_.cluster.find(observe::name_at(context_.cluster, peer.address));
  };
  std::erase_if(peers, [&](const auto& peer) { return !node_of(peer)->may_lead(); });
  const auto before = std::ranges::count_if(
      peers, [&](const auto& peer) { return node_of(peer)->id < context_.self.id; });
  if (!reach || !decide::stays_promotable(*reach, primary, peers, static_cast<std::size_t>(before)))
    return false;
  const auto is_gone = [](const model::SiteServer& peer) {
    return !peer.reach && observe::is_out_of_reach(peer.reach.error());
  };
  if (std::ranges::all_of(peers, is_gone))
    return !note_fence(view.context(),
                       {.reason = "it has WAL that the other site lacks", .is_stuck = true});
  watch_.note_obstacle("it needs a rewind, and stays as it is until another node streams again");
  return true;
}

// A restart also gives the server the limits that its primary has raised. If it then stops at the
// same place, with more WAL at hand, the fault lies in its data.
Follower::Cure Follower::cure_for_standstill(const model::SiteServer& own) {
  const bool is_again = std::exchange(restarted_at_, own.replayed) == own.replayed;
  return is_again && own.reach && own.reach->end > own.replayed ? Cure::copy : Cure::restart;
}

model::Result<void> Follower::repair(const model::SiteRecord& record,
                                     const model::SiteServer* primary, Cure cure) {
  // A step that stops the node's own server must have ended.
  const Context briefly = within(context_, kFollowerLookInterval);
  if (!take_lock(briefly, SiteLock::role)) return {};
  const auto lock = take_lock(briefly, SiteLock::server);
  // A step that was interrupted may not have fenced the node.
  if (!lock || read_record(context_) != record || check_not_held(context_)) return {};
  const FollowerView view(within(context_, kFollowerStartTimeout));
  if (cure != Cure::rejoin)
    if (auto done = stop_server(view.context()); !done) return done;
  if (cure == Cure::copy)
    if (auto done =
            note_fence(view.context(), {.reason = "its replay stands still", .is_stuck = true});
        !done)
      return done;
  if (primary == nullptr) {
    const auto done = give_rejoin_up(within(context_, kJoinTimeout));
    return done ? start_server(view.context()) : done;
  }
  auto done = model::without_value(rejoin_other_site(context_, *primary));
  // It can still serve what it has, as after a major upgrade of the other site.
  if (!done && done.error().kind == model::ErrorKind::refused && !context_.server.postmaster() &&
      !read_fence(view.context()).value_or(Fence{}))
    std::ignore = start_server(view.context());
  return done;
}

// A site that was stopped may be asked to lead again. Its standbys then lack the last WAL, which
// their primary sent only to the other site.
void Follower::fetch_last_wal(const model::SiteServer& own_server,
                              const std::vector<model::SiteServer>& others) {
  const auto& own = *own_server.reach;
  const model::SiteServer* source = nullptr;
  for (const auto& other : others)
    if (other.is_follower && decide::has_all_of(*other.reach, own) &&
        decide::reaches_further(*other.reach, source == nullptr ? own : *source->reach))
      source = &other;
  if (source == nullptr || own_server.sender == source->address) return;
  const auto lock = take_lock(within(context_, kFollowerLookInterval), SiteLock::role);
  if (!lock || !read_record(context_)) return;
  const FollowerView view(within(context_, kJoinTurn), source->address);
  const auto done = repoint(view.context(), view.context().self, view.primary());
  if (!done) context_.log.warn("{}", to_string(done.error()));
}

void Follower::tidy_up() {
  watch_.note_obstacle("");
  const auto done = ask_own_server(within(asking_, kJoinTurn), {.text = kTidyFollower});
  if (!done) context_.log.debug("{}", to_string(done.error()));
}

}  // namespace pgmahout::act::sites
