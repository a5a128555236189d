#pragma once

#include <map>
#include <string>

#include "node/act/context.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Keeps the function by which PgBouncer looks passwords up, on the primary. PgBouncer 1.18 calls
/// it in the client's database, so every database gets it, also one that a user has just made.
class LookupKeeper {
 public:
  explicit LookupKeeper(const Context& context) : context_(context), sessions_(context.sql) {}

  /// Costs one query while there is no new database.
  void poll();

  /// One round. Returns the number of databases that it changed.
  [[nodiscard]] model::Result<std::size_t> put_back();

 private:
  [[nodiscard]] model::Result<bool> mend(const std::string& database, const std::string& grant);

  const Context& context_;
  ports::SessionPool sessions_;
  std::map<std::string, ports::TimePoint> next_visit_;  ///< by the database's oid
  std::map<std::string, model::Error> failures_;        ///< of the last visits, likewise
};

}  // namespace pgmahout::act
