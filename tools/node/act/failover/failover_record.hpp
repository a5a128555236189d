#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "model/loss.hpp"
#include "model/wal_position.hpp"
#include "node/act/context.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

/// The journal's record of a finished failover.
struct FailoverRecord {
  std::string from;
  std::string to;
  std::string why;  ///< why the old primary was replaced
  model::LossVerdict verdict;
  std::optional<model::TimelineHistory> history;  ///< of the new primary, if it answered
  std::optional<ports::TimePoint> heard;          ///< when a standby heard the old primary last
  ports::TimePoint began;
  ports::TimePoint ended;
};

/// FailoverRecord::why for a switchover away from that node.
[[nodiscard]] inline std::string ordered_change(const std::string& from) {
  return "a change was requested while " + from + " accepted writes";
}

/// The journal entry, without unknown fields. "gap_ms" runs from the last message of the old
/// primary to the end of the failover. An idle primary sends only every few seconds, so this is an
/// upper bound.
[[nodiscard]] nlohmann::json to_json(const FailoverRecord& record);

/// The verdict on all commits, given one on those that standbys have confirmed. It asks the new
/// primary whether some roles or databases commit without waiting.
[[nodiscard]] model::LossVerdict for_all_commits(const Context& context, const model::Node& primary,
                                                 model::LossVerdict confirmed);

/// A gap ends when the new primary has the standbys that its commits need. Extends the record's gap
/// from that uptime to then, or removes it if that takes more than a moment.
void close_gap(const Context& context, const model::Node& primary, nlohmann::json& record,
               ports::Duration counted_until);

}  // namespace pgmahout::act
