#include <doctest/doctest.h>

#include <array>
#include <random>
#include <vector>

#include "controller/inventory/hosts.hpp"
#include "inventory/fixture.hpp"
#include "text.hpp"

using namespace pgmahout;
using pgmahout::inventory::test::TemporaryDirectory;

namespace {

// Messages may contain shorter parts, which are ordinary words.
constexpr std::size_t kPart = 6;
constexpr int kInventories = 1500;

// Draws the same on every machine, which the distributions of the standard library do not.
class Draw {
 public:
  explicit Draw(unsigned seed) : engine_(seed) {}

  std::size_t below(std::size_t count) { return engine_() % count; }
  template <typename Choices>
  std::string one_of(const Choices& choices) {
    return std::string(choices[below(choices.size())]);
  }

 private:
  std::mt19937 engine_;
};

std::string random_secret(Draw& draw) {
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  constexpr std::array kSigns{"'",  "\"", "{",  "}", "{{", "}}", "!", "#",  ":", ": ", " #", ",",
                              "},", "[",  "]",  "&", "*",  "%",  "@", "\\", "|", ">",  "=",  "-",
                              "ä",  "é",  "ß€", " ", "$",  "/",  "_", "{%", ";", "?",  "`",  "\n"};
  std::string secret;
  const std::size_t length = 8 + draw.below(16);
  const std::size_t signs = draw.below(4);  // of ten characters
  while (secret.size() < length)
    secret += draw.below(10) < signs ? draw.one_of(kSigns)
                                     : std::string(1, kLetters[draw.below(kLetters.size())]);
  return secret;
}

// NAME is a setting's name and SECRET what is wanted for it; the indentation is that of the group's
// variables.
constexpr std::array kLines{
    "    NAME: SECRET\n",
    "    NAME: SECRET\n    NAME: SECRET\n",
    "    NAME: 'SECRET'\n",
    "    NAME: \"SECRET\"\n",
    "    NAME: \"SECRET\n",
    "    NAME:SECRET\n",
    "    NAME:SECRET: \n",
    "    NAME=SECRET\n",
    "    NAME=SECRET:\n",
    "    NAME SECRET:\n",
    "    NAMESECRET: x\n",
    "    NAME: SECRET: SECRET\n",
    "    NAME: !SECRET\n",
    "    NAME: !SECRET {a: b}\n",
    "    NAME: !!SECRET x\n",
    "    NAME: !!int SECRET\n",
    "    NAME: *SECRET\n",
    "    NAME: &SECRET\n",
    "    NAME: [SECRET]\n",
    "    NAME: [[SECRET, SECRET]]\n",
    "    NAME: {SECRET}\n",
    "    NAME: {SECRET, SECRET}\n",
    "    NAME: {{SECRET}}\n",
    "    NAME: '{{SECRET}}'\n",
    "    NAME: 'Ab{{SECRET}}cd'\n",
    "    NAME: 'Ab{{SECRET}'\n",
    "    NAME: \"{{ x | default('SECRET') }}\"\n",
    "    NAME: '{% if SECRET %}'\n",
    "    NAME: |\n      SECRET\n    SECRET\n",
    "    NAME: >-\nSECRET\n",
    "    NAME:\n    SECRET\n",
    "    NAME:\n      SECRET:\n",
    "    NAME:\n      - SECRET\n",
    "    NAME: !vault |\n      $ANSIBLE_VAULT;1.1;AES256\n      SECRET\n",
    "    NAME: !vault |\n      $ANSIBLE_VAULT;SECRET\n      6162\n",
    "    NAME: !vault SECRET\n",
    "    NAME: host=10.0.0.1 user=app password=SECRET\n",
    "    NAME: postgresql://app:SECRET@10.0.0.1:9999/app\n",
    "    NAME: \"\\SECRET\"\n",
    "    NAME: \"\\xSECRET\"\n",
    "    pgmahout_users: [{name: app, password: SECRET}]\n",
    "    pgmahout_users: [{name: app, password: SECRET, groups: [app]}, {name: b, password: "
    "SECRET}]\n",
    "    pgmahout_users: [{name: app, pasword: SECRET}]\n",
    "    pgmahout_users: [{name: app, password=SECRET}]\n",
    "    pgmahout_users: [{name: app, password: [SECRET]}]\n",
    "    pgmahout_users: [app SECRET]\n",
    "    pgmahout_users: {app: SECRET}\n",
    "    pgmahout_users:\n      - name: app\n        password: SECRET\n        grups: []\n",
    "    pgmahout_users:\n      - name: app\n        password SECRET: \n",
    "    pgmahout_users: [{name: app, password: x, attributes: \"LOGIN PASSWORD 'SECRET'\"}]\n",
    "    pgmahout_users: [{name: app, password: x, attributes: [PASSWORD, SECRET]}]\n",
    "    pgmahout_postgresql_settings: {ssl_passphrase_command: SECRET}\n",
    "    pgmahout_postgresql_settings: {ssl_passphrase_command: [SECRET]}\n",
    "    pgmahout_postgresql_settings: {ssl_passphrase_command SECRET: 1}\n",
    "    pgmahout_postgresql_settings: {primary_conninfo: password=SECRET, fsync: off}\n",
    "    pgmahout_postgresql_settings: {my_token: SECRET, MY_TOKEN: SECRET}\n",
    "    pgmahout_pgpool_settings: {sr_check_password: SECRET, wd_interval: SECRET}\n",
    "    pgmahout_pgpool_settings: {wd_authkey: SECRET, recovery_password: SECRET}\n",
    "    pgmahout_postgresql_hba: [host all all 0.0.0.0/0 ldap ldapbindpasswd=SECRET]\n",
    "    pgmahout_postgresql_hba: [{type: host all all all ldap ldapbindpasswd=SECRET, "
    "database: all, user: all, address: all, method: ldap}]\n",
    "    pgmahout_postgresql_hba: [{type: host, database: all, user: all, address: all, "
    "method: ldap ldapbindpasswd=SECRET}]\n",
    "    pgmahout_pool_hba: [{type: host, database: all, user: all, method: ldap, "
    "address: all ldap ldapbindpasswd=SECRET}]\n",
    "    secret_of_mine: 'SECRET'\n    pgmahout_vip: '{{ secret_of_mine }}'\n",
    "    secret_of_mine: 'SECRET'\n    pgmahout_failover_profile: '{{ secret_of_mine }}'\n",
    "    secret_of_mine: ['SECRET']\n    pgmahout_vip: 'a {{ secret_of_mine }}'\n",
    "    pgmahout_pgpool_user: '{{ pgmahout_pcp_password }}'\n"
    "    pgmahout_superuser: '{{ pgmahout_pcp_password }}'\n    pgmahout_pcp_password: 'SECRET'\n",
    "    pgmahout_vip: \"10.0.0.180\n    NAME: SECRET\"\n",
    "    pgmahout_vip: 10.0.0.180 NAME SECRET\n",
    "    pgmahout_postgresql_port: SECRET\n",
    "    pgmahout_vip_interface: eth0, SECRET\n",
    "  vars: NAME=SECRET\n",
    "  hosts: postgres1 ansible_password=SECRET\n",
    "  ansible_password SECRET:\n",
    "  NAME: SECRET\n",
    "NAME: SECRET\n",
    "NAME=SECRET:\n",
    "[postgres:vars]\nNAME=SECRET\n",
};

// The same for the hosts, whose variables stand on their lines.
constexpr std::array kHosts{
    "    postgres1: {ansible_host: 10.0.0.181, NAME: SECRET}\n",
    "    postgres1: {ansible_host: 10.0.0.181, NAME: SECRET, pgmahout_role: primary}\n",
    "    postgres1: {ansible_host: \"10.0.0.181, NAME: \"SECRET, b\"}\n",
    "    postgres1: {ansible_host: 10.0.0.181, NAME=SECRET}\n",
    "    postgres1: {ansible_host: 10.0.0.181, NAME:SECRET}\n",
    "    postgres1: {NAME: \"SECRET\", NAME: 'SECRET'}\n",
    "    postgres1: NAME=SECRET\n",
    "    postgres1 ansible_host=10.0.0.181 NAME=SECRET\n",
    "    postgres1 ansible_host=10.0.0.181 NAME=SECRET:\n",
    "    postgres1 ansible_host=10.0.0.181 NAME=SECRET:22:\n",
    "    postgres1 NAME=[SECRET]:\n",
    "    postgres1 NAME=SECRET[1:2]:\n",
    "    postgres1:\n      NAME: SECRET\n      ansible_host: 10.0.0.181\n",
    "    postgres1:\n      NAME SECRET\n      ansible_host: 10.0.0.181\n",
    "    postgres1:\n    NAME: SECRET\n    ansible_host: 10.0.0.181\n",
};

// Whole files of JSON, or what was meant to be it.
constexpr std::array kDocuments{
    R"({"postgres": {"hosts": {"n1": {"NAME": "SECRET"}, "n2": {}}, "vars": {"NAME": ["SECRET"]}}})",
    R"({"postgres": {"hosts": {"n1": {"NAME": "SECRET"}}, "vars": {"pgmahout_vip": "{{SECRET}}"}}})",
    R"({"postgres": {"hosts": {"n1": {"NAME": "SECRET, "n2": {}}, "vars": {"NAME": SECRET}}})",
    R"({"postgres": {"hosts": {"n1": {"NAME=SECRET"}}, "vars": {"NAMESECRET": 1, "NAME SECRET": 1}}})",
    R"({"postgres": {"hosts": {"n1": {}}, "vars": {"pgmahout_users": [{"name": "a", "SECRET": 1}]}}})",
};

