#include <doctest/doctest.h>

#include <algorithm>

#include "controller/act/init/make_inventory.hpp"
#include "controller/act/init/place.hpp"
#include "controller/inventory/load.hpp"
#include "controller/report/made_inventory.hpp"
#include "temporary_directory.hpp"
#include "text.hpp"

using namespace pgmahout;
using pgmahout::test::TemporaryDirectory;

namespace {

model::NewInventory asked_sample() {
  return {.cluster_name = "shop",
          .nodes = {{"a", "10.0.0.1"}, {"b", "10.0.0.2"}, {"c", "10.0.0.3"}},
          .vip = "10.0.0.9",
          .network = "10.0.0.0/24",
          .postgresql_version = "15",
          .profile = "fast",
          .synchronous = "quorum",
          .ssh_user = "root",
          .names_version = true};
}

std::expected<model::MadeInventory, model::Errors> made_in(
    const TemporaryDirectory& directory, const model::NewInventory& asked,
    const std::optional<std::filesystem::path>& password_file = {}) {
  return act::make_inventory({.inventory = asked,
                              .directory = (directory / "mine").string(),
                              .target = directory / "mine",
                              .key = act::vault_key(password_file).value()});
}

bool holds_a_secret(const std::string& text, const std::filesystem::path& inventory,
                    const std::filesystem::path& password_file) {
  const auto cluster =
      inventory::load_cluster({.inventory = inventory, .vault_password_file = password_file});
  REQUIRE(cluster);
  const auto& postgresql = cluster->postgresql;
  const auto& pgpool = cluster->pgpool;
  std::string key = content_of(password_file);
  key.resize(key.find('\n'));
  const std::vector<std::string> secrets{postgresql.superuser_password.reveal(),
                                         postgresql.replication_password.reveal(),
                                         pgpool.password.reveal(),
                                         pgpool.watchdog_key.reveal(),
                                         pgpool.password_key.reveal(),
                                         key};
  return std::ranges::any_of(secrets, [&](const auto& secret) { return contains(text, secret); });
}

}  // namespace

TEST_CASE("an inventory is created with a new vault, and no report contains a secret") {
  const TemporaryDirectory directory;
  const auto made = made_in(directory, asked_sample());
  REQUIRE(made);
  CHECK(made->vault_password_is_new);
  CHECK(made->vault_password_file == (directory / "mine/.vault-password").string());
  CHECK(content_of(directory / "mine/.gitignore").ends_with("/.vault-password\n"));
  CHECK(made->warnings.empty());
  const auto others = std::filesystem::perms::group_all | std::filesystem::perms::others_all;
  for (const char* secret : {"mine/.vault-password", "mine/group_vars/postgres/vault"})
    CHECK((std::filesystem::status(directory / secret).permissions() & others) ==
          std::filesystem::perms::none);
  const std::string text = report::made_inventory_text(*made) + report::made_inventory_json(*made);
  CHECK(contains(text, "pgmahout verify -i "));
  CHECK_FALSE(holds_a_secret(text, directory / "mine", directory / "mine/.vault-password"));
}

TEST_CASE("an adopted server is described, and its values are not read as templates") {
  const TemporaryDirectory directory;
  model::NewInventory asked = asked_sample();
  asked.postgresql_version = "15";
  model::AdoptedServer adopted{.node = "b",
                               .repository = "distribution",
                               .pgpool_version = "4.3",
                               .pgpool_user = "pgpool",
                               .changes = {"wal_log_hints: off -> on"}};
  adopted.postgresql.port = 5433;
  adopted.postgresql.data_directory = "/srv/db/main";
  adopted.postgresql.archive_directory = "/srv/db/archive";
  adopted.postgresql.superuser = "pgmahout";
  adopted.postgresql.settings = {{"log_line_prefix", "%m {{ x }} \"a\\b' "}, {"work_mem", "4MB"}};
  adopted.postgresql.hba_rules = {
      {"host", "all", "all", "10.0.0.0/8", "ldap", "ldapserver=x ldapbindpasswd=Geheim1"}};
  adopted.postgresql.users = {
      {.name = "on", .password = model::Secret("{{ 1 }}")},
      {.name = "b c", .password_hash = model::Secret("md5" + std::string(32, 'a'))}};
  asked.adopted = adopted;
  const auto made = made_in(directory, asked);
  REQUIRE(made);
  const auto cluster = inventory::load_cluster(
      {.inventory = directory / "mine", .vault_password_file = directory / "mine/.vault-password"});
  REQUIRE(cluster);
  CHECK(cluster->adopt == "b");
  CHECK(cluster->initial_primary().name == "b");
  for (const auto& [name, value] : adopted.postgresql.settings)
    CHECK(cluster->postgresql.settings.at(name) == value);
  CHECK(cluster->postgresql.hba_rules.front().options == adopted.postgresql.hba_rules[0].options);
  CHECK(cluster->postgresql.users.at(0).password == adopted.postgresql.users[0].password);
  CHECK(cluster->postgresql.users.at(1).password_hash == adopted.postgresql.users[1].password_hash);
  CHECK_FALSE(contains(content_of(directory / "mine/group_vars/postgres/adopted.yml"), "Geheim1"));
  CHECK(contains(report::made_inventory_text(*made), "wal_log_hints: off -> on"));
  CHECK(contains(report::made_inventory_json(*made), "\"adopted\""));
}

TEST_CASE("an existing vault password file stays where it is") {
  const TemporaryDirectory directory;
  const auto file = directory.write("key", "my own\n");
  const auto made = made_in(directory, asked_sample(), file);
  REQUIRE(made);
  CHECK_FALSE(made->vault_password_is_new);
  CHECK(made->vault_password_file == file.string());
  CHECK_FALSE(std::filesystem::exists(directory / "mine/.vault-password"));
  CHECK_FALSE(std::filesystem::exists(directory / "mine/.gitignore"));
  CHECK(inventory::load_cluster(
      {.inventory = directory / "mine", .vault_password_file = directory / "key"}));
}

TEST_CASE("a password file that cannot be used is invalid input") {
  const TemporaryDirectory directory;
  CHECK(act::vault_key(directory / "none").error().kind == model::ErrorKind::invalid);
  CHECK(act::vault_key(directory.write("empty", "\n")).error().kind == model::ErrorKind::invalid);
}

TEST_CASE("invalid values are reported by option and leave no files") {
  const TemporaryDirectory directory;
  auto asked = asked_sample();
  asked.vip = "10.0.0.255";
  asked.nodes[1] = {"A", "10.0.0.2"};  // the same slot name as a
  const auto made = made_in(directory, asked);
  REQUIRE_FALSE(made);
  REQUIRE(made.error().size() == 2);
  std::string all;
  for (const auto& error : made.error()) all += to_string(error) + "\n";
  CHECK(contains(all, "--vip: 10.0.0.255 is the network's own or its broadcast address"));
  CHECK_FALSE(contains(all, ".pgmahout-init"));
  CHECK(made.error().front().kind == model::ErrorKind::invalid);
  CHECK(std::filesystem::is_empty(directory.path()));
}

TEST_CASE("warnings name the inventory's final path") {
  const TemporaryDirectory directory;
  auto asked = asked_sample();
  asked.nodes.pop_back();
  const auto made = made_in(directory, asked);
  REQUIRE(made);
  REQUIRE(made->warnings.size() == 1);
  CHECK(made->warnings.front().starts_with((directory / "mine/").string()));
  CHECK(contains(made->warnings.front(), "with two nodes"));
}
