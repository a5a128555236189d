#pragma once

#include <functional>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "ports/agent/site_request.hpp"
#include "ports/clock.hpp"
#include "ports/task_runner.hpp"

// The order of the steps that change the leading site. It keeps no state: a run that was killed is
// followed by a whole new one, in either direction.
namespace pgmahout::agent {

/// The nodes of one site that take part.
struct SiteCrew {
  std::vector<const model::Node*> nodes;
  std::function<model::Result<model::SiteAnswer>(const model::Node&, const SiteRequest&)> ask;
};

struct SiteChange {
  std::string id;  ///< of this run; no other has it
  ports::TaskRunner& runner;
  ports::Deadline deadline;
  std::function<void(const std::string&)> on_step;
};

/// Stops the one site, and promotes a node of the other once most have all WAL. Both crews must be
/// whole. Returns the primary. Kind incomplete: perhaps no site leads.
[[nodiscard]] model::Result<const model::Node*> change_site(const SiteCrew& from,
                                                            const SiteCrew& to,
                                                            const SiteChange& change);

/// Promotes the node with the most WAL, without stopping the other site. Unless `may_lose`, that
/// node must prove that the other site was shut down, and that it has all its WAL.
[[nodiscard]] model::Result<const model::Node*> promote_site(const SiteCrew& site, bool may_lose,
                                                             const SiteChange& change);

}  // namespace pgmahout::agent
