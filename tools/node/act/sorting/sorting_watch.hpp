#pragma once

#include "node/act/context.hpp"
#include "node/observe/collations.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Tells `status` and the election if this server's libraries may sort text in another order than
/// the indexes have. A standby compares itself with the primary, whose versions it keeps in a
/// record: it may boot with a new library while the primary is lost. A primary compares itself with
/// what the catalog has recorded.
class SortingWatch {
 public:
  explicit SortingWatch(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll();

 private:
  void judge_primary(const observe::Collations& own) const;
  [[nodiscard]] model::Result<void> judge_standby(const observe::Collations& own,
                                                  const std::string& sender) const;

  const Context& context_;
  ports::SessionPool sessions_;
  ports::Row judged_;  ///< the server's state at the last look
  ports::TimePoint next_look_;
};

}  // namespace pgmahout::act
