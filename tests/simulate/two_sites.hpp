#pragma once

#include <array>
#include <set>

#include "day.hpp"
#include "decide/site_lead.hpp"
#include "model/cluster.hpp"
#include "ports/agent/site_request.hpp"
#include "random.hpp"

namespace pgmahout::simulate::sites {

enum class Runs : std::uint8_t { nothing, primary, standby, follower };

struct SiteHost {
  model::Node node;
  int site = 0;
  bool is_up = true;
  bool is_paused = false;
  bool was_primary = false;
  Runs runs = Runs::nothing;
  std::optional<model::SiteRecord> record;
  model::TimelineHistory history{.timeline = {1}};
  std::vector<int> wal;  ///< a row is a byte

  [[nodiscard]] model::NodeWal reach() const { return {{1}, history, {wal.size()}}; }
  [[nodiscard]] model::SiteServer server() const {
    return {.reach = reach(), .writes = runs == Runs::primary, .has_standbys = true};
  }
};

/// Six hosts, their clients and their guards, and the link between the sites. It has no clock.
class TwoSites {
 public:
  TwoSites(Day& day, bool tells);

  /// Anything can happen between two steps.
  void tick();
  /// As a node's agent.
  [[nodiscard]] model::Result<model::SiteAnswer> step(SiteHost& host,
                                                      const agent::SiteRequest& request);
  /// As `pgmahout site follow`.
  void make_follow(int site);

  [[nodiscard]] SiteHost* primary_of(int site);
  [[nodiscard]] bool has_fault() { return random.below(1000) < fault_rate; }
  void tell(const std::string& line);
  void breaks(const std::string& promise);

  Random random;
  int fault_rate = 0;  ///< of a thousand
  bool is_linked = true;
  bool is_forced = false;  ///< so both sites may write, and the link stays as it is
  std::array<SiteHost, 6> hosts;
  std::map<int, int> acknowledged;  ///< the site of each row

 private:
  [[nodiscard]] std::span<SiteHost, 3> hosts_of(int site);
  [[nodiscard]] SiteHost* other_primary(const SiteHost& host);
  [[nodiscard]] model::Result<void> take_over(SiteHost& host, const agent::SiteRequest& request);
  void strike(SiteHost& host);
  void boot(SiteHost& host);
  void promote(SiteHost& host, model::Timeline timeline);
  void fail_over(int site);
  void guard_leader(SiteHost& host);
  void guard_follower(SiteHost& host, model::SiteRecord record);
  void write(SiteHost& host);

  Day& day_;
  bool tells_;
  int last_row_ = 0;
  std::map<std::uint32_t, int> timelines_{{1, 0}};  ///< the site that began each
};

}  // namespace pgmahout::simulate::sites
