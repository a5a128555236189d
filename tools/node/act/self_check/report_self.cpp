#include "node/act/self_check/report_self.hpp"

#include <algorithm>
#include <ctime>
#include <functional>
#include <string_view>

#include "decide/status/evidence.hpp"
#include "model/backup.hpp"
#include "model/deployed.hpp"
#include "model/json.hpp"
#include "model/repositories.hpp"
#include "model/server_certificate.hpp"
#include "model/upgrade.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/cluster_restore/prepare.hpp"
#include "node/act/entrance/movable.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/records/replay_speed.hpp"
#include "node/act/replication/physical_slots.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/self_check/reachability.hpp"
#include "node/act/sites/site_watch.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/act/troubles.hpp"
#include "node/act/upgrade/following.hpp"
#include "node/act/witness_state.hpp"
#include "node/observe/reboot.hpp"
#include "node/observe/server.hpp"
#include "node/observe/server_report.hpp"
#include "node/observe/sshd_config.hpp"
#include "ports/files.hpp"
#include "settings/derived.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kSshdConfig = "/etc/ssh/sshd_config";

model::Result<model::ServerReport> report_server(const Context& context) {
  if (context.self.witness) {
    auto state = witness::own_state(context);
    if (!state) return std::unexpected(state.error());
    return model::ServerReport{.state = *std::move(state)};
  }
  auto report = observe::ask_server_report(context.sql, local_superuser(context), context.deadline);
  if (!report) return report;
  report->state =
      *observe::node_state(context.cluster, context.self, std::move(report->state)).server;
  mark_usable_copies(context, report->slots);
  return report;
}

std::optional<model::Fence> fence_if_known(const Context& context) {
  const auto fence = read_fence(context);
  return fence ? *fence : std::nullopt;
}

std::optional<model::Pause> pause_if_known(const Context& context) {
  const auto pause = read_pause(context);
  return pause ? *pause : std::nullopt;
}

std::optional<std::int64_t> certificate_days(const Context& context) {
  constexpr std::int64_t kDay = 86400;
  const auto text = ports::read_file(context.layout.tls + model::kPostgresqlCertificateFile);
  const auto valid = text ? model::validity_of(*text) : std::unexpected(text.error());
  if (!valid) return std::nullopt;
  return (valid->until - std::time(nullptr)) / kDay;
}

// Pgpool-II refuses a client that would get one of the reserved sessions.
std::optional<int> sessions_left(const Context& context) {
  const auto free = context.pgpool.free_sessions();
  if (!free) return std::nullopt;
  return std::max(0, *free - static_cast<int>(settings::reserved_sessions(context.cluster)));
}

std::optional<std::int64_t> takeover_ms(const model::Cluster& cluster) {
  const auto timers = settings::effective_timers(cluster);
  if (!timers) return std::nullopt;
  return settings::usual_takeover(*timers, cluster.replication).count();
}

bool ran_as_primary(const Context& context) {
  constexpr ports::Duration kControlFileTimeout{300};
  const auto control = context.server.control_data(context.deadline.within(kControlFileTimeout));
  return control && !control->was_standby;
}

// If the gate has let the server pass, only its log says why it does not run.
std::vector<model::Trouble> troubles_of(const Context& context, const model::NodeReport& report) {
  auto troubles = noted_troubles(context);
  std::ranges::move(noted_work(context), std::back_inserter(troubles));
  std::ranges::move(upgrade::troubles(context), std::back_inserter(troubles));
  if (const auto alone = read_alone(context))
    troubles.push_back({.topic = model::kAloneTrouble, .what = alone->node, .since = alone->since});
  if (is_survivor(context))
    troubles.push_back({.topic = model::kSurvivorTrouble, .what = context.self.name});
  auto kept = clone::workplace_of(context).kept_directories();
  if (report.postmaster && !context.store.read(model::kUpgradeRecord).value_or(std::nullopt)) {
    kept.append_range(other_wal(context));
    kept.append_range(other_tablespaces(context));
  }
  if (report.postmaster && is_wal_elsewhere(context))
    troubles.push_back(
        {.topic = model::kWalPlaceTrouble, .what = context.cluster.postgresql.wal_directory});
  if (!kept.empty())
    troubles.push_back({.topic = model::kKeptTrouble, .what = decide::listed(kept)});
  if (auto reason = observe::reason_to_reboot(context.server.postmaster()); !reason.empty())
    troubles.push_back({.topic = model::kRebootTrouble, .what = std::move(reason)});
  if (report.postmaster || report.fence || context.self.witness ||
      std::ranges::contains(troubles, model::kStartTrouble, &model::Trouble::topic))
    return troubles;
  if (auto fatal = last_fatal(context); !fatal.empty())
    troubles.push_back({.topic = model::kStartTrouble, .what = "its log ends with " + fatal});
  return troubles;
}

std::optional<model::BackupNote> backup_if_wanted(const Context& context) {
  if (!context.cluster.backup.wanted() || context.self.witness) return std::nullopt;
  return noted_backups(context);
}

}  // namespace

void renew_report(const Context& context, model::NodeReport& report, ports::Duration patience) {
  const Context bounded = within(context, patience);
  report.postmaster = context.server.postmaster().has_value();
  report.fence = fence_if_known(context);
  report.pause = pause_if_known(context);
  report.site = sites::site_note(context);
  report.holds_vip = holds_entrance(context);
  report.pool_free = sessions_left(context);
  report.links = recorded_links(context);
  report.takeover_ms = takeover_ms(context.cluster);
  report.replay_bytes_per_second = noted_replay_speed(context);
  context.runner.run({[&] { report.server = report_server(bounded); },
                      [&] { report.watchdog = context.manager.leadership(bounded); }});
  report.rejects = report.postmaster && !report.server && observe::rejects(report.server.error());
  report.ran_as_primary = report.postmaster && !report.server && ran_as_primary(context);
  report.troubles = troubles_of(context, report);
}

model::NodeReport report_own_side(const Context& context, observe::Units units,
                                  ports::Duration patience) {
  const Context bounded = within(context, patience);
  model::NodeReport report{
      .agent_version = PGMAHOUT_VERSION,
      .last_change = last_change(context),
      .backup = backup_if_wanted(context),
      .test_restore = noted_test_restore(context),
      .going_back = cluster_restore::prepared(context),
      .keeps_out = observe::sshd_login_obstacles(observe::this_user(), kSshdConfig),
      .settings = model::deployed_settings(context.cluster)};
  for (const auto& other : model::by_other_repository(context.cluster)) {
    report.second_backup = backup_if_wanted(with_cluster(context, other));
    report.second_test_restore = noted_test_restore(with_cluster(context, other));
  }
  context.runner.run({[&] { renew_report(context, report, patience); },
                      [&] { report.certificate_days = certificate_days(context); },
                      [&] {
                        report.units = observe::inspect_units(context.layout, units, context.shell,
                                                              bounded.deadline);
                      }});
  return report;
}

model::NodeReport report_self(const Context& context) {
  const Context bounded = within(context, kReportTimeout);
  model::NodeReport report;
  model::Result<model::BackendViews> beliefs = std::unexpected(model::not_asked());
  context.runner.run({[&] { report = report_own_side(context); },
                      [&] { beliefs = context.manager.members(bounded); }});
  report.beliefs = std::move(beliefs);
  return report;
}

}  // namespace pgmahout::act
