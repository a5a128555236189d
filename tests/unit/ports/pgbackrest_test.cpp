#include "node/ports/local/pgbackrest.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <cstring>
#include <filesystem>
#include <mutex>
#include <nlohmann/json.hpp>
#include <set>

#include "fake_clock.hpp"
#include "node/ports/local/wal_end.hpp"
#include "ports/agent/wire.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;
using namespace pgmahout::ports;

namespace {

// What 2.45 of Debian 12 prints, in one line.
constexpr const char* kInfo =
    R"([{"archive":[{"database":{"id":1,"repo-key":1},"id":"15-1","max":"000000010000000000000004",)"
    R"("min":"000000010000000000000001"}],"backup":[{"archive":{"start":"000000010000000000000004",)"
    R"("stop":"000000010000000000000004"},"backrest":{"format":5,"version":"2.45"},"database":{"id":1,)"
    R"("repo-key":1},"error":false,"info":{"delta":22992573,"repository":{"delta":3081984,)"
    R"("size":3081984},"size":22992573},"label":"20261221-124138F","lsn":{"start":"0/4000060",)"
    R"("stop":"0/4000138"},"prior":null,"reference":null,"timestamp":{"start":1797856898,)"
    R"("stop":1797856906},"type":"full"}],"cipher":"aes-256-cbc","db":[{"id":1,"repo-key":1,)"
    R"("system-id":7721736301850060008,"version":"15"}],"name":"x","repo":[{"cipher":"aes-256-cbc",)"
    R"("key":1,"status":{"code":0,"message":"ok"}}],"status":{"code":0,"lock":{"backup":{"held":)"
    R"(false}},"message":"ok"}}])";

// Of 2.55.1 on Debian 13.
constexpr const char* kNewerInfo =
    R"([{"archive":[{"database":{"id":1,"repo-key":1},"id":"17-1","max":"0000000100000000000000)"
    R"(02","min":"000000010000000000000001"}],"backup":[{"archive":{"start":"000000010000000000)"
    R"(000002","stop":"000000010000000000000002"},"backrest":{"format":5,"version":"2.55.1"},"d)"
    R"(atabase":{"id":1,"repo-key":1},"error":false,"info":{"delta":23422016,"repository":{"del)"
    R"(ta":2806912,"size":2806912},"size":23422016},"label":"20261225-040544F","lsn":{"start":")"
    R"(0/2000028","stop":"0/2000120"},"prior":null,"reference":null,"timestamp":{"start":179817)"
    R"(1544,"stop":1798171546},"type":"full"}],"cipher":"aes-256-cbc","db":[{"id":1,"repo-key":)"
    R"(1,"system-id":7723087968331010070,"version":"17"}],"name":"77","repo":[{"cipher":"aes-25)"
    R"(6-cbc","key":1,"status":{"code":0,"message":"ok"}}],"status":{"code":0,"lock":{"backup":)"
    R"({"held":false}},"message":"ok"}}])";

std::string info_with(int code, const std::string& message) {
  return R"([{"backup":[],"repo":[{"status":{"code":)" + std::to_string(code) + R"(,"message":")" +
         message + R"("}}],"status":{"code":)" + std::to_string(code) + R"(,"message":"other"}}])";
}

struct FakeShell : Shell {
  ShellResult answer;
  std::optional<ShellResult> next;  ///< the answer to repo-get, if it has one of its own
  std::string line;
  int runs = 0;
  std::function<std::string(const std::string& path)> listing;  ///< of repo-ls, if set
  std::mutex mutex;

  model::Result<ShellResult> run(const Target& /*target*/, const Command& command,
                                 const Deadline& /*deadline*/) override {
    const std::lock_guard lock(mutex);
    ++runs;
    line = quote(command.argv);
    if (listing && line.contains("repo-ls"))
      return ShellResult{.output = listing(command.argv.back())};
    return next && line.contains("repo-get") ? *next : answer;
  }
};

