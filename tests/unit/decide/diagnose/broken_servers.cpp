#include "breaks.hpp"

using namespace pgmahout;

namespace {

constexpr std::int64_t kGiB = std::int64_t{1} << 30U;

model::Error no_answer_in_time() {
  return {.kind = model::ErrorKind::no_answer, .what = "it did not answer in time"};
}

// Reasons in a server's log why it does not start.
Broken start_broken(const std::string& id, const std::string& line) {
  return {id,
          "n1",
          [line](Diagnosed& reported) {
            reported.end(1);
            reported.log(1,
                         "2026-03-01 11:00:00.000 UTC [1] LOG:  database system is ready to accept "
                         "read-only connections");
            reported.log(1, "2026-03-01 11:59:00.000 UTC [7] " + line);
          },
          {"server.stopped"}};
}

Broken troubled(const std::string& id, const char* topic) {
  return {id, "n0", [topic](Diagnosed& reported) {
            reported.node(0).troubles = {{.topic = topic, .what = "that"}};
          }};
}

}  // namespace

std::vector<Broken> broken_servers() {
  return {
      {"disk.full", "n0",
       [](Diagnosed& reported) {
         reported.known(0).disks = {{"data", "/data1", 100 * kGiB, kGiB}};
       }},
      {"disk.nearly_full", "n0",
       [](Diagnosed& reported) {
         reported.known(0).disks = {{"log", "/var/log", 100 * kGiB, kGiB}};
       }},
      {"host.silent", "n2", [](Diagnosed& reported) { reported.darken(2); }},
      {"crash.out_of_memory", "n1",
       [](Diagnosed& reported) {
         reported.known(1).unit_ends = {{"postgresql@15-main", "oom-kill"}};
       }},
      {"crash.killed", "n1",
       [](Diagnosed& reported) {
         reported.log(1,
                      "2026-03-01 11:59:00.000 UTC [7] LOG:  server process (PID 8) was terminated "
                      "by signal 9: Killed");
       }},
      {"crash.signal", "n1",
       [](Diagnosed& reported) {
         reported.log(1,
                      "2026-03-01 11:59:00.000 UTC [7] LOG:  server process (PID 8) was terminated "
                      "by signal 11: Segmentation fault");
       }},
      {"server.config_broken",
       "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         reported.known(1).config_errors = {"FATAL:  configuration file contains errors"};
       },
       {"server.stopped"}},
      start_broken("server.config_broken", "FATAL:  F0000 die Konfigurationsdatei enthaelt Fehler"),
      start_broken("server.tablespace", "FATAL:  directory \"/data2/fast\" does not exist"),
      {"server.tablespace",
       "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         for (const char* line : {"FATAL:  directory \"/data2/fast\" does not exist",
                                  "LOG:  database system is ready to accept read-only connections",
                                  "LOG:  shutting down due to startup process failure"})
           reported.log(1, std::string("2026-03-01 11:59:00.000 UTC [7] ") + line);
       },
       {"server.stopped"}},
      start_broken("server.disk_full",
                   "FATAL:  could not write lock file: No space left on device"),
      start_broken("server.port_taken", "LOG:  could not bind IPv4 address \"0.0.0.0\""),
      start_broken("server.memory", "FATAL:  could not map anonymous shared memory: ..."),
      start_broken("server.rights", "FATAL:  data directory has invalid permissions"),
      start_broken("server.wal_missing", "PANIC:  could not locate a valid checkpoint record"),
      start_broken("server.wrong_version", "FATAL:  database files are incompatible with server"),
      start_broken("server.corrupt", "PANIC:  btree is torn"),
      start_broken("replication.parameters",
                   "FATAL:  recovery aborted because of insufficient parameter settings"),
      {"replication.parameters",
       "n1",
       [](Diagnosed& reported) {
         reported.server(1).replay_paused = true;
         reported.log(1,
                      "WARNING:  hot standby is not possible because of insufficient parameter "
                      "settings");
       },
       {"replication.paused"}},
      {"server.start_failed",
       "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         reported.known(1).unit_ends = {{"postgresql@15-main", "exit-code"}};
         reported.log(1, "something else");
       },
       {"server.stopped"}},
      {"server.stopped", "n1", [](Diagnosed& reported) { reported.end(1); }},
      // It died in recovery of something unknown; the port was taken at an earlier start.
      {"server.stopped", "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         for (const char* line :
              {"LOG:  could not bind IPv4 address", "LOG:  starting PostgreSQL 15.20",
               "LOG:  database system is ready to accept read-only connections",
               "LOG:  shutting down due to startup process failure"})
           reported.log(1, std::string("2026-03-01 11:59:00.000 UTC [7] ") + line);
       }},
      {"server.silent", "n1",
       [](Diagnosed& reported) { reported.node(1).server = std::unexpected(no_answer_in_time()); }},
      {"node.held", "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         reported.node(1).fence = model::Fence{.reason = "a new disk", .held = true};
       }},
      {"node.fenced", "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         reported.node(1).fence = model::Fence{.reason = "replaced"};
       }},
      {"primary.cut_off",
       "n0",
       [](Diagnosed& reported) {
         reported.stop(0);
         reported.node(0).fence = model::Fence{.reason = "nobody hears it", .isolated = true};
       },
       {"node.fenced", "primary.none"}},
      {"primary.two", "",
       [](Diagnosed& reported) {
         reported.forget(1);
         reported.server(1).state = *observed::primary(1, observed::history(1)).server;
         for (const int id : {0, 2}) {
           reported.server(id).state.timeline = {2};
           reported.server(id).state.history = observed::history(2, {{1, 500}});
         }
       }},
      {"primary.unreachable",
       "n0",
       [](Diagnosed& reported) { reported.darken(0); },
       {"host.silent", "primary.none", "vip.nowhere"}},
      {"primary.stopped",
       "n0",
       [](Diagnosed& reported) { reported.stop(0); },
       {"primary.none", "server.stopped"}},
      {"primary.hangs",
       "n0",
       [](Diagnosed& reported) { reported.node(0).server = std::unexpected(no_answer_in_time()); },
       {"primary.none", "server.silent"}},
      {"primary.none", "",
       [](Diagnosed& reported) { reported.server(0).state = reported.server(1).state; }},
  };
}

