#include <doctest/doctest.h>

#include <algorithm>

#include "node/observe/inspect_parts.hpp"
#include "ports/clock.hpp"
#include "ports/local/local_shell.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

TEST_CASE("a node lists its extensions, its locales and the directories that await a tablespace") {
  const test::TemporaryDirectory top;
  for (const char* file : {"extension/postgis.control", "extension/postgis--3.control",
                           "extension/postgis--3.sql", "srv/main/PG_VERSION", "srv/used/file"})
    top.write(file, "");
  for (const char* folder : {"srv/main/pg_twophase", "srv/wal/archive_status", "srv/wal/summaries",
                             "srv/main2", "srv/fast disk"})
    std::filesystem::create_directories(top / folder);
  observe::EquipmentPlaces places{.extensions = top / "extension",
                                  .disks = {top / "missing", top / "srv"},
                                  .owner = std::to_string(getuid())};
  ports::SystemClock clock;
  ports::local::LocalShell shell;
  const ports::Deadline deadline(clock, std::chrono::seconds(60));

  auto found = observe::inspect_equipment(places, shell, deadline);
  CHECK(found["extension"] == std::vector<std::string>{"postgis"});
  CHECK(std::ranges::count(found["locale"], "POSIX") == 1);
  CHECK(found["empty directory"] ==
        std::vector<std::string>{top / "srv/fast disk", top / "srv/main2"});

  places.owner = std::to_string(getuid() + 1);
  CHECK(observe::inspect_equipment(places, shell, deadline).at("empty directory").empty());
}

TEST_CASE("equipment that could not be listed is unknown, not missing") {
  struct Hanging : ports::Shell {
    model::Result<ports::ShellResult> run(const ports::Target& /*target*/,
                                          const ports::Command& /*command*/,
                                          const ports::Deadline& /*deadline*/) override {
      return std::unexpected(model::Error{.what = "it took too long"});
    }
  } shell;
  ports::SystemClock clock;
  CHECK(observe::inspect_equipment({}, shell, {clock, std::chrono::seconds(60)}).empty());
}
