#include <memory>

#include "commands.hpp"
#include "controller/inventory/original.hpp"
#include "inventory_options.hpp"
#include "render/render.hpp"
#include "restore_command.hpp"

namespace pgmahout::cli {

namespace {

struct CopyOptions {
  RestoreOptions restore{.lost = decide::kLastCluster};
  std::string from;
  std::string vault_password_file;
  std::string repository;
};

// No host of the original is contacted: it may be gone, or out of reach.
std::expected<inventory::Loaded, model::Errors> load_original(const CopyOptions& options) {
  const auto& own = options.restore.change.access.load;
  inventory::LoadOptions load{.inventory = options.from,
                              .vault_password_file = own.vault_password_file,
                              .vault_ids = own.vault_ids,
                              .playbook_directory = own.playbook_directory,
                              .ask = own.ask,
                              .needs_positions = false,
                              .addresses_of = own.addresses_of};
  if (!options.vault_password_file.empty()) load.vault_password_file = options.vault_password_file;
  return inventory::load(load);
}

model::ExitCode copy(const CopyOptions& options) {
  auto restore = options.restore;
  if (restore.change.access.load.inventory.empty())
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "a copy needs its own inventory",
                    .hint = "name it with -i"}});
  const auto access = Access::open(restore.change.access);
  if (!access) return refuse(access.error());
  if (const auto checked = check_target(restore, **access); !checked)
    return refuse({checked.error()});
  const auto loaded = load_original(options);
  if (!loaded) return refuse(loaded.error());
  const auto original =
      inventory::readable_original(loaded->cluster, (*access)->cluster(), options.repository);
  if (!original) return refuse({original.error()});
  const auto source = render::render_reading_options(*original);
  if (!source) return refuse({source.error()});
  restore.original = original->name;
  restore.source = {.source = *source, .source_ca = original->backup.authorities};
  return restore_whole(restore, **access);
}

}  // namespace

void add_copy(CLI::App& app, Action& action) {
  const auto options = std::make_shared<CopyOptions>();
  CLI::App* command = app.add_subcommand(
      "copy", "Fill a cluster for staging or a trial from another cluster's backups");
  command->footer(
      "example: pgmahout copy --from inventories/production -i inventories/staging\n"
      "an earlier moment: pgmahout copy --from inventories/production --to-time "
      "'2026-12-20 17:00:00+01:00' -i inventories/staging");
  add_change_options(*command, options->restore.change);
  command
      ->add_option("--from", options->from, "Inventory of the original; only its backups are read")
      ->required();
  command->add_option("--from-vault-password-file", options->vault_password_file,
                      "File with the password of the original's vault (default: that of -i)");
  command->add_option(
      "--repository", options->repository,
      "Directory at which the nodes have mounted the original's pgmahout_backup_target");
  command->add_option("--of", options->restore.lost,
                      "System identifier of the original, if its repository has several clusters");
  command->add_option("--on", options->restore.node,
                      "Node to restore on (default: a streaming standby)");
  add_target_options(*command, options->restore);
  command->add_flag("--allow-data-loss", options->restore.allow_data_loss,
                    "Replace a cluster that has tables and is no copy");
  command->callback([options, &action] { action = [options] { return copy(*options); }; });
}

}  // namespace pgmahout::cli
