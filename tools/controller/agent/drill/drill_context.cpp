#include "controller/agent/drill/drill_context.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "controller/agent/ask_agents.hpp"
#include "model/entrance.hpp"
#include "model/stack.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::agent {

ports::SqlTarget client_target(const model::Cluster& cluster) {
  const bool has_vip = !cluster.vip.empty();
  return {.node = has_vip ? "the virtual IP" : "the client endpoint",
          .host = fmt::format("{}", fmt::join(model::entrance_hosts(cluster), ",")),
          .port = has_vip ? model::traits_of(cluster).client_port : cluster.proxy.write_port,
          .user = cluster.postgresql.superuser,
          .passfile = "/dev/null",
          .password = cluster.postgresql.superuser_password,
          .options = settings::session_options(cluster)};
}

model::Reports poll_servers(const DrillContext& context, std::stop_token stop) {
  constexpr ports::Duration kStatusTimeout{5000};
  return ask_status(context.reach, context.runner, context.cluster,
                    ports::Deadline(context.clock, kStatusTimeout, std::move(stop)));
}

}  // namespace pgmahout::agent
