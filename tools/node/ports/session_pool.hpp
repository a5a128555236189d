#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "ports/sql.hpp"

namespace pgmahout::ports {

/// A connection pool for polling, because each login costs the server a new process. Use it for
/// read-only queries only: if a reused session gives no result in half of the time, the query is
/// repeated on a new one, since the server may have restarted or packets may have been lost. An
/// open session still works while the postmaster hangs, so it does not prove that clients can
/// connect.
class SessionPool : public Sql {
 public:
  explicit SessionPool(Sql& sql) : sql_(sql) {}

  /// An idle session, or a new one. On destruction it returns to the pool, which keeps one per
  /// target, unless its last query failed.
  [[nodiscard]] model::Result<std::unique_ptr<SqlSession>> connect(
      const SqlTarget& target, const Deadline& deadline) override;

  /// Closes the idle sessions, so that the next caller logs in again.
  void end();

 private:
  class BorrowedSession;
  using Session = std::unique_ptr<SqlSession>;

  [[nodiscard]] Session take(const SqlTarget& target);
  void keep(const SqlTarget& target, Session session);

  Sql& sql_;
  std::mutex mutex_;
  std::map<std::string, Session> idle_;
};

}  // namespace pgmahout::ports
