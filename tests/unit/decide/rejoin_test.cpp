#include <doctest/doctest.h>

#include "decide/observed.hpp"
#include "node/decide/rejoin_decision.hpp"

using namespace pgmahout;
using decide::RejoinAction;
using model::Rejoin;

namespace {

constexpr model::SystemIdentifier kCluster{7};
constexpr model::SystemIdentifier kOther{8};

// n1 was promoted at 500: its timeline 2 left timeline 1 there.
decide::RejoinFacts seen_primary() {
  auto state = *observed::primary(1, observed::history(2, {{1, 500}})).server;
  state.system_identifier = kCluster;
  return {.primary_name = "n1",
          .primary_host = "192.0.2.1",
          .primary_port = 5432,
          .primary = std::move(state)};
}

decide::RejoinFacts stopped(bool standby, std::uint64_t end,
                            const model::TimelineHistory& way = observed::history(1)) {
  auto facts = seen_primary();
  facts.control = model::ControlData{.system_identifier = kCluster,
                                     .shut_down = !standby,
                                     .was_standby = standby,
                                     .checksums = true};
  facts.end = {way.timeline, {end}};
  facts.history = way;
  return facts;
}

decide::RejoinFacts running(const model::NodeState& node) {
  auto facts = stopped(node.server->in_recovery, 0);
  facts.postmaster_runs = true;
  facts.server = node.server;
  facts.server->system_identifier = kCluster;
  return facts;
}

decide::RejoinFacts streaming_from(const std::string& host) {
  auto facts = running(observed::standby(0, 400));
  facts.server->receiving = true;
  facts.server->sender_host = host;
  facts.server->sender_port = 5432;
  return facts;
}

RejoinAction action_for(const decide::RejoinFacts& facts) {
  const auto decision = decide::decide_rejoin(facts);
  REQUIRE_MESSAGE(decision.has_value(), (decision ? "" : decision.error().what));
  CHECK_FALSE(decision->reason.empty());
  return decision->action;
}

bool is_refused(const decide::RejoinFacts& facts, const std::string& why) {
  const auto decision = decide::decide_rejoin(facts);
  if (decision) return false;
  CAPTURE(decision.error().what);
  CHECK(decision.error().what.find(why) != std::string::npos);
  return decision.error().kind == model::ErrorKind::refused && !decision.error().hint.empty();
}

}  // namespace

TEST_CASE("a standby that streams from the primary is left alone") {
  CHECK(action_for(streaming_from("192.0.2.1")) == RejoinAction::nothing);
  CHECK(action_for(streaming_from("192.0.2.9")) == RejoinAction::repoint);
}

TEST_CASE("a running standby in the primary's history is pointed at the primary") {
  CHECK(action_for(running(observed::standby(0, 500))) == RejoinAction::repoint);
  CHECK(action_for(running(observed::standby(0, 501))) == RejoinAction::rewind);
  auto manual = running(observed::standby(0, 500));
  manual.policy = Rejoin::manual;
  CHECK(action_for(manual) == RejoinAction::repoint);
}

TEST_CASE("a standby ahead of the primary is copied, unless it has a commit more") {
  const auto same = observed::history(2, {{1, 500}});
  CHECK(action_for(running(observed::standby(0, 1000, same))) == RejoinAction::repoint);
  CHECK(action_for(running(observed::standby(0, 1001, same))) == RejoinAction::clone);
  CHECK(is_refused(running(observed::standby(0, 1034, same)), "the primary went back in time"));
}

TEST_CASE("a stopped standby is started if its WAL is in the primary's history") {
  CHECK(action_for(stopped(true, 500)) == RejoinAction::start);
  CHECK(action_for(stopped(true, 501)) == RejoinAction::rewind);
}

TEST_CASE("a former primary is rewound, wherever it ended") {
  for (const auto end : {400U, 900U})
    CHECK(action_for(stopped(false, end)) == RejoinAction::rewind);
  auto crashed = stopped(false, 500);
  crashed.control->shut_down = false;
  CHECK(action_for(crashed) == RejoinAction::rewind);
}

