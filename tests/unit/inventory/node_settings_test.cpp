#include "controller/inventory/node_settings.hpp"

#include <doctest/doctest.h>
#include <openssl/evp.h>

#include <nlohmann/json.hpp>

#include "inventory/fixture.hpp"
#include "text.hpp"

using namespace pgmahout;
using inventory::test::Sample;
using inventory::test::TemporaryDirectory;
using inventory::test::text_of;
using nlohmann::json;

namespace {

std::string as_base64(const std::string& text) {
  std::string encoded(4 * ((text.size() + 2) / 3) + 1, '\0');
  encoded.resize(static_cast<std::size_t>(EVP_EncodeBlock(
      reinterpret_cast<unsigned char*>(encoded.data()),
      reinterpret_cast<const unsigned char*>(text.data()), static_cast<int>(text.size()))));
  return encoded;
}

// Ansible's answer for a host of a valid cluster with these additional settings.
std::string answer_of(const std::string& host, json settings) {
  const json good{{"ansible_host", "10.0.0." + host.substr(1)},
                  {"pgmahout_network", "10.0.0.0/24"},
                  {"pgmahout_vip", "10.0.0.180"},
                  {"pgmahout_postgres_password", "Ab{{SeCrEt}}x"},
                  {"pgmahout_replication_password", "battery staple"},
                  {"pgmahout_pgpool_password", "tr0ub4dor and 3"},
                  {"pgmahout_watchdog_key", "5f2c81ab90de"},
                  {"pgmahout_password_key", "key of the passwords"}};
  for (const auto& [name, value] : good.items())
    if (!settings.contains(name)) settings[name] = value;
  return as_base64(json{
      {"host", host},
      {"nodes", {"n2", "n1", "n3"}},
      {"groups", {"postgres"}},
      {"settings",
       settings}}.dump());
}

std::vector<std::string> answers(const json& settings) {
  return {answer_of("n1", settings), answer_of("n2", settings), answer_of("n3", settings)};
}

std::string told(const std::expected<inventory::Loaded, model::Errors>& loaded) {
  std::string text;
  if (!loaded)
    for (const auto& error : loaded.error()) text += to_string(error) + "\n";
  return text;
}

}  // namespace

TEST_CASE("Ansible is asked only when the files are not enough") {
  const TemporaryDirectory directory;
  int asked = 0;
  const auto load = [&](const std::string& text) {
    return inventory::load({.inventory = directory.write("hosts.yml", text),
                            .ask = [&](const inventory::AnsibleQuestion& question) {
                              asked += question.inventories.size() == 1 ? 1 : 100;
                              return answers({{"pgmahout_postgresql_port", "6543"}});
                            }});
  };
  CHECK(load(text_of({}))->cluster.postgresql.port == 5432);
  CHECK(asked == 0);
  const auto cluster =
      load(text_of({.variables = "    pgmahout_postgresql_port: '{{ 6000 + 543 }}'\n"}))->cluster;
  CHECK(asked == 1);
  CHECK(cluster.postgresql.port == 6543);
  CHECK(cluster.nodes.front().name == "n2");  // in the order of the group
  CHECK(cluster.postgresql.superuser_password.reveal() == "Ab{{SeCrEt}}x");
}

TEST_CASE("a refusal includes the outcome of asking Ansible") {
  const TemporaryDirectory directory;
  const std::string text = told(inventory::load(
      {.inventory = directory.write("hosts.yml", "plugin: aws_ec2\n"),
       .ask = [](const inventory::AnsibleQuestion&) -> model::Result<std::vector<std::string>> {
         return std::unexpected(model::Error{.what = "Ansible is not there"});
       }}));
  CHECK(contains(text, "inventory plugin"));
  CHECK(contains(text, "; Ansible is not there\n"));
}

TEST_CASE("values resolved by Ansible are used, and an error keeps its position in the files") {
  const TemporaryDirectory directory;
  const auto hosts = directory.write(
      "hosts.yml", text_of({.hosts = "    n1: \n    n2: \n    n3: \n",
                            .variables = "    pgmahout_pgpool_port: 70000\n"
                                         "    pgmahout_pcp_port: \"{{ 70000 + 1 }}\"\n"
                                         "    pgmahout_postgresql_port: 5432\n"}));
  json facts;
  for (const auto* name : {"n1", "n2", "n3"})
    facts[name]["settings"] = answer_of(name, {{"pgmahout_pgpool_port", 70000},
                                               {"pgmahout_pcp_port", "70001"},
                                               {"pgmahout_postgresql_port", 70002}});
  const std::string text = told(
      inventory::load({.inventory = hosts, .facts = directory.write("facts.json", facts.dump())}));
  CHECK(contains(text, "hosts.yml:17:27: [n2] pgmahout_pgpool_port must be"));
  CHECK(contains(text, "hosts.yml:18:24: [n2] pgmahout_pcp_port must be"));
  CHECK(contains(text, "as Ansible resolves it: [n2] pgmahout_postgresql_port must be"));
}

