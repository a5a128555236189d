#include <doctest/doctest.h>

#include "controller/report/bootstrap_output.hpp"
#include "controller/report/connection.hpp"
#include "controller/report/playbook_progress.hpp"
#include "controller/report/status_output.hpp"
#include "controller/report/verification_output.hpp"
#include "golden.hpp"
#include "text.hpp"

using namespace pgmahout;

namespace {

model::Verification looked_at() {
  return {.cluster = "zoo",
          .checks = {
              {"node.reach", "every machine lets us in", model::Verdict::ok, {}, ""},
              {"node.sudo", "the login becomes root", model::Verdict::fail, {"n1: no"}, "do it"}}};
}

model::PlaybookRun failed_run() {
  return {.exit_status = 2,
          .log = "/home/me/run-0001.log",
          .took_ms = 61000,
          .recap = {{"n1", {.ok = 3, .changed = 2, .failed = 1}}},
          .changed = {{"n1", {"Install"}}},
          .failures = {{"Install", "n1", "first"}, {"Say what to do", "n1", "no packages"}}};
}

}  // namespace

TEST_CASE("a failed run shows the last error of each host, and the log") {
  const auto text = report::playbook_text(failed_run(), false);
  CHECK(text ==
        "  n1: 2 changed, 1 failed\n"
        "n1: \"Say what to do\" failed: no packages\n"
        "log: /home/me/run-0001.log\n");
  CHECK(contains(report::playbook_text(failed_run(), true), "    - Install\n"));
}

TEST_CASE("how clients connect, without any password") {
  model::Cluster cluster{.vip = "10.0.0.9"};
  cluster.postgresql.superuser_password = model::Secret("s3cret");
  const model::ClientTimers timers{.connect_seconds = 10,
                                   .idle_seconds = 5,
                                   .interval_seconds = 2,
                                   .count = 3,
                                   .unanswered_ms = 10000};
  cluster.tls.mode = model::TlsMode::off;
  auto text = report::connection_text(cluster, timers);
  CHECK(text.psql ==
        "psql \"host=10.0.0.9 port=9999 dbname=postgres user=postgres connect_timeout=10 "
        "keepalives_idle=5 keepalives_interval=2 keepalives_count=3 tcp_user_timeout=10000\"");
  CHECK(text.uri ==
        "postgresql://postgres:********@10.0.0.9:9999/postgres?connect_timeout=10&"
        "keepalives_idle=5&keepalives_interval=2&keepalives_count=3&tcp_user_timeout=10000");
  CHECK(text.jdbc ==
        "jdbc:postgresql://10.0.0.9:9999/postgres?user=postgres&password=********&"
        "connectTimeout=10&socketTimeout=60&tcpKeepAlive=true");
  CHECK(text.reads.empty());
  cluster.nodes = {{.name = "n1", .address = "10.0.0.1"}, {.name = "n2", .address = "10.0.0.2"}};
  cluster.proxy.wanted = true;
  cluster.postgresql.superuser_from_network = false;
  text = report::connection_text(cluster, timers);
  CHECK(text.psql.starts_with("psql \"host=10.0.0.9 port=5000 dbname=postgres user=USER "));
  CHECK(text.psql.ends_with(" target_session_attrs=read-write\""));
  CHECK(text.reads.starts_with("psql \"host=10.0.0.9 port=5001 "));
  CHECK(text.servers.starts_with("psql \"host=10.0.0.1,10.0.0.2 port=5432 "));
  CHECK(text.jdbc.ends_with("&targetServerType=primary"));
  cluster.proxy.wanted = false;
  cluster.vip = "fd00::9";
  cluster.postgresql.users = {{.name = "a b", .password = model::Secret("s3cret")}};
  cluster.postgresql.databases = {{.name = "x/y"}};
  text = report::connection_text(cluster, timers);
  CHECK(text.uri.starts_with("postgresql://a%20b:********@[fd00::9]:9999/x%2Fy?"));
  CHECK(contains(text.psql, "user='a b'"));
  CHECK(contains(text.npgsql, "Username='a b';"));
  CHECK(text.go == "postgres://a%20b@[fd00::9]:9999/x%2Fy?connect_timeout=10");
  cluster.tls.mode = model::TlsMode::offered;
  text = report::connection_text(cluster, timers);
  for (const auto& words : {text.psql, text.uri, text.jdbc, text.go, text.asyncpg})
    CHECK(contains(words, "sslmode=require"));
  CHECK(contains(text.node, "sslmode=no-verify"));
  cluster.tls.authorities = "a CA";
  text = report::connection_text(cluster, timers);
  for (const auto& words : {text.psql, text.uri, text.jdbc, text.npgsql, text.go, text.node,
                            text.asyncpg, text.servers})
    CHECK(contains(words, "=ca.crt"));
}

