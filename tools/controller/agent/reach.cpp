#include "controller/agent/reach.hpp"

#include "controller/observe/ssh_config.hpp"
#include "model/layout.hpp"
#include "ports/agent/wire.hpp"

namespace pgmahout::agent {

namespace {

nlohmann::json with_repository(const Reach& reach, nlohmann::json request) {
  if (reach.with_second_repository) request[kSecondRepositoryField] = true;
  return request;
}

}  // namespace

ports::Target controller_target(const model::Cluster& cluster, const model::Node& node) {
  constexpr std::uint16_t kUsualPort = 22;
  const ports::SshEndpoint configured{
      .host = node.ssh_host,
      .port = node.controller_port == 0 ? kUsualPort : node.controller_port,
      .user = node.ssh_user,
      .private_key_file = node.ssh_private_key_file,
      .password = node.ssh_password,
      .known_hosts_file = cluster.known_hosts_file};
  return {.node = node.name,
          .ssh = node.ssh_route ? observe::with_route(configured, *node.ssh_route) : configured};
}

Reach from_controller(ports::Shell& shell, const model::Cluster& cluster) {
  return {
      .shell = shell,
      .target_of = [&cluster](const model::Node& node) { return controller_target(cluster, node); },
      .argv = {"sudo", "-n", "-u", "postgres", model::Layout{}.libexec + "/node"},
      .with_second_repository = cluster.backup.is_second};
}

Reach impatient(const Reach& reach) {
  constexpr ports::Duration kConnectTimeout{1000};
  Reach quick = reach;
  quick.target_of = [target_of = reach.target_of, kConnectTimeout](const model::Node& node) {
    auto target = target_of(node);
    if (target.ssh) target.ssh->connect_within = kConnectTimeout;
    return target;
  };
  return quick;
}

model::Result<nlohmann::json> call(const Reach& reach, const model::Node& node,
                                   const nlohmann::json& request, const ports::Deadline& deadline,
                                   const OnProgress& on_progress) {
  Client client(reach.shell, reach.argv);
  auto answer =
      client.call(reach.target_of(node), with_repository(reach, request), deadline, on_progress);
  if (!answer && answer.error().node.empty()) answer.error().node = node.name;
  return answer;
}

model::Result<nlohmann::json> call_as_job(const Reach& reach, const model::Node& node,
                                          const nlohmann::json& request,
                                          const ports::Deadline& deadline,
                                          const OnProgress& on_progress) {
  Client client(reach.shell, reach.argv);
  auto answer = client.call_as_job(reach.target_of(node), with_repository(reach, request), deadline,
                                   on_progress);
  if (!answer && answer.error().node.empty()) answer.error().node = node.name;
  return answer;
}

}  // namespace pgmahout::agent
