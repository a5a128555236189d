#pragma once

#include "node/act/context.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Tells `status`, the election and the ladder that the local server has seen a damaged page, or
/// lacks a file that it needs. A crash resets the server's statistics, so a record keeps the page
/// until the data directory is replaced, or a person calls pg_stat_reset(). A primary that lacks
/// WAL is made to write a checkpoint, after which it needs that WAL no more.
class DamageWatch {
 public:
  explicit DamageWatch(const Context& context) : context_(context), sessions_(context.sql) {}

  void poll();

 private:
  void note_lacking_files();
  void leave_lost_wal_behind() const;
  [[nodiscard]] model::Result<void> update_record(std::optional<std::string>& record);

  const Context& context_;
  ports::SessionPool sessions_;
};

}  // namespace pgmahout::act
