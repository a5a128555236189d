#include <iostream>
#include <memory>

#include "access.hpp"
#include "commands.hpp"
#include "controller/report/queries_text.hpp"
#include "controller/report/text_style.hpp"
#include "decide/status/evidence.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kQueriesTimeout{30000};

struct QueriesOptions {
  AccessOptions access;
  std::string node;
  bool json = false;
};

model::Result<const model::Node*> queried_node(const QueriesOptions& options, Access& access,
                                               const std::stop_token& stop) {
  if (options.node.empty()) {
    const auto reports = access.poll(stop);
    if (const auto* primary = decide::gather(access.cluster(), reports).primary) return primary;
    return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                        .what = "no primary answers",
                                        .hint = "name a node, or see pgmahout status"});
  }
  if (const auto* node = access.cluster().find(options.node); node != nullptr && node->has_server())
    return node;
  return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                      .what = "the cluster has no server " + options.node,
                                      .hint = "see pgmahout status for their names"});
}

model::ExitCode show_queries(const QueriesOptions& options) {
  const auto access = Access::open(options.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto node = queried_node(options, **access, stop.token());
  if (!node) return refuse({node.error()});
  auto answer = agent::call((*access)->reach(), **node, {{"operation", "queries"}},
                            ports::Deadline((*access)->clock(), kQueriesTimeout, stop.token()));
  if (!answer) return refuse({answer.error()});
  answer->update({{"version", 1}, {"cluster", (*access)->cluster().name}, {"node", (*node)->name}});
  std::cout << (options.json
                    ? answer->dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n"
                    : report::queries_text(*answer, report::stdout_style().width));
  return model::ExitCode::ok;
}

}  // namespace

void add_queries(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "queries", "Show the heaviest statements, who blocks whom, and long transactions");
  command->footer("example: pgmahout queries -i inventories/mine");
  const auto options = std::make_shared<QueriesOptions>();
  command->add_option("node", options->node, "The server to ask (default: the primary)");
  add_access(*command, options->access);
  command->add_flag("--json", options->json, "Print JSON, with longer statements");
  command->callback([options, &action] { action = [options] { return show_queries(*options); }; });
}

}  // namespace pgmahout::cli
