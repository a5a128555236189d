#include "controller/agent/site_change.hpp"

#include <algorithm>

#include "decide/refuse.hpp"
#include "decide/site_lead.hpp"
#include "observe/sites_json.hpp"

namespace pgmahout::agent {

namespace {

using SiteAnswers = std::vector<model::SiteAnswer>;
using SitePrimary = model::Result<const model::Node*>;

// The old primary starts again as a follower, and sends from there what a broken link has kept
// back.
constexpr ports::Duration kLastWalStandstill{45000};
constexpr ports::Duration kLastWalPoll{100};

model::Result<SiteAnswers> ask_crew(const SiteCrew& crew, const SiteChange& change,
                                    const char* step) {
  const auto answers = ports::at_once(change.runner, crew.nodes, [&](const model::Node* node) {
    return crew.ask(*node, {.step = step, .change = change.id});
  });
  SiteAnswers all;
  for (const auto& answer : answers) {
    if (!answer) return std::unexpected(answer.error());
    all.push_back(*answer);
  }
  return all;
}

const model::Node* writer_of(const SiteCrew& crew, const SiteAnswers& answers) {
  const auto found = std::ranges::find_if(answers, &model::SiteAnswer::writes);
  return found == answers.end() ? nullptr
                                : crew.nodes.at(static_cast<std::size_t>(found - answers.begin()));
}

// A change that was killed has stopped some nodes, which join no primary. So this site takes over
// from itself.
bool is_half_stopped(const SiteAnswers& answers) {
  return std::ranges::any_of(answers, [](const model::SiteAnswer& answer) {
    return answer.record && answer.record->is_leaving;
  });
}

// Any server may have been primary a moment ago, so each must say how far it has come.
model::Result<model::NodeWal> last_wal_of(const SiteCrew& crew, const SiteAnswers& answers) {
  model::NodeWal last;
  for (std::size_t at = 0; at < answers.size(); ++at) {
    if (crew.nodes[at]->witness) continue;
    if (answers[at].writes)
      return std::unexpected(
          model::Error{.what = "it still accepts writes", .node = crew.nodes[at]->name});
    if (!answers[at].reach)
      return std::unexpected(
          model::Error{.what = "the end of its WAL cannot be read", .node = crew.nodes[at]->name});
    if (decide::reaches_further(*answers[at].reach, last)) last = *answers[at].reach;
  }
  return last;
}

// A node whose server does not run may be in the middle of a copy.
const model::Node* successor_in(const SiteCrew& crew, const SiteAnswers& answers,
                                const std::optional<model::NodeWal>& goal) {
  std::optional<std::size_t> best;
  for (std::size_t at = 0; at < answers.size(); ++at) {
    const auto& reach = answers[at].reach;
    if (!crew.nodes[at]->may_lead() || !reach) continue;
    if (goal && !decide::has_all_of(*reach, *goal)) continue;
    if (!best || decide::reaches_further(*reach, *answers[*best].reach) ||
        (!decide::reaches_further(*answers[*best].reach, *reach) && answers[at].runs &&
         !answers[*best].runs))
      best = at;
  }
  return best ? crew.nodes.at(*best) : nullptr;
}

// As a commit is. Otherwise a failover just after the promotion would lose the last of it.
bool is_kept_by_enough(const SiteCrew& crew, const SiteAnswers& answers,
                       const model::NodeWal& goal) {
  std::size_t servers = 0;
  std::size_t keepers = 0;
  for (std::size_t at = 0; at < answers.size(); ++at) {
    if (!crew.nodes[at]->has_server() || crew.nodes[at]->is_delayed()) continue;
    ++servers;
    if (answers[at].reach && decide::has_all_of(*answers[at].reach, goal)) ++keepers;
  }
  return 2 * keepers > servers;
}

SitePrimary await_successor(const SiteCrew& crew, const SiteChange& change,
                            const model::NodeWal& goal) {
  const auto deadline = change.deadline.within(kLastWalStandstill);
  const model::Node* successor = nullptr;
  model::Lsn furthest;
  const auto is_found = [&] {
    const auto answers = ask_crew(crew, change, "look");
    if (!answers) return false;
    for (const auto& answer : *answers)
      if (answer.reach && answer.reach->end > furthest) {
        furthest = answer.reach->end;
        deadline.note_progress();
      }
    successor = successor_in(crew, *answers, goal);
    return successor != nullptr && is_kept_by_enough(crew, *answers, goal);
  };
  if (ports::wait_until(is_found, deadline, kLastWalPoll)) return successor;
  return std::unexpected(
      model::Error{.what = "the last WAL, up to " + to_string(goal.end) +
                           ", has not reached most servers of the site that shall lead"});
}

// Two rounds: while one node of the site may still be primary, none may join it.
model::Result<SiteAnswers> make_ready(const SiteCrew& crew, const SiteChange& change) {
  auto answers = ask_crew(crew, change, "pause");
  if (answers) answers = ask_crew(crew, change, "withdraw");
  return answers ? ask_crew(crew, change, "stand-by") : answers;
}

SitePrimary take_over_at(const SiteCrew& crew, const SiteChange& change, const model::Node& node,
                         const std::optional<model::NodeWal>& goal) {
  change.on_step("promoting " + node.name);
  SiteRequest request{.step = "take-over", .change = change.id};
  if (goal) request.goal = observe::site_to_json(*goal);
  const auto done = crew.ask(node, request);
  return done ? SitePrimary(&node) : std::unexpected(done.error());
}

// An earlier run was killed after the promotion.
SitePrimary finish_at(const SiteCrew& crew, const SiteChange& change, const model::Node& primary) {
  const auto done = ask_crew(crew, change, "resume");
  return done ? SitePrimary(&primary) : std::unexpected(done.error());
}

SitePrimary stop_and_hand_over(const SiteCrew& from, const SiteCrew& to, const SiteChange& change) {
  change.on_step("stopping the leading site: clients cannot write from here on");
  const auto stopped = ask_crew(from, change, "withdraw");
  const auto goal = stopped ? last_wal_of(from, *stopped) : std::unexpected(stopped.error());
  if (!goal) return std::unexpected(goal.error());
  const auto successor = await_successor(to, change, *goal);
  if (!successor) return successor;
  change.on_step((*successor)->name + " has all WAL, up to " + to_string(goal->end) +
                 " on timeline " + std::to_string(goal->history.timeline.number));
  return take_over_at(to, change, **successor, *goal);
}

}  // namespace

SitePrimary change_site(const SiteCrew& from, const SiteCrew& to, const SiteChange& change) {
  const auto here = ask_crew(from, change, "look");
  const auto there = here ? ask_crew(to, change, "look") : here;
  if (!there) return std::unexpected(there.error());
  if (const auto* primary = writer_of(to, *there)) {
    if (writer_of(from, *here) != nullptr)
      return decide::refuse("both sites accept writes",
                            "run pgmahout site follow on the wrong one");
    if (!is_half_stopped(*there)) return finish_at(to, change, *primary);
  }
  change.on_step("pausing automatic failover");
  auto ready = make_ready(to, change);
  if (ready) ready = ask_crew(from, change, "pause");
  if (!ready) {
    if (std::ranges::none_of(*here, [](const auto& answer) { return answer.record.has_value(); }))
      std::ignore = ask_crew(from, change, "resume");
    return std::unexpected(ready.error());
  }
  auto primary = stop_and_hand_over(from, to, change);
  if (!primary) primary.error().kind = model::ErrorKind::incomplete;
  return primary;
}

SitePrimary promote_site(const SiteCrew& site, bool may_lose, const SiteChange& change) {
  auto answers = ask_crew(site, change, "look");
  if (!answers) return std::unexpected(answers.error());
  if (const auto* primary = writer_of(site, *answers);
      primary != nullptr && !is_half_stopped(*answers))
    return finish_at(site, change, *primary);
  answers = make_ready(site, change);
  if (!answers) return std::unexpected(answers.error());
  const auto* successor = successor_in(site, *answers, std::nullopt);
  if (successor == nullptr) return decide::refuse("no node that may become primary has data", "");
  if (may_lose) return take_over_at(site, change, *successor, std::nullopt);
  const auto proven = site.ask(*successor, {.step = "prove"});
  if (!proven) return std::unexpected(proven.error());
  if (!proven->reach) return decide::refuse("the end of its WAL cannot be read", "");
  const auto ready = await_successor(site, change, *proven->reach);
  return ready ? take_over_at(site, change, **ready, proven->reach) : ready;
}

}  // namespace pgmahout::agent
