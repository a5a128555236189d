#include "model/platforms.hpp"

#include <doctest/doctest.h>

#include "controller/inventory/host_descriptions.hpp"
#include "controller/observe/host_system.hpp"
#include "model/names.hpp"

using namespace pgmahout;

namespace {

std::string chosen_for(const model::Combination& wish) {
  const auto chosen = model::choose_combination(wish);
  return std::string(model::name_of(chosen.repository)) + " " + chosen.postgresql + " " +
         chosen.pgpool + ": " + model::caution_about(chosen);
}

std::string system_of(const std::string& text) {
  return inventory::read_host_descriptions({text}).system;
}

}  // namespace

TEST_CASE("a tested system gets its own packages") {
  CHECK(chosen_for({.system = "debian12"}) == "distribution 15 4.3: ");
  CHECK(chosen_for({.system = "debian13", .postgresql = "17"}) == "distribution 17 4.6: ");
  CHECK(chosen_for({.system = "debian14", .stack = model::Stack::patroni}) ==
        "distribution 18 4.7: ");
}

TEST_CASE("an unknown system is taken for the released one that has the wanted PostgreSQL") {
  CHECK(chosen_for({}) == "distribution 17 4.6: ");
  CHECK(chosen_for({.postgresql = "15"}) == "distribution 15 4.3: ");
  CHECK(chosen_for({.postgresql = "18"}) ==
        "pgdg 18 4.7: PostgreSQL 18 with Pgpool-II 4.7 from pgdg is untested");
}

TEST_CASE("every other wish gets the PostgreSQL project's packages, and a caution") {
  CHECK(chosen_for({.system = "debian12", .postgresql = "17"}) ==
        "pgdg 17 4.7: PostgreSQL 17 with Pgpool-II 4.7 from pgdg on Debian 12 is untested");
  CHECK(chosen_for({.system = "debian12", .stack = model::Stack::patroni}) ==
        "pgdg 17 4.7: PostgreSQL 17 with Patroni from pgdg on Debian 12 is untested");
  CHECK(chosen_for({.system = "debian13", .repository = model::Repository::pgdg})
            .ends_with("from pgdg on Debian 13 is untested"));
  CHECK(chosen_for({.system = "debian13", .ipv6 = true}).starts_with("pgdg 17 4.7: "));
  CHECK(chosen_for({.system = "ubuntu24"}).ends_with("on Ubuntu 24.04 is untested"));
  CHECK(chosen_for({.system = "mixed"}).ends_with("on nodes with different systems is untested"));
  CHECK(chosen_for({.system = "el9"}) ==
        "pgdg 17 4.7: EL 9 is experimental: pgmahout has never run there");
}

TEST_CASE("the greeting of sshd tells the system, or nothing") {
  const std::vector<std::pair<std::string, std::string>> greetings{
      {"OpenSSH_9.2p1 Debian-2+deb12u7", "debian12"},
      {"OpenSSH_9.2p1 Debian-2", "debian12"},
      {"OpenSSH_10.0p2 Debian-7~bpo12+1", "debian12"},
      {"OpenSSH_10.0p2 Debian-7", "debian13"},
      {"OpenSSH_10.6p1 Debian-1", "debian14"},
      {"OpenSSH_9.6p1 Ubuntu-3ubuntu13.5", "ubuntu24"},
      {"OpenSSH_9.2p1", ""},
      {"OpenSSH_8.7", ""},
      {"dropbear", ""}};
  for (const auto& [greeting, system] : greetings)
    CHECK_MESSAGE(observe::system_in_greeting("SSH-2.0-" + greeting) == system, greeting);
}

TEST_CASE("a host names its system behind whatever its login prints") {
  CHECK(system_of("This system is watched.\nsystem ubuntu 24.04\n") == "ubuntu24");
  CHECK(system_of("system rocky 9.4\n") == "el9");
  CHECK(system_of("").empty());
}
