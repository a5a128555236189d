#include "upgrade_run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "commands.hpp"
#include "model/json.hpp"
#include "playbook_display.hpp"
#include "ports/agent/upgrade_request.hpp"
#include "ports/signal_stop.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

using decide::UpgradePhase;
using model::UpgradeStage;

constexpr std::chrono::hours kUpgradePhaseTimeout{24};
constexpr ports::Duration kUpgradeLookTimeout{15000};
constexpr ports::Duration kUpgradeCheckTimeout{1800000};
constexpr ports::Duration kFirstBackupPatience{120000};
constexpr ports::Duration kFirstBackupRetryDelay{3000};

std::string objections_to(const model::Proposal& proposal) {
  std::vector<std::string> all;
  for (const auto& condition : proposal.preconditions)
    if (!condition.holds) all.push_back(condition.evidence);
  return fmt::format("{}", fmt::join(all, "; "));
}

/// One call of the command.
class UpgradeRun {
 public:
  UpgradeRun(const UpgradeOptions& options, Access& access) : options_(options), access_(access) {}

  [[nodiscard]] model::ExitCode run() {
    plan_ = make_plan(options_.wish);
    if (stop_.token().stop_requested()) return model::ExitCode::interrupted;
    const auto phase = options_.wish.phase;
    auto change_options = options_.change;
    change_options.dry_run = change_options.dry_run || phase == UpgradePhase::check;
    return confirm_and_apply(change_options,
                             {.proposal = plan_.proposal,
                              .question = "Go on?",
                              .make = [&] { return make(); },
                              .stop = stop_.token(),
                              .word = plan_.needs_name ? access_.cluster().name : ""});
  }

 private:
  using Done = model::Result<void>;

  [[nodiscard]] ports::Deadline within(ports::Duration time) const {
    return {access_.clock(), time, stop_.token()};
  }

  [[nodiscard]] nlohmann::json request_for(const std::string& step) const {
    return to_wire(agent::UpgradeRequest{.step = step,
                                         .record = to_json(record_),
                                         .seconds = options_.limit_seconds,
                                         .end_transactions = options_.end_transactions});
  }

  [[nodiscard]] decide::UpgradeAnswers ask_all(const std::string& step, ports::Duration time) {
    return ports::at_once(
        access_.runner(), access_.cluster().nodes,
        [&](const model::Node& node) -> model::Result<model::UpgradeFacts> {
          const auto answer = agent::call(access_.reach(), node, request_for(step), within(time));
          if (!answer) return std::unexpected(answer.error());
          if (auto facts = model::parse_upgrade_facts(*answer)) return *facts;
          return std::unexpected(model::Error{.what = "its answer is not understood"});
        });
  }

  [[nodiscard]] decide::UpgradePlan make_plan(const decide::UpgradeWish& wish) {
    const StatusLine status_line("checking every node");
    answers_ = ask_all("look", kUpgradeLookTimeout);
    const auto wanted = decide::wanted_upgrade(wish, answers_);
    record_ = wanted.value_or(record_);
    const bool all_answer =
        std::ranges::all_of(answers_, [](const auto& answer) { return answer.has_value(); });
    if (wanted && all_answer && decide::needs_check(wish.phase, record_))
      answers_ = ask_all("check", kUpgradeCheckTimeout);
    const auto reports = access_.poll(stop_.token());
    const auto evidence = decide::gather(access_.cluster(), reports);
    primary_ = evidence.primary == nullptr ? "" : evidence.primary->name;
    auto plan = decide::plan_upgrade({access_.cluster(), reports, wish, answers_});
    // The way back must work when the new version does not.
    if (evidence.primary != nullptr &&
        std::ranges::contains(plan.phases, UpgradePhase::switch_over))
      foresee_restarts(access_, evidence, {}, stop_.token(), plan.proposal);
    return plan;
  }

