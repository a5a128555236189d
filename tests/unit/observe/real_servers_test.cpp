// These tests need a real primary and a real standby. tests/sessions/run starts both.
#include <doctest/doctest.h>

#include <cstdlib>
#include <random>

#include "../act/fake_node.hpp"
#include "model/wal_file.hpp"
#include "node/act/guard/replay_watch.hpp"
#include "node/act/login_keeper.hpp"
#include "node/act/pooler/lookup_keeper.hpp"
#include "node/observe/contents.hpp"
#include "node/observe/server.hpp"
#include "node/observe/server_evidence.hpp"
#include "node/observe/server_report.hpp"
#include "node/observe/sql_values.hpp"
#include "node/observe/unlogged.hpp"
#include "node/observe/vitals.hpp"
#include "node/observe/write_probe.hpp"
#include "node/ports/local/wal_end.hpp"
#include "node/ports/postgres/libpq_login.hpp"
#include "ports/postgres/libpq_sql.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

constexpr std::uint16_t kRealPrimary = 5001;
constexpr std::uint16_t kRealStandby = 5002;

// Each value of a switch or an enumeration, both ends of a number, and texts that some parameter
// accepts. The server refuses the others.
constexpr const char* kUnusualValues = R"(
  SELECT name, value FROM (
    SELECT name, boot_val, unnest(CASE vartype
      WHEN 'bool' THEN '{on,off}' WHEN 'enum' THEN enumvals
      WHEN 'string' THEN '{"",nonsense,"SQL, DMY",Pacific/Kiritimati,SJIS,Australia,C.UTF-8,nobody}'
      ELSE ARRAY[min_val, max_val, '1'] END) AS value
      FROM pg_settings WHERE context IN ('user', 'superuser')
    UNION VALUES ('role', '', 'nobody'), ('session_authorization', '', 'nobody')) AS tried
   WHERE value IS DISTINCT FROM boot_val ORDER BY 1, 2)";

// Stands in for the questions of Pgpool-II, Patroni and pgBackRest.
constexpr const char* kQuestionOfOthers = R"(
  SELECT pg_is_in_recovery(), current_user, current_setting('client_encoding'), 'a\b', 0.1::float8,
         timestamptz '2026-03-01 12:00Z', 'pg_class'::regclass, NULL = NULL, '{NULL}'::text[],
         (SELECT count(state) FROM pg_stat_replication), current_setting('transaction_read_only'),
         pg_sleep(0.002))";

class RealServers {
 public:
  RealServers() {
    const char* home = std::getenv("PGMAHOUT_TEST_SERVERS");  // NOLINT(concurrency-mt-unsafe)
    REQUIRE(home != nullptr);
    node_.layout.postgresql_socket = home;
    auto& postgresql = node_.cluster.postgresql;
    postgresql.port = kRealPrimary;
    postgresql.superuser = "postgres";
    postgresql.replication_user = "repl";
    node_.cluster.pgpool.user = "pool";
    for (const auto port : {kRealPrimary, kRealStandby})
      admins_[port] =
          sql_.connect({.host = home, .port = port, .user = "postgres", .database = "template1"},
                       soon())
              .value();
    postgresql.version.major_number = std::stoi(ask("SHOW server_version_num")) / 10000;
    REQUIRE(put_back().has_value());
  }

  [[nodiscard]] std::string home() const { return node_.layout.postgresql_socket; }
  [[nodiscard]] model::Result<ports::Rows> run(const std::string& text,
                                               std::uint16_t port = kRealPrimary) {
    return admins_.at(port)->run({.text = text}, soon());
  }
  std::string ask(const std::string& text, std::uint16_t port = kRealPrimary) {
    const auto rows = run(text, port);
    REQUIRE_MESSAGE(rows.has_value(), text);
    return rows->rows.empty() ? "" : observe::first_column(*rows).front();
  }
  void await_replay() {
    const std::string replayed =
        "SELECT pg_last_wal_replay_lsn() >= '" + ask("SELECT pg_current_wal_lsn()") + "'";
    REQUIRE(comes_true(replayed, kRealStandby));
  }
  [[nodiscard]] model::Result<std::size_t> put_back() {
    const auto context = act::with_sql_port(node_.context(), sql_);
    return act::LoginKeeper(context).put_back();
  }

  void use_stack(model::Stack stack) { node_.cluster.stack = stack; }
  [[nodiscard]] bool accepts(const std::string& role, bool to_replicate) {
    return ports::postgres::LibpqLogin()
        .attempt({.host = home(), .port = kRealPrimary, .user = role}, to_replicate, soon())
        .accepted;
  }

