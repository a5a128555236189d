#include "node/act/pgpool/automatic_failover.hpp"
#include "node/act/pgpool/escalation.hpp"
#include "node/act/pgpool/follow.hpp"
#include "node/act/pgpool/online_recovery.hpp"
#include "node/act/pgpool/pgpool_call.hpp"
#include "node/act/process/tool.hpp"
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

// What pgpool_remote_start() runs on the primary: the target's host and PGDATA.
int run_pgpool_remote_start(int argc, char** argv) {
  return act::run_tool(
      {.name = "pgpool_remote_start",
       .arguments = 1,
       .deadline = ports::Duration{90000},
       .locked = false,
       .body = [](const act::Context& context,
                  const std::vector<std::string>& arguments) -> model::Result<void> {
         const auto node = act::node_at(context, arguments.at(0));
         if (!node) return std::unexpected(node.error());
         return act::start_remotely(context, **node);
       }},
      argc, argv);
}

}  // namespace pgmahout
