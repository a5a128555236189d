#include "node/act/failover/fence_by_sql.hpp"

#include <nlohmann/json.hpp>

#include "node/observe/server.hpp"
#include "ports/agent/wire.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kForOneLook{1000};
constexpr ports::Duration kFencePoll{50};

}  // namespace

// The stop ends the session that starts the agent, hence setsid. COPY doubles backslashes, but the
// request has none.
model::Result<void> fence_by_sql(const Context& context, const model::Node& node,
                                 nlohmann::json request) {
  request["version"] = agent::kProtocolVersion;
  const auto target = superuser_at(context, node);
  const std::string program = "setsid -f " + context.layout.libexec + "/node";
  const auto started = ports::query(context.sql, target,
                                    {"COPY (SELECT " + ports::sql_literal(request.dump()) +
                                         ") TO PROGRAM " + ports::sql_literal(program),
                                     {}},
                                    context.deadline);
  if (!started) return std::unexpected(started.error());
  const auto is_down = [&] {
    const auto state =
        observe::ask_server(context.sql, target, context.deadline.within(kForOneLook));
    return !state && observe::is_refused(state.error());
  };
  if (ports::wait_until(is_down, context.deadline, kFencePoll)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer,
                   .what = "its agent was started by SQL, but the server still runs",
                   .node = node.name});
}

}  // namespace pgmahout::act
