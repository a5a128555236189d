#include "ports/postgres/libpq_sql.hpp"

#include <libpq-fe.h>
#include <poll.h>

#include <array>
#include <iostream>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace pgmahout::ports::postgres {

namespace {

// One open connection by libpq.
class Connection : public SqlSession {
 public:
  [[nodiscard]] static model::Result<Connection> open(const SqlTarget& target,
                                                      const Deadline& deadline);
  [[nodiscard]] model::Result<Rows> run(const Query& query, const Deadline& deadline) override;

 private:
  struct Finish {
    void operator()(PGconn* connection) const { PQfinish(connection); }
  };

  using Warnings = std::vector<std::string>;

  Connection(PGconn* connection, std::string node);
  static void on_notice(void* warnings, const PGresult* notice);
  [[nodiscard]] model::Result<void> finish_connecting(const Deadline& deadline);
  [[nodiscard]] bool send(const Query& query);
  [[nodiscard]] model::Result<void> keep_plan(const Query& query, const Deadline& deadline);
  [[nodiscard]] model::Result<void> flush(const Query& query, const Deadline& deadline);
  [[nodiscard]] model::Result<Rows> collect(const Query& query, const Deadline& deadline);
  [[nodiscard]] model::Error server_error(const std::string& command) const;
  [[nodiscard]] model::Error silent(const std::string& command, const Deadline& deadline) const;
  void wait(short events, const Deadline& deadline) const;