struct Backed {
  FakeShell shell;
  FakeClock clock;
  local::PgBackRest backups{shell,
                            {.node = "n0",
                             .options = "/etc/options",
                             .ssh = "/etc/ssh",
                             .locks = std::filesystem::temp_directory_path() / "pgmahout-locks",
                             .data_directory = "/data",
                             .socket = "/run",
                             .port = 5433,
                             .superuser = "Super User"}};
  Deadline deadline{clock, Duration{1000}};
  model::SystemIdentifier cluster{77};
};

// A page of a WAL file that has four.
std::string wal_page_of(std::uint64_t file, std::uint64_t page, char filling) {
  constexpr std::uint32_t kBytes = 8192;
  constexpr std::uint32_t kFileBytes = 4 * kBytes;
  const std::uint64_t position = file * kFileBytes + page * kBytes;
  std::string bytes(kBytes, filling);
  std::memcpy(&bytes[8], &position, sizeof position);
  std::memcpy(&bytes[32], &kFileBytes, sizeof kFileBytes);
  return bytes;
}

}  // namespace

TEST_CASE("the backups are read from what pgBackRest prints") {
  const auto backups = local::parse_backup_info(kInfo);
  REQUIRE(backups.has_value());
  CHECK(*backups == model::StoredBackups{{.label = "20261221-124138F",
                                          .kind = model::BackupKind::full,
                                          .began = 1797856898,
                                          .ended = 1797856906,
                                          .begin = {0x4000060},
                                          .end = {{1}, {0x4000138}},
                                          .bytes = 22992573,
                                          .stored_bytes = 3081984}});
  CHECK(local::parse_backup_info(kNewerInfo).value() ==
        model::StoredBackups{{.label = "20261225-040544F",
                              .began = 1798171544,
                              .ended = 1798171546,
                              .begin = {0x2000028},
                              .end = {{1}, {0x2000120}},
                              .bytes = 23422016,
                              .stored_bytes = 2806912}});
  CHECK(local::newest_part_in(kNewerInfo) == "17-1");
  CHECK(local::parse_backup_info(info_with(2, "no valid backups")).value().empty());
}

TEST_CASE("a read error of pgBackRest is reported in one line") {
  const auto wrong = local::parse_backup_info(info_with(99, "[CryptoError] x\\n\xFF\xFE garbage"));
  REQUIRE(!wrong.has_value());
  CHECK(wrong.error().what == "the backups cannot be read: pgBackRest: [CryptoError] x");
  // With a wrong passphrase pgBackRest prints the raw decrypted bytes.
  const auto raw = info_with(99, "key/value found outside of section at line 1: \x01\x1F\x9C");
  CHECK(local::parse_backup_info(raw + "\n").error().what.contains("passphrase is wrong"));
  CHECK(!local::parse_backup_info(info_with(1, "missing stanza path")).has_value());
  CHECK(!local::parse_backup_info("no JSON").has_value());
  CHECK(!local::parse_backup_info(R"([{"status":{"code":0}}])").has_value());
}

TEST_CASE("the progress of a backup is read from pgBackRest's output") {
  BackupProgress progress;
  CHECK(local::add_file_in("P01 DETAIL: backup file /data/base/1/1255 (608KB, 12.50%) checksum a",
                           progress));
  CHECK((progress.percent == 12 && progress.bytes == 608UL * 1024 &&
         progress.total == 8UL * 608 * 1024));
  CHECK(local::add_file_in(
      "P02 DETAIL: restore file /d/2 (bundle 1/16384, 1.5GB, 99.00%) checksum a", progress));
  CHECK(progress.bytes == (608 + 1536 * 1024) * 1024);
  CHECK(!local::add_file_in("P00   INFO: new backup label = 20261221-124138F", progress));
}

