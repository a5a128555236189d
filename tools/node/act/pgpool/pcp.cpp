#include "node/act/pgpool/pcp.hpp"

#include <algorithm>
#include <sstream>

#include "node/act/ask_nodes.hpp"
#include "node/observe/inspect_parts.hpp"
#include "observe/report_json.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPcpTimeout{3000};

// The words of the first line.
std::vector<std::string> words_of(std::string_view output) {
  std::istringstream line{std::string(output.substr(0, output.find('\n')))};
  std::vector<std::string> words;
  for (std::string word; line >> word;) words.push_back(word);
  return words;
}

bool is_role(const std::string& word) {
  return word == "primary" || word == "standby" || word == "main" || word == "replica" ||
         word == "master" || word == "slave";
}

std::unexpected<model::Error> not_understood(const std::string& program, std::string_view output) {
  return std::unexpected(model::Error{
      .what = program + " printed unrecognised output: " + std::string(output.substr(0, 80)),
      .command = program});
}

bool is_up(const Context& context, const model::Node& node) {
  const auto view = ask_backend_view(context, node);
  return view && view->up;
}

}  // namespace

model::Result<ports::ShellResult> pcp(const Context& context, const std::string& program,
                                      const std::vector<std::string>& arguments) {
  const auto& pgpool = context.cluster.pgpool;
  ports::Command command{
      .argv = {context.layout.pcp_bin + "/" + program, "-h", kLoopback, "-p",
               std::to_string(pgpool.pcp_port), "-U", pgpool.user, "-w"},
      .environment = {{"PCPPASSFILE", context.layout.postgres_home + "/.pcppass"}}};
  command.argv.append_range(arguments);
  return run_program(within(context, kPcpTimeout), command);
}

model::Result<model::BackendView> parse_node_info(int id, std::string_view output) {
  const auto words = words_of(output);
  const auto role = std::ranges::find_if(words, is_role);
  if (words.size() < 4 || role == words.end()) return not_understood("pcp_node_info", output);
  return model::BackendView{
      .id = id, .up = words[2] == "1" || words[2] == "2", .primary = *role == "primary"};
}

model::Result<model::BackendView> parse_health_check_stats(int id, std::string_view output) {
  const auto words = words_of(output);
  if (words.size() < 5 || words[0] != std::to_string(id) || !is_role(words[4]))
    return not_understood("pcp_health_check_stats", output);
  return model::BackendView{
      .id = id, .up = words[3] == "up" || words[3] == "waiting", .primary = words[4] == "primary"};
}

// Avoids pcp_node_info, which connects to the node itself since 4.3 (db_node_status in
// pool_process_reporting.c). If that host is unreachable, the PCP session outlives its client. At
// the end of a failover Pgpool-II's main process waits for that session, and meanwhile starts no
// process to take the next one.
model::Result<model::BackendView> ask_backend_view(const Context& context,
                                                   const model::Node& node) {
  const bool has_stats = context.cluster.pgpool.version >= model::Version{4, 2, 0};
  const auto* const program = has_stats ? "pcp_health_check_stats" : "pcp_node_info";
  const auto parse = has_stats ? parse_health_check_stats : parse_node_info;
  const auto answer = pcp(context, program, {"-n", std::to_string(node.id)});
  if (!answer) return std::unexpected(answer.error());
  return parse(node.id, answer->output);
}

model::Result<model::BackendViews> ask_pgpool_view(const Context& context) {
  model::BackendViews views;
  for (const auto& node : context.cluster.backends()) {
    const auto view = ask_backend_view(context, node);
    if (!view) return std::unexpected(view.error());
    views.push_back(*view);
  }
  return views;
}

model::Result<model::BackendViews> ask_pgpool_view_of(const Context& context,
                                                      const model::Node& node) {
  const auto answer = ask_agent(context, node, {{"operation", "beliefs"}});
  if (!answer) return std::unexpected(answer.error());
  return observe::views_from_json(*answer);
}

ports::SqlTarget through_pgpool(const Context& context) {
  const auto& pgpool = context.cluster.pgpool;
  auto target = role_at(context, context.self, pgpool.user);
  target.host = kLoopback;
  target.port = pgpool.port;
  target.authorities_file.clear();
  return target;
}

bool lets_pgpool_in(const Context& context, const model::Node& node) {
  return context.sql
      .connect(role_at(context, node, context.cluster.pgpool.user),
               context.deadline.within(kPcpTimeout))
      .has_value();
}

model::Result<void> attach(const Context& context, const model::Node& node,
                           const std::function<bool()>& may_be) {
  if (!node.is_backend()) return {};
  model::Error last{.what = "Pgpool-II does not show the node as up", .node = node.name};
  const auto attached = [&] {
    if (is_up(context, node)) return true;
    if (!may_be()) return false;
    const auto asked = pcp(context, "pcp_attach_node", {"-n", std::to_string(node.id)});
    if (!asked) last.what = "pcp_attach_node: " + asked.error().what;
    return asked && is_up(context, node);
  };
  if (ports::wait_until(attached, context.deadline, ports::Duration{500})) {
    context.log.info("node={} is attached", node.name);
    return {};
  }
  last.kind = model::ErrorKind::incomplete;
  last.hint =
      "the node is streaming; attach it by hand: pcp_attach_node -n " + std::to_string(node.id);
  return std::unexpected(last);
}

bool detach_replaced(const Context& context, const model::Node& old_primary) {
  const auto view = ask_backend_view(context, old_primary);
  if (view && !view->up) return true;
  const auto sent = pcp(context, "pcp_detach_node", {"-n", std::to_string(old_primary.id)});
  if (!sent) context.log.warn("cannot detach the node from Pgpool-II: {}", to_string(sent.error()));
  return sent.has_value();
}

}  // namespace pgmahout::act
