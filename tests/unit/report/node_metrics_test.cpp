#include "node/report/node_metrics.hpp"

#include <doctest/doctest.h>

#include <set>
#include <sstream>
#include <stdexcept>

#include "controller/report/status_output.hpp"
#include "text.hpp"

using namespace pgmahout;

namespace {

// A primary that is followed by one node.
model::NodeMetrics primary() {
  model::NodeMetrics told{.cluster = "zoo",
                          .node = "n0",
                          .at = 1700000000,
                          .guarded = true,
                          .synchronous_needed = 1,
                          .pool_size = 32};
  told.report.agent_version = "1.2.3";
  told.report.postmaster = true;
  told.report.holds_vip = true;
  told.report.watchdog = model::WatchdogView{.quorum = true, .leader = true};
  told.report.last_change =
      model::ChangeNote{"2026-03-01T12:00:00.123Z", "n1", "n0", "unknown", 1700};
  told.report.pool_free = 7;
  model::ServerReport server{.state = {.timeline = {3}, .write = {0x3000000}}, .version = "15.8"};
  server.synchronous_names = "ANY 1 (n1)";
  server.standbys = {{.name = "n1",
                      .state = "streaming",
                      .sync_state = "quorum",
                      .lag_bytes = 2048,
                      .flush_lag_bytes = 1024}};
  server.slots = {{.name = "n1", .active = true, .wal_status = "lost", .retained_bytes = 4096}};
  told.report.server = server;
  told.vitals = model::Vitals{.connections = 12, .connections_limit = 100, .archiving_fails = true};
  told.failover = model::FailoverNow{.possible = true, .loss_bytes = 0};
  told.disks = {{"data", "/data", 200, 50}, {"pg_wal", "/data/w", 200, 50}, {"log", "/log", 9, 9}};
  return told;
}

std::set<std::string> names_in(const std::string& text) {
  std::set<std::string> names;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with("# TYPE ")) {
      const auto name = line.substr(7, line.find(' ', 7) - 7);
      CHECK_MESSAGE(names.insert(name).second, name);  // node_exporter refuses a second family
    }
  return names;
}

}  // namespace

TEST_CASE("a primary reports metrics of itself and its standbys") {
  const auto text = report::node_metrics(primary());
  for (const char* line :
       {"pgmahout_node_primary{cluster=\"zoo\",node=\"n0\"} 1\n",
        "pgmahout_node_streaming{cluster=\"zoo\",node=\"n0\"} 0\n",
        "pgmahout_written_timestamp_seconds{cluster=\"zoo\",node=\"n0\"} 1700000000\n",
        "pgmahout_replication_lag_bytes{cluster=\"zoo\",node=\"n1\"} 2048\n",
        "pgmahout_synchronous_present{cluster=\"zoo\",node=\"n0\"} 1\n",
        "pgmahout_slot_lost{cluster=\"zoo\",node=\"n0\",slot=\"n1\"} 1\n",
        "pgmahout_failover_possible{cluster=\"zoo\",node=\"n0\"} 1\n",
        "pgmahout_last_change_gap_seconds{cluster=\"zoo\",node=\"n0\"} 1.7\n",
        "pgmahout_last_change_loss{cluster=\"zoo\",node=\"n0\"} 1\n",
        "pgmahout_disk_free_ratio{cluster=\"zoo\",node=\"n0\",directory=\"data\"} 0.25\n",
        "pgmahout_archive_failing{cluster=\"zoo\",node=\"n0\"} 1\n",
        "pgmahout_pool_free{cluster=\"zoo\",node=\"n0\"} 7\n"})
    CHECK_MESSAGE(contains(text, line), line);
  CHECK_FALSE(contains(text, "pg_wal"));  // the same disk
  CHECK(contains(text, "directory=\"log\"} 1\n"));
}

TEST_CASE("a node whose server is silent reports that, and omits the server's metrics") {
  auto told = primary();
  told.report.server = std::unexpected(model::Error{.what = "no answer"});
  told.vitals = std::unexpected(model::not_asked());
  const auto text = report::node_metrics(told);
  CHECK(contains(text, "pgmahout_server_answers{cluster=\"zoo\",node=\"n0\"} 0\n"));
  CHECK(contains(text, "pgmahout_node_primary{cluster=\"zoo\",node=\"n0\"} 0\n"));
  CHECK_FALSE(contains(text, "pgmahout_connections"));
}

TEST_CASE("a degraded primary requires no confirmations") {
  auto told = primary();
  told.report.server->synchronous_names.clear();
  CHECK(contains(report::node_metrics(told),
                 "pgmahout_synchronous_needed{cluster=\"zoo\",node=\"n0\"} 0\n"));
}

TEST_CASE("the leader reports each status finding once") {
  auto told = primary();
  told.all = model::ClusterStatus{
      .findings = {{"way.orders", model::Severity::warning, "n1", "sudo", "see"},
                   {"way.orders", model::Severity::warning, "n1", "sshd", "see"}}};
  const auto text = report::node_metrics(told);
  const std::string line =
      "pgmahout_finding{cluster=\"zoo\",id=\"way.orders\",severity=\"warning\",node=\"n1\"} 1\n";
  REQUIRE(contains(text, line));
  CHECK(text.find(line) == text.rfind(line));
  CHECK(contains(text, "pgmahout_findings{cluster=\"zoo\",severity=\"warning\"} 2\n"));
}

// Graphs made for one output then work with the other.
TEST_CASE("what a node writes and what the status prints share their names") {
  auto told = primary();
  told.all = model::ClusterStatus{};
  const auto of_node = names_in(report::node_metrics(told));
  model::ClusterStatus status{.cluster = "zoo"};
  status.nodes = {{.name = "n0"}};
  for (const auto& name : names_in(report::status_prometheus(status)))
    if (name != "pgmahout_node_answers" && name != "pgmahout_has_primary" &&
        !name.starts_with("pgmahout_replication_"))
      CHECK_MESSAGE(of_node.contains(name), name);
}

TEST_CASE("a number that is in no list is a fault of ours") {
  report::MetricsText metrics("zoo");
  CHECK_THROWS_AS(metrics.one("nonsense", {}, 1), std::logic_error);
}

TEST_CASE("a follower reports its lag, and its fence only once it is held down") {
  auto told = primary();
  told.report.fence.emplace();
  told.report.site = {.record = model::SiteRecord{}, .behind_bytes = 4096, .behind_ms = 1500};
  const auto text = report::node_metrics(told);
  CHECK(contains(text, "pgmahout_site_behind_seconds{cluster=\"zoo\",node=\"n0\"} 1.5\n"));
  CHECK(contains(text, "pgmahout_site_behind_bytes{cluster=\"zoo\",node=\"n0\"} 4096\n"));
  CHECK(contains(text, "pgmahout_node_fenced{cluster=\"zoo\",node=\"n0\"} 0\n"));
  told.report.site->record = model::SiteRecord{.is_down = true};
  CHECK(contains(report::node_metrics(told),
                 "pgmahout_node_fenced{cluster=\"zoo\",node=\"n0\"} 1\n"));
}