std::vector<Broken> broken_in_use() {
  return {
      troubled("disk.hangs", model::kDiskTrouble),
      troubled("logins.broken", model::kLoginsTrouble),
      troubled("logins.put_back", model::kPutBackTrouble),
      troubled("server.socket", model::kSocketTrouble),
      troubled("server.next_start", model::kNextStartTrouble),
      troubled("server.rejected_files", model::kRejectedTrouble),
      troubled("server.lacks", model::kLacksTrouble),
      troubled("connections.used_up", model::kConnectionsTrouble),
      troubled("sorting.unknown", model::kUncomparedTrouble),
      troubled("index.invalid", model::kInvalidIndexTrouble),
      troubled("wal.elsewhere", model::kWalPlaceTrouble),
      troubled("data.stray_files", model::kFilesTrouble),
      {"server.config_errors", "n1",
       [](Diagnosed& reported) { reported.server(1).config_errors = {"a.conf:3: syntax error"}; }},
      {"witness.not_vouching", "n2",
       [](Diagnosed& reported) {
         reported.cluster.nodes[2].witness = true;
         reported.stop(2);
       }},
      {"witness.stuck", "n2",
       [](Diagnosed& reported) {
         reported.cluster.nodes[2].witness = true;
         reported.node(2).troubles = {{.topic = model::kWitnessTrouble, .what = "that"}};
       }},
      {"replication.delayed", "n1",
       [](Diagnosed& reported) { reported.server(1).apply_delay_ms = 1000; }},
      {"commits.unconfirmed", "",
       [](Diagnosed& reported) { reported.server(0).unconfirmed = {"role app"}; }},
      {"node.went_back", "n1",
       [](Diagnosed& reported) {
         reported.end(1);
         reported.node(1).fence =
             model::Fence{.reason = "it went back in time", .needs_copy = true};
       }},
      {"server.rejects", "n1", [](Diagnosed& reported) {
         reported.node(1).server = std::unexpected(model::Error{.what = "permission denied"});
         reported.node(1).rejects = true;
       }}};
}
