#pragma once

#include <map>
#include <memory>
#include <set>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// The failover lock: an advisory lock on every standby that answers and may lead, each held by an
/// open session. Two failovers that share a standby exclude each other, wherever they run. The lock
/// ends with the process, because a server drops the locks of a broken connection.
class FailoverLock {
 public:
  /// Locks in the order of node ids, to avoid a deadlock. Refused if another failover holds a lock.
  [[nodiscard]] static model::Result<FailoverLock> take(const Context& context,
                                                        const model::Observation& observation,
                                                        int lost_id);

  /// The session on that standby, or null.
  [[nodiscard]] ports::SqlSession* at(int id) const;

  /// Checks that every session still answers, except those of dropped nodes. `first` is asked
  /// first, so that its lock is the first to time out. The error names the node.
  [[nodiscard]] model::Result<void> renew(int first, const std::set<int>& dropped,
                                          const ports::Deadline& deadline);

  /// Stores on every such standby that `winner` is about to begin that timeline. The error names
  /// the node.
  [[nodiscard]] model::Result<void> claim(model::Timeline timeline, const model::Node& winner,
                                          const std::set<int>& dropped,
                                          const ports::Deadline& deadline);

 private:
  std::map<int, std::unique_ptr<ports::SqlSession>> sessions_;
};

}  // namespace pgmahout::act
