#include "restore_command.hpp"

#include <memory>

#include "commands.hpp"

namespace pgmahout::cli {

namespace {

bool names_moment(const RestoreOptions& options) {
  return options.latest || !options.time.empty() || !options.name.empty() || !options.lsn.empty();
}

model::Result<void> check_table_beside(const RestoreOptions& options) {
  constexpr std::size_t kLongestName = 63;
  if (options.database.empty() || options.tables.size() != 1)
    return std::unexpected(wrong_target("--as needs --database and one --table"));
  if (!options.out.empty() || !options.directory.empty())
    return std::unexpected(wrong_target("--as cannot be combined with --out or --aside"));
  if (options.as.size() > kLongestName)
    return std::unexpected(wrong_target("the name after --as is longer than 63 bytes"));
  return {};
}

// A restore of the whole cluster has no default target: the user must name one.
model::Result<void> check_way(const RestoreOptions& options) {
  if (options.undo && options.cancel)
    return std::unexpected(wrong_target("--undo and --cancel cannot be combined"));
  const bool has_no_moment = options.undo || options.cancel;
  const bool is_whole = options.is_whole();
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
  if (!is_whole && options.allow_data_loss)
    return std::unexpected(
        wrong_target("--allow-data-loss applies only to a restore of the whole cluster"));
  if (!options.as.empty()) return check_table_beside(options);
  if (options.database.empty() != options.out.empty())
    return std::unexpected(wrong_target("a dump needs both --database and --out FILE",
                                        "to get a table into the live database, use --as NAME"));
  if (!options.tables.empty() && options.database.empty())
    return std::unexpected(wrong_target("--table needs --database"));
  if (!options.database.empty() && !options.directory.empty())
    return std::unexpected(wrong_target("--aside and --database cannot be combined"));
  return {};
}

model::ExitCode restore(const RestoreOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  auto checked = check_way(options);
  if (checked) checked = check_target(options, **access);
  if (!checked) return refuse({checked.error()});
  if (!options.as.empty()) return restore_table(options, **access);
  if (!options.database.empty()) return restore_dump(options, **access);
  if (options.directory.empty()) return restore_whole(options, **access);
  return restore_aside(options, **access);
}

}  // namespace

void add_restore(CLI::App& app, Action& action) {
  const auto options = std::make_shared<RestoreOptions>();
  CLI::App* command = app.add_subcommand(
      "restore",
      "Restore the cluster to a point in time, or restore its data separately for inspection");
  command->footer(
      "example: pgmahout restore --aside /data1/pgsql/15/yesterday --to-time "
      "'2026-12-20 17:00:00+01:00' -i inventories/mine\n"
      "get deleted rows back: pgmahout restore --database shop --table orders --as orders_before "
      "--to-time '2026-12-20 17:00:00+01:00' -i inventories/mine\n"
      "restore the whole cluster: pgmahout restore --to-time '2026-12-20 17:00:00+01:00' -i "
      "inventories/mine\n"
      "undo that restore: pgmahout restore --undo -i inventories/mine");
  add_change_options(*command, options->change);
  add_repository_option(*command, options->change.access);
  command->add_option("--aside", options->directory,
                      "Restore into this new or empty directory on a node and start a private "
                      "server there; the cluster is not changed");
  command->add_option(
      "--database", options->database,
      "Dump this database as SQL, as it was at the target; the cluster is not changed");
  command->add_option("--table", options->tables,
                      "Dump only this table, or those matching a pg_dump pattern; repeatable");
  command->add_option("--out", options->out, "File for the dump, or - for standard output");
  command->add_option("--as", options->as,
                      "Put the earlier table into the live database under this name, beside the "
                      "present one; nothing else changes there");
  command->add_option("--on", options->node, "Node to restore on (default: a streaming standby)");
  command->add_option("--of", options->lost,
                      "Use the backups of a lost cluster: its system identifier, or last for the "
                      "only other one with data (default: this cluster)");
  add_target_options(*command, *options);
  command->add_flag("--allow-data-loss", options->allow_data_loss,
                    "Restore the whole cluster even if the backups lack its present data");
  command->add_flag("--undo", options->undo,
                    "Return the whole cluster to its state before the last restore");
  command->add_flag(
      "--cancel", options->cancel,
      "Cancel a restore of the whole cluster that was interrupted before it took effect");
  command->callback([options, &action] { action = [options] { return restore(*options); }; });
}

}  // namespace pgmahout::cli
