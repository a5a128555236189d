#include "node/act/ladder/helper_ladder.hpp"

#include "node/act/ask_nodes.hpp"
#include "node/act/entrance/own_door.hpp"
#include "node/act/entrance/pooler_hold.hpp"
#include "node/act/journal.hpp"
#include "node/act/ladder/left_alone.hpp"
#include "node/act/lease.hpp"
#include "node/act/pooler/console.hpp"

namespace pgmahout::act {

namespace {

using decide::HelperStep;

constexpr ports::Duration kHelperAnswerTimeout{1000};
constexpr ports::Duration kHelperRestartTimeout{30000};
constexpr ports::Duration kFirstHelperPause{30000};
constexpr ports::Duration kHelperCalm{60000};

struct HelperRemedy {
  std::string verb;  ///< as sudoers allows it
  std::string unit;
  std::string reason;
};

HelperRemedy remedy_for(HelperStep step, const model::Layout& layout,
                        const model::PortOutcomes& ports) {
  if (step == HelperStep::restart_pgpool)
    return {"restart", layout.pgpool_service, ports.pgpool.reason};
  if (step == HelperStep::restart_pooler)
    return {"restart", layout.pooler_service, ports.pooler.reason};
  return {step == HelperStep::reload_proxy ? "reload" : "restart", layout.proxy_service,
          (ports.writes.is_failing() ? ports.writes : ports.handover).reason};
}

// A person keeps a service down by disabling it, and site.yml enables it when it is configured.
bool is_enabled(const Context& context, const std::string& unit) {
  return run_program(within(context, kHelperRestartTimeout),
                     {.argv = {context.layout.systemctl_command, "is-enabled", unit}})
      .has_value();
}

// Pgpool-II is killed, because its own stop waits for its clients. systemd starts it again.
model::Result<void> end_unless_failing_over(const Context& context) {
  for (const auto& node : poll_servers(context).nodes)
    if (node.server && node.server->in_turn)
      return std::unexpected(
          model::Error{.kind = model::ErrorKind::refused,
                       .what = "a failover is running: Pgpool-II is left alone"});
  return context.pgpool.end();
}

void apply_remedy(const Context& context, const HelperRemedy& remedy) {
  const std::string reason = "clients cannot commit through it: " + remedy.reason;
  context.log.warn("{} {}, because {}", remedy.verb, remedy.unit, reason);
  const ports::Command command{
      .argv = {"sudo", "-n", context.layout.systemctl_command, remedy.verb, remedy.unit}};
  const auto done =
      remedy.unit == context.layout.pgpool_service
          ? end_unless_failing_over(context)
          : model::without_value(run_program(within(context, kHelperRestartTimeout), command));
  if (!done) context.log.error("{}", to_string(done.error()));
  Journal(context, "ladder")
      .note({{remedy.verb, remedy.unit}, {"reason", reason}, {"done", done.has_value()}});
}

}  // namespace

// The probes of one round end at different moments, and an outage may end between them. So two
// rounds in a row must blame the same helper.
void HelperLadder::poll() {
  const auto round = watch_.latest();
  if (std::exchange(judged_, round.number) == round.number) return;
  auto step = decide_now(round.ports);
  if (step == HelperStep::restart_pooler && is_pooler_held(context_)) step = HelperStep::nothing;
  for (auto& [of, rung] : rungs_) rung.note_outcome(of != step, now());
  if (std::exchange(last_step_, step) == step && step != HelperStep::nothing &&
      !is_left_alone(context_))
    take(step, round);
}

HelperStep HelperLadder::decide_now(const model::PortOutcomes& ports) const {
  return decide::decide_helper(
      {.ports = ports,
       .proxy_answers = !ports.writes.is_closed() || ask_route(context_) != Route::no_proxy,
       .pooler_answers =
           !ports.pooler.is_closed() || pooler_transactions(within(context_, kHelperAnswerTimeout)),
       .tries_first = context_.self.id == context_.cluster.nodes.back().id});
}

void HelperLadder::take(HelperStep step, const PortWatch::Round& round) {
  auto& rung = rungs_.try_emplace(step, kFirstHelperPause, kHelperCalm).first->second;
  const auto remedy = remedy_for(step, context_.layout, round.ports);
  if (!rung.is_due(now()) || !is_enabled(context_, remedy.unit)) return;
  const auto alone = with_lease(context_, remedy.verb + "s " + remedy.unit, round.begun, [&] {
    apply_remedy(context_, remedy);
    rung.note_try(now());
    last_step_ = HelperStep::nothing;
  });
  if (!alone) context_.log.info("{} waits: {}", remedy.unit, alone.error().what);
}

}  // namespace pgmahout::act
