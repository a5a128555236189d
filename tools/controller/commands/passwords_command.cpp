#include <fmt/format.h>
#include <fmt/ranges.h>

#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/act/init/renew.hpp"
#include "inventory_options.hpp"

namespace pgmahout::cli {

namespace {

struct PasswordsOptions {
  act::RenewSecrets renew;
  bool renewed = false;
};

model::ExitCode passwords(const PasswordsOptions& options) {
  if (!options.renewed)
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "specify what to do with the passwords",
                    .hint = "--new generates new ones in the inventory's vault"}});
  const auto done = act::renew_secrets(options.renew);
  if (!done) return refuse(done.error());
  std::cout
      << fmt::format(
             "new in {}:\n  {}\nThe nodes keep the old ones until you run site.yml, which "
             "changes them on all nodes at once.\n",
             done->vault, fmt::join(done->names, "\n  "))
      << (options.renew.users
              ? "While applications are connected, that needs -e pgmahout_shut_out_clients=true.\n"
              : "")
      << std::flush;
  return model::ExitCode::ok;
}

}  // namespace

void add_passwords(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "passwords",
      "Generate new passwords and a new certificate authority, for site.yml to deploy");
  command->footer("example: pgmahout passwords --new -i inventories/mine");
  const auto options = std::make_shared<PasswordsOptions>();
  add_inventory_options(*command, options->renew.load)->required();
  command->add_flag("--new", options->renewed, "Write new secrets to the inventory's vault");
  command->add_flag(
      "--users", options->renew.users,
      "Also renew the passwords of application roles; the applications must be updated");
  command->add_flag(
      "--watchdog", options->renew.watchdog,
      "Also renew the watchdog key; site.yml then cuts off Pgpool-II's clients for half a minute");
  command->callback([options, &action] { action = [options] { return passwords(*options); }; });
}

}  // namespace pgmahout::cli
