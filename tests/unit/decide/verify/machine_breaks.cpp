#include "decide/verify/breaks.hpp"

namespace pgmahout::test {

namespace {

// On 2026-12-21, with a backup of yesterday.
void back_up(World& world) {
  world.cluster.backup.target = "/mnt/backups";
  world.cluster.backup.full = world.cluster.backup.test_restore = {.days = 1};
  world.inspection.holes = model::BackupHoles{};
  world.inspection.day = 20808;
  world.report(2).backup = model::BackupNote{.ended = "2026-12-20T01:00:09.000Z"};
  for (int id = 0; id < 3; ++id)
    world.report(id).units.push_back({"pgmahout-archive", "active", "enabled", ""});
}

}  // namespace

std::vector<Break> node_breaks() {
  return {
      {"the agent ends with an error",
       [](World& w) { w.inspection.nodes.at("postgres3") = std::unexpected(refused()); },
       {"node.answers fail"}},
      {"a service is stopped",
       [](World& w) { w.report(1).units[1].active = "inactive"; },
       {"node.services fail"}},
      {"a service is not enabled",
       [](World& w) { w.report(1).units[0].enabled = "disabled"; },
       {"node.services fail"}},
      {"the guard is stopped",
       [](World& w) { w.report(1).units[2].active = "failed"; },
       {"node.services fail"}},
      {"our second service is not there",
       [](World& w) { w.report(1).units.pop_back(); },
       {"node.services fail"}},
      {"PostgreSQL starts without the gate",
       [](World& w) {
         w.report(2).units[0].before_start = "{ path=/bin/true ; argv[]=/bin/true }\n";
       },
       {"node.gate fail"}},
      {"a gate that is not enforced",
       [](World& w) {
         auto& text = w.report(2).units[0].before_start;
         text.replace(text.find("errors=no"), 9, "errors=yes");
       },
       {"node.gate fail"}},
      {"a state directory that others may read",
       [](World& w) { w.node(0).files.back().mode = "0755"; },
       {"node.state fail"}},
      {"a state directory of root's",
       [](World& w) { w.node(0).files.back().owner = "root"; },
       {"node.state fail"}},
      {"no state directory",
       [](World& w) { w.node(0).files.back().present = false; },
       {"node.state fail"}},
      {"a fenced node",
       [](World& w) { w.report(2).fence = model::Fence{.reason = "postgres1 is primary"}; },
       {"node.fence fail"}},
      {"a node with failover paused",
       [](World& w) { w.report(1).pause = model::Pause{"a new switch", "yesterday"}; },
       {"failover.paused fail"}},
      {"a node that another cannot order",
       [](World& w) { w.node(1).links->front().obstacle = "the key is not accepted"; },
       {"failover.ways fail"}},
      {"a node that does not report which agents it reaches",
       [](World& w) { w.node(1).links = std::unexpected(refused()); },
       {"failover.ways fail"}},
      {"a Pgpool-II that notices late that it is cut off",
       [](World& w) { w.pgpool(1).parameters["wd_interval"] = "3s"; },
       {"failover.timers fail"}},
      {"a witness without WAL",
       [](World& w) {
         w.cluster.nodes[2].witness = true;
         w.server(0).standbys.back().flush_lag_bytes = 0;
         w.report(2).server = std::unexpected(refused());
         for (int id = 0; id < 3; ++id) w.pgpool(id).backends.pop_back();
       },
       {"failover.witness fail"}},
      {"a role that waits for no standby",
       [](World& w) { w.server(0).unconfirmed = {"role app"}; },
       {"failover.unconfirmed warn"}},
      {"a node that promotes too early",
       [](World& w) { w.node(2).guard_timers->promotion_wait_ms = 15499; },
       {"failover.timers fail"}},
      {"a node that does not know its timers",
       [](World& w) { w.node(2).guard_timers = std::unexpected(refused()); },
       {"failover.timers fail"}},
      {"a node whose internal ports are open",
       [](World& w) { w.node(1).internal_ports_closed = false; },
       {"node.internal_ports fail"}},
      {"a directory for a tablespace on one node",
       [](World& w) { w.node(0).equipment["empty directory"] = {"/srv/fast"}; },
       {"node.equipment warn"}},
      {"an old agent",
       [](World& w) { w.report(2).agent_version = "0.0.9"; },
       {"node.executables fail"}},
      {"another build",
       [](World& w) { w.node(2).files[3].sha256 = "ff"; },
       {"node.executables fail"}},
      {"the build for another architecture",
       [](World& w) {
         w.node(2).architecture = "aarch64";
         w.node(2).files[3].sha256 = "ff";
       },
       {}},
      {"a missing executable",
       [](World& w) { w.node(0).files.erase(w.node(0).files.begin() + 3); },
       {"node.executables fail"}},
      {"a changed file", [](World& w) { w.node(0).files[0].sha256 = "ff"; }, {"node.files fail"}},
      {"a missing file", [](World& w) { w.node(0).files[0].present = false; }, {"node.files fail"}},
      {"a readable secret",
       [](World& w) { w.node(0).files[0].mode = "0644"; },
       {"node.file_modes fail"}},
      {"a file of another owner",
       [](World& w) { w.node(0).files[0].owner = "root"; },
       {"node.file_modes fail"}},
  };
}

std::vector<Break> kernel_breaks() {
  return {
      {"the kernel retransmits for a quarter of an hour",
       [](World& w) { w.node(1).kernel[model::kTcpRetries] = "15"; },
       {"node.tcp_retries fail"}},
      {"the kernel gives up before the profile's time",
       [](World& w) { w.node(1).kernel[model::kTcpRetries] = "4"; },
       {"node.tcp_retries fail"}},
      {"the kernel's retransmission count is not reported",
       [](World& w) { w.node(1).kernel.erase(model::kTcpRetries); },
       {"node.tcp_retries fail"}},
      {"no group may ping",
       [](World& w) { w.node(2).kernel[model::kPingGroups] = "1 0"; },
       {"node.ping_group fail"}},
      {"only other groups may",
       [](World& w) { w.node(2).kernel[model::kPingGroups] = "118 2147483647"; },
       {"node.ping_group fail"}},
      {"a range that is none",
       [](World& w) { w.node(2).kernel[model::kPingGroups] = "everybody"; },
       {"node.ping_group fail"}},
      {"dead clients are kept for two hours",
       [](World& w) { w.node(0).kernel[model::kKeepaliveTime] = "7200"; },
       {"node.keepalive fail"}},
      {"the keepalive settings are not reported",
       [](World& w) { w.node(0).kernel.erase(model::kKeepaliveProbes); },
       {"node.keepalive fail"}},
      {"the services of user postgres end with each question",
       [](World& w) { w.node(0).files[4].present = false; },
       {"node.linger fail"}},
      {"a release with a known hole",
       [](World& w) {
         for (int id = 0; id < 3; ++id) w.node(id).pgpool->version = "4.3.5";
       },
       {"node.holes warn"}},
      {"an etcd with a known hole, and ports that are left to the firewall",
       [](World& w) {
         w.node(1).internal_ports_closed.reset();
         w.node(1).packages["etcd-server"] = "3.4.23-4";
       },
       {"node.helper_holes warn"},
       model::Stack::patroni},
      {"a program was replaced while it ran",
       [](World& w) { w.node(1).replaced = {"process 812: /usr/sbin/pgbouncer"}; },
       {"node.replaced warn"}},
      {"a backup of three weeks ago",
       [](World& w) {
         back_up(w);
         w.report(2).backup = model::BackupNote{.ended = "2026-12-01T01:00:09.000Z"};
       },
       {"backup.made warn"}},
      {"backups that lack WAL",
       [](World& w) {
         back_up(w);
         w.inspection.holes->push_back({.from = 5});
       },
       {"backup.window warn"}},
      {"backups that could not be restored",
       [](World& w) {
         back_up(w);
         w.report(1).test_restore = model::TestRestoreNote{.at = "2026-12-20T03:00:09.000Z"};
         w.report(1).test_restore->wrong = "a checksum does not match";
       },
       {"backup.proven warn"}},
      {"no test restore for a month",
       [](World& w) {
         back_up(w);
         w.report(1).test_restore = model::TestRestoreNote{.at = "2026-11-20T03:00:09.000Z"};
       },
       {"backup.proven warn"}},
  };
}

}  // namespace pgmahout::test
