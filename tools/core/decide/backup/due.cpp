#include "decide/backup/due.hpp"

#include <algorithm>
#include <limits>

namespace pgmahout::decide {

namespace {

constexpr std::int64_t kNever = std::numeric_limits<std::int64_t>::min();

}  // namespace

std::optional<model::BackupKind> due_backup(
    const model::Backup& wanted, const model::StoredBackups& there, std::int64_t now,
    const std::function<std::int64_t(std::int64_t)>& on_the_wall) {
  std::int64_t last_full = kNever;
  std::int64_t last = kNever;
  for (const model::StoredBackup& backup : there) {
    const std::int64_t began = on_the_wall(backup.began);
    last = std::max(last, began);
    if (backup.kind == model::BackupKind::full) last_full = std::max(last_full, began);
  }
  if (last_full == kNever && wanted.full.days != 0) return model::BackupKind::full;
  const auto is_missing = [&](const model::Schedule& schedule, std::int64_t made) {
    const auto moment = model::last_moment(schedule, now);
    return moment && made < *moment;
  };
  if (is_missing(wanted.full, last_full)) return model::BackupKind::full;
  if (last_full != kNever && is_missing(wanted.difference, last))
    return model::BackupKind::difference;
  return std::nullopt;
}

bool is_due(const model::Schedule& schedule, std::optional<std::int64_t> last, std::int64_t now) {
  if (!last) return schedule.days != 0;
  const auto moment = model::last_moment(schedule, now);
  return moment && *last < *moment;
}

bool is_overdue(unsigned days, std::int64_t last, std::int64_t now) {
  constexpr unsigned kDaysOfWeek = 7;
  constexpr std::int64_t kDay = std::int64_t{24} * 60 * 60;
  std::int64_t longest = 0;
  std::int64_t pause = 0;
  for (unsigned day = 0; day < 2 * kDaysOfWeek; ++day) {
    longest = std::max(longest, ++pause);
    if ((days >> (day % kDaysOfWeek) & 1U) != 0) pause = 0;
  }
  return days != 0 && now - last > 2 * longest * kDay;
}

}  // namespace pgmahout::decide
