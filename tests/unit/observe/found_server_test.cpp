#include <doctest/doctest.h>

#include "controller/observe/server_probe.hpp"

using namespace pgmahout;

TEST_CASE("a machine's report of its PostgreSQL is parsed") {
  const auto found = observe::read_found_server(
      "instance=15 main 5433 online postgres /data /log\n"
      "instance=13 old 5432 down postgres /old /log\n"
      "chosen=15 main 5433 online postgres /data /log\n"
      "package=15.18-0+deb12u1\n"
      "nonsense\n"
      R"(server={"port": 5433, "data_directory": "/data", "checksums": true, "sessions": 7, )"
      R"("parameters": {"work_mem": {"value": "4MB", "is_set": true}, "x": {"value": null}}, )"
      R"("roles": [{"name": "app", "login": true, "stored": "md5x"}, {"name": "staff"}], )"
      R"("rules": [{"type": "host", "database": ["all"], "user_name": ["a b", "+staff"], )"
      R"("address": "10.0.0.0", "netmask": "255.255.252.0", "auth_method": "ldap", )"
      R"("options": ["ldapserver=x", "ldapprefix=a b"]}]})"
      "\n");
  CHECK(found.instances.size() == 2);
  CHECK(found.instance.title() == "15/main");
  CHECK(found.port == 5433);
  CHECK(found.sessions == 7);
  CHECK(found.parameters.size() == 1);
  REQUIRE(found.roles.size() == 1);
  CHECK(found.roles[0].stored == model::Secret("md5x"));
  CHECK(found.taken_names.contains("staff"));
  REQUIRE(found.rules.size() == 1);
  CHECK(found.rules[0].user == "\"a b\",+staff");
  CHECK(found.rules[0].address == "10.0.0.0/22");
  CHECK(found.rules[0].options == "ldapserver=x ldapprefix=\"a b\"");
}

TEST_CASE("a server's extensions and custom parameters are read") {
  const auto found = observe::read_found_server(
      "addition=postgresql-15-ip4r /lib/ip4r.so\n"
      "addition=postgresql-15-ip4r /share/ip4r.control\n"
      "addition= /opt/own lib.so\n"
      "unread=closed\n"
      "pgpool_runs=yes\n"
      R"(server={"custom": {"app.tenant": "7"}})");
  CHECK(found.extension_packages == std::set<std::string>{"postgresql-15-ip4r"});
  CHECK(found.unpackaged_files == std::vector<std::string>{"/opt/own lib.so"});
  CHECK(found.unread_databases == std::vector<std::string>{"closed"});
  CHECK(found.pgpool_runs);
  CHECK(found.parameters.at("app.tenant").value == "7");
  CHECK(observe::read_found_server(R"(server={"custom": null})").parameters.empty());
}

TEST_CASE("an empty report means no server") {
  CHECK(observe::read_found_server("").data_directory.empty());
  CHECK(observe::read_found_server("server=[1]\nserver={\"rules\": 3}\n").rules.empty());
  CHECK(observe::read_found_server("sudo_error=\n").sudo_error == "sudo refuses");
}
