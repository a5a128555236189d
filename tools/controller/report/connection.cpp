#include "controller/report/connection.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string_view>

#include "controller/model/safe_text.hpp"
#include "model/entrance.hpp"

namespace pgmahout::report {

namespace {

// A value in a libpq connection string, single-quoted if necessary.
std::string keyword_value(const std::string& text) {
  if (!text.empty() && text.find_first_of(" '\\\"$`") == std::string::npos) return text;
  std::string quoted = "'";
  for (const char each : text)
    quoted += each == '\'' || each == '\\' ? std::string("\\") + each : std::string(1, each);
  return quoted + "'";
}

// The timers as libpq parameters, for a connection string or a URI.
std::string timer_words(const model::ClientTimers& timers, char between) {
  return fmt::format(
      "connect_timeout={1}{0}keepalives_idle={2}{0}keepalives_interval={3}{0}keepalives_count={4}"
      "{0}tcp_user_timeout={5}",
      between, timers.connect_seconds, timers.idle_seconds, timers.interval_seconds, timers.count,
      timers.unanswered_ms);
}

// libpq and JDBC have the same names for these.
std::string encryption_words(const model::Cluster& cluster, char between) {
  if (cluster.tls.mode != model::TlsMode::required) return "";
  return fmt::format("{0}sslmode=verify-full{0}sslrootcert=ca.crt", between);
}

std::string psql(const std::string& hosts, int port, const std::string& words) {
  return fmt::format("psql \"host={} port={} {}\"", hosts, port, words);
}

std::string addresses(const model::Cluster& cluster) {
  std::string list;
  for (const auto& node : cluster.nodes) list += (list.empty() ? "" : ",") + node.address;
  return list;
}

// A URL's query, from words that each begin with "&".
std::string query_of(const std::string& words) {
  return words.empty() ? "" : "?" + words.substr(1);
}

// ADO.NET's quoting.
std::string npgsql_value(const std::string& text) {
  if (text.find_first_of(" ;='\"") == std::string::npos) return text;
  std::string quoted = "'";
  for (const char each : text) quoted += std::string(each == '\'' ? 2 : 1, each);
  return quoted + "'";
}

// For drivers without tcp_user_timeout. Nothing else ends their wait for a host that has gone.
constexpr int kStatementSeconds = 60;

/// Where clients connect, and as whom.
struct ClientEndpoint {
  std::string user;
  std::string database;
  int port = 0;
  std::string hosts;  ///< with commas between them
  std::string place;  ///< hosts, port and database, as in a URL
};

ClientEndpoint endpoint_of(const model::Cluster& cluster) {
  const auto& server = cluster.postgresql;
  const std::string without_users = server.superuser_from_network ? server.superuser : "USER";
  ClientEndpoint endpoint{
      .user = server.users.empty() ? without_users : server.users.front().name,
      .database = server.databases.empty() ? "postgres" : server.databases.front().name,
      .port = cluster.proxy.wanted ? cluster.proxy.write_port : cluster.pgpool.port,
      .hosts = fmt::format("{}", fmt::join(model::entrance_hosts(cluster), ","))};
  for (const auto& host : model::entrance_hosts(cluster))
    endpoint.place += fmt::format("{}{}:{}", endpoint.place.empty() ? "" : ",",
                                  host.contains(':') ? "[" + host + "]" : host, endpoint.port);
  endpoint.place += "/" + model::percent_encoded(endpoint.database);
  return endpoint;
}

void add_drivers_without_libpq(const model::Cluster& cluster, const ClientEndpoint& endpoint,
                               std::int64_t connect_seconds, model::ConnectionText& text) {
  const bool proxied = cluster.proxy.wanted;
  const std::string verified = encryption_words(cluster, '&');
  const std::string url =
      fmt::format("postgres://{}@{}", model::percent_encoded(endpoint.user), endpoint.place);
  text.jdbc = fmt::format(
      "jdbc:postgresql://{}?user={}&password=********&connectTimeout={}&socketTimeout={}&"
      "tcpKeepAlive=true{}{}",
      endpoint.place, model::percent_encoded(endpoint.user), connect_seconds, kStatementSeconds,
      verified, proxied ? "&targetServerType=primary" : "");
  text.npgsql = fmt::format(
      "Host={};Port={};Database={};Username={};Timeout={};Command Timeout={};Keepalive=5{}",
      endpoint.hosts, endpoint.port, npgsql_value(endpoint.database), npgsql_value(endpoint.user),
      connect_seconds, kStatementSeconds,
      verified.empty() ? "" : ";SSL Mode=VerifyFull;Root Certificate=ca.crt");
  text.go = fmt::format("{}?connect_timeout={}{}{}", url, connect_seconds, verified,
                        proxied ? "&target_session_attrs=read-write" : "");
  // node-postgres knows no list of hosts.
  if (!endpoint.hosts.contains(','))
    text.node = fmt::format(
        R"({{connectionString: "{}{}", connectionTimeoutMillis: {}000, query_timeout: {}000, )"
        "keepAlive: true}}",
        url, query_of(verified), connect_seconds, kStatementSeconds);
  text.asyncpg = fmt::format(R"("{}{}", timeout={}, command_timeout={})", url, query_of(verified),
                             connect_seconds, kStatementSeconds);
}

std::string login_words(const model::Cluster& cluster, const ClientEndpoint& endpoint,
                        const model::ClientTimers& timers) {
  return fmt::format("dbname={} user={} {}", keyword_value(endpoint.database),
                     keyword_value(endpoint.user),
                     timer_words(timers, ' ') + encryption_words(cluster, ' '));
}

// A login waits while PgBouncer holds its clients back.
std::string through_pooler(const model::Cluster& cluster, const ClientEndpoint& endpoint,
                           model::ClientTimers timers) {
  constexpr std::int64_t kHeldLoginSeconds = 10;
  timers.connect_seconds = std::max<std::int64_t>(timers.connect_seconds, kHeldLoginSeconds);
  return psql(endpoint.hosts, cluster.pooler.port, login_words(cluster, endpoint, timers));
}

std::string entrance_name(const model::Cluster& cluster) {
  if (!cluster.vip.empty()) return "the virtual IP";
  return cluster.entrance.address.empty() ? "any node" : cluster.entrance.address;
}

}  // namespace

// Pgpool-II reports the state of its lowest-numbered node to clients, so target_session_attrs works
// through the virtual IP only with HAProxy.
model::ConnectionText connection_text(const model::Cluster& cluster,
                                      const model::ClientTimers& timers) {
  const ClientEndpoint endpoint = endpoint_of(cluster);
  const bool proxied = cluster.proxy.wanted;
  const std::string who = login_words(cluster, endpoint, timers);
  const std::string writer = " target_session_attrs=read-write";
  model::ConnectionText text{
      .psql = psql(endpoint.hosts, endpoint.port, who + (proxied ? writer : "")),
      .uri = fmt::format("postgresql://{}:********@{}?{}{}", model::percent_encoded(endpoint.user),
                         endpoint.place, timer_words(timers, '&') + encryption_words(cluster, '&'),
                         proxied ? "&target_session_attrs=read-write" : ""),
      .reads = proxied ? psql(endpoint.hosts, cluster.proxy.read_port, who) : "",
      .servers = psql(addresses(cluster), cluster.postgresql.port, who + writer),
      .pooled = cluster.pooler.wanted ? through_pooler(cluster, endpoint, timers) : "",
      .through = entrance_name(cluster),
      .authority = cluster.tls.mode == model::TlsMode::required};
  add_drivers_without_libpq(cluster, endpoint, timers.connect_seconds, text);
  return text;
}

std::string connection_lines(const model::ConnectionText& connection) {
  std::string text = "Clients connect through " + connection.through + ":\n";
  const auto add = [&](std::string_view client, const std::string& words) {
    if (!words.empty()) text += fmt::format("  {:<14} {}\n", client, words);
  };
  add("libpq", connection.psql);
  add("libpq, as URL", connection.uri);
  add("Java", connection.jdbc);
  add(".NET", connection.npgsql);
  add("Go", connection.go);
  add("node-postgres", connection.node);
  add("asyncpg", connection.asyncpg);
  add("read-only", connection.reads);
  if (!connection.pooled.empty())
    text += "Through PgBouncer, which hides planned changes and keeps no state of a session:\n";
  add("pooled", connection.pooled);
  text += "Straight to the servers, for drivers that skip an unreachable host:\n";
  add("list", connection.servers);
  text +=
      "psycopg, PHP, Ruby and Perl take the words of libpq. Each part has its reason:\n"
      "- The connect timeout ends a login at a host that has gone.\n"
      "- tcp_user_timeout ends a write to such a host, and keepalives end the wait for its "
      "answer.\n"
      "- socketTimeout and the command and query timeouts do that for the other drivers. They "
      "also\n"
      "  end slow statements: set them above your longest one.\n"
      "- target_session_attrs and targetServerType reject a server that has become a standby.\n";
  if (connection.authority)
    text +=
        "- ca.crt is /etc/pgmahout/tls/ca.crt of any node. It proves that this cluster answers.\n";
  return text;
}

}  // namespace pgmahout::report