constexpr std::array kNames{"pgmahout_postgres_password",
                            "pgmahout_replication_password",
                            "pgmahout_repliction_password",
                            "pgmahout_watchdog_key",
                            "pgmahout_pasword_key",
                            "pgmahout_backup_secret",
                            "pgmahout_api_token",
                            "pgmahout_passphrase",
                            "ansible_password",
                            "ansible_become_password",
                            "ansible_ssh_pass",
                            "backup_passphrase"};

std::string replaced(std::string text, std::string_view word, const std::string& by) {
  for (auto at = text.find(word); at != std::string::npos; at = text.find(word, at + by.size()))
    text.replace(at, word.size(), by);
  return text;
}

// A slip of the finger or of the editor, anywhere.
void slip(std::string& text, Draw& draw) {
  constexpr std::string_view kKeys = "{}[]:,\"'#!&*%@|>-? \t\n";
  const std::size_t at = draw.below(text.size());
  const std::size_t line = text.rfind('\n', at) + 1;
  switch (draw.below(4)) {
    case 0:
      text.erase(at, 1);
      break;
    case 1:
      text.insert(at, 1, kKeys[draw.below(kKeys.size())]);
      break;
    case 2:
      text.erase(line, text[line] == ' ' ? 2 : 0);
      break;
    default:
      text.insert(line, text.substr(line, text.find('\n', line) + 1 - line));
  }
}

