#include "site_changes.hpp"

#include <algorithm>

#include "controller/agent/site_change.hpp"
#include "two_sites.hpp"

namespace pgmahout::simulate {

namespace sites {

constexpr int kTicksOfRest = 200;

/// Thrown when the command is killed.
struct Killed {};

/// The user's machine. Its waits let the sites go on, and it asks the nodes in any order.
class User : public ports::Clock, public ports::TaskRunner {
 public:
  explicit User(TwoSites& sites) : sites_(sites) {}

  /// An order to take over may arrive at any later time.
  void wait(int ticks) {
    for (; ticks > 0; --ticks) {
      sites_.tick();
      if (!late_.empty() && sites_.random.chance(3)) {
        sites_.tell("a late order arrives");
        std::ignore = sites_.step(*late_.back().first, late_.back().second);
        late_.pop_back();
      }
    }
  }

  bool switch_to(int site) {
    return command("switchover", site, [&](const agent::SiteChange& change) {
      return agent::change_site(crew(1 - site), crew(site), change).has_value();
    });
  }

  bool force(int site) {
    return command("forced promotion", site, [&](const agent::SiteChange& change) {
      return agent::promote_site(crew(site), true, change).has_value();
    });
  }

  [[nodiscard]] ports::TimePoint now() const override { return ports::TimePoint(uptime_); }
  [[nodiscard]] ports::Duration uptime() const override { return uptime_; }
  [[nodiscard]] std::chrono::system_clock::time_point wall_time() const override { return {}; }
  void sleep_for(ports::Duration /*duration*/) override { uptime_ += std::chrono::seconds(5); }

  void run(const std::vector<std::function<void()>>& pieces) override {
    const auto first = static_cast<std::size_t>(sites_.random.below(3));
    for (std::size_t at = 0; at < pieces.size(); ++at) pieces[(first + at) % pieces.size()]();
  }

 private:
  bool command(const std::string& name, int site,
               const std::function<bool(const agent::SiteChange&)>& work) {
    sites_.tell(name + (site == 0 ? " to north" : " to south"));
    try {
      return work({.id = std::to_string(++commands_),
                   .runner = *this,
                   .deadline = {*this, std::chrono::hours(1)},
                   .on_step = [this](const std::string& step) { sites_.tell(step); }});
    } catch (const Killed&) {
      sites_.tell("the command is killed");
      return false;
    }
  }

  model::Result<model::SiteAnswer> ask(SiteHost& host, const agent::SiteRequest& request) {
    wait(1);
    if (request.step == "take-over" && sites_.fault_rate > 0 && sites_.random.chance(25)) {
      late_.emplace_back(&host, request);
      throw Killed{};
    }
    if (sites_.has_fault() && sites_.random.chance(30)) throw Killed{};
    auto answer = sites_.step(host, request);
    if (sites_.has_fault() && sites_.random.chance(30))
      answer = std::unexpected(model::Error{.what = "no answer"});
    return answer;
  }

  agent::SiteCrew crew(int site) {
    agent::SiteCrew made{.ask = [this](const model::Node& node, const agent::SiteRequest& request) {
      return ask(sites_.hosts.at(static_cast<std::size_t>(node.id)), request);
    }};
    for (const auto& host : sites_.hosts)
      if (host.site == site) made.nodes.push_back(&host.node);
    return made;
  }

  TwoSites& sites_;
  ports::Duration uptime_{0};
  int commands_ = 0;
  std::vector<std::pair<SiteHost*, agent::SiteRequest>> late_;
};

void audit(TwoSites& sites, int leader) {
  const auto* primary = sites.primary_of(leader);
  if (primary == nullptr) return sites.breaks("in the end the chosen site cannot write");
  const std::set<int> rows(primary->wal.begin(), primary->wal.end());
  for (const auto& [row, site] : sites.acknowledged)
    if (!rows.contains(row) && (site == leader || !sites.is_forced))
      return sites.breaks("an acknowledged row is lost");
  for (const auto& host : sites.hosts) {
    const auto wanted = host.site == leader ? Runs::standby : Runs::follower;
    if (&host != primary && (host.runs != wanted || host.history != primary->history))
      sites.breaks("in the end " + host.node.name + " does not follow");
    if (host.site == leader && host.is_paused)
      sites.breaks("in the end " + host.node.name + " is paused");
  }
}

// The user gives orders in either direction, whatever became of the last one.
int change_at_will(TwoSites& sites, User& user) {
  for (int commands = 0; commands < 5; ++commands) {
    user.wait(sites.random.below(30));
    std::ignore = user.switch_to(sites.random.below(2));
  }
  sites.fault_rate = 0;
  user.wait(kTicksOfRest);
  const int leader = sites.random.below(2);
  if (!user.switch_to(leader)) sites.breaks("the command fails although nothing is broken");
  user.wait(kTicksOfRest);
  return leader;
}

// The old site goes on writing and failing over while it is cut off.
void force_promotion(TwoSites& sites, User& user, int site) {
  sites.is_forced = true;
  sites.is_linked = false;
  sites.fault_rate = 1 + sites.random.below(60);
  user.wait(sites.random.below(100));
  std::ignore = user.force(site);
  user.wait(sites.random.below(100));
  sites.fault_rate = 0;
  user.wait(kTicksOfRest);
  if (!user.force(site)) sites.breaks("the promotion fails although nothing is broken");
  sites.is_linked = true;
  user.wait(kTicksOfRest);
  for (const auto& host : sites.hosts)
    if (host.site != site && host.runs != Runs::nothing)
      sites.breaks("the old site sees the new one, and " + host.node.name + " runs");
  sites.make_follow(1 - site);
  user.wait(kTicksOfRest);
}

}  // namespace sites

Day live_sites(std::uint64_t number, const Telling& telling) {
  Day day{.number = number};
  sites::TwoSites sites(day, telling.story);
  sites::User user(sites);
  const int leader = sites::change_at_will(sites, user);
  sites::audit(sites, leader);
  if (number % 3 == 0 && day.broken.empty()) {
    sites.acknowledged.clear();
    sites::force_promotion(sites, user, 1 - leader);
    sites::audit(sites, 1 - leader);
  }
  return day;
}

}  // namespace pgmahout::simulate
