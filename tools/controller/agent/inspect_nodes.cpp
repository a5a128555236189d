#include "controller/agent/inspect_nodes.hpp"

#include "controller/agent/ask_agents.hpp"
#include "controller/agent/today.hpp"
#include "controller/decide/verify/heartbeat.hpp"
#include "controller/decide/verify/logins.hpp"
#include "model/entrance.hpp"
#include "model/json.hpp"
#include "model/stack.hpp"
#include "observe/backup_json.hpp"
#include "observe/inspect_request.hpp"
#include "observe/inspection_json.hpp"
#include "settings/derived.hpp"

namespace pgmahout::agent {

namespace {

using model::LoginKind;
using model::Node;

// Time reserved for the write through the virtual IP, after the inspection.
constexpr std::chrono::seconds kWriteTime{8};

struct Inspector {
  const Reach& reach;
  ports::TaskRunner& runner;
  const model::Cluster& cluster;
  const ports::Deadline& deadline;
};

void add_vip_logins(const model::Cluster& cluster, const Node& node,
                    observe::InspectRequest& request) {
  const std::string& host = model::entrance_seen_from(cluster, node);
  const auto port = model::traits_of(cluster).login_port;
  const auto add = [&](const std::string& user, const model::Secret& password) {
    request.logins.push_back({LoginKind::vip, user, host, port, password});
  };
  add(cluster.postgresql.superuser, cluster.postgresql.superuser_password);
  add(cluster.pgpool.user, cluster.pgpool.password);
  for (const model::DatabaseUser& user : cluster.postgresql.users)
    if (!user.password.empty() && decide::is_tried_by_password(cluster, user.name))
      add(user.name, user.password);
  request.logins.push_back({LoginKind::wrong_password, cluster.pgpool.user, host, port,
                            model::Secret("not the password of anybody")});
  if (!cluster.entrance.address.empty())
    request.logins.push_back({LoginKind::vip, cluster.pgpool.user, cluster.entrance.address,
                              cluster.proxy.write_port, cluster.pgpool.password});
}

void add_replication_logins(const model::Cluster& cluster, observe::InspectRequest& request) {
  for (const Node& target : cluster.servers())
    request.logins.push_back({LoginKind::replication, cluster.postgresql.replication_user,
                              target.address, cluster.postgresql.port,
                              cluster.postgresql.replication_password});
}

nlohmann::json inspect_question(const model::Cluster& cluster, const Node& node,
                                const model::NodeExpectation& expected) {
  const double listen = decide::listening_seconds(expected.pgpool);
  const auto senders = static_cast<std::int64_t>(cluster.nodes.size()) - 1;
  observe::InspectRequest request{
      .node = node.name,
      .address = node.address,
      .os_family = node.os_family,
      .postgresql_major = cluster.postgresql.version.major_number,
      .instance = cluster.postgresql.instance,
      .postgresql_port = cluster.postgresql.port,
      .pgpool_port = cluster.pgpool.port,
      .pcp_port = cluster.pgpool.pcp_port,
      .heartbeat_port = cluster.pgpool.heartbeat_port,
      .superuser = cluster.postgresql.superuser,
      .pgpool_user = cluster.pgpool.user,
      .pgpool_password = cluster.pgpool.password,
      .listen_seconds = listen,
      .enough_heartbeats =
          decide::heartbeats_due(listen / decide::heartbeat_period(expected.pgpool), senders),
      .files = {},
      .kernel = {},
      .logins = {},
      .authorities_file = model::authorities_file(cluster, expected.layout),
      .stack = cluster.stack};
  if (cluster.proxy.wanted)
    request.proxy_ports = {cluster.proxy.write_port, cluster.proxy.read_port};
  if (cluster.pooler.wanted) {
    request.proxy_ports.push_back(request.pooler_port = cluster.pooler.port);
    request.pooler_password = settings::derived_pooler_password(cluster);
  }
  for (const model::ExpectedFile& file : expected.files) request.files.push_back(file.path);
  for (const auto& [name, value] : expected.kernel) request.kernel.push_back(name);
  add_vip_logins(cluster, node, request);
  add_replication_logins(cluster, request);
  return observe::request_to_json(request);
}

model::Result<model::NodeInspection> inspect_one(const Inspector& inspector, const Node& node,
                                                 const model::NodeExpectation& expected,
                                                 const ports::Deadline& deadline) {
  const Reach& reach = inspector.reach;
  const nlohmann::json question = inspect_question(inspector.cluster, node, expected);
  const auto answer =
      call(reach, node, {{"operation", "inspect"}, {"request", question}}, deadline);
  if (!answer) return std::unexpected(answer.error());
  auto inspection = observe::inspection_from_json(*answer);
  if (inspection) inspection->links = ask_links(reach, node, deadline);
  return inspection;
}

model::Result<std::string> text_field(const nlohmann::json& answer, const char* field) {
  if (answer.contains(field) && answer[field].is_string()) return answer[field].get<std::string>();
  return std::unexpected(model::Error{.what = std::string("the agent's answer has no ") + field});
}

// HAProxy may not admit the superuser. So without Pgpool-II only the primary's node can write.
bool can_write(const model::Cluster& cluster, const model::Result<model::NodeInspection>& state) {
  if (!state) return false;
  const auto& server = state->report.server;
  return model::traits_of(cluster).has_pools || (server && !server->state.in_recovery);
}

// The last node is least likely to hold the virtual IP, which it would reach without the network.
model::Result<std::string> write_from_one(const Inspector& inspector,
                                          const model::Inspection& inspection) {
  for (auto node = inspector.cluster.nodes.rbegin(); node != inspector.cluster.nodes.rend();
       ++node) {
    if (!can_write(inspector.cluster, inspection.nodes.at(node->name))) continue;
    const nlohmann::json request{
        {"operation", "probe-write"},
        {"password", inspector.cluster.postgresql.superuser_password.reveal()}};
    const auto answer =
        call(inspector.reach, *node, request, inspector.deadline.within(std::chrono::seconds(5)));
    if (!answer) return std::unexpected(answer.error());
    return text_field(*answer, "transaction");
  }
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer,
                   .what = "no node that can write answered, so nothing was written"});
}

