#pragma once

#include "node/act/back_off.hpp"
#include "node/act/rejoin/rejoin.hpp"
#include "node/act/sites/site_watch.hpp"
#include "node/act/stopwatch.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act::sites {

/// Makes this node stream from that primary of the other site, by the cheapest way that works.
[[nodiscard]] model::Result<rejoin::Outcome> rejoin_other_site(const Context& context,
                                                               const model::SiteServer& primary);

/// A rejoin that has lost its primary leaves the follower's server fenced. This lifts that fence if
/// the data are still those of a standby. Error refused: they are not. The caller has the server's
/// lock.
[[nodiscard]] model::Result<void> give_rejoin_up(const Context& context);

/// The work of pgmahout-heal while the other site leads. It keeps the node's server streaming from
/// there, until a node of its own site has taken over.
class Follower {
 public:
  Follower(const Context& context, SiteWatch& watch);

  void poll();

 private:
  enum class Cure : std::uint8_t { rejoin, restart, copy };

  [[nodiscard]] Cure cure_for_standstill(const model::SiteServer& own);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }
  [[nodiscard]] std::vector<model::SiteServer> ask_peers();
  [[nodiscard]] bool is_its_turn(const std::vector<model::SiteServer>& peers);
  [[nodiscard]] model::Result<void> join(const model::SiteRecord& record,
                                         const model::Node& primary);
  [[nodiscard]] bool is_replaced(const model::SiteServer& primary,
                                 const model::SiteServer& own) const;
  void keep_following(const model::SiteRecord& record, const model::SiteServer& own);
  [[nodiscard]] model::Result<void> repair(const model::SiteRecord& record,
                                           const model::SiteServer* primary, Cure cure);
  void fetch_last_wal(const model::SiteServer& own_server,
                      const std::vector<model::SiteServer>& others);
  void stop_acknowledging(const model::SiteServer& primary);
  [[nodiscard]] bool awaits_its_rewind(const model::SiteServer& primary,
                                       const model::SiteServer& own);
  void tidy_up();

  const Context& context_;
  SiteWatch& watch_;
  ports::SessionPool sessions_;
  Context asking_;
  Stopwatch without_sender_;
  Stopwatch astray_;
  Stopwatch joining_;
  Standstill<model::Lsn> replay_;
  BackOff retry_{ports::Duration{1000}, ports::Duration{30000}};
  std::optional<model::Lsn> restarted_at_;
  std::string followed_;
  ports::TimePoint next_look_;
};

}  // namespace pgmahout::act::sites
