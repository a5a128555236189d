#pragma once

#include <filesystem>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act {

/// After a change of the nodes, repairs a Pgpool-II that terminates every session because it has
/// miscounted them. That is quicker than the ladder, which restarts it.
///
/// A Pgpool-II child that was connecting to a node when it was detached marks it as up as soon as
/// it answers again (new_connection() in pool_connection_pool.c). The main node, the first that is
/// up, is not recomputed. Every new session is then terminated, because its first answer comes from
/// a node before the main node. Attaching the node is refused, because it is not down. This lasts
/// until some node is attached or detached.
class SessionWatch {
 public:
  explicit SessionWatch(const Context& context) : context_(context) {}

  /// Takes a few seconds at most.
  void poll();

 private:
  [[nodiscard]] bool miscounts() const;
  void force_recount();
  [[nodiscard]] bool is_calm();
  void wake_idle_processes(std::filesystem::file_time_type changed);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  Stopwatch miscounting_;
  BackOff next_{ports::Duration{15000}, ports::Duration{600000}};
  std::filesystem::file_time_type last_change_;
  int halves_to_wake_ = 0;
};

}  // namespace pgmahout::act
