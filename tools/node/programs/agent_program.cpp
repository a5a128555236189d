#include <cstdlib>
#include <exception>
#include <string>
#include <string_view>
#include <vector>

#include "model/exit_code.hpp"
#include "node/act/process/log.hpp"
#include "node/agent/serve.hpp"
#include "pgbackrest_login.hpp"
#include "ports/process.hpp"
#include "programs.hpp"

namespace pgmahout {

namespace {

// The variable is set by the forced command of a node's SSH key, which the key's holder cannot
// change.
agent::Caller take_caller() {
  constexpr const char* kVariable = "PGMAHOUT_ASKER";
  const char* named = std::getenv(kVariable);
  const bool by_key = named != nullptr && std::string_view(named) == "node";
  unsetenv(kVariable);  // child processes must not inherit it
  return by_key ? agent::Caller::node : agent::Caller::controller;
}

}  // namespace

// The node agent: sshd runs it for the postgres key's forced command, sudo for the controller.
int run_node(int argc, char** argv) {
  ports::detach_from_parent();
  const auto caller = take_caller();
  const auto log = act::make_log("node");
  try {
    std::vector<std::string> arguments(argv + 1, argv + argc);
    const auto options = act::take_options(arguments);
    if (!options) return act::report(*log, options.error());
    if (caller == agent::Caller::node && pgbackrest_asks())
      return act::report(*log, answer_pgbackrest(*options, *log).error());
    return agent::serve(*options, caller, *log);
  } catch (const std::exception& error) {
    log->critical("internal error: {}", error.what());
    return model::to_int(model::ExitCode::internal);
  }
}

}  // namespace pgmahout
