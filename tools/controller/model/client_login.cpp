#include "controller/model/client_login.hpp"

#include <algorithm>

namespace pgmahout::model {

namespace {

constexpr const char* kNoUser = "USER";

std::string database_for(const Cluster& cluster, const std::string& user) {
  const auto& databases = cluster.postgresql.databases;
  if (databases.empty()) return "postgres";
  const auto own = std::ranges::find(databases, user, &Database::owner);
  return own == databases.end() ? databases.front().name : own->name;
}

std::unexpected<Error> cannot_log_in(const std::string& why, const std::string& hint) {
  return std::unexpected(Error{.kind = ErrorKind::refused, .what = why, .hint = hint});
}

}  // namespace

ClientLogin usual_login(const Cluster& cluster) {
  const auto& server = cluster.postgresql;
  const std::string without_users = server.superuser_from_network ? server.superuser : kNoUser;
  const std::string user = server.users.empty() ? without_users : server.users.front().name;
  return {.user = user,
          .database = server.databases.empty() ? "postgres" : server.databases.front().name};
}

Result<ClientLogin> complete_login(const Cluster& cluster, ClientLogin wanted) {
  const auto& server = cluster.postgresql;
  if (wanted.user.empty() && server.users.empty() && !server.superuser_from_network)
    return cannot_log_in("the inventory has no user for applications",
                         "add one to pgmahout_users and run site.yml, or name a role with --user");
  if (wanted.port == ClientPort::pooled && !cluster.pooler.wanted)
    return cannot_log_in("this cluster runs no PgBouncer",
                         "leave --pooled out, or set pgmahout_pgbouncer: true and run site.yml");
  if (wanted.port == ClientPort::read_only && !cluster.proxy.wanted)
    return cannot_log_in("this cluster has no port for reads",
                         "leave --read-only out, or set pgmahout_haproxy: true and run site.yml");
  if (wanted.user.empty()) wanted.user = usual_login(cluster).user;
  if (wanted.user == server.superuser && !server.superuser_from_network)
    return cannot_log_in("the superuser may not log in from the network",
                         "on the primary, run: sudo -u postgres psql");
  if (wanted.port == ClientPort::pooled && !cluster.pooler.admits_all &&
      !std::ranges::contains(cluster.pooler.users, wanted.user))
    return cannot_log_in(
        "PgBouncer does not admit " + wanted.user,
        "leave --pooled out, or add the role to pgmahout_pgbouncer_users and run pgmahout apply");
  if (wanted.database.empty()) wanted.database = database_for(cluster, wanted.user);
  return wanted;
}

Result<Secret> password_of(const Cluster& cluster, const std::string& user) {
  const auto& server = cluster.postgresql;
  if (user == server.superuser) return server.superuser_password;
  const auto found = std::ranges::find(server.users, user, &DatabaseUser::name);
  if (found != server.users.end() && !found->password.empty()) return found->password;
  return cannot_log_in("the inventory does not have the password of " + user,
                       "leave --with-password out, or give the role one in pgmahout_users");
}

}  // namespace pgmahout::model
