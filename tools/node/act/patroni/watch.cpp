#include "node/act/patroni/watch.hpp"

#include <map>

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/failover/brake.hpp"
#include "node/act/guard/disk_watch.hpp"
#include "node/act/guard/replay_watch.hpp"
#include "node/act/guard/server_watch.hpp"
#include "node/act/journal.hpp"
#include "node/act/network/connections.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/patroni/hung_patroni.hpp"
#include "node/act/patroni/service.hpp"
#include "node/act/pause.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/decide/patroni_decision.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act::patroni {

namespace {

constexpr ports::Duration kLeaderKeyInterval{250};
constexpr ports::Duration kWatchInterval{100};
constexpr ports::Duration kEtcdTimeout{1500};
// Patroni's leader race queries the lost leader once more, and would wait this long.
constexpr ports::Duration kLeaderRaceWait{2000};

// Polls the leader key for the other watchers, and stops a primary if another node holds it.
class LeaderKeyWatch {
 public:
  struct Reading {
    Key key;
    ports::TimePoint asked;
  };

  LeaderKeyWatch(const Context& context, const settings::Timers& timers,
                 const LastObservation& last_observation)
      : context_(context),
        timers_(timers),
        last_observation_(last_observation),
        reading_{{}, now()},
        held_(now()) {}

  // The server must have been primary before the key was read, or a promotion in between would look
  // like a second primary.
  void poll() {
    const bool wrote = writes();
    const auto asked = now();
    const auto key = read_key(context_, "leader");
    if (!key) return;
    {
      const std::scoped_lock lock(mutex_);
      reading_ = {*key, asked};
      if (key->value == context_.self.name) held_ = asked;
    }
    if (wrote && writes() && !key->value.empty() && key->value != context_.self.name)
      stop_beside(key->value);
  }

  [[nodiscard]] Reading reading() const {
    const std::scoped_lock lock(mutex_);
    return reading_;
  }

  // The equivalent of the watchdog's quorum, with the same timing: see settings::slowest_fence().
  [[nodiscard]] bool holds_key() const {
    const std::scoped_lock lock(mutex_);
    return is_fresh(held_);
  }

  [[nodiscard]] bool is_fresh(ports::TimePoint asked) const {
    return now() - asked < settings::quorum_loss_noticed(timers_);
  }

 private:
  [[nodiscard]] bool writes() const {
    const auto poll = last_observation_.get();
    return poll.is_primary && context_.server.postmaster() == poll.postmaster;
  }

  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  void stop_beside(const std::string& leader) const {
    const std::string reason = "it accepts writes, and " + leader + " holds the leader's key";
    context_.log.error("{}: stopping the server immediately", reason);
    const auto done = context_.server.stop(ports::StopMode::immediate,
                                           context_.deadline.within(timers_.stop_bound));
    if (!done)
      context_.log.critical("the server may still be running: {}", to_string(done.error()));
    Journal(context_, "guard").note({{"stopped", reason}, {"done", done.has_value()}});
  }

  const Context& context_;
  const settings::Timers& timers_;
  const LastObservation& last_observation_;
  mutable std::mutex mutex_;
  Reading reading_;
  ports::TimePoint held_;
};

// Pings the other hosts, and revokes the lease of an unreachable leader.
class LeaseWatch {
 public:
  LeaseWatch(const Context& context, const settings::Timers& timers, const LeaderKeyWatch& keys,
             ports::Echo& echo)
      : context_(context), timers_(timers), keys_(keys), echo_(echo), lost_(lost_hosts(context)) {}

  void poll() {
    const auto reading = keys_.reading();
    const auto before = lost_;
    for (const auto* node : peers(context_)) call(*node, reading.key);
    if (lost_ != before)
      if (const auto done = note_lost_hosts(context_, lost_); !done)
        context_.log.warn("{}", to_string(done.error()));
    const auto* leader = context_.cluster.find(reading.key.value);
    if (leader == nullptr || !lost_.contains(leader->id) || !keys_.is_fresh(reading.asked) ||
        now() < next_try_)
      return;
    next_try_ = now() + kLostHostTimeout;
    if (const auto brake = brake_time(context_);
        brake > ports::Duration::zero() &&
        now() - heard_.at(leader->id).when < settings::tolerated_pause(timers_) + brake)
      return;
    if (is_gone(*leader, reading.key)) end_lease(*leader, reading.key);
  }

 private:
  struct Heard {
    ports::TimePoint when;
    std::string term;  // etcd's Raft term at that time
  };

  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  // A host that has never answered does not count as lost: a firewall may drop the pings.
  void call(const model::Node& node, const Key& key) {
    if (echo_.heard(node.address)) heard_[node.id] = {now(), key.term};
    if (const auto sent = echo_.call(node.address); !sent)
      context_.log.debug("{}", sent.error().what);
    const auto heard = heard_.find(node.id);
    if (heard == heard_.end() ||
        now() - heard->second.when < settings::tolerated_pause(timers_) - 2 * kLostHostTimeout) {
      lost_.erase(node.id);
    } else if (!lost_.contains(node.id)) {
      if (echo_.answers(node.address, context_.cluster.patroni.port,
                        context_.deadline.within(kLostHostTimeout))) {
        heard->second.when = now();
        return;
      }
      context_.log.warn("{} does not answer", node.name);
      lost_.insert(node.id);
      // Patroni may be waiting on a connection to that host's etcd.
      disconnect(node);
    }
  }

