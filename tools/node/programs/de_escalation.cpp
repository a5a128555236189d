#include "node/act/pgpool/escalation.hpp"
#include "node/act/tool.hpp"
#include "programs.hpp"

namespace pgmahout {

// wd_de_escalation_command: this node has lost the leadership or the quorum.
int run_de_escalation(int argc, char** argv) {
  return act::run_tool({.name = "de_escalation",
                        .arguments = 0,
                        .deadline = ports::Duration{2800},
                        .locked = false,
                        .body = [](const act::Context& context,
                                   const std::vector<std::string>&) -> model::Result<void> {
                          act::drop_vip_here(context);
                          act::hand_vip_on(context);
                          return {};
                        }},
                       argc, argv);
}

}  // namespace pgmahout