  [[nodiscard]] model::Result<void> set_verifier(const std::string& role, const char* verifier) {
    const auto context = act::with_sql_port(node_.context(), sql_);
    return act::renew_logins(context, act::local_superuser(context),
                             {{role, model::Secret(verifier)}});
  }

  void admit_pgbouncer() {
    node_.cluster.pooler.wanted = true;
    REQUIRE(put_back().has_value());
    const auto context = act::with_sql_port(node_.context(), sql_);
    REQUIRE(act::LookupKeeper(context).put_back().value_or(0) > 0);
  }
  /// Our role owns the function, and could not be dropped.
  void drop_lookup() {
    auto target = act::local_superuser(node_.context());
    for (const char* database : {"postgres", "template1"}) {
      target.database = database;
      REQUIRE(ports::query(sql_, target, {.text = "DROP FUNCTION pgmahout_lookup"}, soon()));
    }
  }
  [[nodiscard]] bool is_empty() {
    return observe::ask_if_empty(sql_, act::local_superuser(node_.context()), soon()).value();
  }

  /// Everything in the answers to our own questions that does not change by itself.
  [[nodiscard]] std::string our_answers(std::uint16_t port) {
    auto target = act::local_superuser(node_.context());
    target.port = port;
    const auto report = observe::ask_server_report(sql_, target, soon());
    if (!report) return report.error().what;
    const auto& state = report->state;
    return fmt::format(
        "{} {} {} {} {} {} {} {} | {} | {} {} {}", state.in_recovery, state.timeline.number,
        state.receiving, state.system_identifier.value, report->version, report->standbys.size(),
        report->config_errors, report->apply_delay_ms,
        observe::ask_unlogged(sql_, target, soon()).value_or(std::vector<std::string>{"fails"}),
        observe::ask_vitals(sql_, target, soon()).has_value(),
        observe::ask_server_evidence(sql_, target, soon()).has_value(),
        observe::write_through(sql_, target, soon()).has_value());
  }

  /// Another program logs in with that role, and sends no options.
  [[nodiscard]] std::string answers_to(const std::string& role, std::uint16_t port) {
    const auto rows = ports::query(sql_, {.host = home(), .port = port, .user = role},
                                   {.text = kQuestionOfOthers}, soon());
    if (!rows) return rows.error().what;
    std::string cells;
    for (const auto& cell : rows->rows.at(0)) cells += cell.value_or("null") + " ";
    return cells;
  }

  [[nodiscard]] std::vector<std::string> all_answers(bool also_of_others) {
    await_replay();
    std::vector<std::string> answers;
    for (const auto port : {kRealPrimary, kRealStandby}) answers.push_back(our_answers(port));
    for (const auto port : {kRealPrimary, kRealStandby})
      for (const char* role : {"pool", model::kNodeRole})
        if (also_of_others) answers.push_back(answers_to(role, port));
    return answers;
  }

  /// A session on the standby that has run these statements.
  [[nodiscard]] std::unique_ptr<ports::SqlSession> reader(const std::vector<const char*>& texts) {
    auto session =
        sql_.connect(
                {.host = home(), .port = kRealStandby, .user = "postgres", .database = "template1"},
                soon())
            .value();
    REQUIRE(session->run({.text = "SET application_name = report"}, soon()));
    for (const char* text : texts) REQUIRE_MESSAGE(session->run({.text = text}, soon()), text);
    return session;
  }
  [[nodiscard]] bool is_open(ports::SqlSession& session) {
    return session.run({.text = "SELECT 1"}, soon()).has_value();
  }
  [[nodiscard]] bool comes_true(const std::string& question, std::uint16_t port) {
    return ports::wait_until([&] { return ask(question, port) == "t"; }, soon(),
                             ports::Duration{1});
  }
  /// The standby's guard looks after the replay once.
  void watch_replay(bool is_cut_off) {
    auto cluster = node_.cluster;
    cluster.postgresql.port = kRealStandby;
    auto context = act::with_cluster(act::with_sql_port(node_.context(), sql_), cluster);
    context.deadline = soon();
    act::LastObservation observed;
    observed.set({.postmaster = context.server.postmaster().value(), .is_cut_off = is_cut_off});
    act::ReplayWatch(context, observed).poll();
  }

 private:
  [[nodiscard]] ports::Deadline soon() { return {clock_, ports::Duration{60000}}; }

  FakeNode node_;
  ports::SystemClock clock_;
  ports::postgres::LibpqSql sql_;
  std::map<std::uint16_t, std::unique_ptr<ports::SqlSession>> admins_;
};

/// A reader on the standby runs its statements, and then the primary runs conflicting ones.
struct Conflict {
  const char* wait_event;  ///< of the replay
  std::vector<const char*> reader;
  std::vector<const char*> primary;
};

}  // namespace

