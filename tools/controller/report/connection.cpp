#include "controller/report/connection.hpp"

#include <fmt/format.h>

#include <string_view>

namespace pgmahout::report {

namespace {

bool stays_in_uri(unsigned char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view("-._~").contains(static_cast<char>(c));
}

std::string uri_part(const std::string& text) {
  std::string result;
  for (const char each : text) {
    const auto byte = static_cast<unsigned char>(each);
    result += stays_in_uri(byte) ? std::string(1, each) : fmt::format("%{:02X}", byte);
  }
  return result;
}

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

}  // namespace

// Pgpool-II reports the state of its lowest-numbered node to clients, so target_session_attrs works
// through the virtual IP only with HAProxy.
model::ConnectionText connection_text(const model::Cluster& cluster,
                                      const model::ClientTimers& timers) {
  const auto& server = cluster.postgresql;
  const std::string user = server.users.empty() ? server.superuser : server.users.front().name;
  const std::string database =
      server.databases.empty() ? "postgres" : server.databases.front().name;
  const bool proxied = cluster.proxy.wanted;
  const auto port = proxied ? cluster.proxy.write_port : cluster.pgpool.port;
  const bool v6 = cluster.vip.contains(':');
  const std::string place =
      fmt::format("{}:{}/{}", v6 ? "[" + cluster.vip + "]" : cluster.vip, port, uri_part(database));
  const std::string who =
      fmt::format("dbname={} user={} {}", keyword_value(database), keyword_value(user),
                  timer_words(timers, ' ') + encryption_words(cluster, ' '));
  const std::string writer = " target_session_attrs=read-write";
  return {
      .psql = psql(cluster.vip, port, who + (proxied ? writer : "")),
      .uri = fmt::format("postgresql://{}:********@{}?{}{}", uri_part(user), place,
                         timer_words(timers, '&') + encryption_words(cluster, '&'),
                         proxied ? "&target_session_attrs=read-write" : ""),
      .jdbc =
          fmt::format(
              "jdbc:postgresql://{}?user={}&password=********&connectTimeout={}&tcpKeepAlive=true",
              place, uri_part(user), timers.connect_seconds) +
          encryption_words(cluster, '&') + (proxied ? "&targetServerType=primary" : ""),
      .reads = proxied ? psql(cluster.vip, cluster.proxy.read_port, who) : "",
      .servers = psql(addresses(cluster), cluster.postgresql.port, who + writer),
      .authority = cluster.tls.mode == model::TlsMode::required};
}

}  // namespace pgmahout::report
