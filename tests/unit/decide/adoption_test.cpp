#include "controller/decide/adoption.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "text.hpp"

using namespace pgmahout;
using decide::AdoptionRequest;
using model::FoundServer;

namespace {

const AdoptionRequest kPlain{.node = "db1"};

model::Secret md5() { return model::Secret("md5" + std::string(32, 'a')); }

FoundServer server() {
  FoundServer found{.instances = {{"15", "main", "online"}},
                    .instance = {"15", "main", "online"},
                    .package = "15.18-0+deb12u1",
                    .pgpool_package = "4.3.5-1",
                    .checksums = true,
                    .port = 5433,
                    .data_directory = "/var/lib/postgresql/15/main"};
  found.parameters = {{"unix_socket_directories", {"/var/run/postgresql", true}},
                      {"max_connections", {"100", true}},
                      {"work_mem", {"4MB", false}},
                      {"random_page_cost", {"4", false}},
                      {"wal_level", {"replica", false}},
                      {"wal_buffers", {"4MB", false}},
                      {"archive_command", {"(disabled)", false}},
                      {"default_text_search_config", {"pg_catalog.german", true}}};
  found.rules = {{"local", "all", "postgres", "", "peer", ""},
                 {"host", "all", "all", "10.0.0.0/8", "md5", ""}};
  found.roles = {{.name = "old", .stored = md5()},
                 {.name = "new", .stored = model::Secret("SCRAM-SHA-256$4096:a$b:c")},
                 {.name = "copier", .replication = true, .stored = md5()},
                 {.name = "nobody"}};
  found.taken_names = {"old", "new", "copier", "nobody", "repl"};
  return found;
}

// The objection after `change` was applied to the server.
std::string objection(void (*change)(FoundServer&), const AdoptionRequest& request = kPlain) {
  FoundServer found = server();
  change(found);
  const auto errors = decide::objections_to_adoption(found, request);
  return errors.empty() ? "" : errors.front().what + ": " + errors.front().hint;
}

}  // namespace

TEST_CASE("a server in use can be taken over") {
  CHECK(decide::objections_to_adoption(server(), kPlain).empty());
}

TEST_CASE("a server that cannot be adopted is refused with a remedy") {
  CHECK(
      contains(objection([](FoundServer& found) { found = {.sudo_error = "no"}; }), "--ssh-user"));
  CHECK(contains(objection([](FoundServer& found) { found = {}; }), "start it"));
  CHECK(contains(objection([](FoundServer& found) {
                   found = {.instances = {{"15", "main", "online"}, {"15", "crm", "online"}}};
                 }),
                 "--instance 15/main"));
  CHECK(contains(objection([](FoundServer& found) {
                   found.in_recovery = true;
                   found.follows = "10.0.0.9";
                 }),
                 "is a standby of 10.0.0.9"));
  CHECK(contains(objection([](FoundServer& found) { found.logical_slots = {"cdc"}; }),
                 "--lose-slots cdc"));
  CHECK(contains(objection([](FoundServer& found) { found.rules[1].method = "trust"; }),
                 "--keep-trust"));
  CHECK(contains(objection([](FoundServer& found) { found.rules[1].options = "map=x"; }),
                 "pg_ident.conf"));
  CHECK(contains(objection([](FoundServer& found) {
                   found.parameters["unix_socket_directories"].value = "/tmp";
                 }),
                 "/var/run/postgresql"));
}

TEST_CASE("an accepted risk is no longer an objection") {
  const AdoptionRequest request{.node = "db1", .lost_slots = {"cdc"}, .keeps_trust = true};
  CHECK(objection(
            [](FoundServer& found) {
              found.logical_slots = {"cdc"};
              found.rules[1].method = "trust";
            },
            request)
            .empty());
}

TEST_CASE("an adopted server keeps its parameters") {
  const auto kept = decide::kept_parameters(server());
  CHECK(kept == model::Parameters{{"default_text_search_config", "pg_catalog.german"},
                                  {"wal_buffers", "-1"},
                                  {"work_mem", "4MB"}});
}

TEST_CASE("roles keep their passwords, and roles that Pgpool-II cannot authenticate are reported") {
  AdoptionRequest request = kPlain;
  const auto without = decide::adopt(server(), request);
  REQUIRE(without.postgresql.users.size() == 1);
  CHECK(without.postgresql.users[0].password_hash == md5());
  REQUIRE(without.notes.size() == 2);
  CHECK(without.notes[0].starts_with("new: "));
  CHECK(decide::roles_without_hash(server()).size() == 1);
  request.passwords["new"] = model::Secret("right");
  const auto with = decide::adopt(server(), request);
  REQUIRE(with.postgresql.users.size() == 2);
  CHECK(with.postgresql.users[1].password == model::Secret("right"));
  CHECK(with.notes.size() == 1);
}

TEST_CASE("the cluster's own roles take no name that is in use") {
  const auto adopted = decide::adopt(server(), kPlain);
  CHECK(adopted.postgresql.superuser == "pgmahout");
  CHECK(adopted.postgresql.replication_user == "repl_2");
}

TEST_CASE("Pgpool-II gets the rules that it knows") {
  FoundServer found = server();
  found.rules = {{"local", "all", "all", "", "peer", ""},
                 {"host", "replication", "all", "10.0.0.0/8", "md5", ""},
                 {"hostssl", "all", "all", "10.0.0.0/8", "md5", ""},
                 {"host", "all", "+staff", "10.0.0.0/8", "md5", ""},
                 {"host", "all", "all", ".example.org", "md5", ""},
                 {"host", "shop", "all", "10.9.0.0/16", "reject", ""},
                 {"host", "all", "all", "10.0.0.0/8", "md5", ""}};
  const auto rules = decide::pool_rules(found);
  REQUIRE(rules.size() == 2);
  CHECK(rules[0].method == "reject");
  CHECK(rules[1].method == "scram-sha-256");
  CHECK(decide::adopt(found, kPlain).notes.size() == 3);
}

TEST_CASE("packages of extensions are kept, and the rest is named") {
  FoundServer found = server();
  found.roles.clear();
  found.extension_packages = {"postgresql-15-ip4r"};
  found.unpackaged_files = {"/opt/own.so"};
  found.unread_databases = {"closed"};
  found.pgpool_runs = true;
  const auto adopted = decide::adopt(found, kPlain);
  CHECK(adopted.packages == std::vector<std::string>{"postgresql-15-ip4r"});
  REQUIRE(adopted.notes.size() == 4);
  CHECK(contains(adopted.notes[1], "/opt/own.so"));
  CHECK(contains(adopted.notes[2], "closed"));
  CHECK(contains(adopted.notes[3], "Pgpool-II"));
}

TEST_CASE("only a certificate of the user's own keeps the nodes from verifying each other") {
  FoundServer found = server();
  found.parameters["ssl"] = {"on", true};
  found.parameters["ssl_cert_file"] = {"/etc/ssl/certs/ssl-cert-snakeoil.pem", true};
  const auto usual = decide::adopt(found, kPlain);
  CHECK_FALSE(usual.keeps_certificate);
  CHECK_FALSE(usual.postgresql.settings.contains("ssl_cert_file"));
  CHECK(usual.postgresql.hba_rules.back().type == "hostnossl");
  found.parameters["ssl_cert_file"].value = "/etc/ssl/db.example.org.pem";
  const auto own = decide::adopt(found, kPlain);
  CHECK(own.keeps_certificate);
  CHECK(own.postgresql.settings.contains("ssl_cert_file"));
  CHECK(own.postgresql.hba_rules.size() == found.rules.size());
}
