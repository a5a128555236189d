#pragma once

#include <optional>
#include <string>

#include "node/act/context.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Keeps the records by which a failover knows whether the primary may have committed alone, and
/// the promise by which the commit guard prevents that.
class AloneKeeper {
 public:
  explicit AloneKeeper(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll();

 private:
  struct Look;

  [[nodiscard]] model::Result<Look> look(const Context& bounded) const;
  [[nodiscard]] model::Result<void> keep(const Context& bounded);
  [[nodiscard]] model::Result<void> as_primary(const Context& bounded, const Look& server,
                                               const std::optional<Alone>& record);
  [[nodiscard]] model::Result<void> tell_others(const std::optional<Alone>& record);

  const Context& context_;
  ports::SessionPool sessions_;
  std::optional<model::Lsn> due_;  ///< the end of WAL when the promise held again
  std::optional<Alone> known_to_all_;
  std::string reported_;
};

/// Runs one until the deadline.
void keep_alone_records(const Context& context);

}  // namespace pgmahout::act
