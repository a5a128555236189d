#include "node/act/pause.hpp"

#include "node/act/ask_nodes.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "ports/agent/pause_order.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kRestartPauseNote = ".pgmahout-restart-pause";

struct LapsedPause {
  const Context& context;

  void poll() const {
    if (!(is_paused_by(context, model::kByRestart) || is_paused_by(context, model::kBySite)) ||
        is_noted(context, kRestartPauseNote))
      return;
    context.log.warn("the restart that has paused failover is over or lost: failover is on again");
    const Context bounded = within(context, kRestartPauseLifetime);
    auto done = context.manager.set_paused(bounded, false);
    if (done) done = model::without_value(resume(bounded));
    if (!done) context.log.error("{}", to_string(done.error()));
  }
};

}  // namespace

model::Result<std::optional<model::Pause>> read_pause(const Context& context) {
  const auto text = context.store.read(model::kPauseRecord);
  if (!text) return std::unexpected(text.error());
  if (!*text) return std::nullopt;
  return model::parse_pause(**text);
}

bool is_paused(const Context& context) {
  const auto paused = read_pause(context);
  return paused && paused->has_value();
}

bool is_paused_by(const Context& context, const std::string& owner) {
  const auto paused = read_pause(context);
  return paused && *paused && (*paused)->owner == owner;
}

model::Result<bool> pause_at(const Context& context, const model::Node& node,
                             const std::string& owner, const std::string& reason) {
  const auto in_force = agent::order_pause(
      [&](const nlohmann::json& request) { return ask_agent(context, node, request); },
      {.reason = reason, .owner = owner});
  if (!in_force) return std::unexpected(in_force.error());
  return *in_force == owner;
}

model::Result<bool> pause(const Context& context, const std::string& owner,
                          const std::string& reason) {
  if (owner == model::kByRestart)
    if (auto done =
            note_until_deadline(uninterrupted(context, kRestartPauseLifetime), kRestartPauseNote);
        !done)
      return std::unexpected(done.error());
  const auto before = read_pause(context);
  if (!before) return std::unexpected(before.error());
  if (*before) return false;
  const model::Pause record{
      .reason = reason, .since = ports::timestamp(context.deadline.clock()), .owner = owner};
  if (auto done = context.store.write(model::kPauseRecord, to_text(record)); !done)
    return std::unexpected(done.error());
  Journal(context, "pause").note({{"paused", reason}});
  return true;
}

model::Result<bool> resume(const Context& context) {
  const auto before = read_pause(context);
  if (!before) return std::unexpected(before.error());
  if (!*before) return false;
  if (auto done = context.store.remove(model::kPauseRecord); !done)
    return std::unexpected(done.error());
  Journal(context, "pause").note({{"resumed", (*before)->reason}});
  return true;
}

void end_lapsed_pauses(const Context& context) {
  constexpr ports::Duration kLapsedPauseInterval{1000};
  const LapsedPause pause{context};
  poll_until_stopped(pause, context.deadline, kLapsedPauseInterval);
}

}  // namespace pgmahout::act
