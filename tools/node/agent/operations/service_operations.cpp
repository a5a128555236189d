#include "node/act/configuration/start_trial.hpp"
#include "node/act/lease.hpp"
#include "node/act/long_work.hpp"
#include "node/act/manager.hpp"
#include "node/act/reload.hpp"
#include "node/act/restart.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/observe/open_work.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> start(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  if (!context.self.has_server()) return nlohmann::json{{"changed", false}};
  const bool before = context.server.postmaster().has_value();
  if (auto done = act::start_server(context); !done)
    return std::unexpected(act::with_last_fatal(context, done.error()));
  return nlohmann::json{{"changed", !before}};
}

// Stops the service even if no server runs, because systemd may be about to start it.
model::Result<nlohmann::json> stop(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  if (!context.self.has_server()) return nlohmann::json{{"changed", false}};
  const bool before = context.server.postmaster().has_value();
  if (auto done = act::stop_server(context); !done) return std::unexpected(done.error());
  return nlohmann::json{{"changed", before}};
}

model::Result<nlohmann::json> restart(const Request& request, const Session& session) {
  const auto primary = primary_named(request, session.context);
  if (!primary) return std::unexpected(primary.error());
  if (auto done = act::restart_standby(session.context, **primary); !done)
    return std::unexpected(act::with_last_fatal(session.context, done.error()));
  return nlohmann::json::object();
}

model::Result<nlohmann::json> foresee_restart(const Request& /*request*/, const Session& session) {
  constexpr ports::Duration kOpenWorkTimeout{3000};
  const auto& context = session.context;
  const auto tried = act::try_start(context);
  nlohmann::json answer = nlohmann::json::object();
  if (!tried)
    answer[tried.error().kind == model::ErrorKind::refused ? "obstacle" : "untried"] =
        tried.error().what;
  if (!context.server.postmaster()) return answer;
  const auto work = observe::ask_open_work(context.sql, act::local_superuser(context),
                                           context.deadline.within(kOpenWorkTimeout));
  answer["work"] = work ? *work : std::vector{"whatever runs there: " + work.error().what};
  return answer;
}

model::Result<nlohmann::json> revive(const Request& /*request*/, const Session& session) {
  if (auto done = act::revive(session.context); !done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> work(const Request& /*request*/, const Session& session) {
  return observe::marks_to_json(session.context.server.work_marks());
}

model::Result<nlohmann::json> lease(const Request& request, const Session& session) {
  const auto wish = request.as<LeaseRequest>();
  if (!wish) return std::unexpected(wish.error());
  return act::answer_lease(session.context, *wish);
}

model::Result<nlohmann::json> reload(const Request& /*request*/, const Session& session) {
  const auto pending = act::reload(session.context);
  if (!pending) return std::unexpected(pending.error());
  return nlohmann::json{{"pending", *pending}};
}

model::Result<nlohmann::json> attach(const Request& request, const Session& session) {
  const auto node = node_named(request, "node", session.context);
  if (!node) return std::unexpected(node.error());
  if (*node == nullptr)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid, .what = "\"node\" must name a node"});
  if (auto done = session.context.manager.attach(session.context, **node); !done)
    return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> restart_primary(const Request& request, const Session& session) {
  const auto end_transactions = request.boolean("end_transactions", false);
  if (!end_transactions) return std::unexpected(end_transactions.error());
  if (auto done = act::restart_in_place(session.context, *end_transactions); !done)
    return std::unexpected(act::with_last_fatal(session.context, done.error()));
  return nlohmann::json::object();
}

}  // namespace pgmahout::agent
