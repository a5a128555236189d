#pragma once

#include <mutex>

#include "node/act/context.hpp"
#include "node/decide/entrance_decision.hpp"

namespace pgmahout::act {

/// HAProxy's own answer at /route, without the verdict of the probes.
enum class Route : std::uint8_t { open, closed, no_proxy };

[[nodiscard]] Route ask_route(const Context& context, const std::string& address = "127.0.0.1");

/// Watches whether this node leads clients to the primary.
class OwnDoor {
 public:
  explicit OwnDoor(const Context& context) : context_(context) {}

  void poll();
  /// Safe to call from another thread. A check that hangs counts as failed.
  [[nodiscard]] decide::Fitness fitness() const;

 private:
  const Context& context_;
  mutable std::mutex mutex_;
  decide::Fitness fitness_ = decide::Fitness::closed;
  ports::TimePoint checked_;
};

/// Has the guards move the clients' address to another node, and waits a few seconds for that.
/// It does nothing where they do not move the address.
void leave_entrance(const Context& context);

}  // namespace pgmahout::act
