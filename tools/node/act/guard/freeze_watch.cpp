#include "node/act/guard/freeze_watch.hpp"

#include <algorithm>

#include "decide/failover_decision.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/decide/isolation.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kFreezeWatchInterval{250};
constexpr ports::Duration kFreezePollTimeout{400};
constexpr ports::Duration kFreezeFenceTimeout{3000};

bool can_commit_alone(const Context& context) {
  const int others = context.cluster.confirmers_beside(context.self.id);
  return !decide::is_powerless(others, others, context.cluster.replication);
}

}  // namespace

FreezeWatch::FreezeWatch(const Context& context, const LastObservation& last_observation)
    : context_(context), last_observation_(last_observation), poller_(context) {}

void FreezeWatch::run() {
  if (can_commit_alone(context_))
    poll_until_stopped(*this, context_.deadline, kFreezeWatchInterval);
}

void FreezeWatch::poll() {
  if (!is_unheard_primary()) return;
  const auto reason = find_failover();
  if (reason.empty() || !is_unheard_primary()) return;
  context_.log.error("{}: stopping the server immediately", reason);
  const Journal journal(context_, "guard");
  const auto fenced = fence(within(context_, kFreezeFenceTimeout),
                            {.reason = reason, .operation = journal.id(), .isolated = true},
                            ports::StopMode::immediate);
  if (!fenced)
    context_.log.critical("the server may still be running: {}", to_string(fenced.error()));
  journal.note({{"stopped", reason}, {"done", fenced.has_value()}});
}

// A starting server cannot tell its timeline. The control file is read last, because a slow disk
// must not delay the stop, and only while a standby is frozen, because a recovery may take hours.
std::string FreezeWatch::find_failover() {
  auto seen = poller_.poll_now(kFreezePollTimeout).seen;
  if (auto reason = decide::failover_against(context_.self.name, seen); !reason.empty())
    return reason;
  auto& self = seen.nodes.at(static_cast<std::size_t>(context_.self.id));
  const auto is_frozen = [](const model::NodeState& node) {
    return node.server && node.server->frozen;
  };
  if (self.server || std::ranges::none_of(seen.nodes, is_frozen)) return "";
  if (const auto control =
          context_.server.control_data(context_.deadline.within(kFreezePollTimeout)))
    self.stopped = {.has_data = true, .timeline = control->timeline()};
  return decide::failover_against(context_.self.name, seen);
}

// A server that has not answered yet comes up as primary if its gate removed standby.signal.
bool FreezeWatch::is_unheard_primary() const {
  const auto postmaster = context_.server.postmaster();
  if (!postmaster) return false;
  const auto last = last_observation_.get();
  if (last.postmaster != *postmaster) return !context_.server.has_standby_signal();
  return last.is_primary && last.standbys_heard == 0;
}

}  // namespace pgmahout::act
