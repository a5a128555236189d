#include "node/observe/sshd_config.hpp"

#include <doctest/doctest.h>

#include "../temporary_directory.hpp"

using namespace pgmahout;

namespace {

// A machine with a given sshd configuration, where the files of postgres allow a login.
struct Machine {
  test::TemporaryDirectory directory;
  observe::SshdUser user{.name = "postgres", .groups = {"postgres", "ssl-cert"}, .home = ""};

  Machine() {
    user.home = directory.path();
    directory.write(".ssh/authorized_keys", "ssh-ed25519 AAAA");
    for (const char* each : {"", ".ssh", ".ssh/authorized_keys"})
      std::filesystem::permissions(directory / each, std::filesystem::perms::owner_all);
  }
  [[nodiscard]] std::vector<std::string> found(const std::string& text) const {
    const auto file = directory.write("sshd_config", text);
    return observe::sshd_login_obstacles(user, file);
  }
};

}  // namespace

TEST_CASE("configurations of sshd that let postgres in") {
  const Machine machine;
  for (const char* text :
       {"", "# AllowUsers ann\n", "AllowUsers ann\nAllowUsers postgres\n", "AllowUsers ann p*\n",
        "AllowUsers postgres@192.0.2.*\n", "AllowGroups ssl-cert\n", "DenyUsers ann\n",
        "PubkeyAuthentication yes\nPubkeyAuthentication no\n", "PubkeyAuthentication=yes\n",
        "AuthorizedKeysFile .ssh/authorized_keys .ssh/more\n",
        "AuthorizedKeysFile %h/.ssh/authorized_keys", "AuthenticationMethods publickey password\n",
        "PubkeyAcceptedAlgorithms -ssh-rsa\n",
        "Match User ann\n  AllowUsers ann\n  PubkeyAuthentication no\n",
        "AllowUsers ann\nMatch User postgres\n  AllowUsers postgres\n"}) {
    CAPTURE(text);
    CHECK(machine.found(text).empty());
  }
}

TEST_CASE("the line that keeps postgres out is named, with what to do") {
  const Machine machine;
  const std::vector<std::pair<std::string, std::string>> cases{
      {"\nAllowUsers ann bob # us\n", ":2: AllowUsers ann bob # us: add postgres"},
      {"allowusers \"ann\"\n", ":1: allowusers \"ann\": add postgres"},
      {"DenyUsers ann post*\n", ":1: DenyUsers ann post*: remove postgres"},
      {"AllowGroups wheel\n", ":1: AllowGroups wheel: add the group postgres"},
      {"DenyGroups ssl-cert\n", ":1: DenyGroups ssl-cert: remove the groups of postgres"},
      {"PubkeyAuthentication no\n", ":1: PubkeyAuthentication no: set it to yes"},
      {"PubkeyAuthentication no\nPubkeyAuthentication yes\n", ":1: PubkeyAuthentication no"},
      {"AuthorizedKeysFile /etc/keys/%u\n", ":1: AuthorizedKeysFile /etc/keys/%u: add .ssh"},
      {"AuthenticationMethods publickey,password\n", "allow publickey alone"},
      {"PubkeyAcceptedAlgorithms rsa-sha2-512\n", "add ssh-ed25519"},
      {"UsePAM yes\nMatch Address 192.0.2.0/24\n  AllowUsers ann\n", ":3:   AllowUsers ann"},
      {"Match Group postgres\n  PubkeyAuthentication no\nMatch all\nUsePAM yes\n", ":2:"}};
  for (const auto& [text, said] : cases) {
    CAPTURE(text);
    const auto found = machine.found(text);
    REQUIRE(found.size() == 1);
    CHECK_MESSAGE(found.front().contains(said), found.front());
  }
}

TEST_CASE("included files of sshd are read, and an unreadable file is reported") {
  const Machine machine;
  machine.directory.write("sshd_config.d/90-hardening.conf", "AllowUsers ann\n");
  const auto found = machine.found("Include sshd_config.d/*.conf\nUsePAM yes\n");
  REQUIRE(found.size() == 1);
  CHECK(found.front().contains("sshd_config.d/90-hardening.conf:1: AllowUsers ann: add postgres"));
  const auto unread = observe::sshd_login_obstacles(machine.user, "/nonexistent/sshd_config");
  REQUIRE(unread.size() == 1);
  CHECK(unread.front().contains("cannot be read by postgres"));
}

TEST_CASE("a missing authorized_keys, or keys that others may write, are reported") {
  const Machine machine;
  std::filesystem::permissions(machine.directory / ".ssh", std::filesystem::perms::all);
  CHECK(machine.found("").size() == 1);
  std::filesystem::remove_all(machine.directory / ".ssh");
  const auto found = machine.found("");
  REQUIRE(found.size() == 1);
  CHECK(found.front().contains("authorized_keys is missing"));
}
