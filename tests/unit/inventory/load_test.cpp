#include "controller/inventory/load.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "controller/inventory/hosts.hpp"
#include "controller/inventory/to_json.hpp"
#include "inventory/fixture.hpp"
#include "settings/derived.hpp"
#include "source_directory.hpp"
#include "text.hpp"

using namespace pgmahout::inventory;
using pgmahout::inventory::test::errors_of;
using pgmahout::inventory::test::load_sample;
using pgmahout::inventory::test::TemporaryDirectory;

namespace {

// All errors of an inventory that is written as these files, hosts.yml or another one being read.
std::string errors_of_files(const std::map<std::string, std::string>& files,
                            const std::string& inventory = "hosts.yml") {
  const TemporaryDirectory directory;
  for (const auto& [name, content] : files) directory.write(name, content);
  const auto loaded = load({.inventory = directory.path() / inventory});
  std::string text;
  if (!loaded)
    for (const auto& error : loaded.error()) text += to_string(error) + "\n";
  return text;
}

}  // namespace

TEST_CASE("pools of size 0 follow the memory of the smallest node") {
  using Sizes = std::pair<std::int64_t, int>;
  // The memory arrives after the inventory is loaded, as in verify.
  const auto sizes = [](const std::string& more, const std::vector<std::int64_t>& memory) {
    auto cluster =
        load_sample({.variables = "    pgmahout_num_init_children: 0\n" + more}).value().cluster;
    for (std::size_t at = 0; at < memory.size(); ++at) cluster.nodes.at(at).memory_mb = memory[at];
    return Sizes(pgmahout::settings::pool_size(cluster),
                 pgmahout::settings::max_connections(cluster));
  };
  const std::string one = "    pgmahout_max_pool: 1\n";
  CHECK(sizes(one, {}) == Sizes{64, 350});
  CHECK(sizes(one, {1920, 64000, 64000}) == Sizes{64, 350});
  CHECK(sizes(one, {3840, 0, 3840}) == Sizes{128, 700});
  CHECK(sizes(one, {7808, 7808, 7808}) == Sizes{256, 1300});
  CHECK(sizes("    pgmahout_max_pool: 2\n", {7808, 7808, 7808}) == Sizes{128, 1300});
  CHECK(sizes("    pgmahout_max_pool: 4\n", {1920}) == Sizes{32, 700});
  CHECK(sizes(one + "    pgmahout_pgbouncer: false\n    pgmahout_max_connections: 320\n", {7808}) ==
        Sizes{100, 320});
  CHECK(errors_of({.variables = "    pgmahout_max_pool: 2\n    pgmahout_max_connections: 100\n"})
            .contains("3 nodes x 32 (num_init_children) x 2 (max_pool)"));
}

TEST_CASE("every default is filled in") {
  const auto cluster = load_sample({})->cluster;
  CHECK(cluster.name == "pgmahout");
  CHECK(cluster.network_prefix == 24);
  CHECK(cluster.postgresql.data_directory == "/data1/pgsql/17/data");
  CHECK(cluster.postgresql.archive_directory == "/data1/pgsql/17/archive");
  CHECK(pgmahout::settings::max_connections(cluster) == 350);  // 5 x 64 + 20 = 340
  // No role's, the same each time, and another for another key.
  CHECK_FALSE(cluster.pgpool.pcp_password == cluster.pgpool.password);
  CHECK(cluster.pgpool.pcp_password.reveal().size() == 32);
  CHECK(pgmahout::settings::derived_pcp_password(cluster) == cluster.pgpool.pcp_password);
  auto other = cluster;
  other.pgpool.password_key = pgmahout::model::Secret("another key");
  CHECK_FALSE(pgmahout::settings::derived_pcp_password(other) == cluster.pgpool.pcp_password);
  auto renewed = cluster;
  renewed.postgresql.superuser_password = pgmahout::model::Secret("a new one");
  for (const auto derive :
       {pgmahout::settings::derived_node_password, pgmahout::settings::derived_pooler_password,
        pgmahout::settings::derived_replica_password})
    CHECK_FALSE(derive(renewed) == derive(cluster));
  CHECK(cluster.initial_primary().name == "postgres1");
  CHECK(cluster.nodes.at(1).slot_name == "postgres2");
  CHECK(cluster.nodes.at(2).address == "10.0.0.183");
  CHECK_FALSE(cluster.known_hosts_file.starts_with('~'));
}

