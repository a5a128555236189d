#pragma once

#include <string>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Looks after the logical slots of users. A primary holds subscribers back until standbys have
/// their changes, and a standby clears the way for its copies. Every node remembers the primary's
/// slots, so that a new primary can tell which are lost.
class SlotKeeper {
 public:
  explicit SlotKeeper(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll();

 private:
  [[nodiscard]] model::Result<void> as_primary(const Context& context);
  [[nodiscard]] model::Result<void> as_standby(const Context& context, const model::Node* primary);

  const Context& context_;
  ports::SessionPool sessions_;
  BackOff nudges_{ports::Duration{2000}, ports::Duration{60000}};
  std::string reported_;
};

}  // namespace pgmahout::act
