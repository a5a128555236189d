#include "node/act/upgrade/node_steps.hpp"

#include <fmt/format.h>

#include <array>
#include <filesystem>

#include "model/parse.hpp"
#include "model/stack.hpp"
#include "model/synchronous.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/former_clusters.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/other_version.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/clone/tablespaces.hpp"
#include "node/act/fence.hpp"
#include "node/act/logical/slot_record.hpp"
#include "node/act/long_work.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/act/upgrade/linking.hpp"
#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/old_copy.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "ports/files.hpp"
#include "render/quote.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kOrderlyStopTimeout{600000};
constexpr ports::Duration kSendersQuestionTimeout{500};
constexpr ports::Duration kSubscribersGrace{5000};
constexpr ports::Duration kLastStopTimeout{20000};
constexpr ports::Duration kShutdownPoll{50};

struct Step {
  const Context& base;
  const Record& record;
  const BothVersions& both;

  [[nodiscard]] Context serving() const { return both.serving(record.serving); }
  [[nodiscard]] Context other() const { return both.beside(record.other()); }
  [[nodiscard]] OldCopy old_copy() const { return {both, record}; }
  [[nodiscard]] const model::Node& primary() const { return *base.cluster.find(record.primary); }
  [[nodiscard]] bool leads() const { return record.primary == base.self.name; }
};

Done stop_manager(const Context& serving) {
  if (!model::traits_of(serving.cluster).runs_server) return {};
  return stop_unit(serving, serving.layout.manager_service);
}

// A record from elsewhere must never cost the data that this node serves.
Done check_other_is_idle(const Context& base, const Record& record) {
  if (major_of(base) == record.serving && record.stage != model::UpgradeStage::switching) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "its switch between the versions is not complete",
                                      .node = base.self.name,
                                      .hint = "see pgmahout status"});
}

// A former primary may have kept slots of an earlier build.
Done clear(const Step& step) {
  if (major_of(step.base) != step.record.from || step.record.is_switched())
    return std::unexpected(
        model::Error{.what = "the new version serves", .node = step.base.self.name});
  // The new version's data take their places from the record that this writes.
  std::ignore = own_places(step.base);
  const bool keeps_copy = step.record.links && step.old_copy().is_intact();
  auto done = keeps_copy ? Done{} : stop_beside(step.other());
  if (done) done = remove_version(step.other(), OtherFiles::go);
  if (done) done = ports::make_directories(step.record.archive_directory);
  // An interrupted pg_upgrade may have filled the tablespaces before it linked them.
  for (const auto& location : clone::used_locations(step.base.cluster.postgresql.data_directory))
    if (done && step.leads()) done = clone::clear_location(location, step.record.to);
  if (done && step.record.online) done = step.old_copy().remove();
  if (done && step.record.online) done = drop_slots(step.serving());
  if (done && step.record.links) done = step.old_copy().tidy();
  return done ? write_passfile(step.serving(), step.other()) : done;
}

Done follow(const Step& step) {
  auto done = write_passfile(step.serving(), step.other());
  if (done) done = start_beside(step.other(), step.primary());
  if (!done || step.leads()) return done;
  return wait_until_streaming(step.other(), step.base.self, step.primary());
}

Done copy(const Step& step) {
  const auto cloned = clone::run(
      step.other(), {.primary = step.primary(), .on_progress = [](const clone::Progress&) {}});
  if (!cloned) return std::unexpected(cloned.error());
  if (!step.record.links) return follow(step);
  return make_links(old_copy_directory(step.record), step.record.data_directory);
}

Done copy_old(const Step& step) { return step.old_copy().make(); }
Done seal(const Step& step) { return step.old_copy().seal(step.record.checkpoint); }
Done tidy(const Step& step) { return step.old_copy().tidy(); }