  std::string node_;
  bool opened_ = false;
  std::map<std::string, std::string> plans_;  ///< by statement: its name in the server
  std::unique_ptr<Warnings> warnings_;        // libpq keeps its address
  std::unique_ptr<PGconn, Finish> pg_;
};

struct FreeResult {
  void operator()(PGresult* result) const { PQclear(result); }
};
using PgResult = std::unique_ptr<PGresult, FreeResult>;

std::string trimmed(const char* text) {
  std::string message = text == nullptr ? "" : text;
  while (!message.empty() && (message.back() == '\n' || message.back() == ' ')) message.pop_back();
  for (char& c : message)
    if (c == '\n') c = ' ';
  return message;
}

// A server-side timeout too, so that a statement does not continue after its client has gone.
std::string server_options(const Deadline& deadline) {
  return "-c statement_timeout=" + std::to_string(deadline.remaining().count() + 1);
}

using Setting = std::pair<const char*, std::string>;

std::vector<Setting> settings_of(const SqlTarget& target, const Deadline& deadline) {
  std::vector<Setting> settings{{"host", target.host},
                                {"port", std::to_string(target.port)},
                                {"user", target.user},
                                {"dbname", target.database},
                                {"application_name", "pgmahout"},
                                {"options", server_options(deadline)},
                                {"keepalives_idle", "5"},
                                {"keepalives_interval", "2"},
                                {"keepalives_count", "3"},
                                {"tcp_user_timeout", "10000"}};
  if (!target.passfile.empty()) settings.emplace_back("passfile", target.passfile);
  if (!target.password.empty()) settings.emplace_back("password", target.password.reveal());
  if (!target.authorities_file.empty()) {
    settings.emplace_back("sslmode", "verify-full");
    settings.emplace_back("sslrootcert", target.authorities_file);
  }
  return settings;
}

PGconn* start(const SqlTarget& target, const Deadline& deadline) {
  const auto settings = settings_of(target, deadline);
  std::vector<const char*> names;
  std::vector<const char*> values;
  for (const auto& [name, value] : settings) {
    names.push_back(name);
    values.push_back(value.c_str());
  }
  names.push_back(nullptr);
  values.push_back(nullptr);
  return PQconnectStartParams(names.data(), values.data(), 0);
}

std::optional<std::string> cell(const PGresult* result, int row, int column) {
  if (PQgetisnull(result, row, column) != 0) return std::nullopt;
  const auto length = static_cast<std::size_t>(PQgetlength(result, row, column));
  return std::string(PQgetvalue(result, row, column), length);
}

Rows rows_of(const PGresult* result) {
  Rows rows;
  const int columns = PQnfields(result);
  for (int column = 0; column < columns; ++column)
    rows.columns.emplace_back(PQfname(result, column));
  for (int row = 0; row < PQntuples(result); ++row) {
    Row& line = rows.rows.emplace_back();
    for (int column = 0; column < columns; ++column) line.push_back(cell(result, row, column));
  }
  return rows;
}

bool is_good(const PGresult* result) {
  const auto status = PQresultStatus(result);
  return status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK;
}

Connection::Connection(PGconn* connection, std::string node)
    : node_(std::move(node)), warnings_(std::make_unique<Warnings>()), pg_(connection) {
  PQsetNoticeReceiver(pg_.get(), on_notice, warnings_.get());
}

// Collects warnings, and prints all notices to standard error as libpq does by default.
void Connection::on_notice(void* warnings, const PGresult* notice) {
  const char* severity = PQresultErrorField(notice, PG_DIAG_SEVERITY_NONLOCALIZED);
  if (severity != nullptr && std::string_view(severity) == "WARNING")
    static_cast<Warnings*>(warnings)->push_back(
        trimmed(PQresultErrorField(notice, PG_DIAG_MESSAGE_PRIMARY)));
  std::cerr << PQresultErrorMessage(notice);  // pgmahout sanitises this stream
}

// If the connection broke after the statement was sent, it may still have taken effect.
model::Error Connection::server_error(const std::string& command) const {
  const bool broke = opened_ && PQstatus(pg_.get()) == CONNECTION_BAD;
  return {.kind = broke ? model::ErrorKind::no_answer : model::ErrorKind::failed,
          .what = trimmed(PQerrorMessage(pg_.get())),
          .node = node_,
          .command = command};
}

model::Error Connection::silent(const std::string& command, const Deadline& deadline) const {
  const bool stopped = deadline.stopped();
  return {.kind = stopped ? model::ErrorKind::interrupted : model::ErrorKind::no_answer,
          .what = stopped ? "stopped while waiting for PostgreSQL"
                          : "PostgreSQL did not answer in time",
          .node = node_,
          .command = command};
}

void Connection::wait(short events, const Deadline& deadline) const {
  pollfd entry{.fd = PQsocket(pg_.get()), .events = events, .revents = 0};
  poll(&entry, 1, deadline.poll_timeout());
}

// libpq changes the socket when it tries the next address or encryption method, so fetch it each
// time. libpq requires that PQconnectPoll is called only when the socket is ready.
model::Result<void> Connection::finish_connecting(const Deadline& deadline) {
  PostgresPollingStatusType status = PGRES_POLLING_WRITING;
  while (true) {
    if (status == PGRES_POLLING_OK) return {};
    if (status == PGRES_POLLING_FAILED || PQstatus(pg_.get()) == CONNECTION_BAD)
      return std::unexpected(server_error("connect"));
    if (deadline.over()) return std::unexpected(silent("connect", deadline));
    const short events = status == PGRES_POLLING_WRITING ? POLLOUT : POLLIN;
    pollfd entry{.fd = PQsocket(pg_.get()), .events = events, .revents = 0};
    if (poll(&entry, 1, deadline.poll_timeout()) > 0) status = PQconnectPoll(pg_.get());
  }
}

model::Result<Connection> Connection::open(const SqlTarget& target, const Deadline& deadline) {
  Connection connection(start(target, deadline), target.node);
  if (auto done = connection.finish_connecting(deadline); !done)
    return std::unexpected(done.error());
  PQsetnonblocking(connection.pg_.get(), 1);
  connection.opened_ = true;
  return connection;
}

model::Result<void> Connection::flush(const Query& query, const Deadline& deadline) {
  while (true) {
    const int pending = PQflush(pg_.get());
    if (pending == 0) return {};
    if (pending < 0 || PQconsumeInput(pg_.get()) == 0)
      return std::unexpected(server_error(query.text));
    if (deadline.over()) return std::unexpected(silent(query.text, deadline));
    wait(POLLIN | POLLOUT, deadline);
  }
}

model::Result<Rows> Connection::collect(const Query& query, const Deadline& deadline) {
  Rows rows;
  std::optional<model::Error> failure;
  while (true) {
    while (PQisBusy(pg_.get()) != 0) {
      if (deadline.over()) return std::unexpected(silent(query.text, deadline));
      wait(POLLIN, deadline);
      if (PQconsumeInput(pg_.get()) == 0) return std::unexpected(server_error(query.text));
    }
    const PgResult result(PQgetResult(pg_.get()));
    if (!result) break;
    if (is_good(result.get()))
      rows = rows_of(result.get());
    else
      failure = server_error(query.text);
  }
  if (failure) return std::unexpected(*failure);
  rows.warnings = *warnings_;
  return rows;
}

model::Result<void> Connection::keep_plan(const Query& query, const Deadline& deadline) {
  const auto name = "q" + std::to_string(plans_.size());
  if (PQsendPrepare(pg_.get(), name.c_str(), query.text.c_str(), 0, nullptr) == 0)
    return std::unexpected(server_error(query.text));
  if (auto done = flush(query, deadline); !done) return done;
  if (const auto done = collect(query, deadline); !done) return std::unexpected(done.error());
  plans_[query.text] = name;
  return {};
}

bool Connection::send(const Query& query) {
  if (const auto plan = plans_.find(query.text); plan != plans_.end())
    return PQsendQueryPrepared(pg_.get(), plan->second.c_str(), 0, nullptr, nullptr, nullptr, 0) !=
           0;
  // Pgpool-II answers its own commands (SHOW POOL_NODES) in the simple protocol only.
  if (query.parameters.empty()) return PQsendQuery(pg_.get(), query.text.c_str()) != 0;
  std::vector<const char*> values;
  for (const auto& parameter : query.parameters)
    values.push_back(parameter ? parameter->c_str() : nullptr);
  return PQsendQueryParams(pg_.get(), query.text.c_str(), static_cast<int>(values.size()), nullptr,
                           values.data(), nullptr, nullptr, 0) != 0;
}

model::Result<Rows> Connection::run(const Query& query, const Deadline& deadline) {
  warnings_->clear();
  if (query.is_repeated && !plans_.contains(query.text))
    if (auto done = keep_plan(query, deadline); !done) return std::unexpected(done.error());
  if (!send(query)) return std::unexpected(server_error(query.text));
  if (auto done = flush(query, deadline); !done) return std::unexpected(done.error());
  return collect(query, deadline);
}

}  // namespace

model::Result<std::unique_ptr<SqlSession>> LibpqSql::connect(const SqlTarget& target,
                                                             const Deadline& deadline) {
  auto connection = Connection::open(target, deadline);
  if (!connection) return std::unexpected(connection.error());
  return std::make_unique<Connection>(std::move(*connection));
}

}  // namespace pgmahout::ports::postgres
