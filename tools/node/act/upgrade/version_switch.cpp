#include "node/act/upgrade/version_switch.hpp"

#include <fmt/format.h>

#include "decide/failover_decision.hpp"
#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/entrance/held_clients.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/act/upgrade/last_writes.hpp"
#include "node/act/upgrade/new_version.hpp"

namespace pgmahout::act::upgrade {

namespace {

using model::UpgradeStage;

// Stopping halfway would leave the cluster down, so the caller's end does not stop a switch.
constexpr std::chrono::hours kWholeSwitch{24};
constexpr ports::Duration kServeTimeout{600000};
constexpr ports::Duration kServePoll{100};
constexpr ports::Duration kPeerTimeout{10000};
constexpr ports::Duration kOldWalTimeout{30000};

/// One switch, or the recovery of one.
class VersionSwitch {
 public:
  VersionSwitch(const Context& context, const BothVersions& both, const Record& record,
                const OnStep& on_step)
      : context_(context),
        both_(both),
        crew_(context, record),
        record_(crew_.record()),
        on_step_(on_step) {}

  [[nodiscard]] Done run(const Context& asked, const SwitchOrder& order) {
    record_.leaving = record_.serving;
    const bool converts = !record_.online && order.target == record_.to;
    if (converts) record_.primary = context_.self.name;
    record_.stage = UpgradeStage::switching;
    on_step_("pausing automatic failover");
    auto done = crew_.on_all("ready");
    // There may have been a failover before the pause.
    if (done && (record_.online || converts))
      done = decide::may_step_down(context_.self.name, poll_servers(context_),
                                   context_.cluster.replication);
    if (done && record_.online) done = switch_online(order);
    if (done && converts) done = convert_offline(asked, order);
    if (done && !record_.online && !converts) done = go_back_offline();
    if (is_down_) return incomplete(done.error());
    if (auto settled = settle(); !settled) return incomplete(settled.error());
    if (done || record_.serving != record_.leaving) return done;
    if (done.error().kind != model::ErrorKind::refused &&
        done.error().kind != model::ErrorKind::interrupted)
      done.error().kind = model::ErrorKind::failed;
    done.error().what += fmt::format("; PostgreSQL {} serves as before", record_.serving);
    return done;
  }

  [[nodiscard]] Done recover() {
    if (record_.has_lost_primary()) return recover_as_standbys();
    const auto replaced = is_replaced();
    if (!replaced) return std::unexpected(replaced.error());
    Done done;
    if (*replaced) {
      on_step_("another node was promoted meanwhile, and stays primary");
      done = crew_.on_self("halt");
    } else {
      done = crew_.on_all("halt");
      if (done) done = serve();
    }
    if (done) done = settle();
    return done ? done : incomplete(done.error());
  }

 private:
  [[nodiscard]] Context serving() const { return both_.serving(record_.serving); }

  [[nodiscard]] std::unexpected<model::Error> incomplete(model::Error error) const {
    error.kind = model::ErrorKind::incomplete;
    error.hint += (error.hint.empty() ? "" : "; then ") + std::string("run the command again");
    return std::unexpected(error);
  }

  // Only a failover can tell which standby has every commit, so none is promoted here.
  [[nodiscard]] Done recover_as_standbys() {
    const Context here = within(serving(), kServeTimeout);
    on_step_(fmt::format("starting PostgreSQL {} without {}", record_.serving, record_.lost));
    auto done = crew_.on_all("halt");
    if (done && record_.serving != record_.leaving && !poll_servers(here).has_writer())
      done = here.manager.forget_leaders(here);
    if (done) done = crew_.on_all("serve");
    if (done) done = resume_failover();
    return done ? done : incomplete(done.error());
  }

