#pragma once

#include "model/pgpool_view.hpp"
#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/pgpool/cached_answer.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act {

/// Attaches this node to Pgpool-II again once it is in its proper role.
class SelfAttach {
 public:
  explicit SelfAttach(const Context& context) : context_(context) {}

  /// One poll. `settled` is the time since the node is in its role.
  void poll(ports::Duration settled, int primary);

 private:
  [[nodiscard]] bool pgpool_calls_down(int primary) const;
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  Stopwatch left_out_;  ///< shown as down by Pgpool-II although it is in its proper role
  CachedPgpoolView<model::BackendView> view_;
  BackOff attach_{ports::Duration{2000}, ports::Duration{30000}};
};

}  // namespace pgmahout::act