TEST_CASE("nodes come by id, and their names may be anything") {
  const auto cluster =
      load_sample(
          {.hosts =
               "    PG-1.Example.ORG: {ansible_host: pg1.internal, pgmahout_address: 10.0.0.1, "
               "pgmahout_node_id: 2}\n"
               "    b: {ansible_host: 10.0.0.2, pgmahout_node_id: 0, ansible_port: 2222}\n"
               "    10.0.0.3: {pgmahout_node_id: 1, pgmahout_role: primary}\n"})
          ->cluster;
  CHECK(cluster.nodes.at(0).name == "b");
  CHECK(cluster.nodes.at(0).ssh_port == 2222);
  CHECK(cluster.initial_primary().address == "10.0.0.3");
  CHECK(cluster.nodes.at(2).slot_name == "pg_1_example_org");
  CHECK(cluster.nodes.at(2).ssh_host == "pg1.internal");
}

TEST_CASE("the controller may come in by another port than the nodes do") {
  const auto cluster =
      load_sample({.hosts = "    a: {ansible_host: 10.0.0.1, ansible_port: 2201, "
                            "pgmahout_ssh_port: 22}\n"
                            "    b: {ansible_host: 10.0.0.2, pgmahout_ssh_port: 2222}\n"
                            "    c: {ansible_host: db3, pgmahout_address: 10.0.0.3}\n",
                   .variables = "    ansible_ssh_common_args: >\n      -J gate\n"
                                "    ansible_ssh_extra_args:\n"})
          ->cluster;
  CHECK(cluster.nodes.at(0).controller_port == 2201);
  CHECK(cluster.nodes.at(0).ssh_port == 22);
  CHECK(cluster.nodes.at(1).controller_port == 0);  // which ssh's configuration may say
  CHECK(cluster.nodes.at(1).ssh_port == 2222);
  CHECK(cluster.nodes.at(2).ssh_port == 22);
  CHECK(cluster.nodes.at(2).ssh_words.common_args == "-J gate\n");
  CHECK(contains(errors_of({.hosts = "    a: {ansible_host: db1}\n"}),
                 "\"db1\" is not an IP address\n  hint: set pgmahout_address"));
}

TEST_CASE("a host name stands for its one address in the network") {
  const TemporaryDirectory directory;
  const auto load_with = [&](const std::string& name, const std::vector<std::string>& addresses) {
    const pgmahout::inventory::test::Sample sample{
        .hosts = "    a: {ansible_host: " + name +
                 "}\n    b: {ansible_host: 10.0.0.2}\n    c: {ansible_host: 10.0.0.3}\n"};
    return pgmahout::inventory::load(
        {.inventory = directory.write("hosts.yml", text_of(sample)),
         .facts = directory.write(
             "facts.json", R"({"a": {"devices": {"192.0.2.1": "eth0", "10.0.0.1": "eth1"}}})"),
         .addresses_of = [&](const std::string&) { return addresses; }});
  };
  const auto loaded = load_with("db1.test", {"192.0.2.1", "10.0.0.1", "10.0.0.1"});
  REQUIRE(loaded);
  CHECK(loaded->cluster.nodes[0].address == "10.0.0.1");
  CHECK(loaded->cluster.nodes[0].ssh_host == "db1.test");
  CHECK(loaded->cluster.nodes[0].interface == "eth1");
  CHECK_FALSE(load_with("db1.test", {"10.0.0.1", "10.0.0.9"}));
  CHECK_FALSE(load_with("db1.test", {"192.0.2.1"}));
  CHECK_FALSE(load_with("10.0.0.010", {"10.0.0.8"}));
}

TEST_CASE("libraries to preload may be a list") {
  const auto loaded = load_sample(
      {.variables = "    pgmahout_postgresql_settings: {shared_preload_libraries: [a, b]}\n"});
  REQUIRE(loaded);
  CHECK(loaded->cluster.postgresql.settings.at("shared_preload_libraries") ==
        "a,b,pg_stat_statements");
  CHECK(contains(errors_of({.variables = "    pgmahout_postgresql_settings: {work_mem: [4MB]}\n"}),
                 "plain value"));
}

