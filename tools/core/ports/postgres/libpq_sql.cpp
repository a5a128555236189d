#include "ports/postgres/libpq_sql.hpp"

#include <libpq-fe.h>
#include <poll.h>

#include <array>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "ports/postgres/libpq_open.hpp"

namespace pgmahout::ports::postgres {

namespace {

// One open connection by libpq.
class Connection : public SqlSession {
 public:
  Connection(PgConnection connection, std::string node, bool is_makeshift);
  [[nodiscard]] model::Result<Rows> run(const Query& query, const Deadline& deadline) override;
  [[nodiscard]] bool is_makeshift() const override { return is_makeshift_; }

 private:
  using Warnings = std::vector<std::string>;

  static void on_notice(void* warnings, const PGresult* notice);
  [[nodiscard]] bool send(const Query& query);
  [[nodiscard]] model::Result<void> keep_plan(const Query& query, const Deadline& deadline);
  [[nodiscard]] model::Result<void> flush(const Query& query, const Deadline& deadline);
  [[nodiscard]] model::Result<Rows> collect(const Query& query, const Deadline& deadline);
  [[nodiscard]] model::Error server_error(const std::string& command) const;
  void wait(short events, const Deadline& deadline) const;

  std::string node_;
  bool is_makeshift_;
  std::map<std::string, std::string> plans_;  ///< by statement: its name in the server
  std::unique_ptr<Warnings> warnings_;        // libpq keeps its address
  PgConnection pg_;
};

struct FreeResult {
  void operator()(PGresult* result) const { PQclear(result); }
};
using PgResult = std::unique_ptr<PGresult, FreeResult>;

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

Connection::Connection(PgConnection connection, std::string node, bool is_makeshift)
    : node_(std::move(node)),
      is_makeshift_(is_makeshift),
      warnings_(std::make_unique<Warnings>()),
      pg_(std::move(connection)) {
  PQsetnonblocking(pg_.get(), 1);
  PQsetNoticeReceiver(pg_.get(), on_notice, warnings_.get());
}

// Collects warnings, and prints all notices to standard error as libpq does by default.
void Connection::on_notice(void* warnings, const PGresult* notice) {
  const char* severity = PQresultErrorField(notice, PG_DIAG_SEVERITY_NONLOCALIZED);
  if (severity != nullptr && std::string_view(severity) == "WARNING")
    static_cast<Warnings*>(warnings)->push_back(
        on_one_line(PQresultErrorField(notice, PG_DIAG_MESSAGE_PRIMARY)));
  std::cerr << PQresultErrorMessage(notice);  // pgmahout sanitises this stream
}

// If the connection broke after the statement was sent, it may still have taken effect.
model::Error Connection::server_error(const std::string& command) const {
  const bool broke = PQstatus(pg_.get()) == CONNECTION_BAD;
  return {.kind = broke ? model::ErrorKind::no_answer : model::ErrorKind::failed,
          .what = on_one_line(PQerrorMessage(pg_.get())),
          .node = node_,
          .command = command};
}

void Connection::wait(short events, const Deadline& deadline) const {
  pollfd entry{.fd = PQsocket(pg_.get()), .events = events, .revents = 0};
  poll(&entry, 1, deadline.poll_timeout());
}

model::Result<void> Connection::flush(const Query& query, const Deadline& deadline) {
  while (true) {
    const int pending = PQflush(pg_.get());
    if (pending == 0) return {};
    if (pending < 0 || PQconsumeInput(pg_.get()) == 0)
      return std::unexpected(server_error(query.text));
    if (deadline.over()) return std::unexpected(unanswered(node_, query.text, deadline));
    wait(POLLIN | POLLOUT, deadline);
  }
}

model::Result<Rows> Connection::collect(const Query& query, const Deadline& deadline) {
  Rows rows;
  std::optional<model::Error> failure;
  while (true) {
    while (PQisBusy(pg_.get()) != 0) {
      if (deadline.over()) return std::unexpected(unanswered(node_, query.text, deadline));
      wait(POLLIN, deadline);
      if (PQconsumeInput(pg_.get()) == 0) return std::unexpected(server_error(query.text));
    }
    const PgResult result(PQgetResult(pg_.get()));
    if (!result) break;
    if (is_good(result.get())) {
      rows = rows_of(result.get());
    } else {
      failure = server_error(query.text);
      failure->sqlstate = on_one_line(PQresultErrorField(result.get(), PG_DIAG_SQLSTATE));
    }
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

// The database does not exist, or accepts no connections.
bool is_about_database(const model::Error& error) {
  return error.sqlstate == "3D000" || error.sqlstate == "55000";
}

// The role may not log in, has another password or has lost its rights. libpq itself gives up when
// the passfile lacks the role.
bool is_about_user(const model::Error& error) {
  return error.sqlstate.starts_with("28") || error.sqlstate == "42501" ||
         error.what.contains("no password supplied");
}

bool may_avoid_locks(const SqlTarget& target) {
  return !target.spare_user.empty() && !target.waits_for_database && target.database == "postgres";
}

// A login reads only a few catalogs. A lock on one of these would hold up the statements after it.
constexpr const char* kTryCatalogs =
    "SET LOCAL lock_timeout = 20; LOCK pg_aggregate, pg_am, pg_amop, pg_amproc, pg_attribute,"
    " pg_cast, pg_class, pg_collation, pg_constraint, pg_event_trigger, pg_index, pg_inherits,"
    " pg_language, pg_namespace, pg_opclass, pg_operator, pg_opfamily, pg_proc, pg_range,"
    " pg_rewrite, pg_statistic, pg_statistic_ext, pg_type IN ACCESS SHARE MODE";

model::Result<std::unique_ptr<SqlSession>> past_locked_catalogs(std::unique_ptr<SqlSession> session,
                                                                SqlTarget target,
                                                                const Deadline& deadline) {
  constexpr std::string_view kLockNotAvailable = "55P03";
  const auto tried = session->run({.text = kTryCatalogs}, deadline);
  if (!tried && tried.error().kind == model::ErrorKind::no_answer)
    return std::unexpected(tried.error());
  if (tried || tried.error().sqlstate != kLockNotAvailable) return session;
  target.database = "template1";
  auto spare = log_in(target, deadline);
  if (spare.failure) return session;
  return std::make_unique<Connection>(std::move(spare.connection), target.node, true);
}

// A lock on a catalog may hold up every login to its database, and reaches the standbys by replay.
// Each login that gives up leaves a waiting backend there, so this process then begins with
// template1 for a while.
LoginAttempt log_in_past_locks(const SqlTarget& target, const Deadline& deadline) {
  constexpr Duration kLockRemembered{10000};
  constexpr Duration kLongestUsualLogin{2000};
  static std::mutex mutex;
  static std::map<std::string, TimePoint> locked_until;
  if (!may_avoid_locks(target)) return log_in(target, deadline);
  SqlTarget spare = target;
  spare.database = "template1";
  const std::string server = target.host + ":" + std::to_string(target.port);
  const auto delay = std::min(deadline.remaining() / 3, kLongestUsualLogin);
  std::unique_lock lock(mutex);
  const bool was_locked = deadline.clock().now() < locked_until[server];
  lock.unlock();
  auto login = was_locked ? log_in_either(spare, target, delay, deadline)
                          : log_in_either(target, spare, delay, deadline);
  const bool is_spare = !login.failure && PQdb(login.connection.get()) == spare.database;
  lock.lock();
  if (!is_spare) locked_until.erase(server);
  if (is_spare && !was_locked) locked_until[server] = deadline.clock().now() + kLockRemembered;
  return login;
}

}  // namespace

// The error of the first login is reported: that login is the one to repair.
model::Result<std::unique_ptr<SqlSession>> LibpqSql::connect(const SqlTarget& target,
                                                             const Deadline& deadline) {
  SqlTarget tried = target;
  auto login = log_in_past_locks(tried, deadline);
  const auto first = login.failure;
  if (first && first->kind == model::ErrorKind::failed && first->sqlstate.empty() &&
      !target.spare_host.empty()) {
    tried.host = target.spare_host;
    login = log_in(tried, deadline);
  }
  while (login.failure && !target.spare_user.empty()) {
    if (is_about_user(*login.failure) && tried.user != target.spare_user)
      tried.user = target.spare_user;
    else if (is_about_database(*login.failure) && tried.database != "template1")
      tried.database = "template1";
    else
      break;
    login = log_in(tried, deadline);
  }
  if (login.failure) return std::unexpected(*first);
  const bool is_elsewhere = PQdb(login.connection.get()) != target.database;
  auto session = std::make_unique<Connection>(std::move(login.connection), target.node,
                                              is_elsewhere || tried.user != target.user);
  if (is_elsewhere || !may_avoid_locks(target)) return session;
  return past_locked_catalogs(std::move(session), tried, deadline);
}

}  // namespace pgmahout::ports::postgres
