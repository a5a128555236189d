#include <openssl/crypto.h>

#include <exception>
#include <iostream>

#include "commands.hpp"
#include "controller/report/plain_stream.hpp"

namespace {

using namespace pgmahout;

void add_commands(CLI::App& app, cli::Action& action) {
  cli::add_answer_role(app, action);
  cli::add_apply(app, action);
  cli::add_attach(app, action);
  cli::add_backup(app, action);
  cli::add_bootstrap(app, action);
  cli::add_checks(app, action);
  cli::add_clone(app, action);
  cli::add_drill(app, action);
  cli::add_completion(app, action);
  cli::add_connection_string(app, action);
  cli::add_copy(app, action);
  cli::add_diagnose(app, action);
  cli::add_exit_codes(app, action);
  cli::add_failover(app, action);
  cli::add_fence(app, action);
  cli::add_go_alone(app, action);
  cli::add_history(app, action);
  cli::add_init(app, action);
  cli::add_inventory(app, action);
  cli::add_passwords(app, action);
  cli::add_machines(app, action);
  cli::add_manual(app, action);
  cli::add_status_page(app, action);
  cli::add_monitoring(app, action);
  cli::add_move(app, action);
  cli::add_pause(app, action);
  cli::add_preflight(app, action);
  cli::add_psql(app, action);
  cli::add_queries(app, action);
  cli::add_reboot(app, action);
  cli::add_reindex(app, action);
  cli::add_rejoin(app, action);
  cli::add_reload(app, action);
  cli::add_render(app, action);
  cli::add_restart(app, action);
  cli::add_restore(app, action);
  cli::add_resume(app, action);
  cli::add_settings(app, action);
  cli::add_site(app, action);
  cli::add_status(app, action);
  cli::add_switchover(app, action);
  cli::add_unfence(app, action);
  cli::add_update(app, action);
  cli::add_upgrade(app, action);
  cli::add_verify(app, action);
}

int run(int argc, char** argv) {
  CLI::App app{"Provision, inspect and operate a highly available PostgreSQL cluster.", "pgmahout"};
  app.set_version_flag("--version", PGMAHOUT_VERSION);
  app.require_subcommand(1);
  cli::Action action;
  add_commands(app, action);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : to_int(model::ExitCode::usage);
  }
  return to_int(action());
}

}  // namespace

int main(int argc, char** argv) {
  // The kernel frees OpenSSL's tables faster than its handler at exit does.
  OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
  const pgmahout::report::PlainStream output(std::cout);
  const pgmahout::report::PlainStream messages(std::cerr);
  try {
    return run(argc, argv);
  } catch (const std::exception& error) {
    std::cerr << "pgmahout: internal error: " << error.what() << "\n";
    return pgmahout::model::to_int(pgmahout::model::ExitCode::internal);
  }
}
