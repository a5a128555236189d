#include "decide/patroni/race.hpp"

#include <algorithm>
#include <utility>

#include "decide/observed.hpp"

namespace pgmahout::test {

namespace {

bool begins_with(const std::vector<std::uint32_t>& wal, const std::vector<std::uint32_t>& part) {
  return std::ranges::mismatch(part, wal).in1 == part.end();
}

std::string member_name(int id) { return id < 0 ? "" : observed::silent(id).name; }

}  // namespace

bool may_take_key(const std::vector<int>& answers, int self, int last_leader, int quorum) {
  int votes = 0;
  for (int id = 0; id < std::ssize(answers); ++id) {
    const int answer = answers.at(static_cast<std::size_t>(id));
    if (id == self || answer == kSaysNothing) continue;
    const bool ahead = answer > answers.at(static_cast<std::size_t>(self));
    if (answer == kSaysPrimary || (ahead && id != last_leader)) return false;
    if (!ahead) ++votes;
  }
  return votes >= quorum || self == last_leader;
}

Race::Race(std::uint32_t seed, Gate gate) : random_(seed), gate_(std::move(gate)) {
  const int count = 3 + below(3);
  for (int id = 0; id < count; ++id) members_.push_back({.id = id, .primary = id == 0});
  confirmations_ += below(2);
}

Race::Tally Race::run() {
  for (int steps = 0; steps < 3000; ++steps) {
    if (below(40) == 0) hurt(at(key_ != kNobody && below(3) == 0 ? key_ : below(size())));
    step(at(below(size())));
  }
  for (auto& member : members_) {
    member.up = true;
    member.cut_off = false;
  }
  const auto before = acknowledged_;
  for (int steps = 0; steps < 10000 && acknowledged_ == before; ++steps) step(at(below(size())));
  tally_.writes_again = acknowledged_ != before;
  return tally_;
}

model::NodeState Race::answer_of(const Member& member) {
  if (!member.up || member.cut_off) return observed::silent(member.id);
  const auto& wal = member.wal;
  auto history = observed::history(wal.back());
  for (std::size_t end = 1; end < wal.size(); ++end)
    if (wal[end] != wal[end - 1]) history.ancestors.push_back({{wal[end - 1]}, {end}});
  auto answer = observed::node(member.id, !member.primary, wal.size(), history);
  answer.server->follows = member_name(member.follows);
  answer.server->frozen = !member.primary && member.follows == kNobody;
  answer.server->sender = member_name(member.sender);
  answer.server->receiving = member.sender != kNobody;
  if (answer.server->receiving) answer.server->heard_ms_ago = 0;
  return answer;
}

void Race::hurt(Member& member) {
  if (!member.up || member.cut_off) {
    member.up = true;
    member.cut_off = false;
  } else if (const int kind = below(6); kind == 0) {
    member.up = member.primary = false;
    member.sender = member.follows = kNobody;
    if (key_ == member.id) give_key(key_);
  } else if (kind == 1) {
    member.cut_off = true;
  } else if (kind == 2) {
    give_key(kNobody);
  } else if (kind == 3 && !member.primary && key_ != member.id &&
             member.wal.back() == at(newest_).wal.back()) {
    // Promoted by hand, written to, and stopped by its guard.
    member.wal.insert(member.wal.end(), 5, ++timeline_);
    member.sender = kNobody;
  }
}

void Race::step(Member& member) {
  if (!member.up) return;
  const int kind = below(16);
  if (member.primary && kind < 2) return member.wal.push_back(member.wal.back());
  if (!member.primary && kind == 0) member.sender = member.follows;
  if (kind < 4) return stream(member);
  if (member.cut_off) return;
  if (kind == 4) return watch_lease();
  if (kind == 5) return loop_of_patroni(member);
  if (key_ == member.id && !member.primary) look_at_gate(member);
}

void Race::stream(Member& member) {
  if (member.sender == kNobody) return;
  const Member& from = at(member.sender);
  if (!from.up || !begins_with(from.wal, member.wal)) {
    member.sender = kNobody;
    return;
  }
  member.wal = from.wal;
  const auto confirms = [&](const Member& each) {
    return each.sender == from.id && each.wal == from.wal;
  };
  if (!from.primary || std::ranges::count_if(members_, confirms) < confirmations_) return;
  if (!begins_with(at(newest_).wal, from.wal)) tally_.lost = true;
  if (from.wal.size() > acknowledged_.size()) acknowledged_ = from.wal;
}

void Race::loop_of_patroni(Member& member) {
  if (key_ == member.id) {
    if (member.primary) line_ = {answer_of(member).server->history};
    return;
  }
  if (key_ != kNobody) {
    member.primary = false;
    member.follows = key_;
    // The rewind, which pgmahout-heal does.
    if (answer_of(at(key_)).accepts_writes() && !begins_with(at(key_).wal, member.wal)) {
      member.wal = at(key_).wal;
      member.sender = kNobody;
    }
  } else if (member.primary) {
    member.primary = member.id == newest_;
    if (member.primary) give_key(member.id);
  } else if (recommended_ != kNobody && answer_of(at(recommended_)).server) {
    if (recommended_ == member.id) give_key(member.id);
  } else {
    std::vector<int> answers;
    for (const auto& each : members_) {
      const int said = each.primary ? kSaysPrimary : static_cast<int>(each.wal.size());
      answers.push_back(each.up && !each.cut_off ? said : kSaysNothing);
    }
    if (may_take_key(answers, member.id, newest_, size() - 1 - confirmations_)) give_key(member.id);
  }
}

void Race::watch_lease() {
  if (key_ == kNobody || (at(key_).up && !at(key_).cut_off)) return;
  model::Observation seen;
  for (const auto& each : members_) seen.nodes.push_back(answer_of(each));
  if (!decide::lease_ends_early({.seen = seen, .leader = member_name(key_), .hearing_ms = 1}))
    return;
  ++tally_.leases_ended;
  give_key(kNobody);
}

// One answer a step: so those of a round are of different moments.
void Race::look_at_gate(Member& member) {
  if (seen_.nodes.size() < members_.size())
    return seen_.nodes.push_back(answer_of(members_.at(seen_.nodes.size())));
  decide::Voters voters{.needed = size() - confirmations_};
  for (const auto& node : seen_.nodes) voters.names.push_back(node.name);
  const auto [action, verdict, better] =
      gate_({.seen = seen_, .before = before_, .self = member.id, .voters = voters, .line = line_});
  for (const auto& node : seen_.nodes)
    if (node.name == better) recommended_ = node.id;
  before_ = std::exchange(seen_, {});
  if (action == decide::Promotion::give_way) return give_key(kNobody);
  if (action == decide::Promotion::wait) {
    if (std::ranges::none_of(before_.nodes, &model::NodeState::accepts_writes))
      member.follows = kNobody;
    return;
  }
  ++tally_.promotions;
  newest_ = member.id;
  const auto last_observation =
      before_.nodes.at(static_cast<std::size_t>(member.id)).server.value_or(model::ServerState{});
  line_ = {last_observation.history, last_observation.receive};
  member.primary = true;
  member.follows = member.sender = kNobody;
  member.wal.push_back(++timeline_);
  if (!begins_with(member.wal, acknowledged_)) tally_.lost = true;
}

void Race::give_key(int holder) {
  key_ = holder;
  if (holder != kNobody) recommended_ = kNobody;
  seen_ = before_ = {};
}

}  // namespace pgmahout::test
