#include "node/act/pgpool/online_recovery.hpp"
#include "node/act/tool.hpp"
#include "programs.hpp"

namespace pgmahout {

// What pgpool_recovery() runs on the primary: its PGDATA, the target's host, its PGDATA, ...
int run_recovery_1st_stage(int argc, char** argv) {
  return act::run_tool(
      {.name = "recovery_1st_stage",
       .arguments = 2,
       .deadline = ports::Duration{43200000},
       .locked = true,
       .body = [](const act::Context& context,
                  const std::vector<std::string>& arguments) -> model::Result<void> {
         const auto node = act::node_at(context, arguments.at(1));
         if (!node) return std::unexpected(node.error());
         return act::rebuild(context, **node);
       }},
      argc, argv);
}

}  // namespace pgmahout