model::Result<bool> seen_by(const Inspector& inspector, const Node& node,
                            const std::string& transaction) {
  const nlohmann::json request{{"operation", "probe-read"}, {"transaction", transaction}};
  const auto answer = call(inspector.reach, node, request, inspector.deadline);
  if (!answer) return std::unexpected(answer.error());
  return model::field(*answer, "seen", false);
}

model::Result<model::WriteProbe> write_through_vip(const Inspector& inspector,
                                                   const model::Inspection& inspection) {
  const auto transaction = write_from_one(inspector, inspection);
  if (!transaction) return std::unexpected(transaction.error());
  const auto ask = [&](const Node& node) {
    const auto& state = inspection.nodes.at(node.name);
    if (!state) return model::Result<bool>(std::unexpected(state.error()));
    if (const auto& server = state->report.server; !server)
      return model::Result<bool>(std::unexpected(server.error()));
    return seen_by(inspector, node, *transaction);
  };
  std::vector<Node> backends;
  std::ranges::copy(inspector.cluster.backends(), std::back_inserter(backends));
  return model::WriteProbe{.transaction = *transaction,
                           .seen = ports::at_once_by_name(inspector.runner, backends, ask)};
}

// Any node that answered can list the backups.
model::Result<model::BackupHoles> ask_holes(const Inspector& inspector,
                                            const model::Inspection& inspection) {
  for (const Node& node : inspector.cluster.servers()) {
    const auto& state = inspection.nodes.at(node.name);
    if (!state || !state->report.server) continue;
    const auto answer = call(inspector.reach, node, {{"operation", "backups"}}, inspector.deadline);
    if (!answer) return std::unexpected(answer.error());
    return observe::holes_from_json(*answer);
  }
  return std::unexpected(model::not_asked());
}

}  // namespace

model::Inspection inspect_nodes(const Reach& reach, ports::TaskRunner& runner,
                                const model::Cluster& cluster,
                                const model::Expectation& expectation,
                                const ports::Deadline& deadline) {
  const Inspector inspector{reach, runner, cluster, deadline};
  const auto before_the_write =
      deadline.within(std::max(ports::Duration(3000), deadline.remaining() - kWriteTime));
  const auto ask = [&](const Node& node) {
    return inspect_one(inspector, node, expectation.nodes.at(node.name), before_the_write);
  };
  model::Inspection inspection{.day = today(),
                               .nodes = ports::at_once_by_name(runner, cluster.nodes, ask)};
  inspection.write = write_through_vip(inspector, inspection);
  if (cluster.backup.wanted()) inspection.holes = ask_holes(inspector, inspection);
  return inspection;
}

}  // namespace pgmahout::agent