TEST_CASE("a former primary that was stopped in order where the new one went on just starts") {
  auto facts = stopped(false, 500);
  CHECK(action_for(facts) == RejoinAction::start);
  facts.rewind_cut_off = true;
  CHECK(action_for(facts) == RejoinAction::clone);
}

TEST_CASE("a copy that was never started is a standby, regardless of its control file") {
  auto facts = stopped(false, 500);
  facts.unused_copy = true;
  CHECK(action_for(facts) == RejoinAction::start);
  facts.end.lsn = {501};
  CHECK(action_for(facts) == RejoinAction::clone);
}

TEST_CASE("a writable node on an abandoned timeline is stopped first") {
  CHECK(action_for(running(observed::primary(0))) == RejoinAction::fence);
  auto manual = running(observed::primary(0));
  manual.policy = Rejoin::manual;
  CHECK(action_for(manual) == RejoinAction::fence);
  CHECK(is_refused(running(observed::primary(0, observed::history(2, {{1, 500}}))), "as on n1"));
  CHECK(is_refused(running(observed::primary(0, observed::history(2, {{1, 400}}))), "as on n1"));
}

TEST_CASE("where pg_rewind cannot help it is copied") {
  auto no_hints = stopped(false, 900);
  no_hints.control->checksums = false;
  CHECK(action_for(no_hints) == RejoinAction::clone);
  no_hints.control->hint_bits_logged = true;
  CHECK(action_for(no_hints) == RejoinAction::rewind);
  for (auto gone : {stopped(true, 100), running(observed::standby(0, 100))}) {
    gone.wal_is_gone = true;
    CHECK(action_for(gone) == RejoinAction::clone);
    gone.policy = Rejoin::rewind;
    CHECK(is_refused(gone, "does not have the WAL"));
  }
  auto cut_off = stopped(true, 100);
  cut_off.rewind_cut_off = true;
  CHECK(action_for(cut_off) == RejoinAction::clone);
  auto failed = stopped(false, 900);
  failed.rewind_failed = true;
  CHECK(action_for(failed) == RejoinAction::clone);
  CHECK(action_for(stopped(false, 900, observed::history(2, {{1, 400}}))) == RejoinAction::clone);
  CHECK(action_for(seen_primary()) == RejoinAction::clone);
}

TEST_CASE("an action that the policy forbids is refused") {
  auto rewind_only = stopped(false, 900);
  rewind_only.policy = Rejoin::rewind;
  CHECK(action_for(rewind_only) == RejoinAction::rewind);
  rewind_only.rewind_failed = true;
  CHECK(is_refused(rewind_only, "copied afresh"));
  auto manual = stopped(false, 900);
  manual.policy = Rejoin::manual;
  CHECK(is_refused(manual, "manual"));
  auto empty = seen_primary();
  empty.policy = Rejoin::manual;
  CHECK(is_refused(empty, "no database cluster"));
}

TEST_CASE("a state that cannot be judged is refused") {
  auto no_primary = stopped(true, 100);
  no_primary.primary.in_recovery = true;
  CHECK(is_refused(no_primary, "in recovery"));
  auto foreign = stopped(true, 100);
  foreign.control->system_identifier = kOther;
  CHECK(is_refused(foreign, "another cluster"));
  foreign.gives_way = true;
  CHECK(action_for(foreign) == RejoinAction::clone);
  auto files = seen_primary();
  files.other_files = true;
  CHECK(is_refused(files, "no database cluster"));
  CHECK(is_refused(stopped(true, 900, observed::history(3, {{1, 400}, {2, 450}})), "only on 2"));
  CHECK(is_refused(stopped(false, 900, observed::history(2, {{1, 500}})), "very timeline"));
  auto promoting = running(observed::standby(0, 500));
  promoting.server->promoting = true;
  CHECK(is_refused(promoting, "promote"));
}

