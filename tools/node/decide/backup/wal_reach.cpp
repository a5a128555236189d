#include "node/decide/backup/wal_reach.hpp"

#include <fmt/format.h>

#include "model/wal_file.hpp"

namespace pgmahout::decide {

namespace {

constexpr std::string_view kBeginningEnds = ".saved";
constexpr std::size_t kLengthDigits = 8;

}  // namespace

std::string name_of_beginning(const model::TimelineHistory& history, model::Lsn end,
                              std::uint64_t segment_bytes) {
  const auto file = model::file_on(history, end.bytes / segment_bytes, segment_bytes);
  return fmt::format("{}.{:08X}{}", model::wal_name(file, segment_bytes), end.bytes % segment_bytes,
                     kBeginningEnds);
}

std::string whole_name_of(std::string_view beginning) {
  const bool is_one =
      beginning.ends_with(kBeginningEnds) &&
      beginning.size() == model::kWalNameLength + 1 + kLengthDigits + kBeginningEnds.size();
  return is_one ? std::string(beginning.substr(0, model::kWalNameLength)) : "";
}

model::WalReach reach_of(const std::vector<model::ArchivedWal>& wal,
                         const model::TimelineHistory& history, std::uint64_t segment_bytes) {
  model::WalReach reach;
  for (const auto& each : wal) {
    const auto file = model::parse_wal_name(each.name, segment_bytes);
    if (!file || *file != model::file_on(history, file->number, segment_bytes)) continue;
    if (const model::Lsn end{(file->number + 1) * segment_bytes}; end > reach.end)
      reach = {.end = end, .came = each.came};
  }
  const auto number = reach.end.bytes / segment_bytes;
  const auto next = model::wal_name(model::file_on(history, number, segment_bytes), segment_bytes);
  for (const auto& each : wal) {
    if (whole_name_of(each.name) != next) continue;
    const auto length =
        model::parse_hex(each.name.substr(model::kWalNameLength + 1, kLengthDigits));
    if (const model::Lsn end{number * segment_bytes + length.value_or(0)}; end > reach.end)
      reach = {.end = end, .came = each.came, .beginning = each.name};
  }
  return reach;
}

}  // namespace pgmahout::decide
