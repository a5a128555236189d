#pragma once

#include <cstdint>
#include <sstream>
#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

// One process leaves another a note, such as a command for the hooks that Patroni calls. The note
// expires with the writer's deadline, in case the writer is killed.

[[nodiscard]] inline model::Result<void> note_until_deadline(const Context& context,
                                                             const std::string& name) {
  const auto until = context.deadline.clock().uptime() + context.deadline.remaining();
  return context.server.leave_note(name, std::to_string(until.count()));
}

[[nodiscard]] inline bool is_noted(const Context& context, const std::string& name) {
  std::int64_t until = 0;
  std::istringstream(context.server.note(name)) >> until;
  return context.deadline.clock().uptime().count() < until;
}

inline void drop_note(const Context& context, const std::string& name) {
  if (const auto done = context.server.leave_note(name, ""); !done)
    context.log.warn("{}", to_string(done.error()));
}

}  // namespace pgmahout::act
