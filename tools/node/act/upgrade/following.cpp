#include "node/act/upgrade/following.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <fstream>

#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/old_copy.hpp"
#include "node/act/upgrade/server_beside.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kFollowingTimeout{500};

// A worker that fails is started again every five seconds, and ends within a moment.
constexpr const char* kLateDatabases = R"(
  SELECT format('%s %s', datname, CASE WHEN slot_name IS NULL THEN 'has no slot' WHEN wal_status = 'lost' THEN 'has lost WAL'
                                       WHEN NOT active THEN 'is not being read' ELSE 'is ' || pg_size_pretty(behind) || ' behind' END)
    FROM pg_database LEFT JOIN pg_replication_slots ON slot_name = {},
         LATERAL (SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_lsn() - confirmed_flush_lsn END) AS lag (behind)
   WHERE NOT pg_is_in_recovery() AND datallowconn AND datconnlimit <> -2 AND NOT datistemplate
     AND (active IS NOT TRUE OR wal_status = 'lost' OR behind > 2 ^ 30) ORDER BY 1 LIMIT 5)";

std::optional<model::Trouble> as_stalled(const Context& context, const Record& record) {
  const bool has_mirror = record.online && record.stage == model::UpgradeStage::built;
  std::error_code failure;
  const bool has_copy =
      record.links && record.stage == model::UpgradeStage::prepared &&
      std::filesystem::exists(old_copy_directory(record) + "/standby.signal", failure);
  if (!has_mirror && !has_copy) return std::nullopt;
  const auto late = ask_column(
      within(context, kFollowingTimeout),
      has_mirror
          ? ports::Query{.text = fmt::format(kLateDatabases, slot_name_sql(record.serving))}
          : ports::Query{"SELECT 'the copy of its data does not stream' WHERE NOT EXISTS"
                         " (SELECT FROM pg_replication_slots WHERE slot_name = $1 AND active)",
                         {kOldCopySlot}});
  if (!late || late->empty()) return std::nullopt;
  return model::Trouble{
      .topic = model::kStalledTrouble,
      .what = fmt::format("{}{}", fmt::join(*late, ", "), last_error_beside(context)),
      .next = record.is_switched() ? "until it follows there is no way back; pgmahout upgrade "
                                     "finish ends the upgrade all the same"
                                   : ""};
}

}  // namespace

std::string last_error_beside(const Context& context) {
  constexpr std::uintmax_t kTail = 1U << 16U;
  constexpr std::size_t kLongestError = 300;
  std::error_code failure;
  std::filesystem::directory_entry newest;
  for (const auto& file : std::filesystem::directory_iterator(logs_beside(context), failure))
    if (newest.path().empty() || file.last_write_time(failure) > newest.last_write_time(failure))
      newest = file;
  std::ifstream log(newest.path());
  if (const auto size = newest.file_size(failure); !failure && size > kTail)
    log.seekg(static_cast<std::streamoff>(size - kTail));
  std::string last;
  for (std::string line; std::getline(log, line);)
    for (const std::string_view mark :
         {"worker: ERROR:  ", "startup: FATAL:  ", "receiver: FATAL:  "})
      if (const auto at = line.find(mark); at != std::string::npos)
        last = line.substr(at + mark.size(), kLongestError);
  return last.empty() ? "" : "; its last error: " + last;
}

std::vector<model::Trouble> troubles(const Context& context) {
  const auto record = read_record(context).value_or(std::nullopt);
  if (!record) return {};
  std::vector<model::Trouble> found{as_trouble(*record)};
  if (auto stalled = as_stalled(context, *record)) found.push_back(std::move(*stalled));
  return found;
}

}  // namespace pgmahout::act::upgrade
