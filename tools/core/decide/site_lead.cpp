#include "decide/site_lead.hpp"

#include <algorithm>
#include <tuple>

#include "decide/refuse.hpp"

namespace pgmahout::decide {

namespace {

model::Timeline after_skip(model::Timeline timeline) {
  return {timeline.number + model::kTimelinesSkipped};
}

model::Timeline takeover_of(const model::SiteServer& server) {
  return last_takeover(server.reach->history);
}

}  // namespace

model::Timeline last_takeover(const model::TimelineHistory& history) {
  auto child = history.timeline;
  for (auto parent = history.ancestors.rbegin(); parent != history.ancestors.rend(); ++parent) {
    if (child >= after_skip(parent->from)) return child;
    child = parent->from;
  }
  return {};
}

bool has_all_of(const model::NodeWal& one, const model::NodeWal& other) {
  return one.cluster == other.cluster && one.end >= other.end &&
         lineage_of(other.position(), other.history, one.history) == model::Lineage::ancestor;
}

bool reaches_further(const model::NodeWal& one, const model::NodeWal& other) {
  return std::tie(one.history.timeline, one.end) > std::tie(other.history.timeline, other.end);
}

const model::SiteServer* site_primary(std::span<const model::SiteServer> servers) {
  const auto rank = [](const model::SiteServer& server) {
    return std::tuple(server.has_standbys, server.reach->history.timeline);
  };
  const model::SiteServer* best = nullptr;
  for (const auto& server : servers)
    if (server.writes && (best == nullptr || rank(server) > rank(*best))) best = &server;
  return best;
}

// A promotion by hand skips no numbers, so it cannot stop the other site.
bool is_superseded(const model::NodeWal& own, const model::SiteServer& other) {
  return other.writes && other.reach->cluster == own.cluster &&
         takeover_of(other) > last_takeover(own.history);
}

const model::SiteServer* may_lead_unseen(std::span<const model::SiteServer> others) {
  const auto found = std::ranges::find_if(others, &model::SiteServer::refuses_us);
  const bool follows = std::ranges::any_of(others, &model::SiteServer::is_follower);
  return found == others.end() || follows ? nullptr : &*found;
}

bool is_replaced(const model::SiteServer& other, const model::NodeWal& own) {
  return other.reach->cluster == own.cluster && takeover_of(other) < last_takeover(own.history);
}

model::SiteRecord withdrawn(const std::optional<model::SiteRecord>& before,
                            const model::TimelineHistory& history) {
  auto record = before.value_or(model::SiteRecord{.taken = after_skip(history.timeline)});
  record.takeover = std::max(record.takeover, last_takeover(history));
  record.is_leaving = true;
  record.change.clear();
  return record;
}

model::SiteRecord standing_by(model::SiteRecord record, const std::string& change) {
  record.is_down = record.is_leaving = false;
  record.change = change;
  return record;
}

// A site that was replaced may not know of that yet.
bool may_follow(const model::SiteRecord& record, const model::SiteServer& primary) {
  return !record.is_down && takeover_of(primary) >= record.takeover;
}

model::SiteRecord having_seen(model::SiteRecord record, const model::SiteServer& primary) {
  record.taken = std::max(record.taken, primary.reach->history.timeline);
  if (!may_follow(record, primary)) return record;
  record.takeover = takeover_of(primary);
  record.is_leaving = false;
  return record;
}

bool may_join(const model::SiteRecord& record, const model::SiteServer& peer) {
  return peer.writes && !record.is_down && !record.is_leaving &&
         takeover_of(peer) > record.takeover;
}

bool stays_promotable(const model::NodeWal& own, const model::SiteServer& primary,
                      std::span<const model::SiteServer> peers, std::size_t before) {
  const auto follows = [&](const model::NodeWal& wal) {
    return lineage_of(wal.position(), wal.history, primary.reach->history) ==
           model::Lineage::ancestor;
  };
  const auto runs = [](const model::SiteServer& peer) { return peer.reach.has_value(); };
  const auto is_whole = [&](const model::SiteServer& peer) {
    return runs(peer) && peer.sender == primary.address && follows(*peer.reach);
  };
  return own.cluster == primary.reach->cluster && !follows(own) &&
         std::ranges::none_of(peers, is_whole) && std::ranges::none_of(peers.subspan(before), runs);
}

// An order may arrive long after its command was killed, when the other site leads again.
model::Result<model::Timeline> may_take_over(const std::optional<model::SiteRecord>& record,
                                             const model::NodeWal& own, const Takeover& order) {
  if (!record || record->change != order.change)
    return refuse("another change of site has begun meanwhile", "see pgmahout status");
  if (!order.goal) return after_skip(std::max(own.history.timeline, record->taken));
  if (!has_all_of(own, *order.goal))
    return refuse("its WAL ends at " + to_string(own.end) + ", and the other site's at " +
                      to_string(order.goal->end),
                  "");
  return after_skip(own.history.timeline);
}

}  // namespace pgmahout::decide
