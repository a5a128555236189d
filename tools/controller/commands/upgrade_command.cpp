#include <map>
#include <memory>
#include <nlohmann/json.hpp>

#include "commands.hpp"
#include "controller/act/bootstrap/playbook.hpp"
#include "model/json.hpp"
#include "upgrade_run.hpp"

namespace pgmahout::cli {

namespace {

const std::map<std::string, decide::UpgradePhase>& upgrade_phases() {
  using decide::UpgradePhase;
  static const std::map<std::string, UpgradePhase> phases{
      {"check", UpgradePhase::check},        {"prepare", UpgradePhase::prepare},
      {"build", UpgradePhase::build},        {"rehearse", UpgradePhase::rehearse},
      {"switch", UpgradePhase::switch_over}, {"back", UpgradePhase::back},
      {"finish", UpgradePhase::finish},      {"cancel", UpgradePhase::cancel}};
  return phases;
}

// The inventory's rules judge the new version and its directory before any node is asked.
std::expected<void, model::Errors> check_upgrade_wish(const UpgradeOptions& options) {
  auto load = options.change.access.load;
  nlohmann::json settings = nlohmann::json::object();
  if (options.wish.to != 0) settings["pgmahout_postgresql_version"] = options.wish.to;
  if (!options.wish.data_directory.empty())
    settings["pgmahout_postgresql_data_directory"] = options.wish.data_directory;
  if (settings.empty()) return {};
  load.extra_vars.push_back(model::to_line(settings));
  auto cluster = inventory::load_cluster(load);
  if (cluster) return {};
  return std::unexpected(std::move(cluster.error()));
}

model::ExitCode upgrade(UpgradeOptions options) {
  const auto& load = options.change.access.load;
  if (load.inventory.empty())
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "an upgrade must be run from the machine that has the inventory",
                    .hint = "name the inventory with -i"}});
  if (options.wish.online && options.wish.copies)
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "--copy belongs to the offline upgrade",
                    .hint = "leave out --copy or --online"}});
  const auto site = act::find_playbook(options.playbook, load.inventory);
  if (!site) return refuse({site.error()});
  options.playbook = *site;
  auto& directory = options.wish.data_directory;
  directory = std::filesystem::path(directory).lexically_normal().string();
  if (directory.size() > 1 && directory.ends_with('/')) directory.pop_back();
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  if (const auto fits = check_upgrade_wish(options); !fits) return refuse(fits.error());
  return run_upgrade(options, **access);
}

}  // namespace

void add_upgrade(CLI::App& app, Action& action) {
  constexpr int kLongestLimit = 20;  // PgBouncer's pause must outlast it
  CLI::App* command = app.add_subcommand(
      "upgrade", "Move the cluster to a newer major version of PostgreSQL, with a way back");
  command->footer(
      "example: pgmahout upgrade --to 17 -i inventories/mine\n"
      "while clients write: pgmahout upgrade --to 17 --online -i inventories/mine\n"
      "give up the way back: pgmahout upgrade finish -i inventories/mine");
  const auto options = std::make_shared<UpgradeOptions>();
  auto& wish = options->wish;
  command
      ->add_option_function<std::string>(
          "phase",
          [options](const std::string& name) { options->wish.phase = upgrade_phases().at(name); },
          "One phase (default: all that are left, up to the switch)")
      ->check(CLI::IsMember(
          {"check", "prepare", "build", "rehearse", "switch", "back", "finish", "cancel"}));
  add_change_options(*command, options->change);
  command->add_option("--to", wish.to,
                      "The new major version; needed until the upgrade is prepared");
  command->add_flag("--online", wish.online, "Copy by logical replication while clients write");
  command->add_flag("--copy", wish.copies,
                    "Offline, copy the data while clients wait, and not beforehand");
  command->add_option(
      "--data-directory", wish.data_directory,
      "For the new version (default: the present one, with the new version in its path)");
  command->add_option("--port", wish.port,
                      "A free port for the version that does not serve (default: 5431)");
  command
      ->add_option(
          "--limit", options->limit_seconds,
          "Seconds that an online switch waits for the last writes before it gives up (default: 5)")
      ->check(CLI::Range(1, kLongestLimit));
  command->add_option("--lost", wish.lost,
                      "End a switch that was cut off without this node, which is off for good");
  add_slot_loss_option(*command, wish.allow_slot_loss);
  add_end_transactions_option(*command, options->end_transactions);
  command->add_option("--playbook", options->playbook,
                      "Path of site.yml, with playbooks/ beside it (default: as for bootstrap)");
  command->callback([options, &action] { action = [options] { return upgrade(*options); }; });
}

}  // namespace pgmahout::cli
