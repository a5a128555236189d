#include "controller/agent/drill/context.hpp"

#include "controller/agent/ask_agents.hpp"
#include "model/stack.hpp"

namespace pgmahout::agent {

ports::SqlTarget client_target(const model::Cluster& cluster) {
  return {.node = "the virtual IP",
          .host = cluster.vip,
          .port = model::traits_of(cluster).client_port,
          .user = cluster.postgresql.superuser,
          .passfile = "/dev/null",
          .password = cluster.postgresql.superuser_password};
}

model::Reports poll_servers(const DrillContext& world, std::stop_token stop) {
  constexpr ports::Duration kPatience{5000};
  return ask_status(world.reach, world.runner, world.cluster,
                    ports::Deadline(world.clock, kPatience, std::move(stop)));
}

}  // namespace pgmahout::agent
