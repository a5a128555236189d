#include <doctest/doctest.h>

#include <thread>

#include "controller/agent/drill/drill.hpp"
#include "decide/reported.hpp"
#include "drill_stage.hpp"
#include "model/json.hpp"
#include "observe/report_json.hpp"
#include "text.hpp"

using namespace pgmahout;
using model::ErrorKind;

namespace {

/// Three nodes that report a healthy state, and watch until they are stopped.
struct WellStage : test::DrillStage {
  Reported told;

  WellStage() {
    cluster = told.cluster;
    shell.node = [this](const ports::Target& target, const ports::Command& command,
                        const ports::Deadline& deadline) -> test::ShellAnswer {
      const auto request = model::parse_json(command.input);
      if (!request.is_object()) return ports::ShellResult{};
      const auto wanted = model::field<std::string>(request, "operation", "");
      if (wanted == "watch") return watch(command, deadline);
      const auto& report = told.node(cluster.find(target.node)->id);
      command.on_output_line(model::to_line({{"result", observe::report_to_json(report)}}));
      return ports::ShellResult{};
    };
  }

 private:
  static test::ShellAnswer watch(const ports::Command& command, const ports::Deadline& deadline) {
    command.on_output_line(R"({"progress":{"role":"standby"}})");
    while (!deadline.over()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    return std::unexpected(model::Error{.kind = ErrorKind::no_answer});
  }
};

/// A client endpoint with an existing ledger. Creating a new ledger fails.
class OldLedger : public ports::Sql {
 public:
  explicit OldLedger(bool grows) : grows_(grows) {}

  [[nodiscard]] model::Result<std::unique_ptr<ports::SqlSession>> connect(
      const ports::SqlTarget& /*target*/, const ports::Deadline& /*deadline*/) override {
    return std::make_unique<Session>(*this);
  }
  [[nodiscard]] bool was_dropped() const {
    return std::ranges::any_of(said_, [](const auto& text) { return contains(text, "DROP"); });
  }

 private:
  struct Session : ports::SqlSession {
    explicit Session(OldLedger& owner) : owner_(owner) {}
    [[nodiscard]] model::Result<ports::Rows> run(const ports::Query& query,
                                                 const ports::Deadline& /*deadline*/) override {
      owner_.said_.push_back(query.text);
      if (contains(query.text, "CREATE")) return std::unexpected(model::Error{.what = "enough"});
      if (contains(query.text, "max(id)") && owner_.grows_) ++owner_.newest_;
      return ports::Rows{.rows = {{std::to_string(owner_.newest_)}}};
    }

   private:
    OldLedger& owner_;
  };

  bool grows_;
  int newest_ = 1;
  std::vector<std::string> said_;
};

/// A thread-safe clock that runs twenty times as fast as real time.
class QuickClock : public ports::SystemClock {
 public:
  [[nodiscard]] ports::TimePoint now() const override {
    return begun_ + kTimes * (ports::SystemClock::now() - begun_);
  }
  void sleep_for(ports::Duration duration) override {
    std::this_thread::sleep_for(std::chrono::microseconds(duration) / kTimes);
  }

 private:
  static constexpr int kTimes = 20;
  ports::TimePoint begun_ = ports::SystemClock::now();
};

}  // namespace

TEST_CASE("a drill waits a minute for the cluster's status, then gives up without a fault") {
  test::DrillStage stage;
  test::NoSql sql;
  stage.shell.answer = [](const auto&) -> test::ShellAnswer {
    return std::unexpected(model::Error{.kind = ErrorKind::no_answer, .what = "no route"});
  };
  const auto world = stage.drill(sql);
  const auto report = agent::drill(world, {.rounds = 2, .patience = {}});
  CHECK(report.rounds.empty());
  REQUIRE(report.error);
  CHECK(report.error->kind == ErrorKind::refused);
  CHECK(exit_code(report) == model::ExitCode::refused);
  CHECK(stage.clock.uptime() >= ports::Duration{60000});
  for (const auto& line : stage.shell.lines) CHECK(line.ends_with(": agent"));
}

TEST_CASE("a drill that is interrupted before it begins injects no fault") {
  test::DrillStage stage;
  test::NoSql sql;
  stage.stop.request_stop();
  const auto world = stage.drill(sql);
  const auto report = agent::drill(world, {.patience = {}});
  CHECK(exit_code(report) == model::ExitCode::interrupted);
  CHECK(report.rounds.empty());
  for (const auto& line : stage.shell.lines) CHECK(line.ends_with(": agent"));
}

TEST_CASE("the ledger of another running drill is left alone") {
  WellStage stage;
  OldLedger sql(true);
  const auto report = agent::drill(stage.drill(sql), {.patience = {}});
  REQUIRE(report.error);
  CHECK(report.error->kind == ErrorKind::refused);
  CHECK(contains(report.error->what, "another drill"));
  CHECK_FALSE(sql.was_dropped());
}

TEST_CASE("the ledger of a killed drill is removed") {
  WellStage stage;
  OldLedger sql(false);
  const auto report = agent::drill(stage.drill(sql), {.patience = {}});
  REQUIRE(report.error);
  CHECK(report.error->what == "enough");
  CHECK(sql.was_dropped());
}

TEST_CASE("no fault is injected while writes fail") {
  WellStage stage;
  test::NoSql sql;
  QuickClock clock;
  const auto world = stage.drill(sql, clock);
  const auto round = agent::play_round(world, stage.plan(model::DrillScenario::crash), {});
  REQUIRE_FALSE(round);
  CHECK(round.error().kind == ErrorKind::refused);
  CHECK(contains(round.error().what, "do not flow"));
  for (const auto& line : stage.shell.lines) CHECK(line.ends_with(": agent"));
}