  [[nodiscard]] bool is_gone(const model::Node& leader, const Key& key) const {
    const auto seen = poll_servers(context_, kEtcdTimeout, lost_);
    const auto& silence = seen.at(leader.id).silence;
    const auto lease =
        ask_etcd(within(context_, kEtcdTimeout), "lease/timetolive", {{"ID", key.lease}});
    if (!lease) return false;
    // etcd rounds the age up, and each etcd election resets all leases to their full TTL.
    const auto age = etcd_number(*lease, "grantedTTL") - etcd_number(*lease, "TTL");
    const bool renewed =
        etcd_number(*lease, "TTL") > 0 && key.term == heard_.at(leader.id).term &&
        age <= settings::patroni_timers(context_.cluster.failover_profile).loop_wait + 1;
    return decide::lease_ends_early(
        {.seen = seen,
         .leader = leader.name,
         .host_answers = !silence || !observe::is_out_of_reach(*silence),
         .paused = is_paused(context_),
         .renewed = renewed,
         .hearing_ms = settings::hearing_age(timers_).count()});
  }

  // Revokes the lease by its id and never deletes the key: a leader whose lease is alive would not
  // notice that.
  void end_lease(const model::Node& leader, const Key& key) const {
    if (ask_etcd(within(context_, kEtcdTimeout), "lease/revoke", {{"ID", key.lease}})) {
      context_.log.warn("the host of the leader {} is gone: its lease was revoked", leader.name);
      Journal(context_, "guard").note({{"lease_ended", leader.name}});
    }
    const auto has_successor = [&] {
      disconnect(leader);
      const auto holder = keys_.reading().key.value;
      return !holder.empty() && holder != leader.name;
    };
    (void)ports::wait_until(has_successor, context_.deadline.within(kLeaderRaceWait),
                            kWatchInterval / 2);
  }

  void disconnect(const model::Node& node) const {
    if (const auto done = end_connections(within(context_, kEtcdTimeout), node); !done)
      context_.log.warn("{}", to_string(done.error()));
  }

  const Context& context_;
  const settings::Timers& timers_;
  const LeaderKeyWatch& keys_;
  ports::Echo& echo_;
  std::map<int, Heard> heard_;
  std::set<int> lost_;
  ports::TimePoint next_try_;
};

// Patroni would keep the key while it restarts the server.
void give_up_key(const Context& context) {
  const auto key = read_key(context, "leader");
  if (key && key->value == context.self.name)
    std::ignore = ask_etcd(context, "lease/revoke", {{"ID", key->lease}});
}

}  // namespace

// Patroni strikes standbys that have stopped streaming off its list, and elects only from that
// list. In strict mode no commit was acknowledged meanwhile. Without the key any standby may stand,
// and the gate demands the proof of all that could have confirmed a commit.
void step_aside(const Context& context) {
  const auto read = [&](const char* name) {
    return model::parse_json(read_key(context, name).value_or(Key{}).value);
  };
  const auto sync = read("sync");
  if (model::field<std::string>(sync, "leader", "") == context.self.name &&
      model::field<std::string>(sync, "sync_standby", "").empty() &&
      model::field(read("config"), kStrictSetting, false))
    if (const auto done = delete_key(context, "sync"); !done)
      context.log.warn("{}", to_string(done.error()));
  give_up_key(context);
}

model::Result<void> watch(const Context& context, ports::Echo& echo,
                          LastObservation& last_observation) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  LeaderKeyWatch keys(context, *timers, last_observation);
  ServerWatch server_watch(context, *timers, last_observation,
                           [&](const Context& /*bounded*/) { return keys.holds_key(); });
  LeaseWatch lease(context, *timers, keys, echo);
  DiskWatch disk(context, *timers, last_observation, give_up_key);
  ReplayWatch replay(context, last_observation);
  HungStopWatch hung_stop(context);
  HungLoopWatch hung_loop(context);
  context.log.info("watching {}", context.layout.postgresql_service);
  context.runner.run(
      {[&] { poll_until_stopped(keys, context.deadline, kLeaderKeyInterval); },
       [&] { server_watch.run(); }, [&] { disk.run(); }, [&] { replay.run(); },
       [&] { poll_until_stopped(lease, context.deadline, kWatchInterval); },
       [&] { poll_until_stopped(hung_stop, context.deadline, kHungPatroniInterval); },
       [&] { poll_until_stopped(hung_loop, context.deadline, kHungPatroniInterval); }});
  return {};
}

}  // namespace pgmahout::act::patroni
