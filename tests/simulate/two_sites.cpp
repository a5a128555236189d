#include "two_sites.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "observe/sites_json.hpp"

namespace pgmahout::simulate::sites {

namespace {

// By streaming, a rewind or a copy.
void take_wal(SiteHost& host, const SiteHost& source) {
  host.wal = source.wal;
  host.history = source.history;
  host.was_primary = false;
}

// The model's own judgement, so that a mutant of the product's does not blind it.
bool is_prefix(const SiteHost& host, const SiteHost& source) {
  return host.history.timeline <= source.history.timeline && host.wal.size() <= source.wal.size() &&
         std::equal(host.wal.begin(), host.wal.end(), source.wal.begin());
}

void withdraw(SiteHost& host, bool holds_down) {
  auto record = decide::withdrawn(host.record, host.history);
  record.is_down = record.is_down || holds_down;
  if (!host.record || holds_down) host.runs = Runs::nothing;
  host.record = record;
  host.is_paused = true;
}

}  // namespace

TwoSites::TwoSites(Day& day, bool tells) : random(day.number), day_(day), tells_(tells) {
  for (int id = 0; auto& host : hosts) {
    host.site = id / 3;
    host.node = {.name = fmt::format("{}{}", host.site == 0 ? "north" : "south", id % 3), .id = id};
    host.runs = Runs::standby;
    if (host.site == 1) withdraw(host, false);
    ++id;
  }
  hosts[0].runs = Runs::primary;
  hosts[0].was_primary = true;
  fault_rate = 1 + random.below(40);
}

void TwoSites::tell(const std::string& line) {
  if (tells_) day_.story.push_back(line);
}

void TwoSites::breaks(const std::string& promise) {
  tell("BROKEN: " + promise);
  if (day_.broken.empty()) day_.broken.push_back(promise);
}

std::span<SiteHost, 3> TwoSites::hosts_of(int site) {
  return site == 0 ? std::span(hosts).first<3>() : std::span(hosts).last<3>();
}

SiteHost* TwoSites::primary_of(int site) {
  for (auto& host : hosts_of(site))
    if (host.runs == Runs::primary) return &host;
  return nullptr;
}

SiteHost* TwoSites::other_primary(const SiteHost& host) {
  return is_linked ? primary_of(1 - host.site) : nullptr;
}

void TwoSites::tick() {
  auto& chosen = hosts.at(static_cast<std::size_t>(random.below(6)));
  if (has_fault()) strike(chosen);
  if (auto* primary = primary_of(random.below(2)); primary != nullptr && has_fault())
    strike(*primary);
  if (!chosen.is_up && random.chance(40)) boot(chosen);
  if (!is_forced && (is_linked ? has_fault() : random.chance(10))) {
    is_linked = !is_linked;
    tell(is_linked ? "the link is back" : "the link breaks");
  }
  for (const int site : {0, 1}) fail_over(site);
  for (auto& host : hosts) {
    if (!host.is_up || !random.chance(50)) continue;
    if (host.record)
      guard_follower(host, *host.record);
    else
      guard_leader(host);
  }
  for (auto& host : hosts) write(host);
  if (!is_forced && primary_of(0) != nullptr && primary_of(1) != nullptr)
    breaks("both sites accept writes");
}

void TwoSites::strike(SiteHost& host) {
  if (!host.is_up) return;
  tell(host.node.name + " loses power");
  host.is_up = false;
  host.runs = Runs::nothing;
}

void TwoSites::boot(SiteHost& host) {
  tell(host.node.name + " boots");
  host.is_up = true;
}

void TwoSites::promote(SiteHost& host, model::Timeline timeline) {
  tell(fmt::format("{} is promoted to timeline {}", host.node.name, timeline.number));
  ++day_.promotions;
  if (primary_of(host.site) != nullptr) breaks("a site has two primaries");
  if (timelines_.emplace(timeline.number, host.site).first->second != host.site)
    breaks("both sites have begun the same timeline");
  host.history.ancestors.push_back({host.history.timeline, {host.wal.size()}});
  host.history.timeline = timeline;
  host.runs = Runs::primary;
  host.was_primary = true;
}

// The other days prove the failover within a site. Here it is right by construction: it sees the
// disks of all three hosts.
void TwoSites::fail_over(int site) {
  if (primary_of(site) != nullptr || !random.chance(20)) return;
  std::vector<SiteHost*> voters;
  for (auto& host : hosts_of(site))
    if (host.runs == Runs::standby && !host.is_paused) voters.push_back(&host);
  if (voters.size() < 2) return;
  const auto rank = [](const SiteHost* host) {
    return std::pair(host->history.timeline, host->wal.size());
  };
  auto& chosen = **std::ranges::max_element(voters, {}, rank);
  auto timeline = chosen.history.timeline;
  for (const auto& host : hosts_of(site)) timeline = std::max(timeline, host.history.timeline);
  promote(chosen, {timeline.number + 1});
}

void TwoSites::guard_leader(SiteHost& host) {
  if (const auto* other = other_primary(host);
      other != nullptr && decide::is_superseded(host.reach(), other->server())) {
    tell(host.node.name + " holds itself down");
    withdraw(host, true);
    return;
  }
  const auto* primary = primary_of(host.site);
  if (primary == &host) return;
  const bool is_newest = std::ranges::none_of(hosts_of(host.site), [&](const SiteHost& peer) {
    return peer.history.timeline > host.history.timeline;
  });
  if (primary != nullptr && (host.was_primary || random.chance(30))) take_wal(host, *primary);
  if (!host.was_primary)
    host.runs = Runs::standby;
  else if (is_newest)
    host.runs = Runs::primary;
}

// As act/sites/follower.cpp and site_watch.cpp.
void TwoSites::guard_follower(SiteHost& host, model::SiteRecord record) {
  const auto* other = other_primary(host);
  if (other != nullptr) record = decide::having_seen(record, other->server());
  host.record = record;
  if (auto* own = primary_of(host.site);
      own != nullptr && decide::may_join(record, own->server())) {
    tell(host.node.name + " joins " + own->node.name);
    host.record.reset();
    host.is_paused = host.was_primary = false;
    host.runs = Runs::standby;
    if (fault_rate > 0 && random.chance(20)) strike(*own);
    return;
  }
  if (other != nullptr && decide::may_follow(record, other->server()) && random.chance(50)) {
    if (record.is_down) breaks("a node that is held down gave its WAL up unasked");
    take_wal(host, *other);
  }
  if (record.is_down) return;
  host.runs = Runs::follower;
  host.was_primary = false;
  for (const auto& source : hosts_of(1 - host.site))
    if (is_linked && source.runs == Runs::follower && is_prefix(host, source) && random.chance(30))
      take_wal(host, source);
}

// One standby of the same site confirms.
void TwoSites::write(SiteHost& host) {
  if (host.runs != Runs::primary) return;
  host.wal.push_back(++last_row_);
  auto& peer = hosts_of(host.site)[static_cast<std::size_t>(random.below(3))];
  if (peer.runs != Runs::standby || !is_prefix(peer, host)) return;
  take_wal(peer, host);
  acknowledged[last_row_] = host.site;
  ++day_.acknowledged;
}

model::Result<void> TwoSites::take_over(SiteHost& host, const agent::SiteRequest& request) {
  decide::Takeover order{.change = request.change};
  if (request.goal) order.goal = *observe::site_from_json<model::NodeWal>(*request.goal);
  const auto timeline = decide::may_take_over(host.record, host.reach(), order);
  if (!timeline) return std::unexpected(timeline.error());
  host.record.reset();
  host.runs = Runs::standby;
  if (has_fault()) return std::unexpected(model::Error{.what = "it has not started"});
  promote(host, *timeline);
  host.is_paused = has_fault();
  return {};
}

// As act/sites/site_steps.cpp.
model::Result<model::SiteAnswer> TwoSites::step(SiteHost& host, const agent::SiteRequest& request) {
  if (!host.is_up) return std::unexpected(model::Error{.what = "it is off"});
  if (request.step != "look") tell("  " + request.step + " " + host.node.name);
  if (request.step == "pause") host.is_paused = true;
  if (request.step == "resume" && !host.record) host.is_paused = false;
  if (request.step == "withdraw") withdraw(host, false);
  if (request.step == "stand-by") {
    if (!host.record) return std::unexpected(model::Error{.what = "its site has taken over"});
    host.record = decide::standing_by(*host.record, request.change);
  }
  if (request.step == "take-over")
    if (const auto done = take_over(host, request); !done) return std::unexpected(done.error());
  return model::SiteAnswer{host.record, host.reach(), host.runs != Runs::nothing,
                           host.runs == Runs::primary};
}

void TwoSites::make_follow(int site) {
  for (auto& host : hosts_of(site))
    if (const auto* other = other_primary(host); other != nullptr && host.record) {
      host.record = decide::having_seen({.taken = host.record->taken}, other->server());
      take_wal(host, *other);
    }
}

}  // namespace pgmahout::simulate::sites