TEST_CASE("the fork of two timeline histories is found") {
  using observed::history;
  CHECK(model::fork_of(history(1), history(2, {{1, 500}})) ==
        model::WalPosition{.timeline = {1}, .lsn = {500}});
  CHECK(model::fork_of(history(2, {{1, 400}}), history(3, {{1, 500}})) ==
        model::WalPosition{.timeline = {1}, .lsn = {400}});
  CHECK(model::fork_of(history(3, {{1, 400}, {2, 600}}), history(4, {{1, 400}, {2, 550}})) ==
        model::WalPosition{.timeline = {2}, .lsn = {550}});
  CHECK(model::fork_of(history(3, {{1, 400}}), history(2, {{1, 400}})) ==
        model::WalPosition{.timeline = {1}, .lsn = {400}});
  CHECK_FALSE(model::fork_of(history(1), history(1)).has_value());
  CHECK_FALSE(model::fork_of(history(2), history(1)).has_value());
}

// The primary knew of a timeline 2 from 9000 on, and was promoted at 500, long before it got there.
TEST_CASE("a history that names a later fork than the true one does not hide diverged WAL") {
  const auto misstated = observed::history(3, {{1, 9000}, {2, 500}});
  const auto under = [&](decide::RejoinFacts facts) {
    facts.primary.history = misstated;
    facts.primary.timeline = misstated.timeline;
    return facts;
  };
  CHECK(action_for(under(stopped(true, 500))) == RejoinAction::start);
  CHECK(action_for(under(stopped(true, 501))) == RejoinAction::clone);
  CHECK(action_for(under(stopped(false, 9500))) == RejoinAction::clone);

  auto receiving = under(running(observed::standby(0, 900, misstated)));
  receiving.control->min_recovery = {{1}, {500}};
  CHECK(action_for(receiving) == RejoinAction::repoint);
  receiving.control->min_recovery = {{1}, {600}};
  receiving.policy = Rejoin::manual;
  CHECK(is_refused(receiving, "it came to 0/258 on timeline 1, which is not in n1's history"));
}

TEST_CASE("a misstated fork in the common past does not keep a node from being rewound") {
  auto facts = stopped(false, 900, observed::history(3, {{1, 9000}, {2, 500}}));
  facts.primary.history = observed::history(4, {{1, 9000}, {2, 500}, {3, 800}});
  facts.primary.timeline = facts.primary.history.timeline;
  CHECK(action_for(facts) == RejoinAction::rewind);
}

TEST_CASE("a delayed standby keeps its past if it has not replayed what diverged") {
  auto facts = stopped(true, 600);
  facts.control->min_recovery = {{1}, {500}};
  CHECK(action_for(facts) == RejoinAction::rewind);
  facts.is_delayed = true;
  CHECK(action_for(facts) == RejoinAction::trim);
  facts.control->min_recovery = {{1}, {501}};
  CHECK(action_for(facts) == RejoinAction::rewind);
}

TEST_CASE("a stuck node is copied, and its data are kept unless the primary has all of them") {
  const auto keeps = [](decide::RejoinFacts facts) {
    facts.is_stuck = true;
    facts.policy = Rejoin::clone;
    CHECK(action_for(facts) == RejoinAction::clone);
    return decide::may_hold_only_copy(facts);
  };
  CHECK_FALSE(keeps(stopped(true, 400)));
  CHECK(keeps(stopped(true, 600)));
  CHECK(keeps(stopped(false, 400)));
}

TEST_CASE("a node without a readable control file is copied only from a primary beyond doubt") {
  auto facts = seen_primary();
  facts.is_unreadable = true;
  facts.policy = Rejoin::clone;
  CHECK(action_for(facts) == RejoinAction::clone);
  facts.primary.elected = false;
  CHECK(is_refused(facts, "promoted by hand"));
}
