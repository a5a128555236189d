#include "node/act/sorting/sorting_watch.hpp"

#include <fmt/format.h>

#include <set>

#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kPrimarysVersionsRecord = "collations.json";
constexpr ports::Duration kSortingStateTimeout{2000};
constexpr ports::Duration kCollationsTimeout{60000};
constexpr ports::Duration kCollationsRetryDelay{30000};
// A look opens a session in each database. Only a new index with a new collation waits this long.
constexpr std::chrono::minutes kCollationsInterval{10};

// It changes with each start, with the server's role and its sender, and with any database's row.
constexpr const char* kSortingState = R"(
  SELECT pg_is_in_recovery(), (SELECT sender_host FROM pg_stat_wal_receiver), pg_postmaster_start_time(),
         (SELECT md5(string_agg(xmin::text, ',' ORDER BY oid)) FROM pg_database))";

nlohmann::json versions_of(const observe::Collations& collations) {
  auto versions = nlohmann::json::object();
  for (const auto& collation : collations) versions[collation.title()] = collation.actual;
  return versions;
}

void note_sorting(const Context& context, const char* topic,
                  const std::set<std::string>& differences) {
  if (differences.empty()) return end_trouble(context, topic);
  note_trouble(context, topic, {.what = decide::listed({differences.begin(), differences.end()})});
}

}  // namespace

void SortingWatch::poll() {
  const auto now = context_.deadline.clock().now();
  const auto state = ports::query(sessions_, local_superuser(context_), {.text = kSortingState},
                                  context_.deadline.within(kSortingStateTimeout));
  if (!state || state->rows.empty() || (state->rows.front() == judged_ && now < next_look_)) return;
  judged_ = state->rows.front();
  next_look_ = now + kCollationsRetryDelay;
  const auto own = observe::ask_collations(context_.sql, local_superuser(context_),
                                           context_.deadline.within(kCollationsTimeout));
  auto done = model::without_value(own);
  if (own && judged_.at(0) == "f")
    judge_primary(*own);
  else if (own)
    done = judge_standby(*own, judged_.at(1).value_or(""));
  if (done)
    next_look_ = now + kCollationsInterval;
  else
    context_.log.debug("collations: {}", to_string(done.error()));
}

void SortingWatch::judge_primary(const observe::Collations& own) const {
  std::set<std::string> differences;
  for (const auto& collation : own) {
    if (collation.has_changed())
      differences.insert(fmt::format("{} was {} and is {} now", collation.title(),
                                     collation.recorded, collation.actual));
  }
  if (!own.empty())
    std::ignore = context_.store.write(kPrimarysVersionsRecord, model::to_line(versions_of(own)));
  end_trouble(context_, model::kSortingTrouble);
  note_sorting(context_, model::kIndexesTrouble, differences);
}

// A standby that sorts as the indexes were built is right, even if the primary has changed.
model::Result<void> SortingWatch::judge_standby(const observe::Collations& own,
                                                const std::string& sender) const {
  end_trouble(context_, model::kIndexesTrouble);
  const auto compare = [&](const nlohmann::json& versions) {
    std::set<std::string> differences;
    for (const auto& collation : own) {
      const auto theirs =
          model::field<std::string>(versions, collation.title().c_str(), collation.actual);
      if (collation.actual != theirs && collation.actual != collation.recorded)
        differences.insert(fmt::format("{} is {} here and {} on the primary", collation.title(),
                                       collation.actual, theirs));
    }
    note_sorting(context_, model::kSortingTrouble, differences);
  };
  compare(
      model::parse_json(context_.store.read(kPrimarysVersionsRecord).value_or("").value_or("")));
  const auto* primary = context_.cluster.find(observe::name_at(context_.cluster, sender));
  if (own.empty() || primary == nullptr) return {};
  const auto theirs = observe::ask_collations(context_.sql, superuser_at(context_, *primary),
                                              context_.deadline.within(kCollationsTimeout));
  if (!theirs) return std::unexpected(theirs.error());
  const auto versions = versions_of(*theirs);
  compare(versions);
  return context_.store.write(kPrimarysVersionsRecord, model::to_line(versions));
}

}  // namespace pgmahout::act
