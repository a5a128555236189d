#include "node/act/sites/site_servers.hpp"
#include "node/act/sites/site_steps.hpp"
#include "node/agent/operations/operations.hpp"
#include "observe/sites_json.hpp"
#include "ports/agent/site_request.hpp"

namespace pgmahout::agent {

namespace {

model::Result<nlohmann::json> follow_other_site(const act::Context& context) {
  const auto outcome = act::sites::follow(context);
  if (!outcome) return std::unexpected(outcome.error());
  nlohmann::json answer{{"lost_bytes", outcome->lost.bytes}, {"kept", outcome->lost.kept}};
  if (outcome->lost.transactions) answer["lost_transactions"] = *outcome->lost.transactions;
  return answer;
}

model::Result<void> take_over_as_asked(const act::Context& context, const SiteRequest& asked) {
  decide::Takeover order{.change = asked.change};
  if (asked.goal) {
    const auto goal = observe::site_from_json<model::NodeWal>(*asked.goal);
    if (!goal) return std::unexpected(goal.error());
    order.goal = *goal;
  }
  return act::sites::take_over(context, order);
}

model::Result<void> do_site_step(const act::Context& context, const SiteRequest& asked) {
  namespace sites = act::sites;
  if (asked.step == "look") return {};
  if (asked.step == "compare") return sites::compare_sorting(context);
  if (asked.step == "pause") return sites::pause_for_change(context);
  if (asked.step == "resume") return sites::resume_after_change(context);
  if (asked.step == "withdraw") return sites::withdraw(context);
  if (asked.step == "hold-down") return sites::hold_down(context, "it is to follow the other site");
  if (asked.step == "give-way") return sites::give_way(context);
  if (asked.step == "stand-by") return sites::stand_by(context, asked.change);
  if (asked.step == "prove") return sites::prove_other_site_stopped(context);
  if (asked.step == "take-over") return take_over_as_asked(context, asked);
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::invalid, .what = "the request names no such step"});
}

}  // namespace

model::Result<nlohmann::json> site_step(const Request& request, const Session& session) {
  const auto& context = session.context;
  const auto asked = request.as<SiteRequest>();
  if (!asked) return std::unexpected(asked.error());
  if (!context.cluster.other_site.exists())
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "it knows of no other site",
                                        .hint = "run site.yml with this inventory first"});
  if (asked->step == "other")
    return nlohmann::json{{"servers", observe::site_to_json(act::sites::ask_other_site(context))}};
  if (asked->step == "follow") return follow_other_site(context);
  if (const auto done = do_site_step(context, *asked); !done) return std::unexpected(done.error());
  return observe::site_to_json(act::sites::look(context));
}

}  // namespace pgmahout::agent
