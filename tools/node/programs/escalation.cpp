#include "node/act/pgpool/escalation.hpp"

#include "node/act/tool.hpp"
#include "programs.hpp"

namespace pgmahout {

// wd_escalation_command: Pgpool-II brings the virtual IP up here once this has returned.
int run_escalation(int argc, char** argv) {
  return act::run_tool({.name = "escalation",
                        .arguments = 0,
                        .deadline = ports::Duration{2800},
                        .locked = false,
                        .body = [](const act::Context& context,
                                   const std::vector<std::string>&) -> model::Result<void> {
                          act::drop_vip_elsewhere(context);
                          return {};
                        }},
                       argc, argv);
}

}  // namespace pgmahout
