#include "node/act/pgpool/follow.hpp"
#include "node/act/pgpool/pgpool_call.hpp"
#include "node/act/tool.hpp"
#include "programs.hpp"

namespace pgmahout {

// follow_primary_command, with the arguments of failover_command: run once for each node that is
// down.
int run_follow_primary(int argc, char** argv) {
  return act::run_tool(
      {.name = "follow_primary",
       .arguments = 10,
       .deadline = ports::Duration{10000},
       .locked = true,
       .body = [](const act::Context& context,
                  const std::vector<std::string>& arguments) -> model::Result<void> {
         const auto call = act::parse_pgpool_call(arguments);
         if (!call) return std::unexpected(call.error());
         return act::follow_primary(context, *call);
       }},
      argc, argv);
}

}  // namespace pgmahout
