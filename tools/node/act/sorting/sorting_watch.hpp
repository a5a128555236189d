#pragma once

#include "node/act/context.hpp"
#include "node/observe/collations.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Tells `status` and the election if this server's libraries may sort text in another order than
/// the indexes have. A standby compares itself with the primary, whose versions it keeps in a
/// record: it may boot with a new library while the primary is lost. A primary compares itself with
/// what the catalog has recorded. It also names the locales and libraries that the host lacks.
class SortingWatch {
 public:
  explicit SortingWatch(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll();

 private:
  [[nodiscard]] model::Result<void> compare(const Context& bounded) const;
  void judge_primary(const observe::Collations& own) const;
  void judge_standby(const observe::Collations& own, const std::string& sender) const;

  const Context& context_;
  ports::SessionPool sessions_;
  ports::Row judged_;  ///< the server's state at the last look
  ports::TimePoint next_look_;
  int failures_ = 0;  ///< in a row
};

/// Whether that watch has compared this very server, and has found nothing against its readers.
[[nodiscard]] bool is_known_to_sort_right(const Context& context, int postmaster);

}  // namespace pgmahout::act
