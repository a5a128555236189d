#pragma once

#include <set>
#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Autovacuum's counters are not replicated, and a crash resets them. So a new primary would never
/// learn what was due. This analyzes each table once, which also tells autovacuum of dead rows, and
/// vacuums what ANALYZE cannot report. It gives way to whoever waits for it.
class StatisticsKeeper {
 public:
  /// `asking` has a pool of sessions.
  StatisticsKeeper(const Context& context, const Context& asking)
      : context_(context), asking_(asking) {}

  void poll();

 private:
  /// Returns whether nothing is left to do there.
  [[nodiscard]] bool visit(const std::string& database, const char* due, const std::string& since);
  [[nodiscard]] model::Result<void> run_giving_way(ports::SqlSession& session,
                                                   const std::string& process,
                                                   const std::string& statement) const;

  const Context& context_;
  const Context& asking_;
  std::string since_;           ///< when the counters of this primary began
  std::set<std::string> done_;  ///< since then: steps of databases, and statements that have failed
};

}  // namespace pgmahout::act