TEST_CASE("IPv6 and 15 nodes are fine") {
  std::string hosts;
  for (int index = 1; index <= 15; ++index)
    hosts += "    n" + std::to_string(index) + ": {ansible_host: 'fd00::" + std::to_string(index) +
             "'}\n";
  const auto loaded = load_sample(
      {.hosts = hosts,
       .variables = "    pgmahout_network: fd00::/64\n    pgmahout_vip: fd00::80\n"
                    "    pgmahout_pgpool_version: 4.7\n    pgmahout_max_wal_senders: 30\n"
                    "    pgmahout_max_replication_slots: 20\n"});
  REQUIRE(loaded.has_value());
  CHECK(loaded->cluster.nodes.size() == 15);
  CHECK(pgmahout::settings::max_connections(loaded->cluster) ==
        1250);  // 15 x 64 + 20, and the pooler
}

TEST_CASE("each error is listed once, with position, host, key and the valid values") {
  const std::string errors = errors_of({.variables = "    pgmahout_pgpol_port: 9999\n"
                                                     "    pgmahout_postgresql_port: many\n"
                                                     "    pgmahout_failover_profile: quick\n"
                                                     "    pgmahout_vip: 10.0.0.181\n"});
  CHECK(contains(errors,
                 "hosts.yml:17:5: [postgres1] unknown setting pgmahout_pgpol_port\n"
                 "  hint: did you mean pgmahout_pgpool_port?"));
  CHECK(contains(errors,
                 "hosts.yml:18:31: [postgres1] pgmahout_postgresql_port must be an integer "
                 "from 1 to 65535, not \"many\""));
  CHECK(contains(errors,
                 "hosts.yml:19:32: [postgres1] pgmahout_failover_profile must be one of "
                 "fast, balanced, safe, not \"quick\""));
  CHECK(contains(errors, "pgmahout_vip: 10.0.0.181 is the address of postgres1"));
  CHECK(std::count(errors.begin(), errors.end(), '\n') == 6);
}

TEST_CASE("nodes must agree on the cluster's settings") {
  const std::string errors =
      errors_of({.hosts = "    a: {ansible_host: 10.0.0.1, pgmahout_max_pool: 1}\n"
                          "    b: {ansible_host: 10.0.0.2, pgmahout_max_pool: 2}\n"
                          "    c: {ansible_host: 10.0.0.3}\n"});
  CHECK(contains(errors,
                 "hosts.yml:14:52: [b] pgmahout_max_pool must be the same on every node, "
                 "but differs from a ("));
  CHECK(contains(errors, "[c] pgmahout_max_pool must be the same"));
}

TEST_CASE("a missing secret is named with how to set it; no secret is ever shown") {
  const std::string errors =
      errors_of_files({{"hosts.yml",
                        "postgres: {hosts: {a: {ansible_host: 10.0.0.1}}, vars: {pgmahout_network: "
                        "10.0.0.0/24, pgmahout_vip: 10.0.0.9}}\n"}});
  CHECK(contains(errors, "pgmahout_postgres_password is not set and has no default"));
  CHECK(contains(errors, "ansible-vault create group_vars/postgres/vault.yml"));
  const std::string weak = errors_of({.variables = "    pgmahout_postgres_password: hunter2\n"
                                                   "    pgmahout_password_key: 77777777777\n"});
  CHECK_FALSE(weak.empty());
  CHECK_FALSE(contains(weak, "hunter2"));
  CHECK_FALSE(contains(weak, "77777777777"));
}

TEST_CASE("input that only Ansible can run or read is refused with a remedy") {
  CHECK(contains(errors_of_files({{"hosts", "[postgres]\ndb1\n"}}, "hosts"), "INI inventory"));
  CHECK(contains(errors_of_files({{"hosts.ini", "[postgres]\n"}}, "hosts.ini"),
                 "only Ansible reads"));
  CHECK(contains(errors_of_files({{"hosts", "#!/bin/sh\n"}}, "hosts"), "this is a script"));
  CHECK(contains(errors_of_files({{"hosts.yml", "plugin: aws_ec2\n"}}), "inventory plugin"));
  CHECK(contains(errors_of_files({}), "No such file"));
  CHECK(contains(errors_of_files({{"hosts.yml", "web: {hosts: {a: }}\n"}}),
                 "there are no hosts in the group postgres"));
  CHECK(contains(errors_of_files({{"hosts.yml", "[1, 2]\n"}}), "an inventory must be a mapping"));
}

