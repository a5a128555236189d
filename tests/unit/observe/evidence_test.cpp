#include <doctest/doctest.h>

#include "node/observe/log_tail.hpp"
#include "node/observe/machine_evidence.hpp"
#include "observe/evidence_json.hpp"
#include "ports/fake_clock.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

using Lines = std::vector<std::string>;

TEST_CASE("the last lines of a text") {
  CHECK(observe::last_lines("", false).empty());
  CHECK(observe::last_lines("a\nb\n", false) == Lines{"a", "b"});
  CHECK(observe::last_lines("a\n\nb", false) == Lines{"a", "", "b"});
  CHECK(observe::last_lines("torn\nb\n", true) == Lines{"b"});
  CHECK(observe::last_lines("torn", true).empty());
  CHECK(observe::last_lines("a\033[2Jb\r\n", false) == Lines{"a [2Jb "});
  const auto many = observe::last_lines(std::string(1000, '\n') + "end\n", false);
  CHECK(many.size() == observe::kTailLines);
  CHECK(many.back() == "end");
}

TEST_CASE("the end of a long file, and one that cannot be read") {
  const test::TemporaryDirectory directory;
  const auto path = directory.write("log", std::string(observe::kTailBytes, 'x') + "\nend\n");
  const auto tail = observe::log_tail(path);
  REQUIRE(tail);
  CHECK(tail->source == path.string());
  CHECK(tail->lines == Lines{"end"});
  CHECK_FALSE(observe::log_tail(directory / "nothing"));
}

TEST_CASE("an error is found behind more lines than a tail has") {
  const test::TemporaryDirectory directory;
  const auto path =
      directory.write("log", "a: old\na: new\n" + std::string(2 * observe::kTailBytes, '\n'));
  CHECK(observe::after_last(path, "a: ") == "new");
  CHECK(observe::after_last(path, "b: ").empty());
}

TEST_CASE("a refused login does not say why a server has ended") {
  CHECK(observe::fatal_in("[7] FATAL:  recovery ended") == "FATAL:  recovery ended");
  CHECK(observe::fatal_in("[7] PANIC:  no checkpoint") == "PANIC:  no checkpoint");
  CHECK(observe::fatal_in("[8] FATAL:  the database system is in recovery mode").empty());
  CHECK(observe::fatal_in("[8] FATAL:  terminating connection").empty());
  CHECK(observe::fatal_in("[1] LOG:  shutting down").empty());
}

TEST_CASE("where PostgreSQL's log is") {
  const test::TemporaryDirectory directory;
  CHECK(observe::postgresql_log(directory / "data", directory / "log", "15-main").empty());
  const auto debian = directory.write("log/postgresql-15-main.log", "");
  CHECK(observe::postgresql_log(directory / "data", directory / "log", "15-main") == debian);
  const auto collected = directory.write("data/log/a.log", "");
  directory.write("data/current_logfiles", "csvlog log/a.csv\nstderr log/a.log\n");
  CHECK(observe::postgresql_log(directory / "data", directory / "log", "15-main") == collected);
}

TEST_CASE("the machine's counters and unit results are parsed") {
  CHECK(observe::oom_kills_in("nr_free_pages 12\noom_kill 3\n") == 3);
  CHECK_FALSE(observe::oom_kills_in("nr_free_pages 12\n"));
  CHECK(observe::load_percent_in("1.50 0.10 0.00 1/100 5\n") == 150);
  CHECK(observe::load_percent_in("nonsense") == 0);
  CHECK(observe::disk_space({{"data", "/"}, {"gone", "/nonexistent"}, {"none", ""}}).size() == 1);
  const auto ends =
      observe::parse_unit_ends("Id=a.service\nResult=success\n\nId=b.service\nResult=oom-kill\n");
  REQUIRE(ends.size() == 2);
  CHECK(ends.at(0).name == "a");
  CHECK(ends.at(1).result == "oom-kill");
  CHECK(observe::parse_unit_ends("").empty());
}

TEST_CASE("missing permission for the journal is reported, however journalctl signals it") {
  struct Journal : ports::Shell {
    ports::ShellResult answer;
    model::Result<ports::ShellResult> run(const ports::Target&, const ports::Command&,
                                          const ports::Deadline&) override {
      return answer;
    }
  } shell;
  FakeClock clock;
  const ports::Deadline deadline(clock, std::chrono::seconds(5));
  const auto refusal = [&] {
    const auto tail = observe::journal_tail({}, shell, deadline);
    REQUIRE_FALSE(tail);
    CHECK(tail.error().kind == model::ErrorKind::refused);
    return tail.error().what;
  };
  CHECK(refusal() == "the OS user postgres may not read the journal");
  shell.answer = {.exit_status = 1, .errors = "No journal files were opened\nmore"};
  CHECK(refusal().ends_with("may not read the journal: No journal files were opened"));
  shell.answer = {.output = "a\nb\n"};
  const auto tail = observe::journal_tail({}, shell, deadline);
  REQUIRE(tail);
  CHECK(tail->lines == Lines{"a", "b"});
}

TEST_CASE("evidence survives a JSON round trip, and evidence of another version is an error") {
  model::NodeEvidence evidence{.at = "2026-03-01T12:00:00.000Z", .oom_kills = 2};
  evidence.disks = {{"data", "/data1", 10, 5}};
  evidence.unit_ends = {{"pgpool2", "exit-code"}};
  evidence.server = model::ServerEvidence{.receiver = "streaming", .conflicts = 3};
  evidence.log = model::LogTail{.source = "x", .lines = {"\xff"}};
  evidence.files = {{"/etc/x", "y"}};
  const auto document = observe::evidence_to_json(evidence);
  const auto back = observe::evidence_from_json(document);
  REQUIRE(back);
  CHECK(observe::evidence_to_json(*back) == document);
  for (const char* field : {"at", "disks", "server", "log", "files"}) {
    auto other = document;
    other.erase(field);
    CHECK_FALSE(observe::evidence_from_json(other));
  }
  auto wild = document;
  wild["load_percent"] = 1e300;
  CHECK_FALSE(observe::evidence_from_json(wild));
}
