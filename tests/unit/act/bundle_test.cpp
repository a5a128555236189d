#include "controller/act/bundle.hpp"

#include <doctest/doctest.h>
#include <sys/stat.h>

#include "ports/machine_shell.hpp"
#include "temporary_directory.hpp"
#include "text.hpp"

using namespace pgmahout;

namespace {

struct Packer {
  test::TemporaryDirectory directory;
  ports::SystemClock clock;
  ports::MachineShell shell;
  ports::Deadline deadline{clock, std::chrono::seconds(20)};

  model::Result<void> pack(const std::vector<act::BundleFile>& files,
                           const std::vector<model::Secret>& secrets = {}) {
    return act::write_bundle(shell, directory / "b.tar.gz", files, secrets, deadline);
  }
  std::string tar(const std::vector<std::string>& words) {
    ports::Command command{.argv = {"tar", "--file", (directory / "b.tar.gz").string()}};
    command.argv.insert(command.argv.end(), words.begin(), words.end());
    const auto done = shell.run({}, command, deadline);
    REQUIRE(done);
    return done->output;
  }
  [[nodiscard]] long count_of_entries() const {
    return std::distance(std::filesystem::directory_iterator(directory.path()), {});
  }
};

}  // namespace

TEST_CASE("a bundle has every file, is readable only by its owner, and leaves no temporary files") {
  Packer packer;
  REQUIRE(packer.pack({{"status.json", "{}"}, {"nodes/n0/files/etc/x", "y"}}));
  const auto list = packer.tar({"--list", "--gzip"});
  CHECK(contains(list, "pgmahout-diagnosis/status.json\n"));
  CHECK(contains(list, "pgmahout-diagnosis/nodes/n0/files/etc/x\n"));
  struct stat info{};
  REQUIRE(stat((packer.directory / "b.tar.gz").c_str(), &info) == 0);
  CHECK((info.st_mode & 07777U) == 0600);
  CHECK(packer.count_of_entries() == 1);
}

TEST_CASE("no known secret is in a bundle") {
  Packer packer;
  REQUIRE(packer.pack({{"a", "x canary-1 y"}, {"b", R"({"k":"q\"canary"})"}},
                      {model::Secret("canary-1"), model::Secret("q\"canary")}));
  const auto text = packer.tar({"--extract", "--gzip", "--to-stdout"});
  CHECK_FALSE(contains(text, "canary"));
  CHECK(contains(text, "x [removed] y"));
}

TEST_CASE("no value of the application's is in a bundle's logs") {
  Packer packer;
  REQUIRE(packer.pack({{"nodes/n0/postgresql.log",
                        " AND card = 4111\n"
                        "[7] LOG:  duration: 1003.1 ms  statement: SELECT 1 FROM cards\n"
                        " WHERE card = 4111\n"
                        "[7] LOG:  duration: 1003.1 ms  execute <unnamed>: SELECT '4111'\n"
                        "[7] ERROR:  invalid input syntax for type date: \"4111\"\n"
                        "[7] DETAIL:  Key (card)=(4111) already exists.\n"
                        "[7] DETAIL:  Failing row contains (4111, null).\n"
                        "[7] CONTEXT:  COPY cards, line 1: \"4111\"\n"
                        "[7] STATEMENT:  INSERT INTO cards VALUES (4111)\n"
                        "[7] ERROR:  malformed array literal: \"4111\"\n"
                        "[7] ERROR:  value \"4111 in block 1\" is out of range\n"
                        "[7] DETAIL:  Token \"x4111\" is invalid.\n"
                        "[7] ERROR:  Miller has no money\n"
                        "[7] HINT:  Call Miller\n"
                        "[7] CONTEXT:  PL/pgSQL function pay() line 3 at RAISE\n"
                        "[7] ERROR:  invalid page in block 7 of relation base/5/16384\n"
                        "[8] PANIC:  could not write to file \"pg_wal/x\": No space left\n"}}));
  const auto text = packer.tar({"--extract", "--gzip", "--to-stdout"});
  CHECK_FALSE(contains(text, "4111"));
  CHECK_FALSE(contains(text, "Miller"));
  CHECK(contains(text, "ERROR:  malformed array literal[removed]"));
  CHECK(contains(text, "invalid page in block 7 of relation base/5/16384"));
  CHECK(contains(text, "duration: 1003.1 ms  statement: [removed]"));
  CHECK(contains(text, "\"pg_wal/x\": No space left"));
}

TEST_CASE("a bundle is never written over another file") {
  Packer packer;
  packer.directory.write("b.tar.gz", "mine");
  const auto done = packer.pack({{"a", "x"}});
  REQUIRE_FALSE(done);
  CHECK(done.error().kind == model::ErrorKind::refused);
  CHECK(content_of(packer.directory / "b.tar.gz") == "mine");
  CHECK(packer.count_of_entries() == 1);
}

TEST_CASE("no path from a node can escape the bundle") {
  Packer packer;
  REQUIRE(packer.pack({{"../evil", "x"}, {"/evil", "x"}, {"a/../../evil", "x"}, {"good", "x"}}));
  CHECK_FALSE(contains(packer.tar({"--list", "--gzip"}), "evil"));
  CHECK(packer.count_of_entries() == 1);
}

TEST_CASE("a bundle that is not finished in time is not created") {
  Packer packer;
  const ports::Deadline over(packer.clock, ports::Duration{0});
  CHECK_FALSE(
      act::write_bundle(packer.shell, packer.directory / "b.tar.gz", {{"a", "x"}}, {}, over));
  CHECK(packer.count_of_entries() == 0);
}