TEST_CASE("a wrong type instead of a mapping or a number is refused with its position") {
  CHECK(contains(errors_of_files({{"hosts.yml", "postgres: {hosts: [a, b]}\n"}}),
                 "hosts.yml:1:19: \"hosts\" should be a mapping, it is a list"));
  CHECK(
      contains(errors_of_files({{"hosts.yml", "postgres: {vars: {ansible_group_priority: x}}\n"}}),
               "ansible_group_priority must be an integer"));
  CHECK(contains(errors_of_files({{"hosts.yml", "postgres: {hosts: {a: 5}}\n"}}),
                 "the host a should have a mapping of variables, it has"));
}

TEST_CASE("circles of groups are refused wherever they close") {
  CHECK(contains(errors_of_files({{"hosts.yml", "a: {children: {b: }}\nb: {children: {a: }}\n"}}),
                 "would create a cycle"));
  CHECK(contains(errors_of_files({{"hosts.yml", "a: {children: {a: }}\n"}}), "hosts.yml:1:16"));
  CHECK(contains(errors_of_files({{"hosts.yml", "a: {children: {all: }}\n"}}),
                 "would create a cycle"));
}

TEST_CASE("hostile amounts end quickly") {
  std::string hosts;
  for (int index = 0; index < 50'000; ++index) hosts += "    h" + std::to_string(index) + ":\n";
  CHECK(contains(errors_of_files({{"hosts.yml", "postgres:\n  hosts:\n" + hosts}}),
                 "too many hosts"));
  CHECK(contains(errors_of_files({{"hosts.yml", "postgres: {hosts: {'a[1:101]': }}\n"}}),
                 "there are 101 hosts in the group postgres"));
  std::string groups;
  for (int index = 0; index < 50'000; ++index)
    groups +=
        "g" + std::to_string(index) + ": {children: {g" + std::to_string(index + 1) + ": }}\n";
  CHECK(contains(errors_of_files({{"hosts.yml", groups}}), "too many groups"));
  std::string unknown;
  for (int index = 0; index < 50'000; ++index)
    unknown += "    pgmahout_x" + std::to_string(index) + ": 1\n";
  CHECK(contains(errors_of({.variables = unknown}), "unknown setting pgmahout_x"));
}

TEST_CASE("errors of files of variables come together") {
  const std::string errors = errors_of_files({{"hosts.yml", "postgres: {hosts: {a: , b: }}\n"},
                                              {"group_vars/postgres/one.yml", "- a list\n"},
                                              {"group_vars/postgres/two.yml", "a: [\n"},
                                              {"host_vars/a.yml/x.yml", "not: read"},
                                              {"group_vars/all.yml", "x: \xff\n"}});
  CHECK(contains(errors, "one.yml:1:1: a file of variables must be a mapping, this is a list"));
  CHECK(contains(errors, "two.yml"));
  CHECK(contains(errors, "all.yml:1:4: this is not UTF-8"));
}

TEST_CASE("facts fill in what the inventory leaves open") {
  const TemporaryDirectory directory;
  const auto inventory = directory.write(
      "hosts.yml", pgmahout::inventory::test::text_of(
                       {.hosts = "    a: {ansible_host: 10.0.0.1, pgmahout_memory_mb: 9}\n"
                                 "    b: {ansible_host: 10.0.0.2}\n"
                                 "    c: {ansible_host: 10.0.0.3}\n"}));
  const auto facts = directory.write(
      "facts.json", R"({"a": {"memory_mb": 1987, "interface": "eth0"}, "stranger": {"x": 1},
                        "b": {"os_family": "el", "os_version": "9", "memory_mb": 1987,
                              "ssh_host_keys": ["ssh-ed25519 AAAA"]}})");
  const auto cluster = load_cluster({.inventory = inventory, .facts = facts}).value();
  CHECK(cluster.nodes.at(0).memory_mb == 9);
  CHECK(cluster.nodes.at(0).interface == "eth0");
  CHECK(cluster.nodes.at(1).os_family == pgmahout::model::OsFamily::el);
  CHECK(cluster.nodes.at(1).memory_mb == 1987);
  CHECK(cluster.nodes.at(1).ssh_host_keys.size() == 1);
  const auto wrong = directory.write("wrong.json", R"({"a": {"os_family": "bsd", "cpu": 1}})");
  const auto refused = load_cluster({.inventory = inventory, .facts = wrong});
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().size() == 2);
}

TEST_CASE("facts of another kind than they should be are refused, each by its name") {
  const TemporaryDirectory directory;
  const auto inventory = directory.write(
      "hosts.yml",
      pgmahout::inventory::test::text_of({.hosts = "    a: {ansible_host: 10.0.0.1}\n"
                                                   "    b: {ansible_host: 10.0.0.2}\n"
                                                   "    c: {ansible_host: 10.0.0.3}\n"}));
  const auto refusal = [&](const std::string& facts) {
    const auto file = directory.write("facts.json", facts);
    const auto loaded = load_cluster({.inventory = inventory, .facts = file});
    return loaded ? std::string() : to_string(loaded.error().front());
  };
  CHECK(contains(refusal("[]"), "facts must be a mapping of host names"));
  CHECK(contains(refusal(R"({"a": 1})"), "the facts of a must be a mapping"));
  CHECK(contains(refusal(R"({"a": {"os_version": []}})"), "the fact os_version must be text"));
  CHECK(contains(refusal(R"({"a": {"memory_mb": -1}})"), "must be a number of MiB"));
  CHECK(contains(refusal(R"({"a": {"ssh_host_keys": "x"}})"), "must be a list of host keys"));
  CHECK(contains(refusal(R"({"a": {"ssh_host_keys": [1]}})"), "must be a list of lines of text"));
  CHECK(refusal(R"({"a": {"memory_mb": null}})").empty());
}

TEST_CASE("a list of variables shows secrets only on request") {
  const std::string place = source_directory() + "/tests/inventory/vault_file/";
  Diagnostics diagnostics;
  const Vault vault(place + "vault-password");
  const auto hosts = read_hosts({.inventory = place + "hosts.yml"}, vault, diagnostics);
  REQUIRE_FALSE(hosts.empty());
  CHECK(contains(to_json(hosts.front().variables, true).dump(), "s3cret"));
  const auto list = to_json(hosts.front().variables, false);
  CHECK_FALSE(contains(list.dump(), "s3cret"));
  for (const char* name : {"password", "vault_password", "vault_number"})
    CHECK(list[name] == "[removed]");
}

TEST_CASE("a list of variables hides secrets within others") {
  const TemporaryDirectory directory;
  directory.write(
      "hosts.yml",
      "postgres: {hosts: {a: {ansible_ssh_pass: c4n4ry, dsn: 'postgres://u:c4n4ry@h/d', "
      "pgmahout_users: [{name: app, password: c4n4ry}], pgmahout_watchdog_key: c4n4ry}}}\n");
  Diagnostics diagnostics;
  const auto hosts =
      read_hosts({.inventory = directory.path() / "hosts.yml"}, Vault(), diagnostics);
  REQUIRE(hosts.size() == 1);
  const auto list = to_json(hosts.front().variables, false);
  CAPTURE(list.dump());
  CHECK_FALSE(contains(list.dump(), "c4n4ry"));
  CHECK(list["pgmahout_users"][0]["name"] == "app");
}

TEST_CASE("a vault value is opened only when it is used") {
  const std::string envelope = "!vault |\n      $ANSIBLE_VAULT;1.1;AES256\n      00\n";
  CHECK(load_sample({.variables = "    unused: " + envelope}).has_value());
  CHECK(contains(errors_of({.variables = "    pgmahout_pcp_password: " + envelope}),
                 "pgmahout_pcp_password: the vault is damaged"));
}

TEST_CASE("the inventories that come with the project are as they should be") {
  const std::string root = source_directory() + "/inventories/";
  CHECK(load_cluster({.inventory = root + "lab"}).value().vip == "10.0.0.180");
  CHECK(load_cluster({.inventory = root + "vagrant/hosts.yml"}).value().nodes.size() == 3);
  const auto proxmox = load_cluster({.inventory = root + "proxmox"});
  REQUIRE_FALSE(proxmox.has_value());
  CHECK(proxmox.error().size() == 5);  // the secrets, and nothing else
  for (const auto& error : proxmox.error()) CHECK(contains(error.hint, "vault"));
}
