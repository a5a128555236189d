#include "ledger.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "decide/failover_decision.hpp"
#include "model/fence_record.hpp"
#include "world.hpp"

namespace pgmahout::simulate {

namespace {

// A Pgpool-II that was killed while its host had the address does not answer PCP after its restart
// until it has searched for the primary (search_primary_node_timeout, 10 s). Its guard then polls
// every second, and waits two before it removes the address.
constexpr Time kTwoHolders{15'000'000};

// The gate removes an old fence between its last check for a fence and the start.
constexpr Time kFromLookToStart{30'000};

// A paused machine cannot have fenced its server. It needs a moment after it resumes, longer if it
// waits for an unreachable host. Synchronous replication keeps its writes from being acknowledged.
bool had_time_to_fence(const World& world, int host) {
  constexpr Time kAfterAPause{6'000'000};
  const auto& machine = world.hosts.at(static_cast<std::size_t>(host));
  return !machine.paused && world.now() - machine.resumed > kAfterAPause;
}

}  // namespace

void Ledger::break_promise(const std::string& what) {
  broken_.push_back(
      fmt::format("{:.3f} s: {}", static_cast<double>(world_.now().count()) / 1e6, what));
}

bool Ledger::is_asynchronous() const {
  return world_.cluster.replication.synchronous == model::Synchronous::off;
}

int Ledger::attempt_through_address() {
  through_address_.insert(rows_);
  return attempt();
}

void Ledger::acknowledge(int node, int row) {
  const auto& server = *world_.servers.at(static_cast<std::size_t>(node));
  if (is_asynchronous() && newest_ && server.branch != newest_ && !had_time_to_fence(world_, node))
    return;
  if (unconfirmed_by_hand_.erase(server.branch) > 0) {
    begin(server.branch);
    count_losses(node);
  }
  acknowledged_.push_back(row);
  last_ = world_.now();
  if (through_address_.erase(row) > 0) last_through_address_ = last_;
  const auto [writer, is_first] = writers_.try_emplace(server.branch, node);
  if (writer->second != node)
    break_promise(fmt::format("{} acknowledges a row on timeline {}, as {} did", node,
                              server.branch->number().number, writer->second));
  const bool stale = newest_ && server.branch != newest_;
  if (std::exchange(stale_, stale) != stale && stale)
    break_promise(fmt::format("{} acknowledges a row on timeline {} after {} began", node,
                              server.branch->number().number, newest_->number().number));
}

void Ledger::begin(const BranchPtr& branch) {
  newest_ = branch;
  newest_since_ = world_.now();
}

void Ledger::promoted_by_hand(int node) {
  const auto& branch = world_.servers.at(static_cast<std::size_t>(node))->branch;
  branch->mark_by_hand();
  unconfirmed_by_hand_.insert(branch);
}

// If every commit needs standbys, a primary that was replaced while cut off may run on for a
// moment: it acknowledges nothing more, and every row that it did acknowledge counts.
void Ledger::promoted(int node) {
  ++promotions_;
  expect(world_.cluster.at(node).may_lead(), "a failover promotes a node that must never lead");
  expect(node != world_.sorts_otherwise, "a failover promotes a node that sorts text differently");
  const auto before = newest_;
  begin(world_.servers.at(static_cast<std::size_t>(node))->branch);
  count_losses(node);
  if (decide::is_powerless(world_.size() - 1, world_.size() - 1, world_.cluster.replication))
    return;
  for (int other = 0; other < world_.size(); ++other) {
    const auto& each = *world_.servers.at(static_cast<std::size_t>(other));
    // A promotion by hand stops no server, so that primary was left behind earlier.
    if (before && before->is_by_hand() && each.branch != before) continue;
    if (unconfirmed_by_hand_.contains(each.branch)) continue;
    // It waits for a first standby, and acknowledges no commit.
    if (!each.was_found && !each.live().names.empty()) continue;
    if (other != node && each.phase == Phase::primary && !each.hung &&
        had_time_to_fence(world_, other))
      break_promise(fmt::format("{} is promoted while {} is primary", node, other));
  }
}

// Asynchronous replication may lose rows, and then has to say so.
void Ledger::count_losses(int node) {
  const auto& server = *world_.servers.at(static_cast<std::size_t>(node));
  const auto is_lost = [&](int row) { return !server.branch->holds(row, server.end); };
  const auto first = std::ranges::find_if(acknowledged_, is_lost);
  if (first != acknowledged_.end() && !is_asynchronous())
    break_promise(
        fmt::format("{} is promoted without row {}, which was acknowledged", node, *first));
  if (is_asynchronous()) lost_[node] = static_cast<int>(std::erase_if(acknowledged_, is_lost));
}

void Ledger::recorded(int node, const std::string& loss) {
  if (const int lost = lost_[node]; lost > 0 && loss == "none")
    break_promise(
        fmt::format("the failover to {} says that nothing is lost; {} acknowledged rows "
                    "are",
                    node, lost));
}

// A server that had passed its gate may come up a moment late. Synchronous replication keeps its
// writes from being acknowledged, and its guard stops it.
void Ledger::came_up_as_primary(int node) {
  check_fence(node);
  const auto& server = *world_.servers.at(static_cast<std::size_t>(node));
  // A branch begun by hand is wrong once a row is acknowledged on it while it lacks earlier rows.
  if (unconfirmed_by_hand_.contains(server.branch)) return;
  const auto is_lost = [&](int row) { return !server.branch->holds(row, server.end); };
  if ((!newest_ || server.branch == newest_) && !is_asynchronous() &&
      std::ranges::any_of(acknowledged_, is_lost))
    break_promise(fmt::format("{} comes up as primary without rows that it acknowledged", node));
  // A timeline whose primary was gone before anybody confirmed a commit of it never was the newest.
  if (!is_asynchronous() && newest_ && !writers_.contains(newest_) && !is_led(newest_))
    return begin(server.branch);
  if (newest_ && server.branch != newest_ && server.started > newest_since_)
    break_promise(fmt::format("{} comes up as primary of timeline {} after {} began", node,
                              server.branch->number().number, newest_->number().number));
}

bool Ledger::is_led(const BranchPtr& branch) const {
  return std::ranges::any_of(world_.servers, [&](const auto& server) {
    return server->phase == Phase::primary && server->branch == branch;
  });
}

// A server that had passed its gate when the fence was written is stopped by the fence's writer.
void Ledger::check_fence(int node) {
  const auto& machine = world_.hosts.at(static_cast<std::size_t>(node));
  const auto record = machine.disk->read(model::kFenceRecord);
  if (!record) return;
  const auto fence = model::parse_fence(*record);
  if (fence.isolated || fence.released) return;
  const Time latest = machine.fenced + kFromLookToStart * machine.slowness;
  if (world_.servers.at(static_cast<std::size_t>(node))->started > latest)
    break_promise(fmt::format("{} comes up as primary though it is fenced", node));
}

void Ledger::lost(int node, const std::string& record) {
  break_promise(fmt::format("{} has lost {} with its power, which was written", node, record));
}

// Nothing is promised of a node that has crashed meanwhile, or that the next failover has taken.
void Ledger::attached(int node, int primary) {
  const auto& server = *world_.servers.at(static_cast<std::size_t>(node));
  if (server.phase == Phase::recovery && primary >= 0 && server.live().follows == primary &&
      !server.streamed)
    break_promise(fmt::format("{} is attached before it has streamed from whom it follows", node));
}

void Ledger::changed_without_lock(int node) {
  break_promise(fmt::format("a failover repoints {} without holding its lock", node));
}

void Ledger::asked_pgpool(int node) {
  if (!world_.has_pgpool())
    break_promise(fmt::format("{} asks Pgpool-II, which is not its manager", node));
}

void Ledger::look_at_address() {
  const auto& holders = world_.virtual_ip.holders();
  if (holders.size() < 2) return both_have_address_.clear();
  for (int one = 0; one < world_.size(); ++one)
    for (int other = one + 1; other < world_.size(); ++other) look_at_two_holders(one, other);
}

// Hosts that cannot reach each other cannot know that both have the address.
void Ledger::look_at_two_holders(int one, int other) {
  const auto& address = world_.virtual_ip;
  const bool both = address.is_at(one) && address.is_at(other);
  const bool know = world_.is_up(one) && world_.is_up(other) && world_.both_ways(one, other);
  if (!both || !know) {
    both_have_address_.erase({one, other});
    return;
  }
  auto& since = both_have_address_.try_emplace({one, other}, world_.now()).first->second;
  if (world_.now() - since < kTwoHolders) return;
  break_promise(fmt::format("{} and {} both have the virtual IP", one, other));
  since = world_.now();
}

// Of two promotions to one timeline number neither can be preferred. A server stopped for that
// reason waits for an administrator, as its refusal says.
void Ledger::audit_standbys() {
  const auto primary = std::ranges::find(world_.servers, Phase::primary,
                                         [](const auto& server) { return server->phase; });
  const auto id = static_cast<int>(primary - world_.servers.begin());
  for (int node = 0; node < world_.size(); ++node) {
    const auto& server = *world_.servers.at(static_cast<std::size_t>(node));
    expect(!server.needs_a_ladder(), fmt::format("in the end no ladder has mended {}", node));
    const bool is_rival = primary != world_.servers.end() && !server.runs() &&
                          server.branch != (*primary)->branch &&
                          server.branch->number() == (*primary)->branch->number();
    if (server.phase != Phase::primary && !is_rival &&
        (server.phase != Phase::recovery || server.source() != id))
      break_promise(fmt::format("in the end {} does not stream from the primary", node));
  }
}

void Ledger::audit() {
  int primaries = 0;
  for (const auto& server : world_.servers) {
    if (server->phase != Phase::primary) continue;
    ++primaries;
    for (const int row : acknowledged_)
      if (!server->branch->holds(row, server->end)) {
        break_promise(fmt::format("in the end row {} is lost, which was acknowledged", row));
        break;
      }
  }
  if (primaries != 1) break_promise(fmt::format("in the end {} servers are primary", primaries));
  audit_standbys();
  if (!world_.has_pgpool()) return;
  const auto holders = world_.virtual_ip.holders().size();
  if (holders != 1)
    break_promise(fmt::format("in the end {} hosts have the virtual IP", holders));
  else if (!world_.virtual_ip.is_in_role())
    break_promise("in the end the virtual IP is not with the leader");
}

}  // namespace pgmahout::simulate
