#include "model/control_data.hpp"

#include <array>
#include <utility>

#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

Error missing(const std::string& label) {
  return {.kind = ErrorKind::invalid,
          .what = "pg_controldata's output has no valid \"" + label + "\"",
          .hint = "is it of the same major version as the data directory?"};
}

// A server that has never been in recovery prints "0/0" and "0".
WalPosition parse_min_recovery(const std::string& output) {
  const std::string timeline = control_value(output, "Min recovery ending loc's timeline");
  const auto number = parse_timeline(timeline);
  const auto lsn = parse_lsn(control_value(output, "Minimum recovery ending location"));
  if (!number || !lsn) return {};
  return {*number, *lsn};
}

std::uint64_t parse_segment_size(const std::string& output) {
  return leading_number<std::uint64_t>(control_value(output, "Bytes per WAL segment")).value_or(0);
}

// Each limit with its label in the output of pg_controldata.
constexpr std::array<std::pair<const char*, const char*>, 5> kLimitLabels{
    {{"max_connections", "max_connections setting"},
     {"max_worker_processes", "max_worker_processes setting"},
     {"max_wal_senders", "max_wal_senders setting"},
     {"max_prepared_transactions", "max_prepared_xacts setting"},
     {"max_locks_per_transaction", "max_locks_per_xact setting"}}};

std::map<std::string, std::int64_t> parse_limits(const std::string& output) {
  std::map<std::string, std::int64_t> limits;
  for (const auto& [name, label] : kLimitLabels)
    if (const auto value = leading_number<std::int64_t>(control_value(output, label)))
      limits[name] = *value;
  return limits;
}

bool starts_with(const std::string& text, const std::string& begin) {
  return text.compare(0, begin.size(), begin) == 0;
}

}  // namespace

std::string control_value(const std::string& output, const std::string& label) {
  const std::string key = label + ":";
  auto begin = starts_with(output, key) ? 0 : output.find("\n" + key);
  if (begin == std::string::npos) return "";
  begin = output.find(':', begin) + 1;
  const auto end = output.find('\n', begin);
  const auto first = output.find_first_not_of(' ', begin);
  if (first == std::string::npos || first >= end) return "";
  return output.substr(first, end - first);
}

bool is_state_of_standby(const std::string& state) {
  return state == "shut down in recovery" || state == "in archive recovery";
}

bool is_standby_limit(const std::string& parameter) {
  return std::ranges::any_of(kLimitLabels,
                             [&](const auto& limit) { return limit.first == parameter; });
}

Result<ControlData> parse_control_data(const std::string& output) {
  const auto identifier =
      parse_system_identifier(control_value(output, "Database system identifier"));
  if (!identifier) return std::unexpected(missing("Database system identifier"));
  const auto timeline = parse_timeline(control_value(output, "Latest checkpoint's TimeLineID"));
  if (!timeline) return std::unexpected(missing("Latest checkpoint's TimeLineID"));
  const auto checkpoint = parse_lsn(control_value(output, "Latest checkpoint location"));
  if (!checkpoint) return std::unexpected(missing("Latest checkpoint location"));
  // One of "shut down", "shut down in recovery", "in production", "in archive recovery" and a few
  // more (pg_controldata.c, dbState()).
  const std::string state = control_value(output, "Database cluster state");
  if (state.empty()) return std::unexpected(missing("Database cluster state"));
  const auto segment = parse_segment_size(output);
  if (segment == 0) return std::unexpected(missing("Bytes per WAL segment"));
  return ControlData{.system_identifier = *identifier,
                     .shut_down = state == "shut down",
                     .was_standby = is_state_of_standby(state),
                     .consistent = state == "shut down" || state == "shut down in recovery",
                     .checkpoint = {*timeline, *checkpoint},
                     .redo = parse_lsn(control_value(output, "Latest checkpoint's REDO location"))
                                 .value_or(*checkpoint),
                     .min_recovery = parse_min_recovery(output),
                     .wal_segment_bytes = segment,
                     .checksums = control_value(output, "Data page checksum version") != "0",
                     .hint_bits_logged = control_value(output, "wal_log_hints setting") == "on",
                     .limits = parse_limits(output)};
}

}  // namespace pgmahout::model
