#include <doctest/doctest.h>

#include "controller/decide/machines/placement.hpp"
#include "controller/report/machines_output.hpp"
#include "golden.hpp"

using namespace pgmahout;

// tests/proxmox plays the whole runs.

TEST_CASE("a VM's size is that of the disk that it boots from, in any unit") {
  model::ProxmoxVm vm{.config = {{"boot", "order=ide2;scsi1"},
                                 {"ide2", "none,media=cdrom"},
                                 {"scsi0", "local:vm-1-disk-1,size=2T"},
                                 {"scsihw", "virtio-scsi-single"}}};
  for (const char* size : {"1.5G", "1536M", "1572864K", "1610612736"}) {
    vm.config["scsi1"] = std::string("local:vm-1-disk-0,size=") + size;
    CHECK(vm.disk_gb() == 1.5);
  }
  CHECK(vm.disks() == std::vector<std::string>{"scsi1", "scsi0"});
}

TEST_CASE("a VM is ours only if its pool, name, ID and mark all agree") {
  const model::Proxmox proxmox{.mark = "abcdefgh"};
  const model::ProxmoxVm ours{
      .id = 100,
      .in_pool = true,
      .config = {{"name", "n1"}, {"description", "a\r\npgmahout-mark: abcdefgh n1 100\r\nb"}}};
  CHECK(is_ours(proxmox, ours));
  CHECK_FALSE(is_ours({.mark = "abcdefg"}, ours));
  std::vector others(4, ours);
  others[0].id = 10;
  others[1].in_pool = false;
  others[2].config["name"] = "n2";
  others[3].config["template"] = "1";
  for (const auto& other : others) CHECK_FALSE(is_ours(proxmox, other));
}

TEST_CASE("a Proxmox node is crowded if the other nodes are no majority") {
  model::Cluster cluster{.nodes = std::vector<model::Node>(5)};
  decide::Placement placed{{"n1", "a"}, {"n2", "a"}, {"n3", "b"}, {"n4", "b"}};
  CHECK(decide::crowded_host(cluster, placed).empty());
  cluster.nodes.resize(4);
  CHECK(decide::crowded_host(cluster, placed).contains("a runs n1, n2"));
}

TEST_CASE("golden: the steps on Proxmox as JSON") {
  model::MachinesOutcome outcome{.steps = {"n1: start it"}, .notes = {"n2: it is left alone"}};
  test::check_golden(report::machines_json("zoo", outcome, true),
                     "tests/schemas/machines/planned.json");
  outcome.error = {.what = "it failed", .node = "n1", .hint = "again"};
  test::check_golden(report::machines_json("zoo", outcome, false),
                     "tests/schemas/machines/failed.json");
}