  // A standby that the user has promoted, while this node was away, has commits that it lacks.
  [[nodiscard]] model::Result<bool> is_replaced() const {
    const Context here = serving();
    const auto control = here.server.control_data(here.deadline);
    if (!control) return std::unexpected(control.error());
    std::string silent;
    for (const auto* node : crew_.members()) {
      const auto peer = ask_through_agent(here, *node, kPeerTimeout);
      if (!peer.server && !peer.stopped) {
        silent = node->name;
        continue;
      }
      const auto cluster =
          peer.server ? peer.server->system_identifier : peer.stopped->system_identifier;
      const auto timeline = peer.server ? peer.server->timeline : peer.stopped->timeline;
      if (cluster == control->system_identifier && timeline > control->timeline()) return true;
    }
    if (silent.empty()) return control->was_standby;
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "it does not say whether it was promoted",
                                        .node = silent,
                                        .hint = "run the command again"});
  }

  [[nodiscard]] Done switch_online(const SwitchOrder& order) {
    const Context old = serving();
    const Context other = both_.beside(order.target);
    LastWrites writes(old, other);
    auto done = crew_.on_all("still");
    if (done) done = writes.approach(order.limit);
    if (!done) return done;
    on_step_("bringing the last writes over");
    return with_clients_held(old, old.self, order.end_transactions, [&] {
      auto handed = fence_for_switch(old);
      if (handed) handed = writes.hand_over(order.limit);
      if (handed) handed = halt_all();
      return conclude(handed ? writes.check_nothing_followed() : handed);
    });
  }

  // Only the conversion gives way to Ctrl-C. The old standbys run until it is complete.
  [[nodiscard]] Done convert_offline(const Context& asked, const SwitchOrder& order) {
    const Context old = serving();
    const auto beginnings = ask_beginnings(old, record_.to);
    auto done = beginnings ? crew_.on_all("clear") : model::without_value(beginnings);
    if (!done) return done;
    on_step_("stopping the primary");
    return with_clients_held(old, old.self, order.end_transactions, [&] {
      auto built = crew_.on_self("halt");
      if (built) built = build_offline(asked, crew_, *beginnings, on_step_);
      if (built) built = await_new_standbys();
      return conclude(built ? halt_all() : built);
    });
  }

  // This node may be a standby of the new version, so it could not bring that back.
  [[nodiscard]] Done go_back_offline() {
    is_down_ = true;
    auto done = change_record();
    if (done) done = halt_all();
    if (done) done = serve();
    is_down_ = !done;
    return done;
  }

  // It may fail after the record has reached the disk, so only a recovery can tell what holds.
  // All nodes get it before any serves: they must know the version if this node is lost.
  [[nodiscard]] Done change_record() {
    record_.serving = record_.other();
    record_.since = ports::timestamp(context_.deadline.clock());
    return crew_.on_all("note");
  }

  [[nodiscard]] Done await_new_standbys() const {
    const Context next = within(both_.beside(record_.to), kServeTimeout);
    const auto session = open_session(next);
    return session ? await_standbys(next, **session) : model::without_value(session);
  }

  [[nodiscard]] Done halt_all() {
    on_step_("stopping both versions");
    auto done = crew_.on_all("halt");
    is_halted_ = done.has_value();
    return done;
  }

  // Starts the other version if all went well, and otherwise the former one.
  [[nodiscard]] Done conclude(Done outcome) {
    is_down_ = true;
    if (outcome) {
      if (auto noted = change_record(); !noted) return noted;
    } else if (!is_halted_) {
      if (auto halted = crew_.on_self("halt"); !halted) return halted;
      // A node that does not answer is a standby of the former version, or is fenced.
      is_down_ = !is_replaced().value_or(false);
      if (!is_down_) return outcome;
      if (const auto halted = crew_.on_peers("halt", context_.deadline.within(kServeTimeout));
          !halted)
        context_.log.warn("{}", to_string(halted.error()));
    }
    if (auto served = serve(); !served) return served;
    is_down_ = false;
    return outcome;
  }

