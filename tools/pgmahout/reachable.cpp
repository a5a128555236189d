#include "reachable.hpp"

#include "agent/ask_ssh_ways.hpp"
#include "ports/local/local_shell.hpp"

namespace pgmahout::cli {

namespace {

// It takes milliseconds, unless ssh's configuration runs a command of the user's (Match exec).
constexpr ports::Duration kToAskSsh = std::chrono::seconds(20);

}  // namespace

std::expected<inventory::Loaded, model::Errors> load_reachable(
    const inventory::LoadOptions& options) {
  auto loaded = inventory::load(options);
  if (!loaded) return loaded;
  ports::SystemClock clock;
  ports::local::LocalShell shell;
  ports::ThreadRunner runner;
  const auto asked =
      agent::ask_ssh_ways(shell, runner, loaded->cluster, ports::Deadline(clock, kToAskSsh));
  if (!asked) return std::unexpected(model::Errors{asked.error()});
  return loaded;
}

}  // namespace pgmahout::cli