bool has_its_data(const Context& version) {
  namespace fs = std::filesystem;
  const std::string& data = version.cluster.postgresql.data_directory;
  const std::string own = fmt::format("PG_{}_", major_of(version));
  const auto has_files = [&](const std::string& location) {
    std::error_code missing;
    return std::ranges::any_of(fs::directory_iterator(location, missing), [&](const auto& entry) {
      return entry.path().filename().string().starts_with(own);
    });
  };
  return version.server.control_data(version.deadline) && version.server.lacking_files().empty() &&
         std::ranges::all_of(clone::used_locations(data), has_files);
}

// Otherwise the shutdowns do the checkpoints' work while clients wait.
Done ready(const Step& step) {
  const Context serving = step.serving();
  auto done = check_settings(step.other(), own_settings(serving));
  if (done && (step.record.online || step.record.is_switched()) && !has_its_data(step.other()))
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "the other version's data, WAL or tablespaces are gone",
                     .node = serving.self.name,
                     .hint = "end the upgrade with finish or cancel"});
  for (const Context& server : {serving, step.other()})
    if (done && server.server.postmaster())
      if (const auto made = ask_column(server, {.text = "CHECKPOINT"}); !made)
        server.log.warn("{}", to_string(made.error()));
  if (done && step.record.links && !step.record.is_switched())
    done = step.old_copy().reach(step.primary());
  if (done) done = serving.manager.set_paused(serving, true);
  return done ? model::without_value(pause(serving, model::kByUpgrade, kSwitchReason)) : done;
}

Done still(const Step& step) { return stop_manager(step.serving()); }

Done fence_for_switch(const Step& step) {
  return note_fence(step.base,
                    {.reason = kSwitchReason, .operation = model::kByUpgrade, .held = true});
}

// The first commits must wait for standbys too, before any service has said so.
Done carry_settings(const Step& step) {
  const Context serving = step.serving();
  std::string settings = own_settings(step.both.serving(step.record.leaving));
  if (step.leads() && serving.cluster.replication.is_strict()) {
    const auto names =
        render::quote_postgresql(model::synchronous_names(serving.cluster, serving.self));
    if (!names) return std::unexpected(names.error());
    settings += "synchronous_standby_names = " + *names + "\n";
  }
  return ports::write_file(serving.cluster.postgresql.data_directory + "/postgresql.auto.conf",
                           settings);
}

class RealNode : public SwitchedNode {
 public:
  explicit RealNode(const Step& step) : step_(step) {}

  [[nodiscard]] bool leads() const override { return step_.leads(); }
  [[nodiscard]] int installed() const override { return major_of(step_.base); }

  model::Result<bool> was_standby() override {
    const auto control = step_.base.server.control_data(step_.base.deadline);
    if (!control) return std::unexpected(control.error());
    return control->was_standby;
  }

  bool awaits_start() override {
    const auto fence = read_fence(step_.base);
    return !fence || (*fence ? (*fence)->reason == kSwitchReason : !step_.base.server.postmaster());
  }

  Done fence() override { return fence_for_switch(step_); }

  Done stop_both() override {
    const Context absent = step_.both.beside(step_.record.from + step_.record.to - installed());
    std::array<Done, 2> stopped;
    step_.base.runner.run({[&] { stopped[0] = stop_serving(step_.both.serving(installed())); },
                           [&] {
                             stopped[1] = stop_beside(absent);
                             if (stopped[1])
                               stopped[1] =
                                   absent.server.stop(ports::StopMode::immediate, absent.deadline);
                           }});
    return stopped[0] ? stopped[1] : stopped[0];
  }

  Done install() override {
    const Context serving = step_.serving();
    const Record& record = step_.record;
    Done done;
    // The unit may not have noticed yet that its server has ended.
    if (installed() == record.serving)
      done = serving.server.stop(ports::StopMode::orderly, serving.deadline);
    // The first backup would wait for WAL that was archived before pgmahout-archive has restarted.
    for (const auto& queue : waiting_directories(serving))
      if (done && serving.cluster.backup.wanted()) done = ports::make_directories(queue);
    if (done) done = run_files_script(serving, {"serve", std::to_string(record.serving)});
    if (done) done = carry_settings(step_);
    if (done) done = set_role(serving, step_.primary());
    if (done && record.serving != record.leaving) done = forget_primary(serving);
    return done ? forget_slots(serving) : done;
  }

