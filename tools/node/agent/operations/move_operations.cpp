#include "node/act/move.hpp"
#include "node/act/self_check/describe_source.hpp"
#include "node/agent/operations/operations.hpp"
#include "observe/move_json.hpp"
#include "ports/agent/move_request.hpp"
#include "ports/process.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> move_step(const Request& request, const Session& session) {
  const auto& context = session.context;
  const auto asked = request.as<MoveRequest>();
  if (!asked) return std::unexpected(asked.error());
  if (asked->step == "look") {
    const auto source = act::describe_source(context);
    if (!source) return std::unexpected(source.error());
    return observe::source_to_json(*source);
  }
  const auto alone = ports::lock_file(context.layout.state + "/move.lock", "move");
  if (!alone) return std::unexpected(alone.error());
  if (asked->step == "deliver") {
    const auto end = act::move::deliver_last_wal(context);
    if (!end) return std::unexpected(end.error());
    return nlohmann::json{{"end", *end}};
  }
  model::Result<void> done = std::unexpected(
      model::Error{.kind = model::ErrorKind::invalid, .what = "the request names no such step"});
  if (asked->step == "stop") done = act::move::stop_primary(context);
  if (asked->step == "return") done = act::move::return_to_service(context, asked->replica_is_gone);
  if (!done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

}  // namespace pgmahout::agent
