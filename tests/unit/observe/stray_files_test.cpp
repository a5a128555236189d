#include "node/observe/stray_files.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>

#include "temporary_directory.hpp"

using namespace pgmahout;

TEST_CASE("a data directory lacks only what every start needs") {
  const test::TemporaryDirectory directory;
  const auto& data = directory.path();
  const auto lacks = [&](const char* name) {
    return std::ranges::count(observe::lacking_files(data), name) == 1;
  };
  CHECK(lacks("PG_VERSION"));
  CHECK(lacks("pg_twophase"));
  CHECK_FALSE(lacks("pg_stat_tmp"));
  std::ofstream(data / "PG_VERSION") << "15\n";
  std::filesystem::create_directory(data / "pg_twophase");
  std::filesystem::create_directory_symlink(data / "elsewhere", data / "pg_wal");
  CHECK_FALSE(lacks("PG_VERSION"));
  CHECK_FALSE(lacks("pg_twophase"));
  CHECK(lacks("pg_wal"));
}
