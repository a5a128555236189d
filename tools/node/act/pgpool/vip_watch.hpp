#pragma once

#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"
#include "node/decide/vip_decision.hpp"

namespace pgmahout::act {

/// Watches the virtual IP on this node. Removes an address that Pgpool-II left behind. Repeats the
/// announcement of a new address, since a switch or host may have missed the only one that
/// Pgpool-II sends.
class VipWatch {
 public:
  explicit VipWatch(const Context& context) : context_(context) {}

  /// One poll. Takes a second when it announces the address.
  void poll();

 private:
  [[nodiscard]] decide::VipQuestion ask(bool here) const;
  void take_unless_held() const;
  void announce_again();
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  Stopwatch left_behind_;
  bool was_here_ = true;  ///< an address present at startup was announced earlier
  int announcements_ = 0;
  ports::TimePoint next_;
};

}  // namespace pgmahout::act