  // The node may have changed the record, so it is read again.
  [[nodiscard]] Done order(const std::string& name, const std::string& step) {
    const auto* node = access_.cluster().find(name);
    if (node == nullptr)
      return std::unexpected(model::Error{.what = "the inventory has no node " + name});
    const auto print = progress_printer(options_.change);
    const auto answer =
        agent::call(access_.reach(), *node, request_for(step), within(kUpgradePhaseTimeout),
                    [&](const nlohmann::json& progress) {
                      const auto told = model::field<std::string>(progress, "step", "");
                      if (told.starts_with(model::kNoteStep)) notes_ += "; " + told;
                      print(progress);
                    });
    if (!answer) return std::unexpected(answer.error());
    summary_ = model::field<std::string>(*answer, "summary", "");
    const auto now =
        agent::call(access_.reach(), *node, request_for("look"), within(kUpgradeLookTimeout));
    if (!now) return std::unexpected(now.error());
    record_ =
        model::parse_upgrade_facts(*now).value_or(model::UpgradeFacts{}).record.value_or(record_);
    record_.lost = options_.wish.lost;
    record_.may_lose_slots = options_.wish.allow_slot_loss;
    return {};
  }

  [[nodiscard]] Done note_everywhere(UpgradeStage stage) {
    record_.stage = stage;
    ++record_.serial;
    Done done;
    for (const auto& node : access_.cluster().nodes)
      if (done) done = order(node.name, "note");
    return done;
  }

  // The inventory may name either version meanwhile.
  [[nodiscard]] nlohmann::json serving_settings() const {
    const auto& facts =
        **std::ranges::find_if(answers_, [](const auto& answer) { return answer.has_value(); });
    return {{"pgmahout_postgresql_version", facts.serving},
            {"pgmahout_postgresql_data_directory", facts.data_directory},
            {"pgmahout_postgresql_archive_directory", facts.archive_directory}};
  }

  [[nodiscard]] Done play(const std::string& playbook, const nlohmann::json& variables) {
    auto task = playbook_task(options_.playbook, options_.change.access.load, access_.cluster());
    task.instead = playbook;
    task.words.insert(task.words.end(), {"-e", model::to_line(variables)});
    return model::without_value(run_to_the_end(playbook.empty() ? "site.yml" : "the preparation",
                                               task, stop_.token(), options_.change.json));
  }

  // pg_upgrade can judge only once it is installed.
  [[nodiscard]] Done prepare() {
    auto variables = serving_settings();
    variables.update({{"upgrade_record", to_json(record_)}, {"upgrade_packages", plan_.packages}});
    auto done = note_everywhere(UpgradeStage::preparing);
    if (done) done = play("playbooks/parts/upgrade.yml", variables);
    if (done && record_.online) done = order(primary_, "publish");
    if (done) done = note_everywhere(UpgradeStage::prepared);
    if (!done) return done;
    print_step(options_.change, "converting a copy of the schema, as a trial");
    const auto& said = plan_.proposal.notes;
    const auto again = make_plan({.phase = UpgradePhase::check, .allow_slot_loss = true}).proposal;
    for (const auto& note : again.notes)
      if (!std::ranges::contains(said, note))
        print_step(options_.change, std::string(model::kNoteStep) + note);
    record_.may_lose_slots = options_.wish.allow_slot_loss;
    summary_ = fmt::format("the upgrade is prepared; next: pgmahout upgrade {}",
                           record_.online || record_.links ? "build" : "switch");
    if (again.allowed()) return {};
    return std::unexpected(
        model::Error{.what = "the upgrade is prepared, but cannot go on: " + objections_to(again),
                     .hint = "pgmahout upgrade check says what to do"});
  }

