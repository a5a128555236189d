#include "node/act/ladder/waiting_logins.hpp"

#include "node/act/troubles.hpp"

namespace pgmahout::act {

namespace {

// Longer than any of our logins or Pgpool-II's checks waits.
constexpr ports::Duration kAbandonedAfter{6000};
// Longer than Pgpool-II's checks and votes take. A failover must not find the lock gone, and no
// sign of it.
constexpr ports::Duration kLockShown{20000};

// "postgres: NODE: ROLE DATABASE HOST startup waiting"
bool is_own_login(const model::Cluster& cluster, const std::string& title) {
  return std::ranges::any_of(
      std::array<std::string, 4>{model::kNodeRole, model::kPoolerRole, cluster.pgpool.user,
                                 cluster.monitoring.user},
      [&](const std::string& role) { return title.contains(": " + role + " "); });
}

}  // namespace

void WaitingLogins::poll() {
  const auto now = context_.deadline.clock().now();
  std::map<int, ports::TimePoint> waiting;
  bool clients_wait = false;
  for (const auto& login : context_.server.waiting_logins()) {
    const auto since = since_.contains(login.pid) ? since_.at(login.pid) : now;
    waiting.emplace(login.pid, since);
    const bool is_own = is_own_login(context_.cluster, login.title);
    if (is_own && since != now) last_seen_ = now;
    if (is_own && now - since >= kAbandonedAfter) context_.server.end_backend(login.pid);
    clients_wait = clients_wait || (!is_own && since != now);
  }
  since_ = std::move(waiting);
  note(model::kLockedTrouble, last_seen_ && now - *last_seen_ <= kLockShown,
       "the cluster's own logins wait for a lock on a catalog");
  note(model::kClientsLockedTrouble, clients_wait_.poll(clients_wait, now) >= kAbandonedAfter,
       "the logins of clients wait for a lock on a catalog");
}

void WaitingLogins::note(const char* topic, bool is_so, const char* what) const {
  if (is_so) return note_trouble(context_, topic, {.what = what});
  end_trouble(context_, topic);
}

}  // namespace pgmahout::act