std::string sample_of(Draw& draw) {
  if (draw.below(10) == 0) return draw.one_of(kDocuments) + "\n";
  inventory::test::Sample sample;
  if (draw.below(4) == 0)
    sample.hosts = draw.one_of(kHosts) + "    postgres2: {ansible_host: 10.0.0.182}\n";
  else
    sample.variables = draw.one_of(kLines);
  sample.variables += "    pgmahout_postgresql_port: 70000\n";
  return text_of(sample);
}

std::string broken_inventory(const std::string& secret, Draw& draw) {
  auto text = replaced(sample_of(draw), "NAME", draw.one_of(kNames));
  text = replaced(std::move(text), "SECRET", secret);
  for (std::size_t slips = draw.below(3); slips > 0; --slips) slip(text, draw);
  return text;
}

// Everything that the commands print about an inventory that they refuse.
std::string said_of(const std::filesystem::path& file) {
  inventory::Diagnostics diagnostics;
  (void)read_hosts({.inventory = file}, inventory::Vault("/nonexistent"), diagnostics);
  const auto loaded = inventory::load({.inventory = file, .vault_password_file = "/nonexistent"});
  if (!loaded)
    diagnostics.errors.insert(diagnostics.errors.end(), loaded.error().begin(),
                              loaded.error().end());
  else
    diagnostics.warnings.insert(diagnostics.warnings.end(), loaded->warnings.begin(),
                                loaded->warnings.end());
  std::string text;
  for (const auto& error : diagnostics.errors) text += to_string(error) + "\n";
  for (const auto& warning : diagnostics.warnings) text += warning + "\n";
  return text;
}

// A part of the secret that the text holds; empty when it holds none.
std::string told_part(const std::string& text, const std::string& secret) {
  for (std::size_t at = 0; at + kPart <= secret.size(); ++at)
    if (contains(text, secret.substr(at, kPart))) return secret.substr(at, kPart);
  return {};
}

}  // namespace

TEST_CASE("no message holds a part of a secret, however wrong its line is") {
  const TemporaryDirectory directory;
  int refused = 0;
  int told = 0;
  for (int seed = 0; seed < kInventories && told < 20; ++seed) {
    Draw draw(static_cast<unsigned>(seed));
    const std::string secret = random_secret(draw);
    const std::string text = broken_inventory(secret, draw);
    const std::string said = said_of(directory.write("hosts.yml", text));
    refused += said.empty() ? 0 : 1;
    const std::string part = told_part(said, secret);
    told += part.empty() ? 0 : 1;
    CHECK_MESSAGE(part.empty(), "seed ", seed, " tells ", part, " of ", secret, " in\n", text,
                  "by saying\n", said);
  }
  CHECK(refused > kInventories / 2);
}