  [[nodiscard]] Done serve() {
    on_step_(fmt::format("starting PostgreSQL {}", record_.serving));
    const Context here = within(serving(), kServeTimeout);
    auto done = here.manager.forget_leaders(here);
    if (done) done = crew_.on_all("serve");
    if (!done) return done;
    const auto writes = [&] { return poll_server(here, here.self, kPeerTimeout).accepts_writes(); };
    if (!ports::wait_until(writes, here.deadline, kServePoll))
      return std::unexpected(
          model::Error{.what = "it does not accept writes", .node = here.self.name});
    // Otherwise the guards would do it, some seconds later.
    if (model::traits_of(here.cluster).has_pools)
      if (const auto attached = here.manager.attach(within(here, kPeerTimeout), here.self);
          !attached)
        here.log.warn("{}", to_string(attached.error()));
    for (const auto* node : crew_.members())
      if (done && node->has_server()) done = wait_until_streaming(here, *node, here.self);
    if (done && record_.online) done = unsubscribe(here);
    return done ? note_transaction(here) : done;
  }

  [[nodiscard]] Done note_transaction(const Context& here) {
    if (record_.serving == record_.leaving) return {};
    const auto next = ask_next_transaction(here);
    if (!next) return std::unexpected(next.error());
    record_.transaction = *next;
    Journal(here, "upgrade").note({{"serves", record_.serving}, {"left", record_.leaving}});
    return {};
  }

  [[nodiscard]] Done resume_failover() {
    on_step_("resuming automatic failover");
    auto done = crew_.on_all("settle");
    if (done && !record_.has_lost_primary()) done = await_manager();
    if (done) done = crew_.on_all("resume");
    if (!done) return done;
    record_.stage =
        record_.online || record_.is_switched() ? UpgradeStage::built : UpgradeStage::prepared;
    return crew_.on_all("note");
  }

  // Automatic failover is on again before the slower steps.
  [[nodiscard]] Done settle() {
    auto done = resume_failover();
    if (!done) return done;
    if (record_.serving != record_.leaving && context_.cluster.backup.wanted()) {
      save_last_wal();
      prepare_repository();
    }
    if (record_.online) return resume_mirror(context_, record_);
    const bool was_given_up = record_.serving == record_.from && record_.leaving == record_.from;
    return was_given_up ? crew_.on_all("clear") : done;
  }

  [[nodiscard]] Done await_manager() const {
    const Context here = within(serving(), kServeTimeout);
    const auto knows_primary = [&] { return manager_knows_primary(within(here, kPeerTimeout)); };
    if (ports::wait_until(knows_primary, here.deadline, 2 * kServePoll)) return {};
    return std::unexpected(model::Error{.what = "the cluster manager has not found the primary",
                                        .hint = "see pgmahout status"});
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

  const Context& context_;
  const BothVersions& both_;
  Crew crew_;
  Record& record_;
  const OnStep& on_step_;
  bool is_halted_ = false;
  bool is_down_ = false;  // no version is known to serve
};

}  // namespace

Done switch_version(const Context& context, const Record& record, const SwitchOrder& order,
                    const OnStep& on_step) {
  const Context lasting = uninterrupted(context, kWholeSwitch);
  const auto both = BothVersions::open(lasting, record);
  if (!both) return std::unexpected(both.error());
  return VersionSwitch(lasting, *both, record, on_step).run(context, order);
}

Done recover_switch(const Context& context, const Record& record, const OnStep& on_step) {
  const Context lasting = uninterrupted(context, kWholeSwitch);
  const auto both = BothVersions::open(lasting, record);
  if (!both) return std::unexpected(both.error());
  return VersionSwitch(lasting, *both, record, on_step).recover();
}

// The slots beside are those of the former direction, or of a switch that was given up.
Done resume_mirror(const Context& context, const Record& record) {
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  const Context other = both->beside(record.other());
  Crew crew(context, record);
  auto done = crew.on_self("follow");
  if (done) done = drop_slots(other);
  if (done) done = subscribe(other, both->serving(record.serving));
  return done ? crew.on_peers("follow", context.deadline) : done;
}

}  // namespace pgmahout::act::upgrade
