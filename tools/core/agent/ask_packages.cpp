#include "agent/ask_packages.hpp"

#include <functional>
#include <optional>
#include <utility>

#include "agent/controller.hpp"
#include "observe/package_look.hpp"

namespace pgmahout::agent {

namespace {

model::Result<model::PackageReport> ask_one_machine(ports::Shell& shell,
                                                    const ports::Target& target,
                                                    const ports::Command& question,
                                                    const ports::Deadline& deadline) {
  const auto answer =
      ports::expect_success(shell.run(target, question, deadline), target, question);
  if (answer) return observe::read_package_look(answer->output);
  auto error = answer.error();
  error.command.clear();  // the whole script would be unreadable in a message
  return std::unexpected(std::move(error));
}

}  // namespace

model::PackageReports ask_packages(ports::Shell& shell, ports::TaskRunner& runner,
                                   const model::Cluster& cluster, const ports::Deadline& deadline) {
  return ports::at_once_by_name(runner, cluster.nodes, [&](const model::Node& node) {
    return ask_one_machine(shell, controller_target(cluster, node),
                           observe::package_question(cluster, node), deadline);
  });
}

}  // namespace pgmahout::agent
