#include "act/backup/trial.hpp"

#include <algorithm>
#include <random>

#include "act/backup/ledger.hpp"
#include "act/backup/make.hpp"
#include "act/backup/note.hpp"
#include "act/backup/private_server.hpp"
#include "act/backup/scratch.hpp"
#include "act/backup/source.hpp"
#include "act/look_around.hpp"
#include "decide/backup/due.hpp"
#include "decide/backup/place.hpp"
#include "model/json.hpp"
#include "model/moment.hpp"
#include "ports/agent/client.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToAskPeer{10000};
constexpr ports::Duration kToStopTried{120000};
constexpr int kFirstWithAmcheck = 14;

std::int64_t seconds_now(const Context& context) {
  return std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
}

model::Result<void> run_here(const Context& context, std::vector<std::string> argv) {
  const ports::Target here{.node = context.self.name};
  const ports::Command command{.argv = std::move(argv)};
  const auto done =
      ports::expect_success(context.shell.run(here, command, context.deadline), here, command);
  if (!done) return std::unexpected(done.error());
  return {};
}

// On some systems the amcheck extension is in a separate package.
bool can_check_tables(const Context& context, const Aside& aside) {
  if (context.cluster.postgresql.version.major_number < kFirstWithAmcheck) return false;
  const auto rows =
      ports::query(context.sql, superuser_of(context, aside),
                   {.text = "SELECT FROM pg_available_extensions WHERE name = 'amcheck'"},
                   context.deadline.within(kToAskPeer));
  return rows && !rows->rows.empty();
}

// Checks every table and index, then the page checksums, which needs the server stopped.
model::Result<void> check_all(const Context& context, const Aside& aside) {
  const auto& postgresql = context.cluster.postgresql;
  const std::string& programs = context.layout.postgresql_bin;
  if (can_check_tables(context, aside))
    if (auto done = run_here(
            context, {programs + "/pg_amcheck", "--all", "--install-missing",
                      "--host=" + aside.directory, "--port=" + std::to_string(postgresql.port),
                      "--username=" + postgresql.superuser, "--no-password"});
        !done)
      return done;
  PrivateServer server(context, aside.directory);
  if (auto done = server.stop(ports::StopMode::orderly, context.deadline.within(kToStopTried));
      !done)
    return done;
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  if (!control->checksums) return {};
  return run_here(context, {programs + "/pg_checksums", "--check", "--pgdata=" + server.data()});
}

model::Result<void> try_some_moment(const Context& context, ports::Backups& backups,
                                    AsideOrder& order) {
  const auto there = survey_own(context, backups);
  if (!there) return std::unexpected(there.error());
  const auto try_moment = [&](std::int64_t moment) {
    order.target = {model::RestoreTarget::By::time, model::moment_in_words(moment)};
    return with_restored_data(context, backups, order, [&](const Aside& aside) {
      order.on_step("checking every table, index and page");
      const auto agrees = check_ledger(context, superuser_of(context, aside), moment);
      return agrees ? check_all(context, aside) : agrees;
    });
  };
  auto done =
      try_moment(decide::moment_to_try(*there, seconds_now(context), std::random_device()()));
  // A new tablespace is not a defect of the backups. Try just after the last backup instead.
  if (!done && done.error().what == kNewTablespace)
    return try_moment(decide::backups_on_history(there->backups, there->way).back().ended + 1);
  return done;
}

// Another node may have run the last test restore.
std::string last_trial_of_all(const Context& context) {
  const auto own = noted_trial(context);
  const auto others = ports::at_once(context.runner, peers(context), [&](const model::Node* node) {
    agent::Client client(context.shell, {context.layout.libexec + "/node"});
    const auto report = client.call(agent_of(context, *node), {{"operation", "status"}},
                                    context.deadline.within(kToAskPeer));
    if (!report || !report->contains("trial")) return std::string();
    return model::field<std::string>((*report)["trial"], "at", "");
  });
  return std::max(own ? own->at : "",
                  std::ranges::max(others.empty() ? std::vector{std::string()} : others));
}

bool trial_is_due(const Context& context) {
  const auto last = model::parse_moment(last_trial_of_all(context));
  return decide::is_due(context.cluster.backup.trial,
                        last ? std::optional(local_minutes(*last)) : std::nullopt,
                        local_minutes(seconds_now(context)));
}

}  // namespace

model::Result<model::TestRestoreNote> try_restore(
    const Context& context, ports::Backups& backups, const model::Node& primary,
    const std::function<void(const std::string&)>& on_step) {
  const auto alone = take_scratch(context);
  if (!alone) return std::unexpected(alone.error());
  const auto begun = context.deadline.clock().now();
  AsideOrder order{.primary = &primary, .on_step = on_step};
  const auto done = try_some_moment(context, backups, order);
  model::TestRestoreNote trial{.moment = order.target.text};
  // Ctrl-C or a shutdown is not a failed test.
  if (!done && context.deadline.stopped()) return std::unexpected(done.error());
  if (!done) trial.wrong = done.error().what;
  trial.seconds = static_cast<int>(
      std::chrono::duration_cast<std::chrono::seconds>(context.deadline.clock().now() - begun)
          .count());
  trial.at = ports::timestamp(context.deadline.clock());
  note_trial(context, trial);
  return trial;
}

void make_due_trial(const Context& context, ports::Backups& backups) {
  const auto pair = decide::choose_for_backup(poll_servers(context), context.cluster.replication);
  if (!pair || pair->maker != context.self.name || !trial_is_due(context)) return;
  const auto trial = try_restore(context, backups, *context.cluster.find(pair->primary),
                                 [&](const std::string& step) { context.log.info("{}", step); });
  if (!trial)
    context.log.warn("the test restore did not run: {}", to_string(trial.error()));
  else if (trial->wrong.empty())
    context.log.info("the test restore to {} succeeded", trial->moment);
  else
    context.log.error("the test restore to {} failed: {}", trial->moment, trial->wrong);
}

}  // namespace pgmahout::act
