#include "model/wal_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

// The middle third of a WAL file name counts units of this size.
constexpr std::uint64_t kLogFile = std::uint64_t{1} << 32U;

}  // namespace

std::optional<std::uint64_t> parse_hex(std::string_view text) {
  return parse_number<std::uint64_t>(text, 16);
}

std::optional<WalFile> parse_wal_name(std::string_view name, std::uint64_t segment_bytes) {
  constexpr std::size_t kPart = 8;
  if (name.size() != 3 * kPart || segment_bytes == 0) return std::nullopt;
  const auto timeline = parse_hex(name.substr(0, kPart));
  const auto log = parse_hex(name.substr(kPart, kPart));
  const auto segment = parse_hex(name.substr(2 * kPart));
  if (!timeline || !log || !segment) return std::nullopt;
  return WalFile{{static_cast<std::uint32_t>(*timeline)},
                 *log * (kLogFile / segment_bytes) + *segment};
}

std::string wal_name(const WalFile& file, std::uint64_t segment_bytes) {
  const auto in_one = kLogFile / segment_bytes;
  return fmt::format("{:08X}{:08X}{:08X}", file.timeline.number, file.number / in_one,
                     file.number % in_one);
}

Timeline timeline_at(const TimelineHistory& history, Lsn position) {
  Timeline timeline = history.timeline;
  for (const auto& [from, at] : std::views::reverse(history.ancestors)) {
    if (at <= position) break;
    timeline = from;
  }
  return timeline;
}

WalFile file_on(const TimelineHistory& history, std::uint64_t number, std::uint64_t segment_bytes) {
  return {timeline_at(history, {((number + 1) * segment_bytes) - 1}), number};
}

std::int64_t wal_kilobytes(const std::string& size) {
  std::size_t end = 0;
  // The cap prevents an overflow, even in terabytes.
  auto kilobytes = std::min(std::stoll(size, &end), 1'000'000'000LL);
  if (kilobytes < 0) return -1;
  const auto unit = size.substr(end);
  if (unit != "kB") kilobytes <<= 10U;
  if (unit == "GB") kilobytes <<= 10U;
  if (unit == "TB") kilobytes <<= 20U;
  return kilobytes;
}

// A server that is stopped at once may leave a draft of the archive script.
bool is_archived_wal(std::string_view name) {
  constexpr std::string_view kOfDraft = ".partial";
  if (name.starts_with('.') && name.ends_with(kOfDraft))
    name = name.substr(1, name.size() - 1 - kOfDraft.size());
  const auto digits = std::min(name.find_first_not_of("0123456789ABCDEF"), name.size());
  return digits == kWalNameLength || (digits == kTimelineDigits && name.ends_with(".history"));
}

}  // namespace pgmahout::model
