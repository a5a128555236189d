#include "node/act/failover/brake.hpp"

#include <fmt/format.h>

#include <charconv>
#include <sstream>

#include "model/wal_file.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/journal.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kChangesNote = ".pgmahout-changes";
constexpr ports::Duration kChangesWindow{600000};
constexpr ports::Duration kBrakePoll{200};
constexpr ports::Duration kBrakeQueryTimeout{1000};

/// The newest timeline, and the uptimes of the last two changes; -1: none.
struct SeenChanges {
  std::uint32_t timeline = 0;
  std::int64_t last = -1;
  std::int64_t before = -1;
};

SeenChanges seen_changes(const Context& context) {
  SeenChanges seen;
  std::istringstream note(context.server.note(kChangesNote));
  return note >> seen.timeline >> seen.last >> seen.before ? seen : SeenChanges{};
}

}  // namespace

void ChangeCounter::poll() const {
  constexpr int kHexadecimal = 16;
  const std::string digits = context.server.newest_wal_file().substr(0, model::kTimelineDigits);
  std::uint32_t timeline = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), timeline, kHexadecimal);
  auto seen = seen_changes(context);
  if (timeline <= seen.timeline) return;
  if (seen.timeline != 0) {
    const auto now = context.deadline.clock().uptime().count();
    seen.before = timeline - seen.timeline > 1 ? now : seen.last;
    seen.last = now;
  }
  const auto noted = context.server.leave_note(
      kChangesNote, fmt::format("{} {} {}\n", timeline, seen.last, seen.before));
  if (!noted) context.log.warn("{}", to_string(noted.error()));
}

ports::Duration brake_time(const Context& context) {
  const ports::Duration brake{context.cluster.guard_timers.brake_ms};
  if (brake == ports::Duration::zero()) return brake;
  const auto before = seen_changes(context).before;
  const bool is_recent =
      before >= 0 && context.deadline.clock().uptime() - ports::Duration{before} < kChangesWindow;
  return is_recent ? brake : ports::Duration::zero();
}

model::Result<void> wait_for_brake(const Context& context, const model::Node& lost) {
  const auto brake = brake_time(context);
  if (brake == ports::Duration::zero()) return {};
  const auto deadline = context.deadline.within(brake);
  auto seen = poll_servers(context, kBrakeQueryTimeout);
  const auto& silence = seen.at(lost.id).silence;
  if (seen.has_writer() || !silence || !observe::is_out_of_reach(*silence)) return {};
  context.log.warn("the primary has changed twice lately: {} gets {} ms more", lost.name,
                   brake.count());
  Journal(context, "guard").note({{"braked", lost.name}});
  // A host that wakes up first stops its server, and starts it again through the gate.
  const auto has_writer = [&] {
    seen = poll_servers(context, kBrakeQueryTimeout);
    return seen.has_writer();
  };
  (void)ports::wait_until(has_writer, deadline, kBrakePoll);
  if (!seen.at(lost.id).accepts_writes()) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = "nobody is promoted: " + lost.name + " answered within the failover delay",
      .hint = "find out why the primaries pause, or choose a slower pgmahout_failover_profile"});
}

}  // namespace pgmahout::act
