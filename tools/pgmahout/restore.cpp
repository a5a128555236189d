#include "restore.hpp"

#include <memory>

#include "agent/ask_agents.hpp"
#include "commands.hpp"
#include "model/lsn.hpp"
#include "model/moment.hpp"

namespace pgmahout::cli {

namespace {

model::Error wrong_target(std::string what, std::string hint = "") {
  return {.kind = model::ErrorKind::usage, .what = std::move(what), .hint = std::move(hint)};
}

model::Result<void> check_moment(const std::string& time) {
  const auto moment = model::parse_moment(time);
  if (!moment)
    return std::unexpected(wrong_target("\"" + time + "\" is not a valid time",
                                        "give date, time and zone: \"2026-12-21 14:05:00+01:00\""));
  const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  if (*moment <= now) return {};
  return std::unexpected(wrong_target(
      time + " is in the future",
      "it is " + model::moment_in_words(now) + " now; --latest restores the newest data"));
}

bool names_moment(const RestoreOptions& options) {
  return options.latest || !options.time.empty() || !options.name.empty() || !options.lsn.empty();
}

// A restore of the whole cluster has no default target: the user must name one.
model::Result<void> check_way(const RestoreOptions& options) {
  if (options.undo && options.cancel)
    return std::unexpected(wrong_target("--undo and --cancel cannot be combined"));
  const bool has_no_moment = options.undo || options.cancel;
  const bool is_whole = options.directory.empty() && options.database.empty();
  if (has_no_moment && (names_moment(options) || !is_whole))
    return std::unexpected(
        wrong_target("--undo and --cancel take no recovery target, --aside or --database"));
  if (is_whole && !has_no_moment && !names_moment(options))
    return std::unexpected(
        wrong_target("restoring the whole cluster needs a recovery target",
                     "give --to-time, --to-name, --to-lsn or --latest; to leave the cluster alone, "
                     "use --aside DIRECTORY for a separate server or --database for a dump"));
  if (!is_whole && (options.change.dry_run || options.change.json))
    return std::unexpected(
        wrong_target("--dry-run and --json apply only to a restore of the whole cluster"));
  if (options.database.empty() != options.out.empty())
    return std::unexpected(wrong_target("a dump needs both --database and --out FILE"));
  if (!options.tables.empty() && options.database.empty())
    return std::unexpected(wrong_target("--table needs --database"));
  if (!options.database.empty() && !options.directory.empty())
    return std::unexpected(wrong_target("--aside and --database cannot be combined"));
  return {};
}

model::Result<void> check(const RestoreOptions& options, const Access& access) {
  if (auto done = check_way(options); !done) return done;
  if (!options.lsn.empty() && !model::parse_lsn(options.lsn))
    return std::unexpected(wrong_target("--to-lsn takes a WAL position such as 16/B374D848"));
  if (!options.node.empty() && access.cluster().find(options.node) == nullptr)
    return std::unexpected(wrong_target("there is no node " + options.node));
  if (options.time.empty()) return {};
  return check_moment(options.time);
}

model::ExitCode restore(const RestoreOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  if (const auto checked = check(options, **access); !checked) return refuse({checked.error()});
  if (!options.database.empty()) return restore_dump(options, **access);
  if (options.directory.empty()) return restore_whole(options, **access);
  return restore_aside(options, **access);
}

// Returns the newest mark of that name on any node, or an empty object.
nlohmann::json mark_named(const std::string& name, Access& access) {
  constexpr ports::Duration kToAskForMarks{10000};
  std::string last;
  auto found = nlohmann::json::object();
  const ports::Deadline deadline(access.clock(), kToAskForMarks);
  const auto answers =
      ports::at_once(access.runner(), access.cluster().nodes, [&](const model::Node& node) {
        return agent::call(access.reach(), node, {{"operation", "marks"}}, deadline);
      });
  for (const auto& answer : answers)
    for (const auto& mark : answer ? (*answer)["marks"] : nlohmann::json::array()) {
      const auto at = model::field<std::string>(mark, "at", "");
      if (model::field<std::string>(mark, "name", "") != name || at <= last) continue;
      last = at;
      found = mark;
    }
  return found;
}

}  // namespace

model::Result<Restores> ask_abandoned_timelines(Access& access, const model::Node& node,
                                                const std::string& cluster,
                                                const std::stop_token& stop) {
  constexpr ports::Duration kToAskBackups{400000};
  constexpr ports::Duration kToAskHistory{15000};
  const auto kept =
      agent::call(access.reach(), node, {{"operation", "given-up"}, {"cluster", cluster}},
                  ports::Deadline(access.clock(), kToAskBackups, stop));
  if (!kept) return std::unexpected(kept.error());
  auto ways = decide::given_up_in(model::field<std::string>(*kept, "history", ""));
  // The backups show a restore only once its first WAL file is archived, so the journals are read
  // too.
  for (const auto& [name, history] :
       agent::ask_history(access.reach(), access.runner(), access.cluster(),
                          ports::Deadline(access.clock(), kToAskHistory, stop))) {
    if (!history) continue;
    for (const auto& failover : history->failovers)
      if (failover.gave_up)
        ways.push_back({.at = model::parse_moment(failover.place.at).value_or(0),
                        .timeline = *failover.gave_up,
                        .cluster = failover.gave_up_of});
  }
  return Restores{model::field<std::string>(*kept, "cluster", ""), std::move(ways)};
}

model::Result<nlohmann::json> target_of(const RestoreOptions& options, Access& access,
                                        const model::Node& node, const std::string& cluster,
                                        const std::stop_token& stop) {
  nlohmann::json target{{"by", "latest"}, {"target", ""}, {"marked", ""}};
  const auto go_to = [&](const char* by, const std::string& text) {
    if (text.empty()) return;
    target["by"] = by;
    target["target"] = text;
  };
  go_to("time", options.time);
  go_to("name", options.name);
  go_to("lsn", options.lsn);
  // The nodes' marks are positions in this cluster's WAL, and mean nothing in another's.
  const bool is_marked_here = !options.name.empty() && options.lost.empty();
  const auto mark = is_marked_here ? mark_named(options.name, access) : nlohmann::json::object();
  target["marked"] = model::field<std::string>(mark, "lsn", "");
  const auto moment = model::parse_moment(model::field(mark, "at", options.time));
  if (!moment) return target;
  const auto restores = ask_abandoned_timelines(access, node, cluster, stop);
  if (!restores) return std::unexpected(restores.error());
  if (const auto timeline = decide::timeline_of(restores->ways, restores->cluster, *moment))
    target["timeline"] = std::to_string(timeline->number);
  return target;
}

void add_restore(CLI::App& app, Action& action) {
  const auto options = std::make_shared<RestoreOptions>();
  CLI::App* command = app.add_subcommand(
      "restore",
      "Restore the cluster to a point in time, or restore its data separately for inspection");
  command->footer(
      "example: pgmahout restore --aside /data1/pgsql/15/yesterday --to-time "
      "'2026-12-20 17:00:00+01:00' -i inventories/mine\n"
      "dump one table: pgmahout restore --database shop --table orders --out orders.sql "
      "--to-time '2026-12-20 17:00:00+01:00' -i inventories/mine\n"
      "restore the whole cluster: pgmahout restore --to-time '2026-12-20 17:00:00+01:00' -i "
      "inventories/mine\n"
      "undo that restore: pgmahout restore --undo -i inventories/mine");
  add_change_options(*command, options->change);
  command->add_option("--aside", options->directory,
                      "Restore into this new or empty directory on a node and start a private "
                      "server there; the cluster is not changed");
  command->add_option(
      "--database", options->database,
      "Dump this database as SQL, as it was at the target; the cluster is not changed");
  command->add_option("--table", options->tables,
                      "Dump only this table, or those matching a pg_dump pattern; repeatable");
  command->add_option("--out", options->out, "File for the dump, or - for standard output");
  command->add_option("--on", options->node, "Node to restore on (default: a streaming standby)");
  command->add_option("--of", options->lost,
                      "Use the backups of a lost cluster: its system identifier, or last for the "
                      "previous cluster (default: this cluster)");
  auto* target = command->add_option_group("moment", "Recovery target");
  target->add_option("--to-time", options->time, "A time with its zone");
  target->add_option("--to-name", options->name, "A restore point created by pgmahout backup mark");
  target->add_option("--to-lsn", options->lsn, "A position in the WAL");
  target->add_flag("--latest", options->latest,
                   "The newest data in the backups (default with --aside)");
  target->require_option(0, 1);
  command->add_flag("--undo", options->undo,
                    "Return the whole cluster to its state before the last restore");
  command->add_flag(
      "--cancel", options->cancel,
      "Cancel a restore of the whole cluster that was interrupted before it took effect");
  command->callback([options, &action] { action = [options] { return restore(*options); }; });
}

}  // namespace pgmahout::cli
