#include "node/act/sites/site_steps.hpp"

#include "decide/refuse.hpp"
#include "model/stack.hpp"
#include "model/wal_file.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/failover/failover_record.hpp"
#include "node/act/failover/start_as_primary.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/rejoin/rejoin_state.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/sites/follower.hpp"
#include "node/act/sites/follower_view.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/act/sites/site_servers.hpp"
#include "node/act/sorting/joining.hpp"
#include "node/observe/server.hpp"
#include "ports/files.hpp"
#include "render/postgresql_parameters.hpp"

namespace pgmahout::act::sites {

namespace {

using Done = model::Result<void>;

constexpr ports::Duration kSiteStepTimeout{120000};
constexpr ports::Duration kSiteManagerPoll{100};
constexpr const char* kSiteOperation = "site";

// Only a shutdown's checkpoint begins at its own record, which has 120 bytes and may cross a page.
constexpr const char* kEndsWithShutdown =
    "SELECT checkpoint_lsn = redo_lsn AND greatest(pg_last_wal_receive_lsn(),"
    "       pg_last_wal_replay_lsn()) - checkpoint_lsn <= 160 FROM pg_control_checkpoint()";

// The follower's server has the other site's limits from its command line.
constexpr const char* kLimitsTooLow =
    "SELECT string_agg(name || ' = ' || setting, ', ') FROM pg_settings AS theirs"
    " WHERE source = 'command line' AND CASE WHEN name LIKE 'max%' THEN setting::int > coalesce("
    "   (SELECT setting FROM pg_file_settings WHERE name = theirs.name ORDER BY seqno DESC LIMIT "
    "1),"
    "   boot_val)::int END";

// The node's own server starts as a standby first, and would refuse to with lower limits.
Done check_limits(const Context& context) {
  if (context.self.witness || !ask_own_site_server(context).is_follower) return {};
  const auto rows = ask_own_server(context, {.text = kLimitsTooLow});
  if (!rows || !rows->rows.at(0).at(0)) return model::without_value(rows);
  return decide::refuse("it needs the other site's " + *rows->rows.at(0).at(0),
                        "raise that in this site's inventory, and run site.yml");
}

model::TimelineHistory own_history(const Context& context) {
  return reach_on_disk(context).value_or(model::NodeWal{}).history;
}

Fence held_for_other_site() {
  return {.reason = model::kOtherSiteLeads, .operation = kSiteOperation, .held = true};
}

// The record comes first: it closes the gate.
Done stop_for_other_site(const Context& context, const model::SiteRecord& record,
                         ports::StopMode mode) {
  auto done = write_record(context, record);
  if (done) done = model::without_value(fence(context, held_for_other_site(), mode));
  if (done)
    done = model::without_value(pause(context, model::kByOtherSite, model::kOtherSiteLeads));
  return done && context.self.has_server() ? unskip_timelines(context) : done;
}

// An interrupted step may have left the record, and the node's own server running.
bool is_withdrawn(const Context& context) {
  if (!read_record(context) || check_not_held(context)) return false;
  if (!context.server.postmaster()) return true;
  const auto follower = FollowerView(context).context().server.service_state(context.deadline);
  return follower == model::ServiceState::running || follower == model::ServiceState::changing;
}

void note_takeover(const Context& context, const decide::Takeover& order,
                   const model::TimelineHistory& history, ports::TimePoint began) {
  const model::LossVerdict proven{model::Loss::none, "it has all WAL of the other site"};
  const model::LossVerdict forced{model::Loss::unknown, "the other site was not asked"};
  Journal(context, "failover")
      .note(to_json(FailoverRecord{.from = "the other site",
                                   .to = context.self.name,
                                   .why = "a change of site was requested",
                                   .verdict = order.goal ? proven : forced,
                                   .history = history,
                                   .began = began,
                                   .ended = context.deadline.clock().now()}));
}

// ALTER SYSTEM at another tool's primary came along with the copy, and would win over our files.
Done drop_foreign_parameters(const Context& context) {
  if (!context.cluster.other_site.is_foreign || context.self.witness) return {};
  const std::string file = context.cluster.postgresql.data_directory + "/postgresql.auto.conf";
  const auto text = ports::read_file(file);
  if (!text) return {};
  const auto kept = clone::without_parameters(*text, [](const std::string& name) {
    return render::is_clusters_parameter(name) && !name.starts_with("primary_") &&
           !name.starts_with("recovery_target");
  });
  return kept == *text ? Done{} : ports::write_file(file, kept);
}

// Without the record the node is a paused standby, which a repeated command withdraws again.
Done become_primary(const Context& context, const decide::Takeover& order, model::Timeline from,
                    model::Timeline to) {
  const auto began = context.deadline.clock().now();
  auto done = clone::write_standby_files(context.cluster.postgresql.data_directory, {});
  if (done) done = forget_primary(context);
  if (done) done = context.manager.forget_leaders(context);
  if (done) done = context.store.remove(model::kSiteRecord);
  if (done) done = unfence(context);
  const auto settle = [&] {
    const auto history = settle_here(context);
    if (history) note_takeover(context, order, *history, began);
    return model::without_value(history);
  };
  if (!done) return done;
  return start_as_primary(
      context, {.before = [&] { return skip_timelines(context, from, to); }, .after = settle});
}

Done end_pause(const Context& context) {
  if (!is_paused_by(context, model::kByOtherSite)) return {};
  // A Patroni that knows no primary would elect one.
  const auto is_known = [&] { return manager_knows_primary(context); };
  if (model::traits_of(context.cluster).runs_server && ask_own_site_server(context).writes &&
      !ports::wait_until(is_known, context.deadline, kSiteManagerPoll))
    return std::unexpected(model::Error{.what = "Patroni does not take it for the leader"});
  const auto done = context.manager.set_paused(context, false);
  return done ? model::without_value(resume(context)) : done;
}

// The server would restore these files, whose names the other cluster's WAL has too.
Done empty_archive(const Context& context) {
  auto directories = waiting_directories(context);
  directories.push_back(context.cluster.postgresql.archive_directory);
  for (const std::filesystem::path directory : directories)
    for (const auto& name : archived_in(directory))
      if (model::is_archived_wal(name))
        if (auto done = ports::remove_tree(directory / name); !done) return done;
  return {};
}

Done mark_for_copy(const Context& context) {
  const auto done = empty_archive(context);
  if (!done) return done;
  return note_fence(FollowerView(context).context(),
                    {.reason = "it gets the other site's data", .gives_way = true});
}

model::Result<model::SiteServer> primary_to_follow(const Context& context) {
  if (!read_record(context)) return decide::refuse("it was not withdrawn", "run the command again");
  const auto others = ask_other_site(context);
  const auto* primary = decide::site_primary(others);
  if (primary != nullptr && primary->counts_anybody && context.cluster.other_site.is_foreign)
    return decide::refuse(
        primary->address +
            " has * in synchronous_standby_names, so this site would acknowledge its commits",
        "name the standbys there, or bring one back; then run the command again");
  if (primary != nullptr) return *primary;
  return decide::refuse("it sees no primary at the other site", "run the command again");
}

}  // namespace

model::SiteAnswer look(const Context& context) {
  model::SiteAnswer answer{.record = read_record(context)};
  if (context.self.witness) return answer;
  const auto server =
      context.server.postmaster() ? ask_own_site_server(context) : model::SiteServer{};
  answer.runs = server.reach.has_value();
  answer.writes = server.writes;
  // Its files are partly another server's.
  if (!answer.runs && rejoin::find_cut_off_rewind(context).value_or(rejoin::Lost{})) return answer;
  // A server that has just started has not replayed all that it has.
  if (auto on_disk = answer.writes ? server.reach : reach_on_disk(context)) answer.reach = *on_disk;
  return answer;
}

Done compare_sorting(const Context& context) {
  if (context.self.witness) return {};
  const auto others = ask_other_site(context);
  const auto* primary = decide::site_primary(others);
  if (primary == nullptr) return {};
  const FollowerView view(context, primary->address);
  auto done = check_sorts_like(view.context(), view.primary());
  if (!done) done.error().node = context.self.name;
  return done;
}

Done pause_for_change(const Context& context) {
  auto done = context.manager.set_paused(context, true);
  if (done)
    done = model::without_value(pause(context, model::kByOtherSite, model::kOtherSiteLeads));
  if (done && context.self.has_server() && context.server.postmaster())
    if (const auto made = checkpoint(context, context.self); !made)
      context.log.warn("it may stop slowly: {}", made.error().what);
  return done;
}

Done resume_after_change(const Context& asked) {
  const Context context = within(asked, kSiteStepTimeout);
  const auto lock = take_lock(context, SiteLock::role);
  if (!lock) return std::unexpected(lock.error());
  return read_record(context) ? Done{} : end_pause(context);
}

Done withdraw(const Context& asked) {
  const Context context = uninterrupted(asked, kSiteStepTimeout);
  const auto lock = take_lock(context, SiteLock::role);
  if (!lock) return std::unexpected(lock.error());
  const auto record = decide::withdrawn(read_record(context), own_history(context));
  if (is_withdrawn(context)) return write_record(context, record);
  Journal(context, kSiteOperation).note({{"fenced", "a change of site"}});
  return stop_for_other_site(context, record, ports::StopMode::orderly);
}

Done hold_down(const Context& asked, const std::string& why) {
  const Context context = uninterrupted(asked, kSiteStepTimeout);
  const auto lock = take_lock(context, SiteLock::role);
  auto record = decide::withdrawn(read_record(context), own_history(context));
  record.is_down = true;
  const auto done = lock ? stop_for_other_site(context, record, ports::StopMode::immediate)
                         : model::without_value(lock);
  // A disk that takes no record must not leave a second primary running.
  if (!done && context.server.postmaster())
    std::ignore = fence(uninterrupted(asked, kSiteStepTimeout), held_for_other_site(),
                        ports::StopMode::immediate);
  Journal(context, kSiteOperation).note({{"fenced", why}});
  return done;
}

Done stand_by(const Context& asked, const std::string& change) {
  const Context context = within(asked, kSiteStepTimeout);
  const auto lock = take_lock(context, SiteLock::role);
  if (!lock) return std::unexpected(lock.error());
  const auto record = read_record(context);
  if (!record) return decide::refuse("its site has taken over meanwhile", "see pgmahout status");
  auto fits = check_limits(context);
  if (fits) fits = drop_foreign_parameters(context);
  return fits ? write_record(context, decide::standing_by(*record, change)) : fits;
}

Done prove_other_site_stopped(const Context& context) {
  const char* next =
      "pause the tool that runs it, and stop its primary with pg_ctl stop -m fast; "
      "or give its last commits up with --allow-data-loss";
  const auto own = ask_own_site_server(context).reach;
  if (!own) return std::unexpected(own.error());
  for (const auto& other : ask_other_site(context)) {
    if (!other.reach && !observe::is_refused(other.reach.error()))
      return decide::refuse(other.address + " does not say whether it writes", next);
    if (other.writes) return decide::refuse(other.address + " accepts writes", next);
    if (other.reach && decide::reaches_further(*other.reach, *own))
      return decide::refuse(other.address + " has WAL that this site lacks", next);
  }
  if (auto done = checkpoint(context, context.self); !done) return done;
  const auto rows = ask_own_server(context, {.text = kEndsWithShutdown});
  if (!rows || rows->rows.at(0).at(0) == "t") return model::without_value(rows);
  return decide::refuse("the last WAL that has arrived is not that of a clean shutdown", next);
}

Done take_over(const Context& asked, const decide::Takeover& order) {
  const Context context = uninterrupted(asked, kSiteStepTimeout);
  const auto role = take_lock(context, SiteLock::role);
  if (!role) return std::unexpected(role.error());
  const auto server = take_lock(context, SiteLock::server);
  if (!server) return std::unexpected(server.error());
  const auto record = read_record(context);
  auto stopped = record ? give_rejoin_up(context) : Done{};
  if (stopped && record) stopped = stop_server(FollowerView(context).context());
  if (!stopped) return stopped;
  const auto own = reach_on_disk(context);
  if (!own) return std::unexpected(own.error());
  const auto timeline = decide::may_take_over(record, *own, order);
  if (!timeline) return std::unexpected(timeline.error());
  const auto done = become_primary(context, order, own->history.timeline, *timeline);
  return done ? end_pause(uninterrupted(context, kSiteStepTimeout)) : done;
}

Done give_way(const Context& context) {
  if (context.self.witness) return {};
  const auto lock = take_lock(context, SiteLock::server);
  if (!lock) return std::unexpected(lock.error());
  const auto primary = primary_to_follow(context);
  if (!primary) return std::unexpected(primary.error());
  const auto own = reach_on_disk(context);
  return own && own->cluster == primary->reach->cluster ? Done{} : mark_for_copy(context);
}

model::Result<rejoin::Outcome> follow(const Context& context) {
  const auto lock = take_lock(context, SiteLock::server);
  if (!lock) return std::unexpected(lock.error());
  const auto record = read_record(context).value_or(model::SiteRecord{});
  // The other site admits only servers.
  if (context.self.witness)
    return replace_record(context, record, {.takeover = record.takeover, .taken = record.taken})
        .transform([] { return rejoin::Outcome{}; });
  const auto primary = primary_to_follow(context);
  if (!primary) return std::unexpected(primary.error());
  auto done = reach_on_disk(context) ? Done{} : mark_for_copy(context);
  if (done)
    done = replace_record(context, record, decide::having_seen({.taken = record.taken}, *primary));
  if (!done) return std::unexpected(done.error());
  rejoin::forget_copy_as_stuck(context);
  return rejoin_other_site(context, *primary);
}

}  // namespace pgmahout::act::sites