TEST_CASE("each driver gets the password in its own syntax, and only if the login has one") {
  model::Cluster cluster{.vip = "10.0.0.9"};
  cluster.tls.authorities = "a CA";
  model::ClientLogin login{.user = "app", .database = "shop", .ca_file = "/my ca/ca.crt"};
  const auto string_for = [&](std::string_view driver) {
    return report::connection_string(driver, cluster, login, {}).value_or("");
  };
  for (const auto& driver : report::driver_names())
    CHECK(contains(string_for(driver), "ca/ca.crt"));
  CHECK_FALSE(contains(string_for("env"), "*"));
  login.password = model::Secret("a'b; &c");
  CHECK(contains(string_for("libpq"), R"( password='a\'b; &c' )"));
  CHECK(contains(string_for("npgsql"), ";Password='a''b; &c';"));
  CHECK(contains(string_for("env"), R"(PGPASSWORD='a'\''b; &c')"));
  CHECK(contains(string_for("jdbc"), "&password=a%27b%3B%20%26c&"));
  for (const char* driver : {"url", "pgx", "node", "asyncpg", "env"})
    CHECK(contains(string_for(driver), "://app:a%27b%3B%20%26c@10.0.0.9:9999/shop?"));
  cluster.vip.clear();
  cluster.nodes = {{.name = "n1", .address = "10.0.0.1"}, {.name = "n2", .address = "10.0.0.2"}};
  CHECK_FALSE(report::connection_string("node", cluster, login, {}).has_value());
}

TEST_CASE("bootstrap ends with what is still missing") {
  model::Cluster cluster{.name = "db", .vip = "10.0.0.9"};
  cluster.monitoring.kind = model::Monitors::prometheus;
  auto text = report::welcome_text(cluster, {"-i", "my cluster"});
  for (const char* words : {"Clients connect to 10.0.0.9", "pgmahout psql -i 'my cluster'",
                            "NO BACKUPS", "Nobody gets alerts"})
    CHECK(contains(text, words));
  cluster.backup.target = "/mnt/backups";
  cluster.monitoring.receivers = model::Secret("ops@example.com");
  CHECK_FALSE(contains(report::welcome_text(cluster, {}), " yet"));
}

TEST_CASE("a warning stands once for all nodes, and once for preflight and verify") {
  const auto warning = [](std::vector<std::string> evidence) {
    return model::Verification{
        .checks = {{.id = "x", .verdict = model::Verdict::warn, .evidence = std::move(evidence)}}};
  };
  const auto verified = warning({"n1: a hole", "n1: another", "n2: a hole", "n3: a hole"});
  CHECK(contains(report::verification_text(verified, {}),
                 "- n1, n2, n3: a hole\n           - n1: another\n"));
  const auto later = report::verification_text(
      report::without_repeats(verified, warning({"n1: a hole; more", "n2: a hole", "n3: a hole"})),
      {});
  CHECK(contains(later, "n1: another"));
  CHECK_FALSE(contains(later, "a hole"));
}

TEST_CASE("status names all nodes of a finding in one line") {
  const auto on = [](const std::string& node, const std::string& next) {
    return model::Finding{.id = "x", .node = node, .what = "it is full", .next = next};
  };
  const model::ClusterStatus status{
      .findings = {on("d", "run df on d"), on("n2", "call me"), on("n3", "run df on n3")}};
  const auto text = report::status_text(status, {});
  CHECK(contains(text, "d, n3: it is full\n          > run df on NODE\n"));
  CHECK(contains(text, " n2: it is full\n          > call me\n"));
}

TEST_CASE("how far a playbook is, in one line that fits") {
  const model::PlaybookProgress progress{.plays = {"Facts", "System", "Packages"},
                                         .begun = 2,
                                         .play = "System",
                                         .task = "Set\nit",
                                         .running = {{"n1", "Set"}, {"n3", "Set"}}};
  CHECK(report::progress_line(progress, 65000, 120000, 100) ==
        "(1:05, about 2:00 left) step 2 of 3: System - Set it [n1 n3]");
  CHECK(report::progress_line(progress, 65000, std::nullopt, 100) ==
        "(1:05) step 2 of 3: System - Set it [n1 n3]");
  CHECK(report::progress_line(progress, 0, std::nullopt, 20).size() == 20);
  CHECK(report::play_line(progress, 5000, std::nullopt) == "step 2 of 3: System (0:05)");
}

TEST_CASE("golden: a verification for programs") {
  test::check_golden(report::verification_json(looked_at()),
                     "tests/schemas/verification/mixed.json");
}

TEST_CASE("golden: bootstraps for programs") {
  model::Bootstrap bootstrap{.cluster = "zoo",
                             .machines = {"n1: start it"},
                             .host_keys = {{.node = "n1",
                                            .fingerprint = "SHA256:a",
                                            .type = "ssh-ed25519",
                                            .state = model::HostKeyState::unknown}},
                             .logins = {{.node = "n1",
                                         .user = "ops",
                                         .key_works = true,
                                         .key_added = true,
                                         .becomes_root = true}},
                             .preflight = looked_at(),
                             .playbook = failed_run(),
                             .errors = {{.what = "it failed", .node = "n1", .hint = "again"}},
                             .exit_code = model::ExitCode::incomplete};
  test::check_golden(report::bootstrap_json(bootstrap), "tests/schemas/bootstrap/failed.json");
  bootstrap.playbook->exit_status = 0;
  bootstrap.playbook->failures.clear();
  bootstrap.errors.clear();
  bootstrap.exit_code = model::ExitCode::ok;
  bootstrap.verification = looked_at();
  bootstrap.connection = model::ConnectionText{.psql = "psql x",
                                               .uri = "u",
                                               .jdbc = "j",
                                               .npgsql = "n",
                                               .go = "g",
                                               .node = "o",
                                               .asyncpg = "a",
                                               .reads = "r",
                                               .servers = "s"};
  test::check_golden(report::bootstrap_json(bootstrap), "tests/schemas/bootstrap/done.json");
}
