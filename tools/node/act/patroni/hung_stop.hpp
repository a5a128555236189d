#pragma once

#include <optional>

#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act::patroni {

inline constexpr ports::Duration kHungStopInterval{5000};

/// Kills a Patroni that was told to stop and does not. systemd would wait an hour for it, because a
/// server's shutdown may take that long. No rejoin or restart could go on meanwhile.
class HungStopWatch {
 public:
  explicit HungStopWatch(const Context& context) : context_(context) {}

  void poll();

 private:
  /// The pid of a Patroni whose end systemd waits for.
  [[nodiscard]] std::optional<int> stopping_patroni() const;
  [[nodiscard]] bool server_shuts_down() const;

  const Context& context_;
  Stopwatch hanging_;
};

}  // namespace pgmahout::act::patroni