  Done unfence_and_start() override {
    const auto done = unfence(step_.serving());
    return done ? start_while_paused(step_.serving()) : done;
  }

 private:
  const Step& step_;
};

Done halt_here(const Step& step) {
  RealNode node(step);
  auto done = halt(node, step.record);
  if (!done) done.error().node = step.base.self.name;
  return done;
}

Done align_here(const Step& step) {
  RealNode node(step);
  return align(node, step.record);
}

Done serve_here(const Step& step) {
  RealNode node(step);
  return serve(node, step.record);
}

// The fence is still ours if the switch was given up for a primary that the user has promoted.
Done settle(const Step& step) {
  const Context serving = step.serving();
  auto done = run_files_script(serving, {"settle"});
  const auto fence = read_fence(serving).value_or(std::nullopt);
  if (done && fence && fence->reason == kSwitchReason) done = model::without_value(let_go(serving));
  if (done && !fence && model::traits_of(serving.cluster).runs_server)
    done = serving.server.start(serving.deadline);
  return done;
}

Done end_pause(const Step& step) {
  const Context serving = step.serving();
  if (!is_paused_by(serving, model::kByUpgrade)) return {};
  const auto done = serving.manager.set_paused(serving, false);
  return done ? model::without_value(resume(serving)) : done;
}

// The old version's backups must reach its last commit, and a restore of them needs its settings.
Done remove_other(const Step& step) {
  const Context other = step.other();
  auto done = stop_beside(other);
  if (done) done = step.old_copy().remove();
  auto backups = backups_of(other);
  const auto former = data_identifier(other);
  if (done && former && other.cluster.backup.wanted()) {
    if (step.record.is_switched())
      done = push_last_wal(other, backups, {.is_unclean = step.leads()});
    if (done && step.leads()) done = note_former_cluster(other, to_string(*former));
  }
  if (done && step.record.is_switched())
    done = keep_configuration(
        other, kept_file(step.record.from, other.layout.postgresql_conf + "/postgresql.conf"));
  return done ? remove_version(other, step.record.is_switched() ? OtherFiles::stay : OtherFiles::go)
              : done;
}

Done pause_witness(const Step& step) {
  return model::without_value(pause(step.serving(), model::kByUpgrade, kSwitchReason));
}

// Its guard starts again with the new files, and begins anew once the standby streams.
Done serve_witness(const Step& step) {
  return run_files_script(step.serving(), {"serve", std::to_string(step.record.serving)});
}

Done settle_witness(const Step& step) { return run_files_script(step.serving(), {"settle"}); }

// The preparation may have been cut off before the node had any files.
Done end_upgrade(const Context& base, const Record& record) {
  auto done = check_other_is_idle(base, record);
  if (done && base.self.has_server() && has_both_versions(base, record)) {
    const auto both = BothVersions::open(base, record);
    done = both ? remove_other({base, record, *both}) : model::without_value(both);
  }
  if (done && base.self.has_server() && record.online) {
    const auto is_primary = ask_if_primary(base);
    if (!is_primary) return std::unexpected(is_primary.error());
    done = *is_primary ? remove_mirror(base) : drop_slots(base);
  }
  std::error_code failure;
  if (done && std::filesystem::exists(std::string(kKeptFiles) + "/files", failure))
    done = run_files_script(base, {"end"});
  if (done) done = ports::remove_tree(home_of(base));
  return done ? base.store.remove(model::kUpgradeRecord) : done;
}

struct NamedStep {
  std::string_view name;
  Done (*take)(const Step&);
  Done (*on_witness)(const Step&) = nullptr;
};

