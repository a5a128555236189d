#include "model/pause.hpp"
#include "observe/description.hpp"
#include "observe/inspect_parts.hpp"
#include "ports/files.hpp"
#include "settings/timers.hpp"

namespace pgmahout::observe {

std::string inspect_pause(const model::Layout& layout) {
  const auto text = ports::read_file(layout.state + "/" + model::kPauseRecord);
  if (!text) return {};
  const auto pause = model::parse_pause(*text);
  return (pause.since.empty() ? "" : "since " + pause.since + ": ") +
         (pause.reason.empty() ? "no reason is noted" : pause.reason);
}

model::Result<model::GuardTimers> inspect_guard_timers(const model::Layout& layout) {
  const auto cluster = load_description(layout.etc + "/cluster.json");
  if (!cluster) return std::unexpected(cluster.error());
  const auto timers = settings::effective_timers(*cluster);
  if (!timers) return std::unexpected(timers.error());
  return model::GuardTimers{.fence_after_ms = static_cast<int>(timers->fence_after.count()),
                            .stop_bound_ms = static_cast<int>(timers->stop_bound.count()),
                            .promotion_wait_ms = static_cast<int>(timers->promotion_wait.count())};
}

}  // namespace pgmahout::observe
