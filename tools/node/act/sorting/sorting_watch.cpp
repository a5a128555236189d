#include "node/act/sorting/sorting_watch.hpp"

#include <fmt/format.h>

#include <set>

#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "node/act/troubles.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kPrimarysVersionsRecord = "collations.json";
constexpr ports::Duration kSortingStateTimeout{2000};
constexpr ports::Duration kCollationsTimeout{60000};
constexpr ports::Duration kCollationsRetryDelay{5000};
constexpr ports::Duration kCollationsInterval{30000};
// A look opens sessions in each database, and gets this share of the time.
constexpr int kRestForEachComparison = 200;
// An earlier comparison says nothing about a database or an index that has come since.
constexpr int kFailuresThatEndTrust = 12;
// Names the postmaster. It has loaded its libraries for good.
constexpr const char* kComparedNote = ".pgmahout-compared";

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
  const std::string postmaster = std::to_string(context_.server.postmaster().value_or(0));
  const auto done = compare(within(context_, kCollationsTimeout));
  const auto took = context_.deadline.clock().since(now);
  next_look_ =
      now + took +
      (done ? std::max(kCollationsInterval, took * kRestForEachComparison) : kCollationsRetryDelay);
  failures_ = done ? 0 : failures_ + 1;
  if (done || failures_ == kFailuresThatEndTrust)
    std::ignore = context_.server.leave_note(kComparedNote, done ? postmaster : "");
  if (context_.server.note(kComparedNote) == postmaster)
    end_trouble(context_, model::kUncomparedTrouble);
  else if (failures_ > 1)
    note_trouble(context_, model::kUncomparedTrouble, {.what = done.error().what});
}

model::Result<void> SortingWatch::compare(const Context& bounded) const {
  const auto own = observe::ask_collations(bounded.sql, local_superuser(bounded), bounded.deadline);
  if (!own) return std::unexpected(own.error());
  if (judged_.at(0) == "f")
    judge_primary(*own);
  else
    judge_standby(*own, judged_.at(1).value_or(""));
  const auto lacks = observe::ask_lacks(bounded.sql, local_superuser(bounded), bounded.deadline);
  if (lacks) note_sorting(context_, model::kLacksTrouble, {lacks->begin(), lacks->end()});
  return model::without_value(lacks);
}

void SortingWatch::judge_primary(const observe::Collations& own) const {
  std::set<std::string> differences;
  for (const auto& collation : own) {
    if (collation.has_changed())
      differences.insert(fmt::format("{} was {} and is {} now", collation.title(),
                                     observe::version_in_words(collation.recorded),
                                     collation.actual));
  }
  if (!own.empty())
    std::ignore = context_.store.write(kPrimarysVersionsRecord, model::to_line(versions_of(own)));
  end_trouble(context_, model::kSortingTrouble);
  note_sorting(context_, model::kIndexesTrouble, differences);
}

// A standby that sorts as the indexes were built is right, even if the primary has changed. Any
// other must show that the primary has changed alike.
void SortingWatch::judge_standby(const observe::Collations& own, const std::string& sender) const {
  end_trouble(context_, model::kIndexesTrouble);
  auto versions =
      model::parse_json(context_.store.read(kPrimarysVersionsRecord).value_or("").value_or(""));
  const auto note_differences = [&] {
    std::set<std::string> differences;
    for (const auto& collation : own)
      if (const auto theirs =
              model::field<std::string>(versions, collation.title().c_str(), collation.recorded);
          collation.has_changed() && collation.actual != theirs)
        differences.insert(fmt::format("{} is {} here and {} on the primary", collation.title(),
                                       collation.actual, observe::version_in_words(theirs)));
    note_sorting(context_, model::kSortingTrouble, differences);
  };
  // The primary may be slow to answer, and a failover must know by then.
  if (versions.is_object() || sender.empty()) note_differences();
  if (!sender.empty() && std::ranges::any_of(own, &observe::Collation::has_changed))
    if (const auto theirs = observe::ask_collations(
            context_.sql, superuser_at(context_, {.name = sender, .address = sender}),
            context_.deadline.within(kCollationsTimeout))) {
      versions = versions_of(*theirs);
      std::ignore = context_.store.write(kPrimarysVersionsRecord, model::to_line(versions));
    }
  note_differences();
}

bool is_known_to_sort_right(const Context& context, int postmaster) {
  return context.server.note(kComparedNote) == std::to_string(postmaster) &&
         trouble_since(context, model::kSortingTrouble).empty() &&
         !read_trouble(context, model::kLacksTrouble).what.contains("the locale ");
}

}  // namespace pgmahout::act
