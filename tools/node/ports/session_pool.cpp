#include "node/ports/session_pool.hpp"

namespace pgmahout::ports {

namespace {

std::string key_of(const SqlTarget& target) {
  return target.user + "@" + target.host + ":" + std::to_string(target.port) + "/" +
         target.database;
}

}  // namespace

/// A session in use. It returns to the pool on destruction.
class SessionPool::BorrowedSession : public SqlSession {
 public:
  BorrowedSession(SessionPool& owner, SqlTarget target, Session session, bool is_old)
      : owner_(owner), target_(std::move(target)), session_(std::move(session)), is_old_(is_old) {}
  ~BorrowedSession() override {
    if (session_ && !session_->is_makeshift()) owner_.keep(target_, std::move(session_));
  }
  BorrowedSession(const BorrowedSession&) = delete;
  BorrowedSession& operator=(const BorrowedSession&) = delete;

  [[nodiscard]] model::Result<Rows> run(const Query& query, const Deadline& deadline) override {
    auto repeated = query;
    repeated.is_repeated = query.parameters.empty() && !query.is_once;
    return ask(repeated, deadline);
  }

 private:
  [[nodiscard]] model::Result<Rows> ask(const Query& query, const Deadline& deadline) {
    if (is_old_) {
      is_old_ = false;
      auto rows = session_->run(query, deadline.within(deadline.remaining() / 2));
      if (rows) return rows;
      session_.reset();
    }
    if (!session_) {
      auto opened = owner_.sql_.connect(target_, deadline);
      if (!opened) return std::unexpected(opened.error());
      session_ = std::move(*opened);
    }
    auto rows = session_->run(query, deadline);
    if (!rows) session_.reset();
    return rows;
  }

  SessionPool& owner_;
  SqlTarget target_;
  Session session_;
  bool is_old_;
};

model::Result<std::unique_ptr<SqlSession>> SessionPool::connect(const SqlTarget& target,
                                                                const Deadline& deadline) {
  if (auto kept = take(target))
    return std::make_unique<BorrowedSession>(*this, target, std::move(kept), true);
  auto opened = sql_.connect(target, deadline);
  if (!opened) return opened;
  return std::make_unique<BorrowedSession>(*this, target, std::move(*opened), false);
}

void SessionPool::end() {
  const std::lock_guard lock(mutex_);
  idle_.clear();
}

SessionPool::Session SessionPool::take(const SqlTarget& target) {
  const std::lock_guard lock(mutex_);
  const auto found = idle_.find(key_of(target));
  return found == idle_.end() ? nullptr : std::move(idle_.extract(found).mapped());
}

// A surplus session is closed after the lock is released, because closing may be slow.
void SessionPool::keep(const SqlTarget& target, Session session) {
  const std::lock_guard lock(mutex_);
  idle_[key_of(target)].swap(session);
}

}  // namespace pgmahout::ports
