#include "decide/clone_decision.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/rejoin/rejoin.hpp"
#include "node/act/sorting/joining.hpp"
#include "node/agent/job.hpp"
#include "node/agent/operations/operations.hpp"

namespace pgmahout::agent {

namespace {

std::unexpected<model::Error> invalid_request(std::string what) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid, .what = std::move(what)});
}

model::Result<act::clone::Request> read_clone_request(const Request& request,
                                                      const act::Context& context) {
  const auto name = request.text("primary");
  const auto replace = request.boolean("replace", false);
  const auto start = request.boolean("start", false);
  const auto rate = request.text("max_rate");
  const auto from_backups = request.boolean("from_backups", false);
  const auto discard_first = request.boolean("discard_first", false);
  if (!discard_first) return std::unexpected(discard_first.error());
  if (!from_backups) return std::unexpected(from_backups.error());
  if (!name) return std::unexpected(name.error());
  if (!replace) return std::unexpected(replace.error());
  if (!start) return std::unexpected(start.error());
  if (!rate) return std::unexpected(rate.error());
  const model::Node* primary = context.cluster.find(*name);
  if (primary == nullptr) return invalid_request("the cluster has no node \"" + *name + "\"");
  if (primary->name == context.self.name)
    return invalid_request("a node cannot be copied from itself");
  if (!rate->empty() && !decide::is_valid_rate(*rate))
    return invalid_request(
        "max_rate must be a number of kB/s, or one with k or M, from 32 kB/s to 1 GB/s");
  return act::clone::Request{.primary = *primary,
                             .replace = *replace,
                             .start = *start,
                             .max_rate = *rate,
                             .from_backups = *from_backups,
                             .discard_first = *discard_first && *replace};
}

model::Result<nlohmann::json> foresee(const act::clone::Request& wanted, const Request& request,
                                      const Session& session) {
  const auto allow_other_sorting = request.boolean("allow_other_sorting", false);
  if (!allow_other_sorting) return std::unexpected(allow_other_sorting.error());
  const auto decision = act::clone::foresee(session.context, wanted);
  if (!decision) return std::unexpected(decision.error());
  // A node with data has joined already, and its watch names it.
  if (!*allow_other_sorting && session.context.server.data_file("PG_VERSION").empty())
    if (auto same = act::check_sorts_like(session.context, wanted.primary); !same)
      return std::unexpected(same.error());
  return nlohmann::json{{"action", to_string(decision->action)}, {"reason", decision->reason}};
}

}  // namespace

model::Result<nlohmann::json> cancel(const Request& request, const Session& session) {
  const auto job = request.text("job");
  if (!job) return std::unexpected(job.error());
  if (auto done = cancel_job(session.context, *job); !done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> clone(const Request& request, const Session& session) {
  auto wanted = read_clone_request(request, session.context);
  if (!wanted) return std::unexpected(wanted.error());
  const auto dry_run = request.boolean("dry_run", false);
  if (!dry_run) return std::unexpected(dry_run.error());
  if (*dry_run) return foresee(*wanted, request, session);
  wanted->on_progress = [&](const act::clone::Progress& progress) {
    session.progress({{"bytes", progress.bytes}, {"total", progress.total}});
  };
  const auto outcome = act::rejoin::copy_by_hand(session.context, *wanted);
  if (!outcome) return std::unexpected(outcome.error());
  return nlohmann::json{
      {"changed", outcome->changed}, {"reason", outcome->reason}, {"bytes", outcome->bytes}};
}

}  // namespace pgmahout::agent
