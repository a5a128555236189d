#include "node/decide/backup/fate.hpp"

#include <algorithm>

#include "model/wal_file.hpp"

namespace pgmahout::decide {

namespace {

// The segment with the timeline switch is complete only on the next timeline, which has a copy.
bool was_written_before(const model::TimelineSwitch& left, std::string_view name,
                        std::uint64_t segment_bytes) {
  const auto file = model::parse_wal_name(name.substr(0, model::kWalNameLength), segment_bytes);
  if (!file) return true;  // a history file
  const bool is_whole = name.size() == model::kWalNameLength;
  const auto last = left.at.bytes / segment_bytes;
  return file->number < last || (!is_whole && file->number == last);
}

}  // namespace

WalFate fate_of(std::string_view file, const model::ServerState& server, bool is_accepted,
                std::uint64_t segment_bytes) {
  if (!is_accepted || segment_bytes == 0) return WalFate::wait;
  // Queued by an earlier archive_wal. Two promotions can differ in it, and no restore reads it.
  if (file.ends_with(".partial")) return WalFate::discard;
  const auto timeline = model::parse_hex(file.substr(0, model::kTimelineDigits));
  if (!timeline) return WalFate::discard;
  if (*timeline == server.timeline.number) return WalFate::push;
  const auto& ancestors = server.history.ancestors;
  const auto left = std::ranges::find(ancestors, static_cast<std::uint32_t>(*timeline),
                                      [](const auto& each) { return each.from.number; });
  if (left == ancestors.end()) return WalFate::discard;
  return was_written_before(*left, file, segment_bytes) ? WalFate::push : WalFate::discard;
}

}  // namespace pgmahout::decide
