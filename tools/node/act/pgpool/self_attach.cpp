#include "node/act/pgpool/self_attach.hpp"

#include "node/act/pgpool/pcp.hpp"
#include "node/act/pgpool/watchdog_view.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kSelfAttachTimeout{6000};
// A primary that Pgpool-II shows as down may be about to be replaced on purpose. This leaves time
// for that.
constexpr ports::Duration kStandbyAttachDelay{4000};
// Shorter, because clients wait while a healthy primary is shown as down. A failover that replaces
// it on purpose has fenced it by then.
constexpr ports::Duration kPrimaryAttachDelay{2000};
constexpr ports::Duration kStableAfter{30000};

}  // namespace

// The primary must be attached first. After each attach Pgpool-II searches for the primary; if that
// is shown as down, the search lasts search_primary_node_timeout and blocks all other attaches.
bool SelfAttach::pgpool_calls_down(int primary) const {
  if (primary < 0) return false;
  const auto view =
      ask_backend_view(within(context_, kSelfAttachTimeout), context_.cluster.at(primary));
  return view && !view->up;
}

void SelfAttach::poll(ports::Duration settled, int primary) {
  const bool leads = primary == context_.self.id;
  const auto patience = leads ? kPrimaryAttachDelay : kStandbyAttachDelay;
  if (settled < patience) return left_out_.restart();
  const Context bounded = within(context_, kSelfAttachTimeout);
  const bool calm = settled > kStableAfter && view_.last() && view_.last()->up;
  const auto good_for = calm ? kStableCacheLifetime : ports::Duration{0};
  const auto view = view_.get(context_.pgpool, now(), good_for,
                              [&] { return ask_backend_view(bounded, context_.self); });
  if (!view) return;
  const auto left_out = left_out_.poll(!view->up, now());
  if (view->up) return attach_.reset();
  if (leads && left_out < patience) return;
  if (!attach_.is_due(now()) || !has_quorum(bounded)) return;
  if (!leads && (pgpool_calls_down(primary) || !lets_pgpool_in(context_, context_.self))) return;
  const auto done = attach(within(context_, kSelfAttachTimeout), context_.self);
  if (!done)
    context_.log.warn("not attached, retrying in {} ms: {}", attach_.failed(now()).count(),
                      to_string(done.error()));
}

}  // namespace pgmahout::act
