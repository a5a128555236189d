#pragma once

#include <functional>
#include <vector>

#include "model/cluster.hpp"
#include "ports/agent/message.hpp"
#include "ports/clock.hpp"
#include "ports/task_runner.hpp"

// One change at a time. Commands and ladders check the cluster first and act later, so each takes
// the lease in between. Every node that answers keeps a note of it. Two changes that share one node
// exclude each other. A failover never asks for the lease.

namespace pgmahout::agent {

/// Answered with {"taken":true}, or with {"taken":false,"purpose":...} while the lease of a silent
/// owner runs out. Refused if another owner has been at work since the asker looked.
struct LeaseRequest {
  std::string owner;  ///< unique to one run
  std::string purpose;
  std::int64_t looked_ms_ago = 0;
  std::int64_t lasts_ms = 0;  ///< 0: the owner gives it back

  static constexpr std::string_view kOperation = "lease";
  static constexpr auto kFields = std::tuple{
      MessageField{"owner", &LeaseRequest::owner}, MessageField{"purpose", &LeaseRequest::purpose},
      MessageField{"looked_ms_ago", &LeaseRequest::looked_ms_ago},
      MessageField{"lasts_ms", &LeaseRequest::lasts_ms}};
};

/// A lease ends so long after its owner was last heard.
inline constexpr ports::Duration kLeaseTime{15000};

struct LeaseWish {
  std::string owner;
  std::string purpose;      ///< for people: "fence postgres2"
  ports::TimePoint looked;  ///< when the owner began to check the cluster
  std::vector<const model::Node*> nodes;
  std::function<model::Result<nlohmann::json>(const model::Node&, const LeaseRequest&,
                                              const ports::Deadline&)>
      ask;
};

/// Takes the lease, renews it while `change` runs, and gives it back. Error refused: another change
/// is at work, or has been since the owner looked; `change` has not run.
[[nodiscard]] model::Result<void> with_lease(const LeaseWish& wish, ports::TaskRunner& runner,
                                             const ports::Deadline& deadline,
                                             const std::function<void()>& change);

}  // namespace pgmahout::agent
