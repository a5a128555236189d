// Against a shell that is named pgpool, and whose children have Pgpool-II's titles.
#include "node/ports/local/pgpool_process.hpp"

#include <doctest/doctest.h>
#include <stdio.h>  // NOLINT(modernize-deprecated-headers): popen is not C++

#include <memory>
#include <thread>

#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

std::optional<int> free_sessions_among(const std::vector<std::string>& titles) {
  const test::TemporaryDirectory directory;
  const auto& folder = directory.path();
  std::filesystem::create_symlink("/bin/bash", folder / "pgpool");
  model::Layout layout;
  layout.pgpool_pid_file = folder / "pid";
  std::string script;
  for (const auto& title : titles)
    script += "(exec -a \"pgpool: " + title +
              "\" sleep 60) & until grep -q ^pgpool: /proc/$!/cmdline; do :; done; ";
  script += "echo $$ >" + layout.pgpool_pid_file + "; read; kill $(jobs -p)";
  // NOLINTNEXTLINE(cert-env33-c): the shell ends with its input
  const std::unique_ptr<FILE, int (*)(FILE*)> shell(
      popen(((folder / "pgpool").string() + " -c '" + script + "'").c_str(), "w"), pclose);
  ports::local::PgpoolProcess pgpool(layout);
  for (int tries = 0; tries < 3000 && !pgpool.runs(); ++tries)
    std::this_thread::sleep_for(std::chrono::milliseconds{10});
  REQUIRE(pgpool.runs());
  return pgpool.free_sessions();
}

}  // namespace

TEST_CASE("a Pgpool-II is full only if it has sessions") {
  const std::string session = "app shop 192.0.2.7(40112) idle";
  CHECK(free_sessions_among({"wait for connection request", session}) == 1);
  CHECK(free_sessions_among({session}) == 0);
  CHECK(free_sessions_among({"app shop [local] SELECT"}) == 0);
  CHECK_FALSE(free_sessions_among({"watchdog"}));
  CHECK_FALSE(free_sessions_among({"accept connection", "health check process(0)"}));
}
