#include "controller/report/connection.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "controller/model/safe_text.hpp"
#include "model/entrance.hpp"
#include "model/lower_case.hpp"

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

// ADO.NET's quoting.
std::string npgsql_value(const std::string& text) {
  if (text.find_first_of(" ;='\"") == std::string::npos) return text;
  std::string quoted = "'";
  for (const char each : text) quoted += std::string(each == '\'' ? 2 : 1, each);
  return quoted + "'";
}

// In a URL's query, where a slash may stay.
std::string path_in_url(const std::string& path) {
  std::string text;
  for (const char each : path)
    text += each == '/' ? "/" : model::percent_encoded(std::string_view(&each, 1));
  return text;
}

bool has_tls(const model::Cluster& cluster) {
  const auto given = model::with_lower_case_names(cluster.postgresql.settings);
  return given.contains("ssl")
             ? given.at("ssl") == "on"
             : cluster.tls.mode != model::TlsMode::off && !given.contains("ssl_cert_file");
}

// For drivers without tcp_user_timeout. Nothing else ends their wait for a host that has gone.
constexpr int kStatementSeconds = 60;
constexpr const char* kMasked = "********";

/// One login at one port, in the syntax of each driver.
class ClientRoute {
 public:
  // Pgpool-II reports the state of its lowest-numbered node to clients, so target_session_attrs
  // works only with HAProxy. A login waits while PgBouncer holds its clients back.
  ClientRoute(const model::Cluster& cluster, model::ClientLogin login, model::ClientTimers timers)
      : login_(std::move(login)),
        timers_(timers),
        hosts_(model::entrance_hosts(cluster)),
        port_(cluster.proxy.wanted ? cluster.proxy.write_port : cluster.pgpool.port),
        needs_primary_(cluster.proxy.wanted && login_.port == model::ClientPort::primary),
        verifies_(cluster.has_verifiable_servers()),
        only_encrypts_(!verifies_ && has_tls(cluster)) {
    constexpr std::int64_t kHeldLoginSeconds = 10;
    if (login_.port == model::ClientPort::read_only) port_ = cluster.proxy.read_port;
    if (login_.port != model::ClientPort::pooled) return;
    port_ = cluster.pooler.port;
    timers_.connect_seconds = std::max(timers_.connect_seconds, kHeldLoginSeconds);
  }

  [[nodiscard]] ClientRoute straight_to_servers(const model::Cluster& cluster) const {
    ClientRoute route = *this;
    route.hosts_.clear();
    for (const auto& node : cluster.nodes) route.hosts_.push_back(node.address);
    route.port_ = cluster.postgresql.port;
    route.needs_primary_ = true;
    return route;
  }

  [[nodiscard]] std::string libpq() const {
    std::string text = fmt::format("host={} port={} dbname={} user={} ", hosts(), port_,
                                   keyword_value(login_.database), keyword_value(login_.user));
    if (has_password()) text += "password=" + keyword_value(password()) + " ";
    text += timer_parameters(' ');
    if (verifies_) text += " sslmode=verify-full sslrootcert=" + keyword_value(login_.ca_file);
    if (only_encrypts_) text += " sslmode=require";
    return text + (needs_primary_ ? " target_session_attrs=read-write" : "");
  }

  [[nodiscard]] std::string psql() const { return "psql \"" + libpq() + "\""; }

  [[nodiscard]] std::string url() const { return libpq_url(kMasked); }

  [[nodiscard]] std::string jdbc() const {
    return fmt::format(
        "jdbc:postgresql://{}?user={}&password={}&connectTimeout={}&socketTimeout={}&"
        "tcpKeepAlive=true{}{}",
        place(), model::percent_encoded(login_.user),
        has_password() ? model::percent_encoded(password()) : kMasked, timers_.connect_seconds,
        kStatementSeconds, verification('&'), needs_primary_ ? "&targetServerType=primary" : "");
  }

