#include "node/act/patroni/heal.hpp"

#include <set>

#include "model/json.hpp"
#include "model/synchronous.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/back_off.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/crash_watch.hpp"
#include "node/act/guard/time_travel.hpp"
#include "node/act/manager.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/patroni/line.hpp"
#include "node/act/patroni/promotion.hpp"
#include "node/act/patroni/service.hpp"
#include "node/act/pause.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/rejoin/rejoin.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/stopwatch.hpp"
#include "node/act/troubles.hpp"
#include "node/ports/session_pool.hpp"
#include "render/patroni_files.hpp"
#include "render/quote.hpp"

namespace pgmahout::act::patroni {

namespace {

constexpr const char* kMemberSlotsRecord = "member_slots.json";
constexpr ports::Duration kUpkeepInterval{1000};
constexpr ports::Duration kUpkeepTimeout{10000};
// Patroni gets this long to make a standby follow, and to start a stopped one.
constexpr ports::Duration kFollowGrace{5000};
constexpr ports::Duration kStartGrace{15000};

class Upkeep {
 public:
  explicit Upkeep(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll() {
    const Context bounded = within(context_, kUpkeepTimeout);
    const auto key = read_key(bounded, "leader");
    if (!key) return not_streaming_.restart();
    if (const auto config = read_key(bounded, "config"); config && !config->value.empty()) {
      const auto settings = model::parse_json(config->value);
      report(mirror_pause(model::field(settings, "pause", false)));
      // No rejoin would lift the fence of a restore, or one that the user has let go.
      if (context_.self.witness) return report(unfence_after(context_, ""));
      const bool strict = model::field(settings, kStrictSetting, false);
      const auto named = name_standbys(strict);
      is_as_strict_as_wanted_ =
          named && render::patroni_settings(context_.cluster).at(kStrictSetting) == strict;
      report(named);
    }
    if (context_.self.has_server()) look_after_server(bounded, context_.cluster.find(key->value));
  }

 private:
  void look_after_server(const Context& bounded, const model::Node* leader) {
    const auto seen = poll_servers(with_sql_port(bounded, sessions_), kUpkeepInterval);
    stop_if_gone_back(with_sql_port(bounded, sessions_), seen);
    if (leader == nullptr || !seen.at(leader->id).accepts_writes()) return not_streaming_.restart();
    const auto streams = [&](const model::NodeState& node) {
      return node.streams_from(leader->name) || node.is_on_its_way_to(seen.at(leader->id)) ||
             node.is_held_back();
    };
    const auto confirms = [&](const model::NodeState& node) {
      return node.confirms && streams(node);
    };
    const auto& self = seen.at(context_.self.id);
    const bool leads = leader->id == self.id;
    const auto not_streaming =
        not_streaming_.poll(!leads && !streams(self) && !is_stopped(bounded), now());
    if (self.server) report(leave_names_to_patroni());
    end_trouble(context_, model::kFailoverTrouble);
    if (leads || streams(self)) end_trouble(context_, model::kRejoinTrouble);
    const bool keeps_removed = drop_slots_of_removed(bounded);
    if (!leads) first_postmaster_ = std::nullopt;
    if (!leads && is_noted(context_, model::kStepsDownNote))
      drop_note(context_, model::kStepsDownNote);
    if (leads) {
      report(hand_over_if_full(bounded));
      report(keep_line(bounded, *self.server));
      report(record_promotion(bounded));
      report(keeps_removed
                 ? expire_absent_members(bounded)
                 : write_settings_to_etcd(bounded, std::ranges::count_if(seen.nodes, confirms) >=
                                                       context_.cluster.replication.confirmations));
    } else if (needs_rejoin(self, not_streaming)) {
      rejoin(*leader);
    }
  }

  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  template <typename Value>
  void report(const model::Result<Value>& done) {
    if (!done && std::exchange(reported_, done.error().what) != done.error().what)
      context_.log.warn("{}", to_string(done.error()));
  }

  // Patroni restarts a crashed primary in place, also where it can write nothing more. It declines
  // a switchover until a standby streams again, so each look asks anew.
  [[nodiscard]] model::Result<void> hand_over_if_full(const Context& context) {
    const auto postmaster = context.server.postmaster();
    if (!first_postmaster_) first_postmaster_ = postmaster;
    if (postmaster == first_postmaster_) return {};
    const auto control = context.server.control_data(context.deadline);
    if (!control) return std::unexpected(control.error());
    if (has_room(context, *control)) first_postmaster_ = postmaster;
    if (postmaster == first_postmaster_ || is_paused(context)) return {};
    return context.manager.hand_over(context, context.self, nullptr, [&](const std::string& done) {
      context.log.warn("{}, because its server had restarted on a full disk", done);
    });
  }

  // Copies Patroni's pause to the local record, for a pause by patronictl or a node that was away.
  // The delay lets pgmahout's own command write both.
  [[nodiscard]] model::Result<bool> mirror_pause(bool paused) {
    if (pause_differs_.poll(paused != is_paused(context_), now()) < kFollowGrace) return false;
    return paused ? pause(context_, model::kByPerson, "Patroni is paused") : resume(context_);
  }

  [[nodiscard]] model::Result<void> name_standbys(bool strict) const {
    const auto names = render::quote_postgresql(
        strict ? model::synchronous_names(context_.cluster, context_.self) : "");
    if (!names) return std::unexpected(names.error());
    const std::string line = "synchronous_standby_names = " + *names + "\n";
    if (const auto there = context_.store.read(render::kStandbyNamesRecord);
        there && *there == line)
      return {};
    if (auto done = context_.store.write(render::kStandbyNamesRecord, line); !done) return done;
    // A server that does not answer reads the file when it starts.
    const auto sent =
        ports::query(context_.sql, local_superuser(context_), {.text = "SELECT pg_reload_conf()"},
                     context_.deadline.within(kUpkeepTimeout));
    if (!sent) context_.log.debug("{}", sent.error().what);
    return {};
  }

  // A conversion or restore sets synchronous_standby_names by ALTER SYSTEM, which would override
  // Patroni's value. A server started before the conversion needs that setting until it restarts.
  [[nodiscard]] model::Result<void> leave_names_to_patroni() const {
    if (!is_as_strict_as_wanted_ ||
        !context_.server.data_file("postgresql.auto.conf").contains("synchronous_standby_names") ||
        !context_.server.data_file("postmaster.opts").contains("patroni.conf"))
      return {};
    const std::array<ports::Query, 2> queries{
        {{.text = "ALTER SYSTEM RESET synchronous_standby_names"},
         {.text = "SELECT pg_reload_conf()"}}};
    return model::without_value(context_.sql.run(local_superuser(context_), queries,
                                                 context_.deadline.within(kUpkeepTimeout)));
  }

  // Patroni creates each member's slot on every node and never drops one. The names are kept in a
  // record, because the leader may forget a member before this node has the new description.
  // Returns whether Patroni still retains the slot of a node that has left the inventory.
  bool drop_slots_of_removed(const Context& bounded) {
    const auto status = read_key(bounded, "status");
    const auto record = context_.store.read(kMemberSlotsRecord);
    report(record);
    if (!status || !record) return false;
    const auto retained = retained_slots(status->value);
    const auto before = retained_slots(record->value_or(""));
    const auto is_removed = [&](const std::string& slot) {
      return !std::ranges::contains(context_.cluster.nodes, slot, &model::Node::slot_name);
    };
    auto slots = retained;
    for (const auto& slot : before)
      if (retained.contains(slot) || !is_removed(slot) ||
          !drop_slot(bounded, local_superuser(bounded), slot))
        slots.insert(slot);
    if (slots != before)
      report(context_.store.write(kMemberSlotsRecord, model::to_line({{"retain_slots", slots}})));
    return std::ranges::any_of(retained, is_removed);
  }

  [[nodiscard]] static std::set<std::string> retained_slots(const std::string& status) {
    std::set<std::string> slots;
    auto document = model::parse_json(status);
    if (document.is_object())
      for (const auto& name : document["retain_slots"])
        if (name.is_string()) slots.insert(name.get<std::string>());
    return slots;
  }

  // The time that a node was stopped on purpose must not use up the grace of its next start.
  [[nodiscard]] static bool is_stopped(const Context& context) {
    return !context.server.postmaster() &&
           context.server.service_state(context.deadline) == model::ServiceState::stopped;
  }

  // A node that was stopped on purpose stays down. A node that is starting or being cloned is given
  // time.
  [[nodiscard]] bool needs_rejoin(const model::NodeState& self,
                                  ports::Duration not_streaming) const {
    const auto fence = read_fence(context_);
    if (!fence || context_.cluster.rejoin == model::Rejoin::manual || !retry_.is_due(now()))
      return false;
    if (*fence) return !(*fence)->held;
    if (self.server) return not_streaming >= kFollowGrace;
    if (not_streaming < kStartGrace || context_.server.postmaster() || is_paused(context_))
      return false;
    const Context bounded = within(context_, kUpkeepTimeout);
    const auto own = ask_patroni(bounded, "GET", "/patroni");
    if (own) return model::field<std::string>(*own, "state", "") != "creating replica";
    return context_.server.service_state(bounded.deadline) == model::ServiceState::changing;
  }

  // etcd decides which node leads: a newer timeline here comes from a manual promotion.
  void rejoin(const model::Node& leader) {
    const auto outcome = rejoin::run(within(context_, std::chrono::hours{24}),
                                     {.primary = leader,
                                      .primary_keeps_standbys = true,
                                      .on_progress = [](const clone::Progress&) {}});
    not_streaming_.restart();
    if (outcome) return retry_.reset();
    note_failed_rejoin(context_, outcome.error());
    context_.log.error("not a standby of {} yet, retrying in {} ms: {}", leader.name,
                       retry_.failed(now()).count(), to_string(outcome.error()));
  }

  const Context& context_;
  ports::SessionPool sessions_;
  Stopwatch not_streaming_;
  Stopwatch pause_differs_;
  BackOff retry_{ports::Duration{2000}, ports::Duration{60000}};
  std::optional<int> first_postmaster_;  ///< since this node leads, or since it restarted with room
  std::string reported_;
  bool is_as_strict_as_wanted_ = false;
};

}  // namespace

model::Result<void> heal(const Context& context, const NewShell& new_shell) {
  Upkeep upkeep(context);
  context.log.info("looking after {}", context.self.name);
  context.runner.run({[&] { poll_until_stopped(upkeep, context.deadline, kUpkeepInterval); },
                      [&] { watch_reachability(context, new_shell); }});
  return {};
}

}  // namespace pgmahout::act::patroni
