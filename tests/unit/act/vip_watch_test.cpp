// The guard's watch over the virtual IP. A loopback address stands for a virtual IP on this node.
// Pgpool-II is not running unless a test says so.
#include "node/act/pgpool/vip_watch.hpp"

#include <doctest/doctest.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <fstream>

#include "fake_node.hpp"
#include "node/act/network/vip.hpp"

using namespace pgmahout;
using ports::Duration;

namespace {

FakeNode node_with(const std::string& vip) {
  FakeNode node;
  node.cluster.vip = vip;
  node.cluster.network_prefix = 8;
  node.cluster.vip_interface = "lo";
  node.layout.ip_command = "/sbin/ip";
  node.layout.arping_command = "/sbin/arping";
  node.layout.pgpool_pid_file = "/nonexistent";
  return node;
}

struct VipNode {
  explicit VipNode(const std::string& vip) : node(node_with(vip)) {}

  void look_for(Duration time) {
    const auto until = node.clock.now() + time;
    while (node.clock.now() < until) {
      watch.poll();
      node.clock.sleep_for(Duration{500});
    }
  }
  [[nodiscard]] auto count(const std::string& line) const {
    return std::ranges::count(node.shell.lines, line);
  }

  FakeNode node;
  act::Context context = node.context();
  act::VipWatch watch{context};
};

// This process, under the name of Pgpool-II.
class PgpoolHere {
 public:
  PgpoolHere() {
    prctl(PR_GET_NAME, name_.data());
    prctl(PR_SET_NAME, "pgpool");
    std::ofstream(file_) << getpid() << "\n";
  }
  ~PgpoolHere() {
    prctl(PR_SET_NAME, name_.data());
    static_cast<void>(std::remove(file_.c_str()));
  }
  PgpoolHere(const PgpoolHere&) = delete;
  PgpoolHere& operator=(const PgpoolHere&) = delete;
  [[nodiscard]] const std::string& pid_file() const { return file_; }

 private:
  std::array<char, 16> name_{};
  std::string file_ = "/tmp/pgmahout-vip-watch-" + std::to_string(getpid());
};

const char* const kAway = "192.0.2.99";
const char* const kLoopback = "127.0.0.1";
const char* const kDrop = "sudo -n /sbin/ip addr del 127.0.0.1/8 dev lo";
const char* const kAnnounce = "sudo -n /sbin/arping -U 127.0.0.1 -w 1 -I lo";

}  // namespace

TEST_CASE("an address that is not on this node is left alone") {
  VipNode world(kAway);
  world.look_for(Duration{10000});
  CHECK(world.node.shell.lines.empty());
}

TEST_CASE("an address that a dead Pgpool-II left behind is removed after a moment") {
  VipNode world(kLoopback);
  world.look_for(Duration{2000});
  CHECK(world.count(kDrop) == 0);
  world.look_for(Duration{1000});
  CHECK(world.count(kDrop) == 1);
  CHECK(world.count(kAnnounce) == 0);
}

TEST_CASE("a new address is announced exactly four times, a wrong address never") {
  VipNode wrong(kAway);
  wrong.look_for(Duration{1000});
  wrong.node.cluster.vip = kLoopback;
  wrong.look_for(Duration{20000});
  CHECK(wrong.count(kAnnounce) == 0);

  VipNode world(kAway);
  const PgpoolHere pgpool;
  world.node.layout.pgpool_pid_file = pgpool.pid_file();
  world.node.watchdog.status = "LEADER";
  world.look_for(Duration{1000});
  world.node.cluster.vip = kLoopback;
  world.look_for(Duration{500});
  CHECK(world.count(kAnnounce) == 0);
  world.look_for(Duration{1500});
  CHECK(world.count(kAnnounce) == 1);
  world.look_for(Duration{20000});
  CHECK(world.count(kAnnounce) == 4);
}

TEST_CASE(
    "the virtual IP is taken by the device's name that sudoers has, or else by root's lookup") {
  auto node = node_with(kAway);
  node.cluster.vip_interface = "";
  node.cluster.nodes[0].address = kLoopback;
  const auto taken_by = [&](const std::string& name_at_set_up) {
    node.cluster.nodes[0].interface = name_at_set_up;
    REQUIRE(act::take_vip(node.context()));
    return node.shell.lines.back();
  };
  CHECK(taken_by("lo") == "sudo -n /sbin/ip addr add 192.0.2.99/8 dev lo");
  CHECK(taken_by("ens18") ==
        "sudo -n /usr/libexec/pgmahout/on_device 127.0.0.1 /sbin/ip addr add 192.0.2.99/8 dev "
        "DEVICE");
}