TEST_SUITE("real servers" * doctest::skip()) {
  // It comes first, because the others leave tables.
  TEST_CASE("a cluster that has only what we put there is empty") {
    RealServers servers;
    servers.admit_pgbouncer();
    CHECK(servers.is_empty());
    servers.ask("CREATE FUNCTION pgmahout_lookup(text) RETURNS int LANGUAGE sql AS 'SELECT 1'");
    CHECK_FALSE(servers.is_empty());
    servers.ask("DROP FUNCTION public.pgmahout_lookup");
    servers.drop_lookup();
  }

  TEST_CASE("no setting of a role or a database changes an answer") {
    RealServers servers;
    servers.ask("CREATE ROLE nobody");
    servers.ask("GRANT nobody TO pool");
    const auto usual = servers.all_answers(true);
    CHECK(usual.at(0).starts_with("false 1 false"));
    CHECK(usual.at(1).starts_with("true 1 true"));
    std::set<std::string> tried;
    const auto values = servers.run(kUnusualValues).value();
    for (const auto& row : values.rows) {
      const std::string name = row.at(0).value();
      const std::string setting = name + " = " + ports::sql_literal(row.at(1).value());
      if (!servers.run("ALTER ROLE ALL SET " + setting)) continue;
      servers.ask("ALTER DATABASE postgres SET " + setting);
      tried.insert(name);
      // No setting of a role can say "none" for these. status names them.
      const auto answers = servers.all_answers(!name.ends_with("_preload_libraries"));
      for (std::size_t at = 0; at < answers.size(); ++at)
        CHECK_MESSAGE(answers[at] == usual[at], setting);
      servers.ask("ALTER ROLE ALL RESET ALL");
      servers.ask("ALTER DATABASE postgres RESET ALL");
    }
    MESSAGE(tried.size(), " parameters");
    CHECK(tried.size() > 150);
  }

  TEST_CASE("what an administrator takes from our roles is put back") {
    RealServers servers;
    SUBCASE("with Pgpool-II") { servers.use_stack(model::Stack::pgpool); }
    SUBCASE("with Patroni") { servers.use_stack(model::Stack::patroni); }
    const auto usual = servers.all_answers(true);
    for (const char* statement :
         {"REVOKE ALL ON DATABASE postgres FROM PUBLIC, pool", "ALTER ROLE pool NOLOGIN",
          "ALTER ROLE pool CONNECTION LIMIT 0", "ALTER ROLE pgmahout_node NOSUPERUSER",
          "ALTER ROLE pgmahout_node NOLOGIN", "DROP ROLE pgmahout_node",
          "ALTER DATABASE postgres ALLOW_CONNECTIONS false",
          "ALTER DATABASE postgres CONNECTION LIMIT 0", "REVOKE pg_monitor FROM pool",
          "ALTER ROLE pool IN DATABASE postgres SET quote_all_identifiers = on",
          "DROP DATABASE postgres WITH (FORCE)"}) {
      CAPTURE(std::string(statement));
      servers.ask(statement);
      CHECK(servers.all_answers(true) != usual);
      CHECK(servers.put_back().value_or(0) > 0);
      CHECK(servers.all_answers(true) == usual);
      CHECK(servers.put_back() == std::size_t{0});
    }
    // Our role has made it anew, and could not be dropped again.
    servers.ask("ALTER DATABASE postgres OWNER TO postgres");
  }

  TEST_CASE("a login is accepted without the right to connect to our database") {
    RealServers servers;
    servers.ask("CREATE ROLE shop LOGIN");
    servers.ask("REVOKE CONNECT ON DATABASE postgres FROM PUBLIC");
    CHECK(servers.accepts("shop", false));
    CHECK_FALSE(servers.accepts("shop", true));
    servers.ask("ALTER ROLE shop NOLOGIN");
    CHECK_FALSE(servers.accepts("shop", false));
    servers.ask("GRANT CONNECT ON DATABASE postgres TO PUBLIC");
    servers.ask("DROP ROLE shop");
  }

  TEST_CASE("a verifier that we set stays out of the statistics") {
    RealServers servers;
    servers.ask("CREATE EXTENSION pg_stat_statements");
    REQUIRE(servers.set_verifier("repl", "md5feedfeedfeedfeedfeedfeedfeedfeed").has_value());
    CHECK(servers.ask("SELECT count(*) FROM pg_authid WHERE rolpassword ~ 'feedfeed'") == "1");
    CHECK(servers.ask("SELECT count(*) FROM pg_stat_statements WHERE query ~ 'feedfeed'") == "0");
    servers.ask("DROP EXTENSION pg_stat_statements");
  }

  TEST_CASE("a standby that does not stream ends the readers in its replay's way, and no others") {
    RealServers servers;
    servers.ask("CREATE TABLE other ()");
    for (const auto& conflict :
         std::vector<Conflict>{{"relation", {"BEGIN", "TABLE held"}, {"TRUNCATE held"}},
                               {"RecoveryConflictSnapshot",
                                {"BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT 1"},
                                {"DELETE FROM held", "VACUUM (TRUNCATE false) held"}},
                               {"BufferPin",
                                {"BEGIN", "DECLARE open CURSOR FOR TABLE held", "FETCH open"},
                                {"VACUUM (TRUNCATE false) held"}}}) {
      CAPTURE(std::string(conflict.wait_event));
      // The row that is rolled back gives VACUUM work which no snapshot minds.
      for (const char* text : {"CREATE TABLE held AS SELECT generate_series(1, 2)", "BEGIN",
                               "INSERT INTO held VALUES (3)", "ROLLBACK", "SELECT pg_switch_wal()"})
        servers.ask(text);
      servers.await_replay();
      const auto reader = servers.reader(conflict.reader);
      const auto bystander = servers.reader({"BEGIN", "TABLE other"});
      for (const char* text : conflict.primary) servers.ask(text);
      servers.ask("SELECT pg_switch_wal()");
      REQUIRE(servers.comes_true(
          fmt::format(
              "SELECT wait_event = '{}' FROM pg_stat_activity WHERE backend_type = 'startup'",
              conflict.wait_event),
          kRealStandby));
      servers.watch_replay(false);
      CHECK(servers.is_open(*reader));
      servers.watch_replay(true);
      servers.await_replay();
      CHECK_FALSE(servers.is_open(*reader));
      CHECK(servers.is_open(*bystander));
      servers.ask("DROP TABLE held");
    }
  }

  TEST_CASE("the end of the WAL in its files is where the server says") {
    constexpr std::uint64_t kSegment = 1U << 20U;
    RealServers servers;
    std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same on every run
    const auto position = [&](const char* question) {
      return model::parse_lsn(servers.ask(question)).value();
    };
    for (int round = 0; round < 400; ++round) {
      if (round % 40 == 0) servers.ask("CHECKPOINT");
      const auto bytes = random() % (std::uint64_t{2} << (random() % 22));
      servers.ask(fmt::format("SELECT pg_logical_emit_message(true, '', repeat('x', {}))", bytes));
      if (random() % 8 == 0) servers.ask("SELECT pg_switch_wal()");
      const auto from = position("SELECT checkpoint_lsn FROM pg_control_checkpoint()");
      const auto before = position("SELECT pg_current_wal_flush_lsn()");
      const auto end =
          ports::local::wal_end(servers.home() + "/primary/pg_wal", {{1}, from}, kSegment);
      CHECK(end.bytes >= before.bytes);
      CHECK(end.bytes <= position("SELECT pg_current_wal_lsn()").bytes);
    }
  }

  TEST_CASE("a witness's WAL ends with its last whole record, wherever it was cut off") {
    constexpr std::uint64_t kSegment = 1U << 20U;
    RealServers servers;
    std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same on every run
    const auto write = [&](std::uint64_t bytes) {
      const auto text =
          fmt::format("SELECT pg_logical_emit_message(false, '', repeat('x', {}))", bytes);
      return (model::parse_lsn(servers.ask(text)).value().bytes + 7) / 8 * 8;
    };
    for (int round = 0; round < 60; ++round) {
      const auto whole = write(100);
      const auto torn = write(100 + random() % (std::uint64_t{2} << (random() % 22)));
      servers.ask("SELECT pg_logical_emit_message(true, '', '')");
      const auto cut = torn - 16 - random() % 64;
      const test::TemporaryDirectory kept;
      const ports::local::SegmentRange range{(whole - 200) / kSegment, cut / kSegment};
      for (auto number = range.first; number <= range.last; ++number) {
        const auto name = model::wal_name({{1}, number}, kSegment);
        auto bytes = ports::local::read_segment(servers.home() + "/primary/pg_wal/" + name, 0,
                                                std::min(kSegment, cut - number * kSegment));
        bytes.resize(kSegment);
        kept.write(number == range.last ? name + ".partial" : name, bytes);
      }
      // The server may write a record of its own in between.
      const auto end = ports::local::last_record_end(kept.path(), {1}, range, kSegment);
      CHECK(end.value_or(model::Lsn{}).bytes >= whole);
      CHECK(end.value_or(model::Lsn{}).bytes < std::min(whole + 200, cut));
    }
  }
}
