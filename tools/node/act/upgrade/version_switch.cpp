#include "node/act/upgrade/version_switch.hpp"

#include "decide/failover_decision.hpp"
#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/entrance/held_clients.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/act/upgrade/aftercare.hpp"
#include "node/act/upgrade/last_writes.hpp"
#include "node/act/upgrade/new_version.hpp"

namespace pgmahout::act::upgrade {

namespace {

// Stopping halfway would leave the cluster down, so the caller's end does not stop a switch.
constexpr std::chrono::hours kWholeSwitch{24};
constexpr ports::Duration kServeTimeout{600000};
constexpr ports::Duration kServePoll{100};
constexpr ports::Duration kPeerTimeout{10000};
constexpr ports::Duration kOldWalTimeout{30000};

class RealSwitch : public SwitchWork {
 public:
  /// Only the conversion gives way to the end of `asked`.
  RealSwitch(const Context& asked, const BothVersions& both, AgentCrew& crew, SwitchOrder order,
             const OnStep& on_step)
      : asked_(asked),
        both_(both),
        crew_(crew),
        record_(crew.record()),
        order_(order),
        on_step_(on_step) {}

  void tell(const std::string& step) override { on_step_(step); }

  std::string now() override { return ports::timestamp(asked_.deadline.clock()); }

  Done check_leads() override {
    return decide::may_step_down(asked_.self.name, poll_servers(serving()),
                                 asked_.cluster.replication);
  }

  bool has_writer() override { return poll_servers(serving()).has_writer(); }

  model::Result<model::ControlData> own_data() override {
    const Context here = serving();
    return here.server.control_data(here.deadline);
  }

  std::map<std::string, std::optional<Lineage>> peers_data() override {
    std::map<std::string, std::optional<Lineage>> found;
    for (const auto* node : crew_.members()) {
      const auto peer = ask_through_agent(serving(), *node, kPeerTimeout);
      auto& data = found[node->name];
      if (peer.server)
        data = Lineage{peer.server->system_identifier, model::Timeline{peer.server->timeline}};
      else if (peer.stopped)
        data = Lineage{peer.stopped->system_identifier, model::Timeline{peer.stopped->timeline}};
    }
    return found;
  }

  Done approach() override {
    if (record_.online)
      return writes_.emplace(serving(), both_.beside(record_.other())).approach(order_.limit);
    beginnings_ = ask_beginnings(serving(), record_.to);
    return model::without_value(beginnings_);
  }

  Done with_clients_held(const std::function<Done()>& change) override {
    return act::with_clients_held(serving(), asked_.self, order_.end_transactions, change);
  }

  Done hand_over() override {
    return writes_ ? writes_->hand_over(order_.limit) : not_approached();
  }

  Done check_nothing_followed() override {
    return writes_ ? writes_->check_nothing_followed() : not_approached();
  }

  Done convert() override {
    if (!beginnings_) return model::without_value(beginnings_);
    auto done = stop_serving(serving(), kPeerTimeout);
    if (done) done = build_offline(asked_, crew_, *beginnings_, on_step_);
    if (!done) return done;
    const Context next = within(both_.beside(record_.to), kServeTimeout);
    const auto session = open_session(next);
    return session ? await_standbys(next, **session) : model::without_value(session);
  }

  Done forget_leaders() override {
    const Context here = within(serving(), kServeTimeout);
    return here.manager.forget_leaders(here);
  }

  Done await_service() override {
    const Context here = within(serving(), kServeTimeout);
    const auto writes = [&] { return poll_server(here, here.self, kPeerTimeout).accepts_writes(); };
    if (!ports::wait_until(writes, here.deadline, kServePoll))
      return std::unexpected(
          model::Error{.what = "it does not accept writes", .node = here.self.name});
    // Otherwise the guards would do it, some seconds later.
    if (model::traits_of(here.cluster).has_pools)
      if (const auto attached = here.manager.attach(within(here, kPeerTimeout), here.self);
          !attached)
        here.log.warn("{}", to_string(attached.error()));
    Done done;
    for (const auto* node : crew_.members())
      if (done && node->has_server()) done = wait_until_streaming(here, *node, here.self);
    if (done && record_.online) done = unsubscribe(here);
    return done ? note_transaction(here) : done;
  }

