// Compares the permissions that docs/security.md lists with the rendered files and the agent's
// operations.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <regex>
#include <set>
#include <sstream>

#include "model/stack.hpp"
#include "node/agent/operation.hpp"
#include "ports/files.hpp"
#include "render/render.hpp"
#include "render/sample_cluster.hpp"
#include "source_directory.hpp"

using namespace pgmahout;

namespace {

std::string source_file(const std::string& name) {
  return ports::read_file(std::string(source_directory()) + "/" + name).value();
}

std::vector<std::string> matches(const std::string& text, const std::string& pattern) {
  const std::regex expression(pattern);
  std::vector<std::string> found;
  for (std::sregex_iterator each(text.begin(), text.end(), expression), end; each != end; ++each)
    found.push_back((*each)[1]);
  return found;
}

/// The rows of the page's table with that heading, each as its cells.
std::vector<std::vector<std::string>> table(const std::string& head) {
  const std::string page = source_file("docs/security.md");
  const auto begin = page.find("\n| " + head + " |");
  REQUIRE(begin != std::string::npos);
  std::istringstream lines(page.substr(begin + 1));
  std::vector<std::vector<std::string>> rows;
  for (std::string line; std::getline(lines, line) && line.starts_with("|");)
    rows.push_back(matches(line, "\\| ([^|]*) (?=\\|)"));
  rows.erase(rows.begin(), rows.begin() + 2);  // the head, and the line below it
  return rows;
}

std::string rendered(const std::string& name) {
  auto cluster = test::sample_cluster();
  cluster.proxy.wanted = true;
  cluster.pooler.wanted = true;
  cluster.monitoring.kind = model::Monitors::prometheus;
  const auto files = render::render_host(cluster, cluster.nodes.front());
  REQUIRE(files.has_value());
  const auto file = std::ranges::find_if(
      *files, [&](const auto& each) { return each.destination.ends_with("/" + name); });
  REQUIRE(file != files->end());
  return file->content;
}

std::string value_of(const std::string& content, const std::string& parameter) {
  const auto values = matches(content, "(?:^|\\n)" + parameter + " = '?([^'\\n]*)'?");
  return values.empty() ? "" : values.front();
}

}  // namespace

TEST_CASE("the security page has every port, and where it listens") {
  const auto pgpool = rendered("pgpool.conf");
  const auto postgresql = rendered("postgresql.conf");
  // Before 4.7 the last two listen everywhere, without a parameter.
  std::map<std::string, std::string> ports{
      {value_of(postgresql, "port") + "/tcp", value_of(postgresql, "listen_addresses")},
      {value_of(pgpool, "port") + "/tcp", value_of(pgpool, "listen_addresses")},
      {value_of(pgpool, "pcp_port") + "/tcp", value_of(pgpool, "pcp_listen_addresses")},
      {value_of(pgpool, "wd_port0") + "/tcp", "*"},
      {value_of(pgpool, "heartbeat_port0") + "/udp", "*"}};
  const auto proxy = rendered("haproxy.cfg");
  for (const auto& port : matches(proxy, "bind 0[.]0[.]0[.]0:([0-9]+)")) ports[port + "/tcp"] = "*";
  for (const auto& port : matches(proxy, " check port ([0-9]+)")) ports[port + "/tcp"] = "*";
  const auto pooler = rendered("pgbouncer.ini");
  ports[value_of(pooler, "listen_port") + "/tcp"] = value_of(pooler, "listen_addr");
  for (const char* unit : {"node-exporter", "postgres-exporter", "prometheus", "alertmanager"})
    for (const auto& port : matches(rendered(std::string("pgmahout-") + unit + ".service"),
                                    "--(?:web|cluster).listen-address=[^\" ]*:([0-9]+)"))
      ports[port + "/tcp"] = "*";
  for (const auto& port : matches(rendered("pgmahout-alertmanager.service"),
                                  "--cluster.listen-address=[^\" ]*:([0-9]+)"))
    ports[port + "/udp"] = "*";
  auto other = test::sample_cluster();
  other.stack = model::Stack::patroni;
  for (const auto& port : model::traits_of(other).ports)
    ports[std::to_string(port.number) + "/tcp"] = "ADDRESS";
  std::map<std::string, std::string> told;
  for (const auto& row : table("port"))
    told[matches(row.at(0), "`(.*)`").at(0)] = matches(row.at(2), "`(.*)`").at(0);
  CHECK(told == ports);
  // A parameter that opens another port must be added above.
  const std::set<std::string> known{"port",    "pcp_port",    "backend_port",
                                    "wd_port", "pgpool_port", "heartbeat_port"};
  for (const auto& name : matches(pgpool, "\\n([a-z_]*port)[0-9]* = "))
    CHECK_MESSAGE(known.contains(name), name);
}

TEST_CASE("the security page has every operation of the agent, and who may order it") {
  std::map<std::string, std::string> told;
  for (const auto& row : table("operations"))
    for (const auto& name : matches(row.at(0), "`([^`]*)`")) told[name] = row.at(1);
  std::map<std::string, std::string> taken;
  for (const auto& operation : agent::operations())
    taken[std::string(operation.name)] =
        operation.caller == agent::Caller::node ? "nodes, controller" : "controller";
  CHECK(told == taken);
}

TEST_CASE("the security page has every command that postgres may run as root") {
  std::set<std::string> told;
  for (const auto& row : table("command"))
    for (const auto& name : matches(row.at(0), "`([^`]*)`")) told.insert(name);
  std::set<std::string> allowed;
  const auto sudoers = rendered("sudoers.d/pgmahout");
  for (const auto& rule : matches(sudoers, "NOPASSWD: [^\\n]*/([a-z]+ [^\\n]*)")) {
    const auto known =
        std::ranges::find_if(told, [&](const auto& each) { return rule.starts_with(each + " "); });
    CHECK_MESSAGE(known != told.end(), rule);
    if (known != told.end()) allowed.insert(*known);
  }
  for (const std::string ours : {"on_device", "wake_clients"})
    if (sudoers.contains("/" + ours + " ")) allowed.insert(ours);
  CHECK(told == allowed);
}

TEST_CASE("the security page has every option of the nodes' keys") {
  std::set<std::string> told;
  for (const auto& row : table("option")) told.insert(matches(row.at(0), "`(.*)`").at(0));
  const std::string role = source_file("roles/ssh_trust/tasks/main.yml");
  const auto begin = role.find("key_options:");
  REQUIRE(begin != std::string::npos);
  const std::string options = role.substr(begin, role.find("when:", begin) - begin);
  std::set<std::string> given;
  for (const auto& name : matches(options, "(?:'|\\}\\}|,)([a-z-]+)(?=[=,\"])")) given.insert(name);
  CHECK(told == given);
}
