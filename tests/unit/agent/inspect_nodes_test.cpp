#include "controller/agent/inspect_nodes.hpp"

#include <doctest/doctest.h>

#include <mutex>

#include "decide/verify/world.hpp"
#include "model/json.hpp"
#include "observe/inspection_json.hpp"
#include "observe/report_json.hpp"
#include "ports/fake_clock.hpp"

using namespace pgmahout;

namespace {

/// The agents of a healthy cluster. That of postgres3 is older, and inspects without its report.
class MixedAgents : public ports::Shell {
 public:
  model::Result<ports::ShellResult> run(const ports::Target& target, const ports::Command& command,
                                        const ports::Deadline& /*deadline*/) override {
    const std::scoped_lock lock(mutex_);
    const std::string operation = nlohmann::json::parse(command.input).at("operation");
    const auto& node = *world.inspection.nodes.at(target.node);
    nlohmann::json answer{{"transaction", "742"}, {"seen", true}};
    if (operation == "inspect") answer = observe::inspection_to_json(node);
    if (target.node == "postgres3") answer.erase("report");
    if (operation == "status") {
      asked_for_status.push_back(target.node);
      answer = observe::report_to_json(node.report);
    }
    command.on_output_line(model::to_line({{"result", answer}}));
    return ports::ShellResult{};
  }

  test::World world;
  std::vector<std::string> asked_for_status;

 private:
  std::mutex mutex_;
};

}  // namespace

TEST_CASE("only an older agent is asked for its report apart from the inspection") {
  MixedAgents agents;
  const agent::Reach reach{.shell = agents, .target_of = [](const model::Node& node) {
                             return ports::Target{.node = node.name};
                           }};
  FakeClock clock;
  ports::ThreadRunner runner;
  test::World seen;
  seen.inspection = agent::inspect_nodes(reach, runner, seen.cluster, seen.expectation,
                                         ports::Deadline(clock, std::chrono::seconds(30)));
  CHECK(agents.asked_for_status == std::vector<std::string>{"postgres3"});
  for (const char* id : {"node.services", "postgresql.timeline", "postgresql.write"})
    CHECK(test::check(seen, id).verdict == model::Verdict::ok);
}
