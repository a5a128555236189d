#include <algorithm>
#include <iostream>
#include <iterator>
#include <map>
#include <memory>

#include "commands.hpp"
#include "controller/act/spare_clients.hpp"
#include "controller/decide/firewall.hpp"
#include "controller/decide/preflight/preflight.hpp"
#include "controller/decide/site.hpp"
#include "controller/observe/client_list.hpp"
#include "controller/observe/role_facts.hpp"
#include "model/description.hpp"
#include "model/json.hpp"
#include "render/client_ports.hpp"

// The roles collect facts and act; their decisions are made here. The action pgmahout_decide sends
// a question's facts as JSON, with "nodes": [{"name", "value"}] for a variable of every node.

namespace pgmahout::cli {

namespace {

using RoleJson = nlohmann::json;
using RoleAnswer = model::Result<RoleJson>;

RoleAnswer permission(const model::Result<void>& allowed) {
  if (!allowed) return std::unexpected(allowed.error());
  return RoleJson::object();
}

// The nodes in the descriptions that earlier runs left, with their SSH settings.
RoleJson deployed_members(const RoleJson& nodes, const std::vector<std::string>& holders) {
  RoleJson members = RoleJson::object();
  for (const RoleJson& node : nodes)
    if (std::ranges::contains(holders, node.at("name").get<std::string>()))
      members.update(node.at("value").value("members", RoleJson::object()));
  return members;
}

RoleJson firewall_json(const model::SiteRun& run) {
  const auto ports = decide::firewall_ports(run);
  RoleJson clients = RoleJson::array();
  for (const auto& [port, networks] : render::networks_by_client_port(run.cluster))
    clients.push_back({{"port", port}, {"networks", networks}});
  return {{"clients", clients},
          {"tcp", ports.tcp},
          {"udp", ports.udp},
          {"internal_tcp", ports.internal_tcp},
          {"internal_udp", ports.internal_udp},
          {"watched_tcp", ports.watched_tcp},
          {"proxy_tcp", ports.proxy_tcp}};
}

RoleAnswer answer_state(const RoleJson& given) {
  auto cluster = model::from_json(given.at("cluster"));
  if (!cluster) return std::unexpected(cluster.error());
  model::SiteRun run{.cluster = *std::move(cluster),
                     .nodes = observe::probed_nodes(given.at("nodes")),
                     .ids = {},
                     .initial_primary = given.at("initial_primary"),
                     .leaving = given.at("leaving"),
                     .converting = given.at("converting")};
  for (const auto& [name, id] : given.at("ids").items())
    run.ids[name] = static_cast<int>(observe::number_from_ansible(given["ids"], name.c_str()));
  const auto plan = decide::plan_site(run);
  if (!plan) return std::unexpected(plan.error());
  auto adopted_standbys = plan->adopting;
  std::erase(adopted_standbys, run.cluster.adopt);
  return RoleJson{{"primary", plan->primary},
                  {"exists", !plan->holders.empty()},
                  {"standbys", plan->standbys},
                  {"adopted", plan->adopting.empty() ? "" : run.cluster.adopt},
                  {"adopted_standbys", adopted_standbys},
                  {"primaries", plan->writers},
                  {"missing", plan->missing},
                  {"narrows", plan->narrows},
                  {"follows", plan->follows},
                  {"ports", firewall_json(run)},
                  {"known", deployed_members(given["nodes"], plan->holders)}};
}

RoleAnswer answer_machines(const RoleJson& given) {
  auto cluster = model::from_json(given.at("cluster"));
  if (!cluster) return std::unexpected(cluster.error());
  // Ansible's facts do not say which device has which address.
  cluster->vip_interface.clear();
  const std::string witness = cluster->witness() == nullptr ? "" : cluster->witness()->name;
  cluster->nodes.clear();
  model::Preflight seen;
  for (const RoleJson& machine : given.at("nodes")) {
    auto& node = cluster->nodes.emplace_back();
    node.name = machine.at("name");
    node.witness = node.name == witness;
    node.address = machine.at("value").at("address");
    auto probe = observe::probed_machine(machine["value"]);
    if (seen.nodes.empty()) probe.vip_answered_by = observe::neighbour_in(given.at("neighbour"));
    seen.nodes.emplace(node.name, std::move(probe));
  }
  constexpr std::int64_t kMsPerSecond = 1000;
  const decide::PreflightLimits limits{
      .memory_mb = observe::number_from_ansible(given, "memory_mb"),
      .free_mb = observe::number_from_ansible(given, "free_mb"),
      .clocks_apart_ms = observe::number_from_ansible(given, "clocks_apart") * kMsPerSecond,
      .older_system_fails = !given.at("own_package").get<bool>()};
  return permission(decide::machines_are_fit({*cluster, seen, limits}));
}

RoleAnswer answer_joining(const RoleJson& given) {
  return permission(decide::may_join(given.at("node"), observe::probed_nodes(given.at("nodes"))));
}

RoleAnswer answer_leaving(const RoleJson& given) {
  const RoleJson& run = given.at("status");
  decide::Leaving leaving{.node = given.at("node"),
                          .primary = given.at("primary"),
                          .declared_gone = given.at("gone"),
                          .findings = {},
                          .status_error = run.value("stderr", run.value("msg", ""))};
  if (const RoleJson status = model::parse_json(run.value("stdout", ""));
      status.contains("nodes")) {
    auto& ids = leaving.findings.emplace();
    for (const RoleJson& finding : status.at("findings"))
      if (model::field<std::string>(finding, "node", "") == leaving.node)
        ids.push_back(finding.at("id"));
  }
  return permission(decide::may_leave(leaving));
}

RoleAnswer answer_restarts(const RoleJson& given) {
  const auto turns = decide::restart_turns(observe::pending_restarts(given.at("nodes")),
                                           given.at("primary"), given.at("restart_primary"));
  return RoleJson{{"order", turns.order}, {"lowered", turns.lowers_a_limit}};
}

// Older programs may not understand the new files.
RoleAnswer answer_small(const RoleJson& given) {
  const auto wanted = model::from_json(given.at("cluster"));
  if (!wanted) return std::unexpected(wanted.error());
  std::map<std::string, model::Cluster> deployed;
  for (const RoleJson& node : given.at("nodes")) {
    const auto theirs = model::from_json(node.at("value").at("deployed"));
    if (!theirs) continue;
    const std::string name = node.at("name");
    if (!node["value"].at("packages").value("pgmahout-node", "").starts_with(PGMAHOUT_VERSION))
      return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                          .what = name + " has another version of pgmahout",
                                          .hint = "run site.yml, or pgmahout bootstrap"});
    deployed[name] = *theirs;
  }
  return permission(decide::is_small_change(*wanted, deployed));
}

