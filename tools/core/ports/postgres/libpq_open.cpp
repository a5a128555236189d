#include "ports/postgres/libpq_open.hpp"

#include <poll.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>
#include <vector>

namespace pgmahout::ports::postgres {

namespace {

using Keyword = std::pair<const char*, std::string>;

std::vector<Keyword> keywords_of(const SqlTarget& target, const Deadline& deadline) {
  // A server-side timeout too, so that a statement does not continue after its client has gone.
  const std::string timeout =
      "-c statement_timeout=" + std::to_string(in_real_time(deadline.remaining()).count() + 1);
  // SQL_ASCII converts nothing, so a name in another encoding cannot fail a question.
  std::vector<Keyword> keywords{{"host", target.host},
                                {"port", std::to_string(target.port)},
                                {"user", target.user},
                                {"dbname", target.database},
                                {"application_name", "pgmahout"},
                                {"client_encoding", "SQL_ASCII"},
                                {"keepalives_idle", "5"},
                                {"keepalives_interval", "2"},
                                {"keepalives_count", "3"},
                                {"tcp_user_timeout", "10000"}};
  if (!target.is_pooler) keywords.emplace_back("options", target.options + " " + timeout);
  if (target.replication) keywords.emplace_back("replication", "true");
  if (!target.passfile.empty()) keywords.emplace_back("passfile", target.passfile);
  if (!target.password.empty()) keywords.emplace_back("password", target.password.reveal());
  if (!target.authorities_file.empty()) {
    keywords.emplace_back("sslmode", target.checks_name ? "verify-full" : "verify-ca");
    keywords.emplace_back("sslrootcert", target.authorities_file);
  }
  return keywords;
}

PgConnection begin_login(const SqlTarget& target, const Deadline& deadline) {
  const auto keywords = keywords_of(target, deadline);
  std::vector<const char*> names;
  std::vector<const char*> values;
  for (const auto& [name, value] : keywords) {
    names.push_back(name);
    values.push_back(value.c_str());
  }
  names.push_back(nullptr);
  values.push_back(nullptr);
  return PgConnection(PQconnectStartParams(names.data(), values.data(), 0));
}

// Takes the code out of "FATAL:  57P03: the database ..."; empty if the line has none.
std::string take_sqlstate(std::string& line) {
  constexpr std::size_t kLength = 5;
  const auto mark = line.find(":  ");
  if (mark == std::string::npos) return "";
  const auto from = mark + 3;
  if (line.find_first_not_of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ", from) != from + kLength ||
      line.compare(from + kLength, 2, ": ") != 0)
    return "";
  std::string code = line.substr(from, kLength);
  line.erase(from, kLength + 2);
  return code;
}

// libpq tells the SQLSTATE of a failed login only inside its verbose message.
model::Error login_error(const PGconn* connection, const std::string& node) {
  model::Error error{.node = node, .command = "connect"};
  std::istringstream lines(PQerrorMessage(connection));
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("LOCATION:")) continue;
    if (auto code = take_sqlstate(line); error.sqlstate.empty()) error.sqlstate = std::move(code);
    text += line + "\n";
  }
  error.what = on_one_line(text.c_str());
  return error;
}

// libpq changes the socket when it tries the next address or encryption method, so fetch it each
// time. libpq requires that PQconnectPoll is called only when the socket is ready.
class OpenLogin {
 public:
  OpenLogin(const SqlTarget& target, const Deadline& deadline)
      : connection_(begin_login(target, deadline)), node_(target.node) {
    PQsetErrorVerbosity(connection_.get(), PQERRORS_VERBOSE);
  }

  [[nodiscard]] bool has_succeeded() const { return status_ == PGRES_POLLING_OK; }
  [[nodiscard]] bool has_failed() const {
    return status_ == PGRES_POLLING_FAILED || PQstatus(connection_.get()) == CONNECTION_BAD;
  }
  [[nodiscard]] bool is_open() const { return !has_succeeded() && !has_failed(); }
  [[nodiscard]] bool waits_for_server() const {
    const auto state = PQstatus(connection_.get());
    return state == CONNECTION_AWAITING_RESPONSE || state == CONNECTION_AUTH_OK;
  }
  [[nodiscard]] pollfd entry() const {
    const short events = status_ == PGRES_POLLING_WRITING ? POLLOUT : POLLIN;
    return {.fd = is_open() ? PQsocket(connection_.get()) : -1, .events = events, .revents = 0};
  }
  void go_on() { status_ = PQconnectPoll(connection_.get()); }

  [[nodiscard]] LoginAttempt end(const Deadline& deadline) {
    std::optional<model::Error> failure;
    if (has_failed()) failure = login_error(connection_.get(), node_);
    if (is_open()) failure = unanswered(node_, "connect", deadline);
    PQsetErrorVerbosity(connection_.get(), PQERRORS_DEFAULT);
    return {std::move(connection_), std::move(failure)};
  }

 private:
  PgConnection connection_;
  std::string node_;
  PostgresPollingStatusType status_ = PGRES_POLLING_WRITING;
};

}  // namespace

std::string on_one_line(const char* text) {
  std::string message = text == nullptr ? "" : text;
  while (!message.empty() && (message.back() == '\n' || message.back() == ' ')) message.pop_back();
  std::ranges::replace(message, '\n', ' ');
  return message;
}

model::Error unanswered(const std::string& node, const std::string& command,
                        const Deadline& deadline) {
  const bool stopped = deadline.stopped();
  return {.kind = stopped ? model::ErrorKind::interrupted : model::ErrorKind::no_answer,
          .what = stopped ? "stopped while waiting for PostgreSQL"
                          : "PostgreSQL did not answer in time",
          .node = node,
          .command = command};
}

LoginAttempt log_in(const SqlTarget& target, const Deadline& deadline) {
  OpenLogin login(target, deadline);
  while (login.is_open() && !deadline.over())
    if (auto entry = login.entry(); poll(&entry, 1, deadline.poll_timeout()) > 0) login.go_on();
  return login.end(deadline);
}

LoginAttempt log_in_either(const SqlTarget& first, const SqlTarget& second, Duration delay,
                           const Deadline& deadline) {
  OpenLogin login(first, deadline);
  std::optional<OpenLogin> other;
  const auto alone = deadline.within(delay);
  while (login.is_open() && !deadline.over()) {
    if (other && other->has_succeeded()) return other->end(deadline);
    if (!other && alone.over() && login.waits_for_server()) other.emplace(second, deadline);
    std::array entries{login.entry(), other ? other->entry() : pollfd{.fd = -1}};
    if (poll(entries.data(), entries.size(), (alone.over() ? deadline : alone).poll_timeout()) <= 0)
      continue;
    if (entries[0].revents != 0) login.go_on();
    if (entries[1].revents != 0) other->go_on();
  }
  return login.end(deadline);
}

}  // namespace pgmahout::ports::postgres
