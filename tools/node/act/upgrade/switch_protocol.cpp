#include "node/act/upgrade/switch_protocol.hpp"

#include <fmt/format.h>

namespace pgmahout::act::upgrade {

namespace {

// A standby that the user has promoted meanwhile has commits that the other version lacks. Only the
// offline way back gives those up. Without the primary's node a failover follows, and compares
// them.
Done check_not_promoted(SwitchedNode& node, const Record& record) {
  if (node.leads() || (!record.online && record.leaving == record.to)) return {};
  if (record.has_lost_primary() && node.installed() == record.serving) return {};
  const auto was_standby = node.was_standby();
  if (!was_standby || *was_standby) return model::without_value(was_standby);
  return std::unexpected(model::Error{.what = "it was promoted meanwhile"});
}

// Without the primary's node, one that has the right version needs no restart. The user may even
// have promoted it.
bool is_left_running(SwitchedNode& node, const Record& record) {
  return record.has_lost_primary() && node.installed() == record.serving && !node.awaits_start();
}

std::unexpected<model::Error> as_incomplete(model::Error error) {
  error.kind = model::ErrorKind::incomplete;
  error.hint += (error.hint.empty() ? "" : "; then ") + std::string("run the command again");
  return std::unexpected(error);
}

/// One switch, or the recovery of one.
class VersionSwitch {
 public:
  VersionSwitch(Crew& crew, SwitchWork& work) : crew_(crew), work_(work), record_(crew.record()) {}

  [[nodiscard]] Done run(const std::string& self) {
    record_.leaving = record_.serving;
    const bool converts = !record_.online && !record_.is_switched();
    if (converts) record_.primary = self;
    record_.stage = model::UpgradeStage::switching;
    work_.tell("pausing automatic failover");
    auto done = crew_.on_all("ready");
    // There may have been a failover before the pause.
    if (done && (record_.online || converts)) done = work_.check_leads();
    if (done && record_.online) done = switch_online();
    if (done && converts) done = convert_offline();
    if (done && !record_.online && !converts) done = go_back_offline();
    if (is_down_) return as_incomplete(done.error());
    if (auto settled = settle(); !settled) return as_incomplete(settled.error());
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
      work_.tell("another node was promoted meanwhile, and stays primary");
      done = crew_.on_self("halt");
      if (done) done = crew_.on_all("align");
    } else {
      done = crew_.on_all("halt");
      if (done) done = serve_all();
    }
    if (done) done = settle();
    return done ? done : as_incomplete(done.error());
  }

 private:
  // Only a failover can tell which standby has every commit, so none is promoted here.
  [[nodiscard]] Done recover_as_standbys() {
    work_.tell(fmt::format("starting PostgreSQL {} without {}", record_.serving, record_.lost));
    auto done = crew_.on_all("halt");
    if (done && record_.serving != record_.leaving && !work_.has_writer())
      done = work_.forget_leaders();
    if (done) done = crew_.on_all("serve");
    if (done) done = resume_failover();
    return done ? done : as_incomplete(done.error());
  }

  // A standby that the user has promoted, while this node was away, has commits that it lacks.
  [[nodiscard]] model::Result<bool> is_replaced() const {
    const auto own = work_.own_data();
    if (!own) return std::unexpected(own.error());
    std::string silent;
    for (const auto& [name, peer] : work_.peers_data()) {
      if (!peer) silent = name;
      if (peer && peer->cluster == own->system_identifier && peer->timeline > own->timeline())
        return true;
    }
    if (silent.empty()) return own->was_standby;
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "it does not say whether it was promoted",
                                        .node = silent,
                                        .hint = "run the command again"});
  }

  [[nodiscard]] Done switch_online() {
    auto done = crew_.on_all("still");
    if (done) done = work_.approach();
    if (!done) return done;
    work_.tell("bringing the last writes over");
    return work_.with_clients_held([&] {
      auto handed = crew_.on_self("fence");
      if (handed) handed = work_.hand_over();
      if (handed) handed = halt_all();
      return conclude(handed ? work_.check_nothing_followed() : handed);
    });
  }

  // The old standbys run until the conversion is complete.
  [[nodiscard]] Done convert_offline() {
    auto done = work_.approach();
    if (done) done = crew_.on_all("clear");
    if (!done) return done;
    work_.tell("stopping the primary");
    return work_.with_clients_held([&] {
      auto built = crew_.on_self("fence");
      if (built) built = work_.convert();
      return conclude(built ? halt_all() : built);
    });
  }

  // This node may be a standby of the new version, so it could not bring that back.
  [[nodiscard]] Done go_back_offline() {
    is_down_ = true;
    auto done = change_record();
    if (done) done = halt_all();
    if (done) done = serve_all();
    is_down_ = !done;
    return done;
  }

  // It may fail after the record has reached the disk, so only a recovery can tell what holds.
  // All nodes get it before any serves: they must know the version if this node is lost.
  [[nodiscard]] Done change_record() {
    record_.serving = record_.other();
    record_.since = work_.now();
    return crew_.on_all("note");
  }

  [[nodiscard]] Done halt_all() {
    work_.tell("stopping both versions");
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
      if (const auto halted = crew_.on_peers("halt"); !halted)
        work_.tell(to_string(halted.error()));
    }
    if (auto served = serve_all(); !served) return served;
    is_down_ = false;
    return outcome;
  }

  [[nodiscard]] Done serve_all() {
    work_.tell(fmt::format("starting PostgreSQL {}", record_.serving));
    auto done = work_.forget_leaders();
    if (done) done = crew_.on_all("serve");
    return done ? work_.await_service() : done;
  }

  [[nodiscard]] Done resume_failover() {
    work_.tell("resuming automatic failover");
    auto done = crew_.on_all("settle");
    if (done && !record_.has_lost_primary()) done = work_.await_manager();
    if (done) done = crew_.on_all("resume");
    if (!done) return done;
    record_.stage = record_.online || record_.is_switched() ? model::UpgradeStage::built
                                                            : model::UpgradeStage::prepared;
    return crew_.on_all("note");
  }

  [[nodiscard]] Done settle() {
    const auto done = resume_failover();
    return done ? work_.conclude() : done;
  }

  Crew& crew_;
  SwitchWork& work_;
  Record& record_;
  bool is_halted_ = false;
  bool is_down_ = false;  // no version is known to serve
};

}  // namespace

Done Crew::on_self(std::string_view step) {
  ++record_.serial;
  return order(Whom::self, step);
}

// This node's record is never older than another's.
Done Crew::on_all(std::string_view step) {
  const auto done = on_self("note");
  return done ? order(Whom::all, step) : done;
}

// After a cut the node may have the files of either version, and either may run. A promotion may
// come just before the stop.
Done halt(SwitchedNode& node, const Record& record) {
  if (is_left_running(node, record)) return {};
  auto done = check_not_promoted(node, record);
  if (done) done = node.fence();
  if (done) done = node.stop_both();
  return done ? check_not_promoted(node, record) : done;
}

// The node stays fenced, and so returns as a standby.
Done align(SwitchedNode& node, const Record& record) {
  return node.installed() == record.serving ? Done{} : node.install();
}

Done serve(SwitchedNode& node, const Record& record) {
  if (is_left_running(node, record)) return {};
  const auto done = node.install();
  return done ? node.unfence_and_start() : done;
}

Done run_switch(const std::string& self, Crew& crew, SwitchWork& work) {
  return VersionSwitch(crew, work).run(self);
}

Done run_recovery(Crew& crew, SwitchWork& work) { return VersionSwitch(crew, work).recover(); }

}  // namespace pgmahout::act::upgrade