TEST_CASE("only pgBackRest's own remote commands are accepted") {
  const std::string asked =
      "pgbackrest --config=/x --exec-id=1-a --pg1-path=/y --process=3 --remote-type=pg --stanza=7 "
      "backup:remote";
  CHECK(local::question_in(asked) == local::RemoteBackupRequest{.about = "backup", .process = 3});
  CHECK(local::question_in("pgbackrest --process=0 --stanza=7 check:remote") ==
        local::RemoteBackupRequest{.about = "check", .process = 0});
  CHECK(local::question_in(asked + "; id") == std::nullopt);
  CHECK(local::question_in("pgbackrest --process=x backup:remote") == std::nullopt);
  CHECK(local::question_in("pgbackrest restore") == std::nullopt);
  CHECK(local::question_in("/usr/libexec/pgmahout/node") == std::nullopt);
}

TEST_CASE("copies of a WAL file may differ only in pages that were never written") {
  const test::TemporaryDirectory directory;
  const auto are_same = [&](const std::string& one, const std::string& other) {
    const auto first = directory.write("one", one);
    const auto second = directory.write("other", other);
    CHECK(local::holds_same_wal(first, second) == local::holds_same_wal(second, first));
    return local::holds_same_wal(first, second);
  };
  const auto records = wal_page_of(9, 0, 'r') + wal_page_of(9, 1, 'r');
  const std::string zeros(8192, '\0');
  const auto switched = records + zeros + zeros;
  const auto recycled = records + zeros + wal_page_of(5, 3, 'o');
  CHECK(are_same(switched, switched));
  CHECK(are_same(switched, recycled));
  CHECK(are_same(records + wal_page_of(4, 2, 'o') + wal_page_of(4, 3, 'o'), recycled));
  CHECK_FALSE(are_same(switched, wal_page_of(9, 0, 'r') + wal_page_of(9, 1, 'f') + zeros + zeros));
  CHECK_FALSE(are_same(switched, records + wal_page_of(9, 2, 'r') + zeros));
  CHECK_FALSE(are_same(switched, wal_page_of(9, 0, 'r') + zeros + zeros + zeros));
  CHECK_FALSE(are_same(switched, zeros + zeros + zeros + zeros));
  CHECK_FALSE(are_same(switched, records + zeros));
  CHECK_FALSE(are_same("a history", "another one"));
}

TEST_CASE("a standby reads the primary's files over SSH, and no secret is on the command line") {
  Backed backed;
  const model::Node primary{.name = "n1", .address = "192.0.2.2", .ssh_port = 2222};
  CHECK(backed.backups
            .make(backed.cluster, {.kind = model::BackupKind::difference, .primary = &primary},
                  backed.deadline)
            .has_value());
  CHECK(backed.shell.line ==
        "pgbackrest '--config=/etc/options' '--stanza=77' '--pg1-path=/data' '--pg1-port=5433' "
        "'--pg1-socket-path=/run' '--pg1-user=Super User' --backup-standby '--cmd-ssh=/etc/ssh' "
        "'--pg2-host=192.0.2.2' '--pg2-host-port=2222' '--pg2-host-user=postgres' "
        "'--pg2-host-config=/etc/options' '--pg2-path=/data' '--pg2-port=5433' "
        "'--pg2-socket-path=/run' '--pg2-user=Super User' "
        "'--type=diff' '--log-level-console=detail' '--archive-timeout=14400' backup");
}

TEST_CASE("a restore in place copies only the differences, along one timeline") {
  Backed backed;
  CHECK(backed.backups
            .restore(backed.cluster,
                     {.directory = "/data", .in_place = true, .backup = "B7", .timeline = {5}},
                     backed.deadline)
            .has_value());
  CHECK(backed.shell.line ==
        "pgbackrest '--config=/etc/options' '--stanza=77' '--pg1-path=/data' '--set=B7' "
        "'--target-timeline=5' '--archive-mode=off' '--log-level-console=detail' --delta "
        "'--type=default' restore");
}

