#pragma once

#include <mutex>

#include "node/act/context.hpp"
#include "node/decide/replay_lag.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act::sites {

/// Looks at the other site's servers, on both sites. It measures how far the follower is behind,
/// and holds this node down if the other site has taken over.
class SiteWatch {
 public:
  explicit SiteWatch(const Context& context);

  void poll();

  /// As they were last seen.
  [[nodiscard]] std::vector<model::SiteServer> other_site() const;
  /// Why this node does not follow; empty: it does.
  void note_obstacle(std::string obstacle);

 private:
  void as_follower(const model::SiteRecord& record, const std::vector<model::SiteServer>& others,
                   std::int64_t asked, model::SiteNote& note);
  void compare_access(const model::SiteServer& primary);
  void as_leader(const model::SiteServer& own, const std::vector<model::SiteServer>& others,
                 std::int64_t asked, model::SiteNote& note);

  const Context& context_;
  ports::SessionPool sessions_;
  Context asking_;
  decide::ReplayLag lag_;
  bool followed_ = false;
  mutable std::mutex mutex_;
  std::vector<model::SiteServer> others_;
  std::string obstacle_;
  ports::TimePoint next_comparison_;
  bool has_other_access_ = false;
};

/// The watch's last note, with the node's record; none if there is no other site.
[[nodiscard]] std::optional<model::SiteNote> site_note(const Context& context);

/// For the gate. Error refused: the other site leads. A site that does not answer closes no gate,
/// or a broken link would stop this one.
[[nodiscard]] model::Result<void> pass_site_gate(const Context& context);

}  // namespace pgmahout::act::sites
