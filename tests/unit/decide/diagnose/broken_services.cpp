#include "breaks.hpp"
#include "model/upgrade.hpp"

using namespace pgmahout;

namespace {

// Of a cluster that is backed up and tried each week.
model::BackupNote& backup_note(Diagnosed& reported) {
  reported.cluster.backup = {
      .target = "/mnt/backups", .full = {.days = 1}, .test_restore = {.days = 1}};
  return reported.node(2).backup.emplace(model::BackupNote{.now = "2026-12-21T01:00:00Z"});
}

void troubled(Diagnosed& reported, const char* topic) {
  reported.node(1).troubles.push_back({.topic = topic, .what = "it has failed"});
}

auto& with_patroni(Diagnosed& reported) {
  reported.cluster.stack = model::Stack::patroni;
  return reported.node(2);
}

}  // namespace

std::vector<Broken> broken_services() {
  return {
      {"watchdog.two_leaders", "",
       [](Diagnosed& reported) { reported.node(2).watchdog->leader_host = "192.0.2.3"; }},
      {"watchdog.no_quorum", "",
       [](Diagnosed& reported) { reported.node(2).watchdog->quorum = false; }},
      {"etcd.no_quorum", "",
       [](Diagnosed& reported) { with_patroni(reported).watchdog->quorum = false; }},
      {"etcd.stopped", "n2",
       [](Diagnosed& reported) {
         with_patroni(reported).units.push_back({"pgmahout-etcd", "failed", "enabled", ""});
       }},
      {"patroni.silent", "n2",
       [](Diagnosed& reported) {
         with_patroni(reported).beliefs =
             std::unexpected(model::Error{.what = "connection refused"});
       }},
      {"failover.paused", "",
       [](Diagnosed& reported) {
         reported.node(1).pause = model::Pause{.reason = "a new switch"};
       }},
      {"pgpool.hangs", "n2",
       [](Diagnosed& reported) {
         reported.node(2).watchdog = std::unexpected(
             model::Error{.kind = model::ErrorKind::no_answer, .what = "it says nothing"});
         reported.node(2).units.push_back({"pgpool2", "active", "enabled", ""});
       }},
      {"pgpool.silent", "n2",
       [](Diagnosed& reported) {
         reported.node(2).watchdog = std::unexpected(model::Error{.what = "connection refused"});
       }},
      {"backup.wal_waits", "n2",
       [](Diagnosed& reported) { backup_note(reported).wal_waits_since = "today"; }},
      {"backup.missing", "n2",
       [](Diagnosed& reported) { backup_note(reported).failing_since = "today"; }},
      {"backup.late", "",
       [](Diagnosed& reported) { backup_note(reported).ended = "2026-12-01T01:00:00Z"; }},
      {"backup.hole", "", [](Diagnosed& reported) { backup_note(reported).hole_from = "today"; }},
      {"backup.shortened", "n2",
       [](Diagnosed& reported) {
         backup_note(reported).shortened = "2026-12-20T12:00:00Z";
         reported.cluster.backup.node = "n2";
         reported.cluster.backup.keep_days = 14;
         reported.cluster.backup.may_stay_on_nodes = true;
       }},
      {"backup.on_nodes", "",
       [](Diagnosed& reported) { reported.cluster.backup.may_stay_on_nodes = false; }},
      {"alerts.nobody", "",
       [](Diagnosed& reported) { reported.cluster.monitoring.may_reach_nobody = false; }},
      {"backup.foreign", "",
       [](Diagnosed& reported) {
         auto& note = backup_note(reported);
         note.surveyed = note.now;
         note.cluster = to_string(reported.server(0).state.system_identifier);
         note.timeline = 99;
       }},
      {"backup.not_proven", "",
       [](Diagnosed& reported) {
         backup_note(reported);
         reported.node(1).test_restore = model::TestRestoreNote{.at = "2026-12-01T01:00:00Z"};
       }},
      {"backup.going_back", "n0",
       [](Diagnosed& reported) {
         reported.node(0).going_back = model::PendingRestore{.moment = "yesterday"};
       }},
      {"pgpool.full", "n2", [](Diagnosed& reported) { reported.node(2).pool_free = 0; }},
      {"pgpool.calls_down", "n1",
       [](Diagnosed& reported) { reported.node(0).beliefs->at(1).up = false; }},
      {"pgpool.wrong_primary", "n1",
       [](Diagnosed& reported) { reported.node(2).beliefs->at(1).primary = true; }},
      {"entrance.closed", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kDoorTrouble); }},
      {"clients.cannot_write", "n0",
       [](Diagnosed& reported) {
         reported.node(0).troubles = {{.topic = model::kDoorTrouble, .what = "it has failed"}};
       }},
      {"entrance.untested", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kUntestedTrouble); }},
      {"data.damaged", "n1", [](Diagnosed& reported) { troubled(reported, model::kPagesTrouble); }},
      {"data.kept", "n1", [](Diagnosed& reported) { troubled(reported, model::kKeptTrouble); }},
      {"disk.no_room_for_copy", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kRoomTrouble); }},
      {"server.small_pages", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kSmallPagesTrouble); }},
      {"sorting.differs", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kSortingTrouble); }},
      {"sorting.changed", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kIndexesTrouble); }},
      {"node.reboot", "n1", [](Diagnosed& reported) { troubled(reported, model::kRebootTrouble); }},
      {"node.working", "n1", [](Diagnosed& reported) { troubled(reported, model::kWorkTrouble); }},
      {"node.stuck", "n1", [](Diagnosed& reported) { troubled(reported, model::kStuckTrouble); }},
      {"server.locked", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kLockedTrouble); }},
      {"entrance.stuck", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kEntranceTrouble); }},
      {"entrance.lookup", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kLookupTrouble); }},
      {"logical.lost", "n1", [](Diagnosed& reported) { troubled(reported, model::kSlotsTrouble); }},
      {"upgrade.open", "", [](Diagnosed& reported) { troubled(reported, model::kUpgradeTrouble); }},
      {"upgrade.stalled", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kStalledTrouble); }},
      {"upgrade.switching", "",
       [](Diagnosed& reported) { troubled(reported, model::kSwitchTrouble); }},
      {"commits.unguarded", "n1",
       [](Diagnosed& reported) { troubled(reported, model::kCommitGuardTrouble); }},
      {"replication.stranger", "n0",
       [](Diagnosed& reported) { reported.server(0).standbys.push_back({.name = "stranger/n1"}); }},
      {"logical.confirms", "n0",
       [](Diagnosed& reported) {
         reported.server(0).slots.push_back(
             {.name = "n1", .active = true, .logical = true, .confirms = true});
       }},
      {"vip.nowhere", "", [](Diagnosed& reported) { reported.node(0).holds_vip = false; }},
      {"vip.twice", "", [](Diagnosed& reported) { reported.node(1).holds_vip = true; }},
      {"vip.elsewhere", "n1",
       [](Diagnosed& reported) {
         reported.node(0).holds_vip = false;
         reported.node(1).holds_vip = true;
       }},
      {"node.unguarded", "n1", [](Diagnosed& reported) { reported.node(1).units.clear(); }},
      {"way.orders", "n1",
       [](Diagnosed& reported) {
         reported.node(2).links = {
             {.to = "n1", .by = "ssh", .obstacle = "no key", .next = "AllowUsers"}};
       }},
      {"way.questions", "n1",
       [](Diagnosed& reported) {
         reported.node(2).links = {{.to = "n1", .by = "sql", .obstacle = "no", .next = "site.yml"}};
       }},
      {"node.versions", "", [](Diagnosed& reported) { reported.node(1).agent_version = "2"; }},
      {"server.versions", "", [](Diagnosed& reported) { reported.server(1).version = "15.10"; }},
      {"certificate.ends", "n1",
       [](Diagnosed& reported) { reported.node(1).certificate_days = 89; }},
      {"clients.in_clear", "n0",
       [](Diagnosed& reported) { reported.server(0).in_clear = {"app"}; }},
      {"clock.apart", "",
       [](Diagnosed& reported) { reported.known(2).at = "2026-03-01T12:00:30.000Z"; }},
      {"kernel.settings", "", [](Diagnosed& reported) { reported.fail_check("node.tcp_retries"); }},
      {"inventory.differs", "", [](Diagnosed& reported) { reported.fail_check("node.files"); }},
  };
}
