#include "controller/agent/restore_lock.hpp"

#include <future>
#include <utility>

namespace pgmahout::agent {

model::Result<std::jthread> take_restore_lock(const Reach& reach, const model::Node& node,
                                              const ports::Deadline& deadline) {
  std::promise<model::Result<void>> promise;
  auto taken = promise.get_future();
  std::jthread holder([reach, &node, &clock = deadline.clock(),
                       promise = std::move(promise)](const std::stop_token& stop) mutable {
    bool is_reported = false;
    const auto ended = call(reach, node, {{"operation", "restore-turn"}},
                            ports::Deadline(clock, std::chrono::days{1}, stop),
                            [&](const nlohmann::json& /*progress*/) {
                              if (!std::exchange(is_reported, true)) promise.set_value({});
                            });
    if (!is_reported)
      promise.set_value(std::unexpected(
          ended ? model::Error{.what = "its agent has exited", .node = node.name} : ended.error()));
  });
  const auto is_answered = [&] {
    return taken.wait_for(ports::Duration{0}) == std::future_status::ready;
  };
  if (!ports::wait_until(is_answered, deadline, ports::Duration{20})) holder.request_stop();
  if (auto done = taken.get(); !done) return std::unexpected(done.error());
  return holder;
}

}  // namespace pgmahout::agent
