#pragma once

#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act::patroni {

inline constexpr ports::Duration kHungPatroniInterval{5000};

/// Kills a Patroni that was told to stop and does not. systemd would wait an hour for it, because a
/// server's shutdown may take that long. No rejoin or restart could go on meanwhile.
class HungStopWatch {
 public:
  explicit HungStopWatch(const Context& context) : context_(context) {}

  void poll();

 private:
  const Context& context_;
  Stopwatch hanging_;
};

/// Kills a standby's Patroni that lets its key in etcd expire while etcd works. Its loop stands
/// still, and so the node does not vote, although its REST API may answer. systemd starts another,
/// and PostgreSQL runs on.
class HungLoopWatch {
 public:
  explicit HungLoopWatch(const Context& context) : context_(context) {}

  void poll();

 private:
  const Context& context_;
  Stopwatch absent_;
  int kills_ = 0;  ///< since the key was last there
};

}  // namespace pgmahout::act::patroni