TEST_CASE("settings that Ansible could not resolve are refused") {
  const TemporaryDirectory directory;
  const auto facts = directory.write("facts.json", R"({"postgres1": {"settings": ""}})");
  const auto load = [&](const Sample& sample) {
    return told(inventory::load(
        {.inventory = directory.write("hosts.yml", text_of(sample)), .facts = facts}));
  };
  CHECK(contains(load({}), "[postgres1] Ansible cannot resolve the settings"));
  CHECK(contains(load({.variables = "    pgmahout_pcp_password: Ab{{cD}\n"}),
                 "pgmahout_pcp_password: this is more than a plain reference"));
  const std::string ini = told(
      inventory::load({.inventory = directory.write("hosts.ini", "[postgres]\n"), .facts = facts}));
  CHECK(contains(ini, "hosts.ini: [postgres1] Ansible cannot resolve the settings"));
  CHECK_FALSE(contains(ini, "only Ansible reads"));
}

TEST_CASE("settings are found among many variables of other people") {
  const TemporaryDirectory directory;
  std::string others;
  for (int number = 0; others.size() < 300'000; ++number)
    others += "app_" + std::to_string(number) + ":\n  list: [{a: b}, 'c: d']\n  x: {y: z}\n";
  const auto port = [&](const std::string& head) {
    directory.write("group_vars/all.yml", head + others);
    const auto loaded = inventory::load({.inventory = directory.write("hosts.yml", text_of({}))});
    REQUIRE(told(loaded).empty());
    return loaded->cluster.postgresql.port;
  };
  CHECK(port("pgmahout_postgresql_port: 6543\n") == 6543);
  CHECK(port("a: {b: [1]}\nport: 6433\npgmahout_postgresql_port: '{{ port }}'\n") == 6433);
  CHECK(port("all: &x {pgmahout_postgresql_port: 6434}\n<<: *x\n") == 6434);
}

TEST_CASE("extra variables win, and group_vars beside the playbook over those of the inventory") {
  const TemporaryDirectory directory;
  const auto hosts = directory.write("mine/hosts.yml", text_of({}));
  directory.write("mine/group_vars/postgres.yml", "pgmahout_pgpool_port: 1\n");
  directory.write("group_vars/postgres.yml", "pgmahout_pgpool_port: 9998\npgmahout_pcp_port: 1\n");
  const auto cluster = inventory::load({.inventory = hosts,
                                        .extra_vars = {"pgmahout_pcp_port=9897 a=b",
                                                       "{\"pgmahout_postgresql_port\": 6543}"},
                                        .playbook_directory = directory.path()})
                           ->cluster;
  CHECK(cluster.pgpool.port == 9998);
  CHECK(cluster.pgpool.pcp_port == 9897);
  CHECK(cluster.postgresql.port == 6543);
}

TEST_CASE("with Ansible's settings among the facts, the files are opened only to place an error") {
  const TemporaryDirectory directory;
  const auto load = [&](const json& settings, bool needs_positions) {
    json facts;
    for (const char* host : {"n1", "n2", "n3"}) facts[host]["settings"] = answer_of(host, settings);
    return inventory::load(
        {.inventory = directory.write("hosts.yml", text_of({}) + "other:\n  vars: {a: 1, a: 2}\n"),
         .facts = directory.write("facts.json", facts.dump()),
         .needs_positions = needs_positions});
  };
  const auto warns_of_the_file = [](const inventory::Loaded& loaded) {
    return std::ranges::any_of(loaded.warnings,
                               [](const std::string& line) { return line.contains("hosts.yml"); });
  };
  CHECK(warns_of_the_file(load(json::object(), true).value()));
  const auto unread = load({{"pgmahout_postgresql_port", 6543}}, false).value();
  CHECK_FALSE(warns_of_the_file(unread));
  CHECK(unread.cluster.postgresql.port == 6543);
  const json wrong{{"pgmahout_vip", "10.9.9.9"}};
  CHECK(told(load(wrong, false)) == told(load(wrong, true)));
  CHECK_FALSE(told(load(wrong, false)).empty());
}
