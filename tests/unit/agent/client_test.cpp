#include "ports/agent/client.hpp"

#include <doctest/doctest.h>

#include "observe/report_json.hpp"
#include "ports/agent/wire.hpp"
#include "ports/fake_clock.hpp"

using namespace pgmahout;

namespace {

/// A machine on which every command prints these lines.
class PrintingShell : public ports::Shell {
 public:
  explicit PrintingShell(std::vector<std::string> lines) : lines_(std::move(lines)) {}

  model::Result<ports::ShellResult> run(const ports::Target& /*target*/,
                                        const ports::Command& command,
                                        const ports::Deadline& /*deadline*/) override {
    input = command.input;
    for (const auto& line : lines_) command.on_output_line(line);
    return ports::ShellResult{};
  }

  std::string input;

 private:
  std::vector<std::string> lines_;
};

model::Result<nlohmann::json> answer_of(const std::vector<std::string>& lines,
                                        const char* operation = "observe") {
  PrintingShell shell(lines);
  FakeClock clock;
  return agent::Client(shell, {"node"})
      .call({.node = "n1", .ssh = {}}, {{"operation", operation}},
            ports::Deadline(clock, std::chrono::seconds(5)));
}

}  // namespace

TEST_CASE("output before the answer is ignored") {
  const auto answer = answer_of({"Last login: Sun", "{", "[1]", "{}", R"({"result":{"a":1}})"});
  REQUIRE(answer);
  CHECK(answer->at("a") == 1);
}

TEST_CASE("a missing or unparsable answer is an error that names the node") {
  for (const char* line : {"motd", "{\"result\":{\"a\":", R"({"result":7})", R"({"result":null})",
                           R"({"result":[]})", R"({"error":"text"})"}) {
    CAPTURE(line);
    const auto answer = answer_of({line});
    REQUIRE_FALSE(answer);
    CHECK(answer.error().node == "n1");
  }
}

TEST_CASE("an answer that is nested too deeply is rejected") {
  const std::size_t depth = 500'000;
  const auto deep = std::string(depth, '[') + std::string(depth, ']');
  CHECK_FALSE(answer_of({R"({"result":{"a":)" + deep + "}}"}));
}

TEST_CASE("a request with text in another encoding is sent") {
  PrintingShell shell({R"({"result":{}})"});
  FakeClock clock;
  const auto answer = agent::Client(shell, {"node"})
                          .call({.node = "n1", .ssh = {}}, {{"reason", "f\xfcr"}},
                                ports::Deadline(clock, std::chrono::seconds(5)));
  CHECK(answer);
}

TEST_CASE("a node that cannot read a request is told from one of another version") {
  // As 0.4.0 refuses a version that it does not know.
  const std::string line = R"({"error":{"kind":"invalid","what":"no"})";
  CHECK(answer_of({line + "}"}, "clone").error().what.ends_with("run site.yml"));
  CHECK(answer_of({line + "}"}, "fence").error().what == "no");
  CHECK(answer_of({line + R"(,"version":")" PGMAHOUT_VERSION "\"}"}, "clone").error().what == "no");
}

TEST_CASE("a server's state with a number that does not fit is an error") {
  const auto answer = observe::server_to_json(model::StoppedServer{.timeline = {3}});
  CHECK(observe::server_from_json(answer)->stopped->timeline.number == 3);
  for (const auto& wrong : {nlohmann::json(-1), nlohmann::json(1e300), nlohmann::json("3")}) {
    auto other = answer;
    other["timeline"] = wrong;
    CHECK_FALSE(observe::server_from_json(other));
  }
}

TEST_CASE("a running server's answer has its lineage") {
  const model::ServerState state{.in_recovery = true,
                                 .system_identifier = {7},
                                 .timeline = {2},
                                 .receive = {0x6000},
                                 .history = {.timeline = {2}, .ancestors = {{{1}, {0x5000}}}},
                                 .follows = "n0"};
  const auto answer = observe::server_to_json(state);
  const auto read = observe::server_from_json(answer).value().server.value();
  CHECK(read.history == state.history);
  CHECK(read.follows == "n0");
}

namespace {

/// Each run takes a second a line. After its lines the connection breaks, unless one is an answer.
struct ScriptedAgent : ports::Shell {
  FakeClock clock;
  std::vector<std::vector<std::string>> runs;
  std::vector<nlohmann::json> requests;

  model::Result<ports::ShellResult> run(const ports::Target& /*target*/,
                                        const ports::Command& command,
                                        const ports::Deadline& deadline) override {
    requests.push_back(nlohmann::json::parse(command.input));
    for (const auto& line : requests.size() <= runs.size() ? runs.at(requests.size() - 1)
                                                           : std::vector<std::string>{}) {
      clock.sleep_for(std::chrono::seconds(1));
      if (deadline.over()) break;
      command.on_output_line(line);
    }
    return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer, .what = "cut"});
  }
  model::Result<nlohmann::json> copy(const ports::Deadline& deadline) {
    return agent::Client(*this, {"node"})
        .call_as_job({.node = "n1", .ssh = {}}, {{"operation", "clone"}}, deadline, {});
  }
};

constexpr const char* kMoving = R"({"moving":""})";
constexpr const char* kResult = R"({"result":{}})";

}  // namespace

TEST_CASE(
    "an agent whose work moves gets more time than its caller had, and a silent one does not") {
  for (const char* line : {kMoving, "noise"}) {
    ScriptedAgent node;
    node.runs = {std::vector<std::string>(60, line)};
    node.runs.front().emplace_back(kResult);
    const auto answer = agent::Client(node, {"node"})
                            .call({.node = "n1", .ssh = {}}, {{"operation", "fence"}},
                                  ports::Deadline(node.clock, std::chrono::seconds(5)));
    CHECK(answer.has_value() == (line == kMoving));
  }
}

TEST_CASE("a copy is found again after a break, but not waited for without end") {
  ScriptedAgent node;
  const ports::Deadline deadline(node.clock, std::chrono::hours(1));
  SUBCASE("a short break") {
    node.runs = {{kMoving}, {}, {}, {kMoving, kResult}};
    CHECK(node.copy(deadline));
    CHECK(node.requests.front().at("job") == node.requests.back().at("job"));
  }
  SUBCASE("a host that is gone") {
    node.runs = {{kMoving}};
    const auto begun = node.clock.now();
    CHECK(node.copy(deadline).error().hint.contains("may be going on"));
    CHECK(node.clock.since(begun) < 2 * agent::kLongestBreak);
  }
  SUBCASE("a host that was never reached") {
    CHECK(!node.copy(deadline));
    CHECK(node.requests.size() == 1);
  }
  SUBCASE("the user's own limit cancels it") {
    node.runs = {std::vector<std::string>(60, kMoving), {kResult}};
    CHECK(!node.copy(deadline.strictly_within(std::chrono::seconds(10))));
    CHECK(node.requests.back().at("operation") == "cancel");
  }
}

TEST_CASE("any bytes of WAL come through one line") {
  std::string bytes;
  for (int first = 0; first < 256; ++first)
    for (const char second : {'\n', '\x1b', '0', '1', '\t'})
      bytes += {static_cast<char>(first), second};
  const nlohmann::json piece{{"progress", {{"raw", bytes}, {"histories", {{"2", "1\t0/1\tx\n"}}}}}};
  const auto line = agent::to_protocol_line(piece);
  CHECK(!line.contains('\n'));
  CHECK((agent::from_protocol_line(line) == piece));
}
