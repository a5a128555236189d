#include <memory>
#include <mutex>

#include "node/act/entrance/movable.hpp"
#include "node/agent/operations/operations.hpp"
#include "observe/drill_ledger.hpp"

namespace pgmahout::agent {

namespace {

constexpr ports::Duration kPeriod{50};
constexpr ports::Duration kSampleTimeout{1000};
constexpr const char* kAskRole =
    "SELECT pg_is_in_recovery()::text, "
    "(SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming')::text";
// A transaction with an id and WAL of its own, which waits for its standbys as every commit does,
// and leaves no row behind. A standby answers with no row: an error would fill its log.
constexpr const char* kCommit =
    "SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::bigint::text, "
    "current_setting('transaction_read_only'), "
    "pg_logical_emit_message(true, 'pgmahout', 'drill')::text WHERE NOT pg_is_in_recovery()";

// Samples the role and commits in parallel, on separate connections. A commit may wait for standbys
// indefinitely. It is never cancelled, because a cancelled commit counts as committed.
class DrillObserver {
 public:
  explicit DrillObserver(const Session& session) : session_(session) {}

  [[nodiscard]] std::int64_t run() {
    const auto& context = session_.context;
    context.runner.run(
        {[this] { repeat(&DrillObserver::poll); }, [this] { repeat(&DrillObserver::commit); }});
    return samples_;
  }

 private:
  using Connection = std::unique_ptr<ports::SqlSession>;
  using Sample = void (DrillObserver::*)(Connection&);

  void repeat(Sample sample) {
    const auto& deadline = session_.context.deadline;
    Connection connection;
    while (!deadline.over()) {
      const ports::Deadline next = deadline.within(kPeriod);
      (this->*sample)(connection);
      next.sleep(kPeriod);
    }
  }

  // A server that does not answer within a second is reported as down.
  void poll(Connection& connection) {
    if (const auto& context = session_.context; context.self.witness)
      return send_sample({{"role", "standby"},
                          {"streams", context.kept_wal->is_receiving()},
                          {"vip", holds_vip()}});
    const auto answer = ask(connection, kAskRole, session_.context.deadline.within(kSampleTimeout));
    const bool known = answer && !answer->rows.empty();
    const bool standby = known && answer->rows.front().at(0) == "true";
    const bool streams = standby && answer->rows.front().at(1) != "0";
    send_sample({{"role", !known ? "down" : (standby ? "standby" : "primary")},
                 {"streams", streams},
                 {"vip", holds_vip()}});
  }

  void commit(Connection& connection) {
    if (session_.context.self.witness) return;
    const auto& deadline = session_.context.deadline;
    const auto begun = deadline.clock().now();
    const auto answer = ask(connection, kCommit, deadline);
    if (!answer || answer->rows.empty() || !answer->warnings.empty()) return;
    const auto& row = answer->rows.front();
    if (row.at(1) != "off") return;
    const auto took =
        std::chrono::duration_cast<std::chrono::microseconds>(deadline.clock().now() - begun);
    send_sample({{"committed",
                  {{"took_us", took.count()}, {"timeline", std::stoll(row.at(0).value_or("0"))}}}});
  }

  // The server cancels statements that exceed the connection's deadline, so the commit connection
  // gets the deadline of the whole observation.
  [[nodiscard]] model::Result<ports::Rows> ask(Connection& connection, const char* text,
                                               const ports::Deadline& deadline) {
    if (!connection) {
      const auto& context = session_.context;
      auto opened = context.sql.connect(act::local_superuser(context), deadline);
      if (!opened) return std::unexpected(opened.error());
      connection = std::move(*opened);
    }
    auto answer = connection->run({.text = text, .parameters = {}}, deadline);
    if (!answer) connection.reset();
    return answer;
  }

  [[nodiscard]] bool holds_vip() const {
    const auto& context = session_.context;
    return act::holds_entrance(context);
  }

  void send_sample(const nlohmann::json& sample) {
    const std::lock_guard lock(mutex_);
    session_.progress(sample);
    ++samples_;
  }

  const Session& session_;
  std::mutex mutex_;
  std::int64_t samples_ = 0;
};

}  // namespace

model::Result<nlohmann::json> watch(const Request& /*request*/, const Session& session) {
  return nlohmann::json{{"samples", DrillObserver(session).run()}};
}

model::Result<nlohmann::json> ledger(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  const auto rows =
      observe::read_ledger(context.sql, act::local_superuser(context), context.deadline);
  if (!rows) return std::unexpected(rows.error());
  return observe::to_json(*rows);
}

}  // namespace pgmahout::agent