TEST_CASE("a history file missing from the backups is not an error, an unreachable repository is") {
  Backed backed;
  backed.shell.answer = {.output = R"([{"archive":[{"id":"14-1"},{"id":"15-2"}]}])"};
  backed.shell.next = {.exit_status = 1};
  const auto none = backed.backups.read(backed.cluster, "00000007.history", backed.deadline);
  CHECK((none.has_value() && !none->has_value()));
  CHECK(backed.shell.line.ends_with("repo-get archive/77/15-2/00000007.history"));
  backed.shell.next.reset();
  backed.shell.answer = {.exit_status = 103, .errors = "ERROR: [103]: x"};
  CHECK(!backed.backups.read(backed.cluster, "00000007.history", backed.deadline).has_value());
}

TEST_CASE("a restore to another directory writes neither to the tablespaces nor to the archive") {
  Backed backed;
  CHECK(backed.backups
            .restore(backed.cluster,
                     {.directory = "/aside",
                      .backup = "B7",
                      .timeline = {2},
                      .target = {model::RestoreTarget::By::time, "2026-12-21T13:00:00.25+01:00"}},
                     backed.deadline)
            .has_value());
  CHECK(backed.shell.line ==
        "pgbackrest '--config=/etc/options' '--stanza=77' '--pg1-path=/aside' '--set=B7' "
        "'--target-timeline=2' '--archive-mode=off' '--log-level-console=detail' "
        "'--tablespace-map-all=/aside-tablespaces' '--lock-path=/aside-locks' '--type=time' "
        "'--target=2026-12-21 "
        "12:00:00.25+00' "
        "'--target-action=promote' restore");
}

TEST_CASE("pgBackRest's error is reported without its hints and stamps") {
  Backed backed;
  backed.shell.answer = {.exit_status = 103,
                         .errors =
                             "WARN: x\nERROR: [103]: unable to find a valid repository:\n"
                             "       repo1: [HostConnectError] refused\n"};
  const auto done = backed.backups.push(backed.cluster, "/wal", backed.deadline);
  REQUIRE(!done.has_value());
  CHECK(done.error().what == "pgBackRest: repo1: [HostConnectError] refused");
  const std::string request =
      "ERROR: [039]: HTTP request failed with 403 (Forbidden):\n       *** Path/Query ***:\n       "
      "KEY\n";
  CHECK(local::explain_failure(request).what ==
        "pgBackRest: [039]: HTTP request failed with 403 (Forbidden):");
  CHECK(local::explain_failure(request + "<Code>SignatureDoesNotMatch</Code>").hint ==
        "correct pgmahout_backup_secret");
}

TEST_CASE("the archive's files and the clusters are read from pgBackRest's listings") {
  const auto files = local::parse_archive(
      R"({".":{"type":"path"},"15-1/00000003.history":{"type":"file","size":112,"time":17},)"
      R"("15-1/0000000300000000/00000003000000000000000E-494606aa.zst":{"type":"file","time":99},)"
      R"("15-1/0000000300000000/000000030000000000000010.00000028.backup":{"time":5},)"
      R"("0000000300000000/00000003000000000000000F-494606aa.zst.pgbackrest.tmp":{"time":99},)"
      R"("15-1/0000000600000000/000000060000000000000015.partial-f33ad5d3.zst":{"time":5}})");
  REQUIRE(files.size() == 1);
  CHECK(files.front().name == "00000003000000000000000E");
  CHECK(files.front().came == 99);
  CHECK(local::clusters_in(R"([{"name":"77","db":[{"version":"15"}],"backup":[{"info":{"size":9},)"
                           R"("timestamp":{"stop":5}}]},{"name":"78","backup":[]}])") ==
        std::vector<model::StoredCluster>{
            {.identifier = {77}, .major_version = 15, .bytes = 9, .last_backup = 5}});
  const auto came = local::arrivals_in(
      R"({"77":{"type":"path"},"77/15-1/pgmahout.json":{"time":8},)"
      R"("77/15-1/0000000100000000/000000010000000000000002-49.zst":{"time":6}})");
  CHECK((came.of_wal == 6 && came.of_any == 8));
}