  [[nodiscard]] std::string npgsql() const {
    return fmt::format(
        "Host={};Port={};Database={};Username={}{};Timeout={};Command Timeout={};Keepalive=5{}",
        hosts(), port_, npgsql_value(login_.database), npgsql_value(login_.user),
        has_password() ? ";Password=" + npgsql_value(password()) : "", timers_.connect_seconds,
        kStatementSeconds,
        verifies_ ? ";SSL Mode=VerifyFull;Root Certificate=" + npgsql_value(login_.ca_file)
                  : std::string(only_encrypts_ ? ";SSL Mode=Require" : ""));
  }

  // pgx would send libpq's keepalives to the server.
  [[nodiscard]] std::string go() const {
    return fmt::format("postgres://{}?connect_timeout={}{}{}", authority(), timers_.connect_seconds,
                       verification('&'), only_primary());
  }

  // Empty for a list of hosts, which node-postgres does not know. Its "require" would verify.
  [[nodiscard]] std::string node() const {
    if (hosts_.size() > 1) return "";
    return fmt::format(
        R"({{connectionString: "postgres://{}{}", connectionTimeoutMillis: {}000, )"
        "query_timeout: {}000, keepAlive: true, keepAliveInitialDelayMillis: {}000}}",
        authority(), only_encrypts_ ? "?sslmode=no-verify" : verification('?'),
        timers_.connect_seconds, kStatementSeconds, timers_.idle_seconds);
  }

  [[nodiscard]] std::string asyncpg() const {
    return fmt::format(R"("postgres://{}{}", timeout={}, command_timeout={})", authority(),
                       verification('?'), timers_.connect_seconds, kStatementSeconds);
  }

  // libpq has no variables for keepalives, so only the URL holds them.
  [[nodiscard]] std::string environment() const {
    std::string text;
    const auto add = [&](bool is_wanted, const char* name, const std::string& value) {
      if (is_wanted) text += fmt::format("{}={}\n", name, model::shell_word(value));
    };
    add(true, "PGHOST", hosts());
    add(true, "PGPORT", std::to_string(port_));
    add(true, "PGDATABASE", login_.database);
    add(true, "PGUSER", login_.user);
    add(has_password(), "PGPASSWORD", password());
    add(true, "PGCONNECT_TIMEOUT", std::to_string(timers_.connect_seconds));
    add(verifies_ || only_encrypts_, "PGSSLMODE", verifies_ ? "verify-full" : "require");
    add(verifies_, "PGSSLROOTCERT", login_.ca_file);
    add(needs_primary_, "PGTARGETSESSIONATTRS", "read-write");
    return text + "DATABASE_URL=" + model::shell_word(libpq_url(""));
  }

 private:
  [[nodiscard]] bool has_password() const { return !login_.password.empty(); }
  [[nodiscard]] const std::string& password() const { return login_.password.reveal(); }
  [[nodiscard]] std::string hosts() const { return fmt::format("{}", fmt::join(hosts_, ",")); }

  [[nodiscard]] std::string place() const {
    std::vector<std::string> all;
    for (const auto& host : hosts_)
      all.push_back(fmt::format("{}:{}", host.contains(':') ? "[" + host + "]" : host, port_));
    return fmt::format("{}/{}", fmt::join(all, ","), model::percent_encoded(login_.database));
  }

  [[nodiscard]] std::string authority(const std::string& without_password = "") const {
    const std::string secret =
        has_password() ? model::percent_encoded(password()) : without_password;
    return model::percent_encoded(login_.user) + (secret.empty() ? "" : ":" + secret) + "@" +
           place();
  }

  [[nodiscard]] std::string libpq_url(const std::string& without_password) const {
    return fmt::format("postgresql://{}?{}{}{}", authority(without_password), timer_parameters('&'),
                       verification('&'), only_primary());
  }

  [[nodiscard]] std::string timer_parameters(char between) const {
    return fmt::format(
        "connect_timeout={1}{0}keepalives_idle={2}{0}keepalives_interval={3}{0}"
        "keepalives_count={4}{0}tcp_user_timeout={5}",
        between, timers_.connect_seconds, timers_.idle_seconds, timers_.interval_seconds,
        timers_.count, timers_.unanswered_ms);
  }