RoleAnswer answer_clients(const RoleJson& given) {
  auto wanted = model::from_json(given.at("cluster"));
  if (!wanted) return std::unexpected(wanted.error());
  // A server that is being adopted has no description, and lets its clients choose.
  auto adopted = *wanted;
  adopted.tls.mode = model::TlsMode::offered;
  const auto running = model::from_json(given.at("running")).value_or(adopted);
  wanted->postgresql.users.clear();
  for (const RoleJson& user : given.at("users"))
    if (!user.contains("hashed") && user.at("name") != wanted->pgpool.user &&
        user.at("name") != wanted->postgresql.replication_user)
      wanted->postgresql.users.push_back(
          {.name = user.at("name"),
           .password = model::Secret(user.at("password").get<std::string>()),
           .attributes = user.at("attributes")});
  std::vector<std::string> lists;
  for (const RoleJson& node : given.at("nodes"))
    lists.push_back(node.at("value").value("stdout", ""));
  return permission(
      act::check_clients_stay(running, *wanted, observe::read_client_lists(running, lists)));
}

using RoleQuestion = RoleAnswer (*)(const RoleJson&);

const std::map<std::string, RoleQuestion>& role_questions() {
  static const std::map<std::string, RoleQuestion> kQuestions{
      {"state", answer_state},     {"machines", answer_machines}, {"joining", answer_joining},
      {"leaving", answer_leaving}, {"restarts", answer_restarts}, {"small", answer_small},
      {"clients", answer_clients}};
  return kQuestions;
}

// The exception's text is left out, because it may quote a setting.
RoleAnswer answer_safely(RoleQuestion question, const RoleJson& given) {
  try {
    return question(given);
  } catch (const RoleJson::exception& error) {
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::invalid,
        .what = "cannot read the role's facts (JSON error " + std::to_string(error.id) + ")",
        .hint = "are the roles and the pgmahout command of the same version?"});
  }
}

model::ExitCode answer_role(const std::string& name) {
  const std::string text{std::istreambuf_iterator<char>(std::cin), {}};
  const auto answer = answer_safely(role_questions().at(name), model::parse_json(text));
  if (!answer) return refuse({answer.error()});
  std::cout << model::to_line(*answer) << "\n";
  return model::ExitCode::ok;
}

}  // namespace

// Hidden, because only the roles use it. Its input and output may change with them.
void add_answer_role(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("answer-role", "Decide a question of an Ansible role");
  command->group("");
  const auto name = std::make_shared<std::string>();
  command->add_option("question", *name, "The question; its facts come on standard input")
      ->required()
      ->check(CLI::IsMember(role_questions()));
  command->callback([name, &action] { action = [name] { return answer_role(*name); }; });
}

}  // namespace pgmahout::cli