  // The timer may have begun one already.
  [[nodiscard]] Done make_first_backup() {
    print_step(options_.change, "making a full backup");
    model::Result<nlohmann::json> made;
    const auto patience = within(kFirstBackupPatience);
    const auto is_made = [&] {
      made = agent::call(access_.reach(), *access_.cluster().find(record_.primary),
                         {{"operation", "backup"}, {"kind", "full"}, {"primary", record_.primary}},
                         within(kUpgradePhaseTimeout));
      return made.has_value();
    };
    if (ports::wait_until(is_made, patience, kFirstBackupRetryDelay)) return {};
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::incomplete,
                     .what = "the new version serves, but has no backup yet: " + made.error().what,
                     .hint = "pgmahout backup --full"});
  }

  // No switch can follow, because that needs every node.
  [[nodiscard]] Done recover_without_lost() {
    const auto& nodes = access_.cluster().nodes;
    const bool needs_failover = record_.has_lost_primary();
    const auto& survivor = *std::ranges::find_if(nodes, [&](const model::Node& node) {
      return node.may_lead() && node.name != record_.lost;
    });
    auto done = order(needs_failover ? survivor.name : record_.primary, "recover");
    lacks_backup_ = !needs_failover && record_.is_switched();
    primary_ = needs_failover ? "" : record_.primary;
    summary_ = fmt::format(
        "PostgreSQL {} runs without {}; next: {}pgmahout upgrade {}, then replace the node",
        record_.serving, record_.lost,
        needs_failover ? "when pgmahout status shows a primary, " : "",
        record_.is_switched() ? "finish" : "cancel");
    return done;
  }

  [[nodiscard]] Done switch_to(int target) {
    if (!options_.wish.lost.empty()) return recover_without_lost();
    const bool was_cut_off = record_.stage == UpgradeStage::switching;
    if (!was_cut_off && record_.serving == target) {
      auto done = order(record_.primary, "mirror");
      summary_ = "the other version runs again; pgmahout upgrade check says whether it follows";
      return done;
    }
    auto done = was_cut_off ? order(record_.primary, "recover") : Done{};
    if (done && was_cut_off && record_.serving != target) done = check_after_recovery();
    const bool converts = !record_.online && target == record_.to;
    if (done && was_cut_off && converts && record_.links && record_.serving != target)
      done = order(primary_, "build");
    if (done && record_.serving != target)
      done = order(converts ? primary_ : record_.primary, "switch");
    if (!done) return done;
    primary_ = record_.primary;
    lacks_backup_ = record_.is_switched();
    summary_ = record_.is_switched()
                   ? fmt::format(
                         "PostgreSQL {} serves; pgmahout upgrade back returns to {}{}, and "
                         "pgmahout upgrade finish "
                         "ends the upgrade",
                         record_.to, record_.from,
                         record_.online ? "" : " without what is written from now on")
                   : fmt::format(
                         "PostgreSQL {} serves again; next: pgmahout upgrade switch, or pgmahout "
                         "upgrade cancel",
                         record_.from);
    return done;
  }

  [[nodiscard]] Done check_after_recovery() {
    auto wish = options_.wish;
    if (wish.phase == UpgradePhase::all) wish.phase = UpgradePhase::switch_over;
    const auto again = make_plan(wish).proposal;
    if (again.allowed()) return {};
    return std::unexpected(
        model::Error{.what = fmt::format("PostgreSQL {} serves again, but cannot switch now: {}",
                                         record_.serving, objections_to(again)),
                     .hint = "run the command again"});
  }

  // The lines that the inventory lacks, as it would be with the new version.
  [[nodiscard]] std::string lines_to_change() const {
    auto load = options_.change.access.load;
    const auto now = inventory::load_cluster(load);
    load.extra_vars.push_back(fmt::format("pgmahout_postgresql_version={}", record_.to));
    const auto then = inventory::load_cluster(load);
    std::vector<std::string> lines;
    if (!now || (now->postgresql.version.major_number != record_.to &&
                 !now->guessed.contains("pgmahout_postgresql_version")))
      lines.push_back(fmt::format("pgmahout_postgresql_version: {}", record_.to));
    if (!then || then->postgresql.data_directory != record_.data_directory)
      lines.push_back("pgmahout_postgresql_data_directory: " + record_.data_directory);
    if (!then || then->postgresql.archive_directory != record_.archive_directory)
      lines.push_back("pgmahout_postgresql_archive_directory: " + record_.archive_directory);
    if (lines.empty()) return "";
    return fmt::format(
        "; set {} in the inventory, and put the new version into the names of pgmahout_packages",
        fmt::join(lines, " and "));
  }

  // The primary comes first: until its turn the other nodes could still serve the other version.
  [[nodiscard]] Done end() {
    auto done = record_.is_switched() ? order(primary_, "extensions") : Done{};
    const auto end_on = [&](const std::string& node) {
      print_step(options_.change, "ending the upgrade on " + node);
      return order(node, "end");
    };
    if (done) done = end_on(primary_);
    std::vector<std::string> silent;
    for (const auto& node : access_.cluster().nodes)
      if (!answers_.at(static_cast<std::size_t>(node.id)))
        silent.push_back(node.name);
      else if (done && node.name != primary_)
        done = end_on(node.name);
    if (!done) return done;
    const std::string ended =
        fmt::format("PostgreSQL {} serves, and the upgrade is over{}", record_.serving,
                    record_.is_switched() ? lines_to_change() : "");
    if (!silent.empty())
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::incomplete,
          .what = ended + "; " + decide::listed(silent, "has", "have") + " not answered",
          .hint = "run it again when the node is back, or replace the node"});
    done = play("", serving_settings());
    summary_ = ended;
    if (!done) done.error().hint = ended + "; then run site.yml";
    return done;
  }

  // The backup and the other phases take hours, and stop no server that clients use. So they leave
  // the lease to the cluster's repairs.
  [[nodiscard]] Done switch_alone(int version) {
    std::ignore = access_.poll(stop_.token());
    const auto switched = access_.alone("upgrade", stop_.token(), [&] {
      const auto done = switch_to(version);
      return done ? model::Result<model::ChangeResult>{} : std::unexpected(done.error());
    });
    if (switched && lacks_backup_ && access_.cluster().backup.wanted()) return make_first_backup();
    return model::without_value(switched);
  }

  [[nodiscard]] Done run_phase(UpgradePhase phase) {
    if (phase == UpgradePhase::prepare) return prepare();
    if (phase == UpgradePhase::rehearse) return order(primary_, "rehearse");
    if (phase == UpgradePhase::switch_over) return switch_alone(record_.to);
    if (phase == UpgradePhase::back) return switch_alone(record_.from);
    if (phase != UpgradePhase::build) return end();
    auto done = order(primary_, "build");
    summary_ = record_.links
                   ? "every node has a copy that follows; next: pgmahout upgrade switch"
                   : fmt::format("PostgreSQL {} follows {}; next: pgmahout upgrade rehearse",
                                 record_.to, record_.from);
    return done;
  }

  [[nodiscard]] model::Result<model::ChangeResult> make() {
    const auto begun = access_.clock().now();
    for (const auto phase : plan_.phases) {
      if (!summary_.empty())
        print_step(options_.change, summary_.substr(0, summary_.find("; next")));
      if (auto done = run_phase(phase); !done) return std::unexpected(done.error());
    }
    return model::ChangeResult{.what = summary_ + notes_,
                               .primary = primary_,
                               .took_ms = access_.clock().since(begun).count()};
  }

  const UpgradeOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  decide::UpgradeAnswers answers_;
  decide::UpgradePlan plan_;
  model::UpgradeRecord record_;
  std::string primary_;  // of the serving version; empty: none
  std::string summary_;  // of the last phase
  std::string notes_;    // of all phases
  bool lacks_backup_ = false;
};

}  // namespace

model::ExitCode run_upgrade(const UpgradeOptions& options, Access& access) {
  return UpgradeRun(options, access).run();
}

}  // namespace pgmahout::cli
