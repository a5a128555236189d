#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/pgpool/pgpool_call.hpp"
#include "node/act/tool.hpp"
#include "programs.hpp"

namespace pgmahout {

// failover_command: %d %h %p %D %m %H %M %P %r %R %N %S
int run_failover(int argc, char** argv) {
  return act::run_tool(
      {.name = "failover",
       .arguments = 10,
       .deadline = ports::Duration{60000},
       .locked = true,
       .runs_ahead = true,
       .body = [](const act::Context& context,
                  const std::vector<std::string>& arguments) -> model::Result<void> {
         const auto call = act::parse_pgpool_call(arguments);
         if (!call) return std::unexpected(call.error());
         // If a server stops during Pgpool-II's streaming replication check, that process sleeps
         // for sr_check_period, holding a lock needed to find the new primary (do_query in
         // pool_process_query.c).
         context.pgpool.end_comparison();
         return act::automatic_failover(context, *call);
       }},
      argc, argv);
}

}  // namespace pgmahout
