#include "node/act/guard/standby_limits.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "ports/files.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

/// A stopped standby whose files are real.
struct Stopped {
  test::TemporaryDirectory directory;
  FakeNode node;
  model::ControlData control;

  explicit Stopped(const std::string& configured) {
    node.cluster.postgresql.data_directory = directory.path().string();
    node.layout.postgresql_conf = directory.path().string();
    directory.write("postgresql.conf", configured);
    directory.write("postgresql.auto.conf", "primary_slot_name = 'n1'\nwork_mem = '9MB'\n");
    control.limits = {{"max_connections", 350}, {"max_wal_senders", 10}};
  }
  std::string start(bool as_standby) {
    const std::string path = directory.path().string() + "/postgresql.auto.conf";
    node.server.auto_conf = ports::read_file(path).value();
    act::keep_standby_limits(node.context(), control, as_standby);
    return ports::read_file(path).value();
  }
};

const std::string kAsItWas = "primary_slot_name = 'n1'\nwork_mem = '9MB'\n";

}  // namespace

TEST_CASE("a standby starts with its primary's limits for as long as it needs them") {
  Stopped stopped("max_connections = 100\n");
  CHECK(stopped.start(true) == kAsItWas + "max_connections = '350'\n");
  CHECK(stopped.start(true) == kAsItWas + "max_connections = '350'\n");
  stopped.control.limits["max_connections"] = 100;
  CHECK(stopped.start(true) == kAsItWas);
  CHECK(stopped.node.store.records.empty());
}

TEST_CASE("a server that becomes primary uses the inventory's limits") {
  Stopped stopped("max_connections = 100\n");
  CHECK(stopped.start(true) != kAsItWas);
  CHECK(stopped.start(false) == kAsItWas);
}

TEST_CASE("limits that are sufficient or were set by hand are kept") {
  Stopped enough("max_connections = 400\n");
  CHECK(enough.start(true) == kAsItWas);
  Stopped by_default("port = 5432\n");  // max_connections is 100 then
  CHECK(by_default.start(true) == kAsItWas + "max_connections = '350'\n");
  Stopped by_hand("max_connections = 100\n");
  const std::string own = kAsItWas + "max_connections = '500'\n";
  by_hand.directory.write("postgresql.auto.conf", own);
  CHECK(by_hand.start(true) == own);
  CHECK(by_hand.start(false) == own);
}

TEST_CASE("a running standby resets the raised limits, and waits for a restart") {
  Stopped stopped("max_connections = 100\nmax_wal_senders = 5\n");
  stopped.node.server.auto_conf = stopped.start(true);
  REQUIRE(act::release_standby_limits(stopped.node.context()));
  CHECK(stopped.node.sql.ordered == std::vector<std::string>{"ALTER SYSTEM RESET max_connections",
                                                             "ALTER SYSTEM RESET max_wal_senders"});
  CHECK(stopped.node.store.records.empty());
}

TEST_CASE("a limit that a user has set meanwhile is kept") {
  Stopped stopped("max_connections = 100\n");
  REQUIRE(stopped.start(true) != kAsItWas);
  stopped.node.server.auto_conf = kAsItWas + "max_connections = '500'\n";
  REQUIRE(act::release_standby_limits(stopped.node.context()));
  CHECK(stopped.node.sql.ordered.empty());
}
