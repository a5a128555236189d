#include "node/act/failover/failover_record.hpp"

#include <algorithm>

#include "decide/status/evidence.hpp"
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
    json["gap_ms"] = milliseconds(*record.heard, record.ended);
  }
  return json;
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
