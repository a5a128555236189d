#include "node/act/failover/failover_record.hpp"

#include <algorithm>

#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "model/names.hpp"
#include "node/observe/unconfirmed.hpp"

namespace pgmahout::act {

namespace {

std::int64_t milliseconds(ports::TimePoint from, ports::TimePoint to) {
  const auto between = std::chrono::duration_cast<ports::Duration>(to - from);
  return std::max(between, ports::Duration::zero()).count();
}

void add_history(const model::TimelineHistory& history, nlohmann::json& json) {
  json["timeline"] = history.timeline.number;
  if (history.ancestors.empty()) return;
  json["parent"] = history.ancestors.back().from.number;
  json["fork"] = to_string(history.ancestors.back().at);
}

}  // namespace

nlohmann::json to_json(const FailoverRecord& record) {
  nlohmann::json json{{"certificate", "failover"},
                      {"from", record.from},
                      {"to", record.to},
                      {"why", record.why},
                      {"loss", model::name_of(record.verdict.loss)},
                      {"proof", record.verdict.reason},
                      {"took_ms", milliseconds(record.began, record.ended)}};
  if (record.history) add_history(*record.history, json);
  if (record.heard) {
    json["heard_ms_ago"] = milliseconds(*record.heard, record.began);
    json["gap_ms"] = milliseconds(std::min(*record.heard, record.began), record.ended);
  }
  return json;
}

void close_gap(const Context& context, const model::Node& primary, nlohmann::json& record,
               ports::Duration counted_until) {
  constexpr ports::Duration kFirstStandbyWait{2000};
  constexpr ports::Duration kFirstStandbyPoll{20};
  static constexpr const char* kCanCommit =
      "SELECT current_setting('synchronous_standby_names') = ''"
      " OR count(*) >= $1::int AS can_commit"
      "  FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum') AND state = 'streaming'";
  if (!record.contains("gap_ms")) return;
  const auto deadline = context.deadline.within(kFirstStandbyWait);
  const auto session = context.sql.connect(superuser_at(context, primary), deadline);
  const auto can_commit = [&] {
    const auto rows = (*session)->run(
        {kCanCommit, {std::to_string(context.cluster.replication.confirmations)}}, deadline);
    return rows && !rows->rows.empty() && rows->rows.front().at(0) == "t";
  };
  const bool has_ended = session && ports::wait_until(can_commit, deadline, kFirstStandbyPoll);
  const auto since = (deadline.clock().uptime() - counted_until).count();
  if (has_ended && since >= 0)
    record["gap_ms"] = model::field<std::int64_t>(record, "gap_ms", 0) + since;
  else
    record.erase("gap_ms");
}

model::LossVerdict for_all_commits(const Context& context, const model::Node& primary,
                                   model::LossVerdict confirmed) {
  constexpr ports::Duration kUnconfirmedTimeout{2000};
  if (confirmed.loss != model::Loss::none) return confirmed;
  const auto deadline = context.deadline.within(kUnconfirmedTimeout);
  const auto session = context.sql.connect(superuser_at(context, primary), deadline);
  const auto who =
      session ? observe::ask_unconfirmed(**session, deadline) : std::unexpected(session.error());
  if (!who) confirmed.reason += "; it is unknown whether all roles wait for standbys";
  if (!who || who->empty()) return confirmed;
  return {model::Loss::unknown, confirmed.reason + "; but the commits of " + decide::listed(*who) +
                                    " wait for no standby"};
}

}  // namespace pgmahout::act