  // libpq and JDBC have the same names for these.
  [[nodiscard]] std::string verification(char first) const {
    if (!verifies_) return only_encrypts_ ? fmt::format("{}sslmode=require", first) : "";
    return fmt::format("{}sslmode=verify-full&sslrootcert={}", first, path_in_url(login_.ca_file));
  }

  [[nodiscard]] std::string only_primary() const {
    return needs_primary_ ? "&target_session_attrs=read-write" : "";
  }

  model::ClientLogin login_;
  model::ClientTimers timers_;
  std::vector<std::string> hosts_;
  int port_;
  bool needs_primary_;
  bool verifies_;
  bool only_encrypts_;  ///< the servers have certificates of no CA that we know
};

struct DriverSyntax {
  std::string_view name;
  std::string (ClientRoute::*write)() const;
};

constexpr auto kDriverSyntaxes = std::to_array<DriverSyntax>({{"libpq", &ClientRoute::libpq},
                                                              {"url", &ClientRoute::url},
                                                              {"jdbc", &ClientRoute::jdbc},
                                                              {"npgsql", &ClientRoute::npgsql},
                                                              {"pgx", &ClientRoute::go},
                                                              {"node", &ClientRoute::node},
                                                              {"asyncpg", &ClientRoute::asyncpg},
                                                              {"env", &ClientRoute::environment}});

std::string entrance_name(const model::Cluster& cluster) {
  if (!cluster.vip.empty()) return "the virtual IP";
  return cluster.entrance.address.empty() ? "any node" : cluster.entrance.address;
}

}  // namespace

model::ConnectionText connection_text(const model::Cluster& cluster,
                                      const model::ClientTimers& timers) {
  const auto at = [&](model::ClientPort port) {
    auto login = model::usual_login(cluster);
    login.port = port;
    return ClientRoute(cluster, login, timers);
  };
  const ClientRoute route = at(model::ClientPort::primary);
  return {.psql = route.psql(),
          .uri = route.url(),
          .jdbc = route.jdbc(),
          .npgsql = route.npgsql(),
          .go = route.go(),
          .node = route.node(),
          .asyncpg = route.asyncpg(),
          .reads = cluster.proxy.wanted ? at(model::ClientPort::read_only).psql() : "",
          .servers = route.straight_to_servers(cluster).psql(),
          .pooled = cluster.pooler.wanted ? at(model::ClientPort::pooled).psql() : "",
          .through = entrance_name(cluster),
          .authority = cluster.has_verifiable_servers()};
}

std::vector<std::string> driver_names() {
  std::vector<std::string> names;
  for (const auto& syntax : kDriverSyntaxes) names.emplace_back(syntax.name);
  return names;
}

model::Result<std::string> connection_string(std::string_view driver, const model::Cluster& cluster,
                                             const model::ClientLogin& login,
                                             const model::ClientTimers& timers) {
  for (const auto& [name, write] : kDriverSyntaxes)
    if (name == driver)
      if (auto text = (ClientRoute(cluster, login, timers).*write)(); !text.empty()) return text;
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("the driver {} cannot use a list of hosts", driver),
      .hint = "give the cluster one address: a virtual IP, a load balancer or a hook"});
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
      "psycopg, PHP, Ruby and Perl take the string of libpq. Each part has its reason:\n"
      "- The connect timeout ends a login at a host that has gone.\n"
      "- tcp_user_timeout ends a write to such a host, and keepalives end the wait for its "
      "answer.\n"
      "- socketTimeout and the command and query timeouts do that for the other drivers. They "
      "also\n"
      "  end slow statements: set them above your longest one.\n"
      "- target_session_attrs and targetServerType reject a server that has become a standby.\n";
  if (connection.through != "the virtual IP")
    text +=
        "- An idle session of Java or asyncpg has only its kernel's keepalives. On its machine, "
        "set\n"
        "  net.ipv4.tcp_keepalive_time=5, tcp_keepalive_intvl=2 and tcp_keepalive_probes=5.\n";
  if (connection.authority)
    text +=
        "- ca.crt is /etc/pgmahout/tls/ca.crt of any node. It proves that this cluster answers.\n";
  return text;
}

}  // namespace pgmahout::report
