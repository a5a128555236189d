#include <doctest/doctest.h>

#include "controller/observe/ssh_config.hpp"

using namespace pgmahout;
using Words = std::vector<std::string>;

namespace {

const observe::SshQuestion kDatabase{.node = "n1",
                                     .host = "db1",
                                     .port = 2201,
                                     .user = "ops",
                                     .words = {.args = "-C -o ControlMaster=auto",
                                               .common_args = "-F '/etc/my config' -J gate",
                                               .extra_args = "-o HostKeyAlias=\"the db\""}};

}  // namespace

TEST_CASE("words are split as Ansible does it") {
  CHECK(observe::split_words("  -J gate\n-o 'A B'=\"c \\\" \\d\" '' e\\ f ") ==
        Words{"-J", "gate", "-o", "A B=c \" \\d", "", "e f"});
  CHECK(observe::split_words("") == Words{});
  CHECK(observe::split_words("-o 'x") == std::nullopt);
  CHECK(observe::split_words("x\\") == std::nullopt);
}

TEST_CASE("the configuration file is found among ssh's other arguments") {
  CHECK(observe::configuration_in({"-o", "-F", "-CF", "a", "--", "x"}) == "a");
  CHECK(observe::configuration_in({"-Ffile"}) == "file");
  CHECK(observe::configuration_in({"-oProxyCommand=ssh -F y", "-J", "-F"}).empty());
  CHECK(observe::configuration_in({"-F"}).empty());
}

TEST_CASE("ssh is called with Ansible's arguments, in Ansible's order") {
  const auto command = observe::ssh_route_command(kDatabase);
  REQUIRE(command);
  CHECK(command->argv == Words{"ssh", "-G", "-T", "-C", "-o", "ControlMaster=auto", "-o",
                               "Port=2201", "-o", "User=\"ops\"", "-F", "/etc/my config", "-J",
                               "gate", "-o", "HostKeyAlias=the db", "--", "db1"});
  const auto wrong = observe::ssh_route_command({.host = "db1", .words = {.common_args = "-o 'x"}});
  REQUIRE(!wrong);
  CHECK(wrong.error().what == "a quote is not closed in ansible_ssh_common_args");
}

TEST_CASE("the output of ssh -G becomes the route to a host") {
  const auto way =
      observe::read_ssh_route({.host = "db1", .words = {}},
                              "host db1\nuser me\nhostname 10.0.0.1\nport "
                              "2222\nhostkeyalias pg one\nidentityfile /keys/%n %r%%\n"
                              "identityfile ~/.ssh/id_rsa\nidentityfile "
                              "/keys/b\nidentityagent /run/agent\nproxyusefdpass no\n");
  CHECK(way.host == "10.0.0.1");
  CHECK(way.port == 2222);
  CHECK(way.user == "me");
  CHECK(way.key_alias == "pg one");
  CHECK(way.key_files == Words{"/keys/db1 me%", "/keys/b"});
  CHECK(way.agent == "/run/agent");
  CHECK(way.carrier.argv.empty());
}

TEST_CASE("the last jump host opens the connection, by way of the others") {
  const auto way = observe::read_ssh_route(
      kDatabase, "user ops\nhostname fd00::1\nport 2201\nproxyjump a,me@[10.0.0.9]:23\n");
  const auto& argv = way.carrier.argv;
  CHECK(Words(argv.begin(), argv.begin() + 7) ==
        Words{"ssh", "-F", "/etc/my config", "-J", "a", "-o", "BatchMode=yes"});
  CHECK(Words(argv.end() - 3, argv.end()) ==
        Words{"-W", "[fd00::1]:2201", "ssh://me@[10.0.0.9]:23"});
  CHECK(way.carrier.name == "the jump host a,me@[10.0.0.9]:23");
  CHECK(way.carrier.hint.ends_with("ssh -F '/etc/my config' -J a 'ssh://me@[10.0.0.9]:23'"));
}

TEST_CASE("the tokens of a ProxyCommand are expanded, and the command appears in no message") {
  const auto way = observe::read_ssh_route(
      {.host = "db1", .words = {}},
      "user me\nhostname 10.0.0.1\nport 22\nproxycommand sshpass -p x nc %h %p %n %r %%\n");
  CHECK(way.carrier.argv.back() == "exec sshpass -p x nc 10.0.0.1 22 db1 me %");
  CHECK((way.carrier.name + way.carrier.hint).find("sshpass") == std::string::npos);
}
