#pragma once

#include <span>

#include "model/two_sites.hpp"

// Which of two sites may write.
namespace pgmahout::decide {

/// The timeline with which a site last took over; 0: none ever did.
[[nodiscard]] model::Timeline last_takeover(const model::TimelineHistory& history);

/// Whether the first has all WAL of the second.
[[nodiscard]] bool has_all_of(const model::NodeWal& one, const model::NodeWal& other);

/// By timeline, and then by position.
[[nodiscard]] bool reaches_further(const model::NodeWal& one, const model::NodeWal& other);

/// The primary among these servers; null: there is none. One with standbys goes before one that was
/// promoted by hand.
[[nodiscard]] const model::SiteServer* site_primary(std::span<const model::SiteServer> servers);

/// Whether the other site has taken over from the site whose node has that WAL.
[[nodiscard]] bool is_superseded(const model::NodeWal& own, const model::SiteServer& other);

/// A server of the other site that runs and refuses our login, or null. It may be a primary that
/// has taken over, unless another one there shows that it follows.
[[nodiscard]] const model::SiteServer* may_lead_unseen(std::span<const model::SiteServer> others);

/// The reverse of is_superseded(): this node's WAL has a takeover that the other site's server
/// lacks.
[[nodiscard]] bool is_replaced(const model::SiteServer& other, const model::NodeWal& own);

/// The record of a node that a change of site has stopped. `before` is none if its site has led.
[[nodiscard]] model::SiteRecord withdrawn(const std::optional<model::SiteRecord>& before,
                                          const model::TimelineHistory& history);

/// The record of a node that this change may promote.
[[nodiscard]] model::SiteRecord standing_by(model::SiteRecord record, const std::string& change);

/// Whether a node with that record follows that primary of the other site.
[[nodiscard]] bool may_follow(const model::SiteRecord& record, const model::SiteServer& primary);

/// The record of a node that has seen that primary of the other site.
[[nodiscard]] model::SiteRecord having_seen(model::SiteRecord record,
                                            const model::SiteServer& primary);

/// Whether a node with that record becomes a standby of that server of its own site.
[[nodiscard]] bool may_join(const model::SiteRecord& record, const model::SiteServer& peer);

/// Whether a follower with that WAL must not begin its rewind yet, because its site could not be
/// promoted meanwhile. `peers` are the site's other servers that may lead, by id; the first
/// `before` of them have a lower id. The last one that runs waits until another streams again.
[[nodiscard]] bool stays_promotable(const model::NodeWal& own, const model::SiteServer& primary,
                                    std::span<const model::SiteServer> peers, std::size_t before);

/// The order to a stopped node to become the primary of its site.
struct Takeover {
  std::string change;
  std::optional<model::NodeWal> goal;  ///< the other site's last WAL; none: it is not known
};

/// The timeline that the node begins. Error refused: it must not.
[[nodiscard]] model::Result<model::Timeline> may_take_over(
    const std::optional<model::SiteRecord>& record, const model::NodeWal& own,
    const Takeover& order);

}  // namespace pgmahout::decide
