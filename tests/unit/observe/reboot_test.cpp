#include "node/observe/reboot.hpp"

#include <doctest/doctest.h>

#include "temporary_directory.hpp"

TEST_CASE("a new kernel, a replaced library or a package's request asks for a reboot") {
  const pgmahout::test::TemporaryDirectory root;
  const auto reason = [&] { return pgmahout::observe::reason_to_reboot(7, root.path()); };
  const std::string mapped = "7f00-7f01 r-xp 00026000 08:01 12 /usr/lib/";
  root.write("boot/vmlinuz-6.1", "");
  root.write("proc/stat", "ctxt 5\nbtime 9000000000\n");
  root.write("proc/7/maps",
             mapped + "postgresql/17/bin/postgres (deleted)\n" + mapped + "libc.so.6\n");
  CHECK(reason().empty());
  root.write("run/reboot-required", "");
  CHECK(reason() == "/run/reboot-required exists");
  root.write("proc/7/maps", mapped + "libssl.so.3 (deleted)\n");
  CHECK(reason().ends_with("the old libssl.so.3"));
  root.write("proc/stat", "ctxt 5\nbtime 1000000000\n");
  CHECK(reason().ends_with("vmlinuz-6.1"));
}