constexpr auto kNodeSteps = std::to_array<NamedStep>({{"clear", clear},
                                                      {"copy-old", copy_old},
                                                      {"seal", seal},
                                                      {"tidy", tidy},
                                                      {"copy", copy},
                                                      {"ready", ready, pause_witness},
                                                      {"still", still},
                                                      {"fence", fence_for_switch},
                                                      {"halt", halt_here},
                                                      {"align", align_here, serve_witness},
                                                      {"serve", serve_here, serve_witness},
                                                      {"settle", settle, settle_witness},
                                                      {"resume", end_pause, end_pause},
                                                      {"follow", follow}});

}  // namespace

// The last checkpoint waits until each subscriber has confirmed everything, and some never do.
// After it the server may wait for a minute for a connection that says nothing. The signal is
// quicker than the unit.
Done stop_serving(const Context& serving, ports::Duration for_standbys) {
  const auto may_end = [&] {
    if (!serving.server.postmaster()) return true;
    const auto control = serving.server.control_data(serving.deadline);
    return control && (control->shut_down || control->was_standby);
  };
  const auto senders =
      ask_column(within(serving, kSendersQuestionTimeout),
                 {.text = "SELECT pid FROM pg_stat_activity"
                          " WHERE backend_type = 'walsender' AND datid IS NOT NULL"});
  serving.server.ask_to_stop();
  if (senders &&
      !ports::wait_until(may_end, serving.deadline.within(kSubscribersGrace), kShutdownPoll))
    for (const auto& sender : *senders)
      serving.server.end_backend(model::parse_number<int>(sender).value_or(0));
  (void)ports::wait_until(
      may_end,
      watching(within(serving, kOrderlyStopTimeout), observe::ServerWork::shutdown).deadline,
      kShutdownPoll);
  std::ignore = serving.server.ends_within(serving.deadline.within(for_standbys));
  const auto done =
      serving.server.stop(ports::StopMode::immediate, serving.deadline.within(kLastStopTimeout));
  return done ? stop_manager(serving) : done;
}

Done take_step(const Context& context, std::string_view step, const Record& record) {
  if (step == "end") return end_upgrade(context, record);
  if (step == "note") return write_record(context, record);
  const auto* found = std::ranges::find(kNodeSteps, step, &NamedStep::name);
  if (found == kNodeSteps.end() || context.cluster.find(record.primary) == nullptr)
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "the request names no such step, or no such node"});
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  if (auto done = write_record(context, record); !done) return done;
  const auto take = context.self.witness ? found->on_witness : found->take;
  return take == nullptr ? Done{} : take({context, record, *both});
}

std::vector<const model::Node*> AgentCrew::members() {
  auto nodes = peers(context_);
  std::erase_if(nodes, [&](const model::Node* node) { return node->name == record().lost; });
  return nodes;
}

Done AgentCrew::on_peers(std::string_view step, const ports::Deadline& deadline) {
  Context bounded = context_;
  bounded.deadline = deadline;
  const nlohmann::json request{
      {"operation", "upgrade"}, {"step", step}, {"record", to_json(record())}};
  for (const auto& answer :
       ports::at_once(context_.runner, members(),
                      [&](const model::Node* node) { return ask_agent(bounded, *node, request); }))
    if (!answer) return std::unexpected(answer.error());
  return {};
}

Done AgentCrew::order(Whom whom, std::string_view step) {
  if (whom == Whom::self) return take_step(context_, step, record());
  if (whom == Whom::peers) return on_peers(step, context_.deadline.within(kOrderlyStopTimeout));
  std::array<Done, 2> done;
  context_.runner.run({[&] { done[0] = take_step(context_, step, record()); },
                       [&] { done[1] = on_peers(step, context_.deadline); }});
  return done[0] ? done[1] : done[0];
}

}  // namespace pgmahout::act::upgrade
