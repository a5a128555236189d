#include "controller/agent/controller.hpp"

#include "controller/observe/ssh_route.hpp"

namespace pgmahout::agent {

ports::Target controller_target(const model::Cluster& cluster, const model::Node& node) {
  constexpr std::uint16_t kUsualPort = 22;
  const ports::SshEndpoint said{
      .host = node.ssh_host,
      .port = node.controller_port == 0 ? kUsualPort : node.controller_port,
      .user = node.ssh_user,
      .private_key_file = node.ssh_private_key_file,
      .password = node.ssh_password,
      .known_hosts_file = cluster.known_hosts_file};
  return {.node = node.name, .ssh = node.ssh_way ? observe::by_way(said, *node.ssh_way) : said};
}

std::vector<std::string> controller_argv() {
  return {"sudo", "-n", "-u", "postgres", model::Layout{}.libexec + "/node"};
}

}  // namespace pgmahout::agent