TEST_CASE("any bytes of a dump come through JSON") {
  std::string all;
  for (int byte = 0; byte < 256; ++byte) all += static_cast<char>(byte);
  CHECK(agent::text_to_bytes(agent::bytes_to_text(all)) == all);
  const auto json = nlohmann::json(agent::bytes_to_text(all)).dump();
  CHECK(nlohmann::json::parse(json).get<std::string>() == agent::bytes_to_text(all));
  CHECK(agent::text_to_bytes("\u20AC\xC3") == "");
}

TEST_CASE("a truncated list of WAL is not taken for a list without gaps") {
  Backed backed;
  backed.shell.answer = {.output = kInfo, .truncated = true};
  CHECK(!backed.backups.wal(backed.cluster, {}, backed.deadline).has_value());
  CHECK(backed.shell.line.ends_with("repo-ls archive/77/15-1"));
}

TEST_CASE("the archive's id comes from the last list, and is asked again after a failure") {
  Backed backed;
  backed.shell.answer = {.output = kInfo};
  CHECK(backed.backups.list(backed.cluster, backed.deadline).has_value());
  CHECK(backed.backups.wal(backed.cluster, {}, backed.deadline).has_value());
  CHECK(backed.backups.read(backed.cluster, "00000002.history", backed.deadline).has_value());
  CHECK(backed.shell.runs == 3);
  backed.shell.answer = {.exit_status = 103};
  CHECK(!backed.backups.list(backed.cluster, backed.deadline).has_value());
  backed.shell.answer = {.output = kNewerInfo};
  CHECK(backed.backups.wal(backed.cluster, {}, backed.deadline).has_value());
  CHECK(backed.shell.line.ends_with("repo-ls archive/77/17-1"));
}

TEST_CASE("the backup host makes the backup if the options name one") {
  Backed backed;
  const test::TemporaryDirectory etc;
  const auto options = etc.write(
      "options", "repo1-host-port=2222\nrepo1-host=keeper\nrepo1-host-user=u\ncmd-ssh=/login\n");
  local::PgBackRest backups(backed.shell,
                            {.node = "n0", .options = options, .locks = etc / "locks"});
  CHECK(backups.make(backed.cluster, {}, backed.deadline).has_value());
  CHECK(backed.shell.line == "/login -p 2222 -l u keeper back-up 77 full n0");
}

TEST_CASE("of two million WAL files only the folders from a position on are listed") {
  Backed backed;
  backed.shell.answer = {.output = kInfo};
  std::set<std::string> asked;
  backed.shell.listing = [&](const std::string& path) {
    asked.insert(path);
    nlohmann::json entries{{".", {{"type", "path"}}}};
    if (path != "archive/77/15-1") {
      entries[path.substr(path.rfind('/') + 1) + "00000007-ab.zst"] = {{"time", 5}};
      return entries.dump();
    }
    for (int log = 0; log < 8000; ++log)
      entries[fmt::format("00000001{:08X}", log)] = {{"type", "path"}};
    // A restore has gone back.
    entries["0000000200000010"] = {{"type", "path"}};
    return entries.dump();
  };
  const auto wal =
      backed.backups.wal(backed.cluster, {std::uint64_t{7998} << 32U}, backed.deadline);
  REQUIRE(wal);
  CHECK(!wal->is_whole);
  CHECK(wal->files.size() == 3);
  CHECK(asked == std::set<std::string>{"archive/77/15-1", "archive/77/15-1/0000000100001F3E",
                                       "archive/77/15-1/0000000100001F3F",
                                       "archive/77/15-1/0000000200000010"});
}
