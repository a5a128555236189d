#pragma once

#include <vector>

#include "model/node_report.hpp"
#include "node/act/context.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Keeps a copy of each physical slot that another program has on the primary, such as a backup
/// tool. A copy moves with its original and goes with it, and so does the slot of a former primary.
/// A slot that somebody has made on this standby is left alone.
class PhysicalSlots {
 public:
  explicit PhysicalSlots(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll();

 private:
  const Context& context_;
  ports::SessionPool sessions_;
};

/// Sets `synced` of the copies that keep all the WAL that their originals do.
void mark_usable_copies(const Context& context, std::vector<model::SlotUse>& slots);

}  // namespace pgmahout::act
