#include "node/act/pgpool/self_attach.hpp"

#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/watchdog.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kToAttach{6000};
// A primary that Pgpool-II shows as down may be about to be replaced on purpose. This leaves time
// for that.
constexpr ports::Duration kBeforeAttaching{4000};
// Shorter, because clients wait while a healthy primary is shown as down. A failover that replaces
// it on purpose has fenced it by then.
constexpr ports::Duration kBeforeAttachingPrimary{2000};
constexpr ports::Duration kToCalmDown{30000};

}  // namespace

// The primary must be attached first. After each attach Pgpool-II searches for the primary; if that
// is shown as down, the search lasts search_primary_node_timeout and blocks all other attaches.
bool SelfAttach::pgpool_calls_down(int primary) const {
  if (primary < 0) return false;
  const auto belief = ask_backend_view(within(context_, kToAttach), context_.cluster.at(primary));
  return belief && !belief->up;
}

void SelfAttach::look(ports::Duration settled, int primary) {
  const bool leads = primary == context_.self.id;
  const auto patience = leads ? kBeforeAttachingPrimary : kBeforeAttaching;
  if (settled < patience) return left_out_.restart();
  const Context bounded = within(context_, kToAttach);
  const bool calm = settled > kToCalmDown && belief_.last() && belief_.last()->up;
  const auto good_for = calm ? kStableCacheLifetime : ports::Duration{0};
  const auto belief = belief_.get(context_.pgpool, now(), good_for,
                                  [&] { return ask_backend_view(bounded, context_.self); });
  if (!belief) return;
  const auto left_out = left_out_.look(!belief->up, now());
  if (belief->up) return attach_.reset();
  if (leads && left_out < patience) return;
  if (!attach_.is_due(now()) || !has_quorum(bounded)) return;
  if (!leads && pgpool_calls_down(primary)) return;
  const auto done = attach(within(context_, kToAttach), context_.self);
  if (!done)
    context_.log.warn("not attached, retrying in {} ms: {}", attach_.failed(now()).count(),
                      to_string(done.error()));
}

}  // namespace pgmahout::act
