#include "model/entrance.hpp"
#include "model/stack.hpp"
#include "node/act/manager.hpp"
#include "node/act/self_check/report_self.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/observe/inspect.hpp"
#include "node/observe/inspect_parts.hpp"
#include "node/observe/write_probe.hpp"
#include "node/ports/postgres/libpq_login.hpp"
#include "observe/inspection_json.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::agent {

namespace {

// `verify` must pass on a busy machine, where the parts of a report take longer than `status`
// waits.
constexpr ports::Duration kVerifyReportTimeout{10000};

// Reserves time to send the answer. Otherwise one check that runs into the deadline would lose the
// results of all other checks.
ports::Deadline before_the_answer(const act::Context& context) {
  constexpr ports::Duration kAnswerMargin{1500};
  return context.deadline.within(
      std::max(ports::Duration{1000}, context.deadline.remaining() - kAnswerMargin));
}

}  // namespace

model::Result<nlohmann::json> facts(const Request& request, const Session& session) {
  const auto address = request.text("address");
  if (!address) return std::unexpected(address.error());
  auto facts = observe::inspect_facts(*address);
  facts.disk_mb = session.context.self.disk_mb;
  return observe::facts_to_json(facts);
}

model::Result<nlohmann::json> inspect(const Request& request, const Session& session) {
  const auto document = request.object("request");
  if (!document) return std::unexpected(document.error());
  const auto question = observe::request_from_json(*document);
  if (!question) return std::unexpected(question.error());
  ports::postgres::LibpqLogin login;
  const observe::InspectPorts ports{
      .shell = session.context.shell, .sql = session.context.sql, .login = login};
  act::Context bounded = session.context;
  bounded.deadline = before_the_answer(session.context);
  model::NodeInspection node;
  model::NodeReport report;
  bounded.runner.run(
      {[&] { node = observe::inspect(*question, ports, bounded.deadline); },
       [&] { report = act::report_own_side(bounded, observe::Units::all, kVerifyReportTimeout); }});
  node.report = std::move(report);
  bounded.manager.inspect(bounded, node);
  return observe::inspection_to_json(node);
}

model::Result<nlohmann::json> probe_write(const Request& request, const Session& session) {
  const auto password = request.text("password");
  if (!password) return std::unexpected(password.error());
  const auto& [cluster, deadline] = std::tie(session.context.cluster, session.context.deadline);
  const auto& self = session.context.self;
  const ports::SqlTarget target{.node = self.name,
                                .host = model::traits_of(cluster).has_pools
                                            ? model::entrance_seen_from(cluster, self)
                                            : self.address,
                                .port = model::traits_of(cluster).login_port,
                                .user = cluster.postgresql.superuser,
                                .passfile = "/dev/null",
                                .password = model::Secret(*password),
                                .options = settings::session_options(cluster)};
  const auto transaction = observe::write_through(session.context.sql, target, deadline);
  if (!transaction) return std::unexpected(transaction.error());
  return nlohmann::json{{"transaction", *transaction}};
}

model::Result<nlohmann::json> probe_read(const Request& request, const Session& session) {
  const auto transaction = request.text("transaction");
  if (!transaction) return std::unexpected(transaction.error());
  // A standby that has not replayed it by then may only be slow. Its lag shows whether it is.
  constexpr ports::Duration kProbeReplayTimeout{5000};
  const auto seen = observe::saw_transaction(
      session.context.sql, act::local_superuser(session.context), *transaction,
      before_the_answer(session.context).within(kProbeReplayTimeout));
  if (!seen) return std::unexpected(seen.error());
  return nlohmann::json{{"seen", *seen}};
}

}  // namespace pgmahout::agent
