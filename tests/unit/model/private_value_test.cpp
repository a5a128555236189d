#include "model/private_value.hpp"

#include <doctest/doctest.h>

#include <array>
#include <utility>

#include "model/description.hpp"
#include "render/manifest.hpp"
#include "render/sample_cluster.hpp"
#include "text.hpp"

using namespace pgmahout;
using model::shown_options;
using model::shown_value;

namespace {

constexpr const char* kKey = "s3cr3tKey";

// Puts a key into every setting of the two servers where a user might write one.
model::Cluster with_keys() {
  auto cluster = pgmahout::test::sample_cluster();
  const std::string key(kKey);
  cluster.postgresql.settings = {{"archive_command", "aws --secret-key=" + key + " s3 cp %p x/%f"},
                                 {"Restore_Command", "curl -u me:" + key + " x/%f"},
                                 {"archive_cleanup_command", key},
                                 {"pgcrypto.key", key},
                                 {"app.settings.jwt", key},
                                 {"work_mem", "64MB"}};
  const model::HbaRule rule{.type = "host",
                            .database = "all",
                            .user = "ann",
                            .address = "10.0.0.0/8",
                            .method = "ldap",
                            .options = "ldapserver=here ldapbindpasswd=\"" + key + " x\""};
  cluster.postgresql.hba_rules = {rule, rule};
  cluster.postgresql.hba_rules[1].method = "radius";
  cluster.postgresql.hba_rules[1].options = "radiusservers=here radiussecrets=" + key;
  cluster.pgpool.hba_rules = {rule};
  return cluster;
}

}  // namespace

TEST_CASE("private values: free text is hidden, numbers and the servers' keywords are shown") {
  for (const auto& [name, value] : std::array<std::pair<const char*, const char*>, 8>{
           {{"archive_command", "cp %p x"},
            {"RESTORE_COMMAND", "cp x %p"},
            {"recovery_end_command", "on"},
            {"primary_conninfo", "host=x password=y"},
            {"health_check_password0", "123"},
            {"if_up_cmd", "x"},
            {"pgcrypto.key", "abc"},
            {"a.b.c", "two\nlines"}}})
    CHECK_MESSAGE(shown_value(name, value) == "(not shown)", name);
  for (const auto& [name, value] : std::array<std::pair<const char*, const char*>, 7>{
           {{"work_mem", "64MB"},
            {"ssl_key_file", "/etc/ssl/x.key"},
            {"search_path", "\"$user\", public"},
            {"pg_stat_statements.max", "10000"},
            {"auto_explain.log_min_duration", "250ms"},
            {"pg_stat_statements.track", "all"},
            {"archive_command", ""}}})
    CHECK_MESSAGE(shown_value(name, value) == value, name);
  CHECK(shown_options("ldapserver=a ldapbindpasswd=\"b c\" ldapprefix=x") ==
        "ldapserver=a ldapbindpasswd=(not shown)");
  CHECK(shown_options("map=pgmahout clientcert=verify-full") ==
        "map=pgmahout clientcert=verify-full");
}

TEST_CASE("private values: no description of a cluster contains them") {
  const auto cluster = with_keys();
  const auto described = model::to_json(cluster);
  CHECK_FALSE(contains(described.dump(), kKey));
  CHECK(described["postgresql"]["settings"]["work_mem"] == "64MB");
  CHECK(described["postgresql"]["hba_rules"][0]["options"] ==
        "ldapserver=here ldapbindpasswd=(not shown)");
  const auto again = model::from_json(described);
  REQUIRE(again.has_value());
  CHECK(model::to_json(*again) == described);
}

TEST_CASE("private values: only the servers' own files contain them, and are not world-readable") {
  const auto hosts = render::render_hosts(with_keys(), "postgres1");
  REQUIRE_MESSAGE(hosts.has_value(), to_string(hosts.error()));
  int found = 0;
  for (const auto& file : hosts->front().files) {
    if (!contains(file.content, kKey)) continue;
    ++found;
    CHECK_MESSAGE(file.mode.ends_with('0'), file.destination, " has mode ", file.mode);
    const auto shown = model::shown_texts(file.destination, "", file.content);
    CHECK_MESSAGE(!contains(shown.after, kKey), file.destination);
    CHECK(contains(shown.after, "(not shown, now)"));
  }
  CHECK(found == 3);
}

TEST_CASE("private values: a diff shows that they changed, but not their content") {
  const auto shown = model::shown_texts("/etc/x/postgresql.conf",
                                        "port = 1\narchive_command = 'a'\nrestore_command = 'c'\n",
                                        "port = 2\narchive_command = 'b'\nrestore_command = 'c'");
  CHECK(shown.before ==
        "port = 1\narchive_command = (not shown, before)\nrestore_command = (not shown)\n");
  CHECK(shown.after ==
        "port = 2\narchive_command = (not shown, now)\nrestore_command = (not shown)");
  CHECK(model::shown_texts("/etc/x/known_hosts", "a.key = b\n", "").before == "a.key = b\n");
}
