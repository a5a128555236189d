#include <set>

#include "model/cluster.hpp"
#include "node/observe/inspect_parts.hpp"

namespace pgmahout::observe {

namespace {

// Time limit per login: long enough for a slow start of a Pgpool-II child, and short enough that a
// target that drops packets does not use up the whole deadline.
constexpr std::chrono::seconds kCap{4};

constexpr const char* kIdentifyServer =
    "SELECT coalesce(current_setting('pgmahout.node', true), current_setting('cluster_name')), "
    "pg_is_in_recovery()";

// A pooler may keep the session open, and one in a template blocks CREATE DATABASE.
constexpr const char* kOpenDatabase =
    "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND "
    "has_database_privilege($1, oid, 'CONNECT') ORDER BY datname <> $2, datname LIMIT 1";

// A user need not have the right to connect to our database, and Pgpool-II 4.6 hides that reason.
// Empty if it has that right, or no other.
std::string other_database(const InspectRequest& request, const ports::SqlTarget& refused,
                           ports::Sql& sql, const ports::Deadline& deadline) {
  ports::SqlTarget ours = refused;
  ours.user = request.pgpool_user;
  ours.password = request.pgpool_password;
  const auto rows = ports::query(
      sql, ours, {.text = kOpenDatabase, .parameters = {refused.user, refused.database}}, deadline);
  if (!rows || rows->rows.empty() || rows->rows[0].at(0) == refused.database) return "";
  return rows->rows[0].at(0).value_or("");
}

}  // namespace

std::vector<model::LoginState> inspect_logins(const InspectRequest& request, ports::Login& login,
                                              ports::Sql& sql, const ports::Deadline& deadline) {
  std::vector<model::LoginState> states;
  std::set<std::string> silent;  // targets that timed out once are not tried again
  for (const LoginRequest& one : request.logins) {
    if (deadline.over()) break;
    model::LoginState state{.kind = one.kind, .user = one.user, .target = one.target};
    if (silent.contains(one.target)) {
      state.failure = "not tried: " + one.target + " did not answer an earlier login";
      states.push_back(std::move(state));
      continue;
    }
    ports::SqlTarget target{.node = request.node,
                            .host = one.target,
                            .port = one.port,
                            .user = one.user,
                            .passfile = "",
                            .password = one.password,
                            .authorities_file = request.authorities_file};
    const auto capped = deadline.within(kCap);
    const bool replication = one.kind == model::LoginKind::replication;
    ports::LoginAnswer answer = login.attempt(target, replication, capped);
    if (one.kind == model::LoginKind::vip && answer.password_asked && !answer.accepted) {
      target.database = other_database(request, target, sql, deadline.within(kCap));
      if (!target.database.empty()) answer = login.attempt(target, false, deadline.within(kCap));
    }
    if (!answer.accepted && deadline.over()) break;
    if (!answer.password_asked && !answer.accepted && capped.over()) silent.insert(one.target);
    state.accepted = answer.accepted;
    state.password_asked = answer.password_asked;
    state.failure = answer.failure;
    states.push_back(std::move(state));
  }
  return states;
}

// The certificate is not verified, because the server behind a port may be another node's.
std::vector<model::PortState> inspect_ports(const InspectRequest& request, ports::Sql& sql,
                                            const ports::Deadline& deadline) {
  constexpr ports::Duration kPortQueryTimeout{4000};
  std::vector<model::PortState> states;
  for (const std::uint16_t port : request.proxy_ports) {
    const bool is_pooler = port == request.pooler_port;
    const ports::SqlTarget target{
        .node = request.node,
        .host = request.address,
        .port = port,
        .user = is_pooler ? model::kPoolerRole : request.pgpool_user,
        .passfile = "/dev/null",
        .password = is_pooler ? request.pooler_password : request.pgpool_password,
        .is_pooler = true};
    const auto rows =
        ports::query(sql, target, {.text = kIdentifyServer}, deadline.within(kPortQueryTimeout));
    model::PortState state{.port = port};
    if (!rows)
      state.failure = rows.error().what;
    else
      state = {.port = port,
               .server = rows->rows.at(0).at(0).value_or(""),
               .writes = rows->rows.at(0).at(1) == "f"};
    states.push_back(std::move(state));
  }
  return states;
}

}  // namespace pgmahout::observe
