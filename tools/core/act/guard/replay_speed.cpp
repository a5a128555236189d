#include "act/guard/replay_speed.hpp"

#include <algorithm>
#include <charconv>

#include "model/json.hpp"
#include "model/wal_file.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kReplayRecord = "replay.json";
constexpr ports::Duration kToAskForUptime{2000};
// Measured on two slow cores. A machine records its own speed after its first crash.
constexpr std::uint64_t kUsualBytesPerMs = 64'000;
// Less WAL is replayed within the normal startup time, and says nothing about speed.
constexpr std::uint64_t kWorthNoting = 64U << 20U;

std::uint64_t bytes_per_ms(const Context& context) {
  const auto text = context.store.read(kReplayRecord);
  if (!text || !*text) return kUsualBytesPerMs;
  const auto noted =
      model::field<std::uint64_t>(model::parse_json(**text), "bytes_per_ms", kUsualBytesPerMs);
  return std::max<std::uint64_t>(noted, 1);
}

}  // namespace

std::uint64_t bytes_to_replay(const Context& context, const model::ControlData& control) {
  const auto last =
      model::parse_wal_name(context.server.newest_wal_file(), control.wal_segment_bytes);
  if (!last) return 0;
  const auto reached = last->number * control.wal_segment_bytes;
  return reached > control.redo.bytes ? reached - control.redo.bytes : 0;
}

ports::Duration time_to_replay(const Context& context, std::uint64_t bytes) {
  return ports::Duration{static_cast<std::int64_t>(bytes / bytes_per_ms(context))};
}

void note_replay(const Context& context, std::uint64_t bytes) {
  if (bytes < kWorthNoting) return;
  const auto rows = ports::query(
      context.sql, local_superuser(context),
      {"SELECT ceil(1000 * extract(epoch FROM clock_timestamp() - pg_postmaster_start_time()))"
       "::bigint::text",
       {}},
      context.deadline.within(kToAskForUptime));
  if (!rows || rows->rows.empty()) return;
  const std::string text = rows->rows.front().front().value_or("");
  std::uint64_t took = 0;
  std::from_chars(text.data(), text.data() + text.size(), took);
  if (took == 0) return;
  const nlohmann::json record{{"bytes_per_ms", bytes / took}};
  if (const auto done = context.store.write(kReplayRecord, record.dump() + "\n"); !done)
    context.log.warn("cannot record the replay speed: {}", to_string(done.error()));
}

}  // namespace pgmahout::act