  Done await_manager() override {
    const Context here = within(serving(), kServeTimeout);
    const auto knows_primary = [&] { return manager_knows_primary(within(here, kPeerTimeout)); };
    if (ports::wait_until(knows_primary, here.deadline, 2 * kServePoll)) return {};
    return std::unexpected(model::Error{.what = "the cluster manager has not found the primary",
                                        .hint = "see pgmahout status"});
  }

  // Clients plan their queries without statistics until then, so those come first.
  Done conclude() override {
    if (!record_.online && record_.is_switched()) {
      on_step_("gathering statistics");
      tell_notes(on_step_, gather_statistics(serving()));
    }
    if (record_.serving != record_.leaving && asked_.cluster.backup.wanted()) {
      save_last_wal();
      prepare_repository();
    }
    if (record_.online) return resume_mirror(crew_.context(), record_);
    if (record_.serving == record_.from && record_.leaving == record_.from)
      return crew_.on_all("clear");
    return record_.links ? crew_.on_all("tidy") : Done{};
  }

 private:
  [[nodiscard]] Context serving() const { return both_.serving(record_.serving); }

  [[nodiscard]] static Done not_approached() {
    return std::unexpected(model::Error{.what = "the switch has no sessions"});
  }

  [[nodiscard]] Done note_transaction(const Context& here) {
    if (record_.serving == record_.leaving) return {};
    const auto next = ask_next_transaction(here);
    if (!next) return std::unexpected(next.error());
    record_.transaction = *next;
    Journal(here, "upgrade").note({{"serves", record_.serving}, {"left", record_.leaving}});
    return {};
  }

  // The end of the upgrade tries again.
  void save_last_wal() const {
    const Context left = within(both_.beside(record_.leaving), kOldWalTimeout);
    auto backups = backups_of(left);
    if (const auto done = push_last_wal(left, backups, {.is_unclean = true}); !done)
      on_step_("the backups lack the last WAL of the former version: " + done.error().what);
  }

  // The archiver would do it within a minute.
  void prepare_repository() const {
    const Context here = within(serving(), kOldWalTimeout);
    const auto cluster = data_identifier(here);
    const auto done =
        cluster ? backups_of(here).prepare(*cluster, here.deadline) : model::without_value(cluster);
    if (!done) here.log.warn("{}", to_string(done.error()));
  }

  const Context& asked_;
  const BothVersions& both_;
  AgentCrew& crew_;
  Record& record_;
  SwitchOrder order_;
  const OnStep& on_step_;
  std::optional<LastWrites> writes_;
  model::Result<Beginnings> beginnings_;
};

}  // namespace

Done switch_version(const Context& context, const Record& record, const SwitchOrder& order,
                    const OnStep& on_step) {
  const Context lasting = uninterrupted(context, kWholeSwitch);
  const auto both = BothVersions::open(lasting, record);
  if (!both) return std::unexpected(both.error());
  if (record.online)
    if (auto done = foresee_switch(context, record); !done) return done;
  AgentCrew crew(lasting, record);
  RealSwitch work(context, *both, crew, order, on_step);
  return run_switch(context.self.name, crew, work);
}

Done recover_switch(const Context& context, const Record& record, const OnStep& on_step) {
  const Context lasting = uninterrupted(context, kWholeSwitch);
  const auto both = BothVersions::open(lasting, record);
  if (!both) return std::unexpected(both.error());
  AgentCrew crew(lasting, record);
  RealSwitch work(context, *both, crew, {}, on_step);
  return run_recovery(crew, work);
}

// The slots beside are those of the former direction, or of a switch that was given up.
Done resume_mirror(const Context& context, const Record& record) {
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  const Context other = both->beside(record.other());
  AgentCrew crew(context, record);
  auto done = crew.on_self("follow");
  if (done) done = drop_slots(other);
  if (done) done = subscribe(other, both->serving(record.serving));
  return done ? crew.on_peers("follow", context.deadline) : done;
}

}  // namespace pgmahout::act::upgrade
