#pragma once

#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "controller/agent/drill/breaks.hpp"
#include "ports/fake_clock.hpp"

namespace pgmahout::test {

using ShellAnswer = model::Result<ports::ShellResult>;

/// A shell that records its commands and returns prepared answers.
class RecordingShell : public ports::Shell {
 public:
  [[nodiscard]] ShellAnswer run(const ports::Target& target, const ports::Command& command,
                                const ports::Deadline& deadline) override {
    std::unique_lock lock(mutex_);  // every node is asked at once
    lines.push_back(target.node + ":");
    for (const auto& word : command.argv) lines.back() += " " + word;
    inputs.push_back(command.input);
    stoppable.push_back(!deadline.stopped());
    if (node) {
      lock.unlock();
      return node(target, command, deadline);
    }
    return answer ? answer(command) : ShellAnswer(ports::ShellResult{});
  }

  std::vector<std::string> lines;
  std::vector<std::string> inputs;
  std::vector<bool> stoppable;
  std::function<ShellAnswer(const ports::Command&)> answer;
  /// Overrides the answer of that node; may block.
  std::function<ShellAnswer(const ports::Target&, const ports::Command&, const ports::Deadline&)>
      node;

 private:
  std::mutex mutex_;
};

/// Two nodes behind that shell. Time passes only during a sleep.
struct DrillStage {
  model::Cluster cluster;
  FakeClock clock;
  RecordingShell shell;
  ports::ThreadRunner runner;
  std::stop_source stop;

  DrillStage() { cluster.nodes = {{.name = "n0", .id = 0}, {.name = "n1", .id = 1}}; }

  [[nodiscard]] agent::DrillContext drill(ports::Sql& sql) { return drill(sql, clock); }
  [[nodiscard]] agent::DrillContext drill(ports::Sql& sql, ports::Clock& its_clock) {
    return {.cluster = cluster,
            .reach = {.shell = shell,
                      .target_of =
                          [](const model::Node& node) {
                            return ports::Target{.node = node.name, .ssh = {}};
                          },
                      .argv = {"agent"}},
            .sql = sql,
            .clock = its_clock,
            .runner = runner,
            .stop = stop.get_token(),
            .print = [](const std::string& /*line*/) {}};
  }
  [[nodiscard]] agent::Break plan(model::DrillScenario scenario) {
    return {.scenario = scenario,
            .node = &cluster.nodes[0],
            .leader = &cluster.nodes[1],
            .proposal = {.from = "n0", .to = "n1"}};
  }
};

/// Refuses every connection.
class NoSql : public ports::Sql {
 public:
  [[nodiscard]] model::Result<std::unique_ptr<ports::SqlSession>> connect(
      const ports::SqlTarget& /*target*/, const ports::Deadline& /*deadline*/) override {
    return std::unexpected(model::Error{});
  }
};

}  // namespace pgmahout::test
