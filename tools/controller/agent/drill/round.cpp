#include "controller/agent/drill/round.hpp"

#include "controller/agent/drill/ledger_writer.hpp"
#include "controller/agent/drill/observer.hpp"
#include "controller/decide/drill/drill_proposal.hpp"
#include "controller/decide/drill/ledger.hpp"
#include "observe/drill_ledger.hpp"
#include "ports/clock.hpp"

namespace pgmahout::agent {

namespace {

model::Result<model::LedgerRows> rows_on(const DrillContext& context, const model::Node& node,
                                         const std::vector<model::LedgerEntry>& promised) {
  constexpr ports::Duration kReplayTimeout{10000};
  constexpr ports::Duration kAuditPoll{500};
  model::Result<model::LedgerRows> rows = std::unexpected(model::Error{});
  const auto complete = [&] {
    const auto answer =
        call(context.reach, node, {{"operation", "ledger"}}, context.within(kReplayTimeout));
    rows = answer ? observe::ledger_from_json(*answer) : std::unexpected(answer.error());
    return rows && decide::missing_in(*rows, promised).empty();
  };
  (void)ports::wait_until(complete, context.within(kReplayTimeout), kAuditPoll);
  return rows;
}

constexpr std::int64_t kSteadyMs = 2000;
constexpr ports::Duration kFirstWriteTimeout{30000};
constexpr ports::Duration kHealthPoll{300};
constexpr ports::Duration kRoundPoll{50};

// Runs a LedgerWriter in its own thread while this object lives.
struct WriterThread {
  LedgerWriter writer;
  std::jthread thread;

  WriterThread(const DrillContext& context, const DrillClock& clock)
      : writer(context.sql, client_target(context.cluster), clock),
        thread([this](const std::stop_token& stop) { writer.write(stop); }) {}
};

class Round {
 public:
  Round(const DrillContext& context, const Break& plan, const DrillTimeouts& patience)
      : context_(context), plan_(plan), patience_(patience), clock_(context.clock) {}

  [[nodiscard]] model::Result<model::DrillRound> play() {
    record_.broken = plan_.node->id;
    for (const auto& node : context_.cluster.nodes) {
      record_.nodes.push_back(node.name);
      if (!node.is_backend()) record_.without_rows.push_back(node.name);
    }
    if (const auto seen = break_and_watch(); !seen) return std::unexpected(seen.error());
    auto round = decide::judge_round(record_, audit_);
    round.broke_at = broke_at_;
    for (const auto& remark : remarks_) round.remarks.push_back(remark);
    return round;
  }

 private:
  // The writer and the observer run only during this function.
  [[nodiscard]] model::Result<void> break_and_watch() {
    const Observer observer(context_, clock_);
    WriterThread writing(context_, clock_);
    if (const auto begun = wait_for_writes(writing, observer); !begun) return begun;
    note_roles(observer.seen());
    const auto broken = break_now();
    if (broken) wait_until_healthy(writing);
    const auto cleared = clear_up(context_, plan_);
    if (!broken) return broken;
    if (!cleared) return cleared;
    if (context_.stop.stop_requested()) return std::unexpected(interrupted());
    record_.ended_ms = clock_.now_ms();
    record_.ledger = writing.writer.entries();
    auto seen = observer.seen();
    record_.samples = std::move(seen.samples);
    record_.commits = std::move(seen.commits);
    // The writer keeps running during the audit, so that another drill does not drop the ledger.
    audit_ = audit(context_, record_.ledger);
    return {};
  }

  [[nodiscard]] model::Result<void> wait_for_writes(const WriterThread& writing,
                                                    const Observer& observer) {
    const auto ready = [&] {
      return !observer.unseen() && flows(writing) && clock_.now_ms() > kSteadyMs;
    };
    if (ports::wait_until(ready, context_.within(kFirstWriteTimeout), kRoundPoll)) return {};
    if (context_.stop.stop_requested()) return std::unexpected(interrupted());
    if (const auto unseen = observer.unseen()) return std::unexpected(*unseen);
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "writes through the client endpoint do not flow, so nothing was broken",
        .hint = "this machine must reach it as a client does, and be let in as the superuser: by "
                "pgmahout_pool_hba at Pgpool-II, by pgmahout_superuser_from_network at HAProxy"});
  }

  [[nodiscard]] bool flows(const WriterThread& writing) const {
    return decide::writes_flow(writing.writer.entries(), clock_.now_ms(), kSteadyMs);
  }

  void note_roles(const Seen& seen) {
    for (const auto& sample : seen.samples) {
      if (sample.role == model::SeenRole::primary) record_.primary = sample.node;
      if (sample.holds_vip) record_.vip_holder = sample.node;
    }
  }

  [[nodiscard]] model::Result<void> break_now() {
    const auto broken = inject_fault(context_, plan_, [&] {
      context_.print("breaking " + plan_.node->name + ": " +
                     std::string(break_row(context_.cluster, plan_.scenario).what));
      record_.broke_ms = clock_.now_ms();
      broke_at_ = ports::timestamp(context_.clock);
    });
    // The command may have run although its answer was lost. The samples will show.
    if (!broken && broken.error().kind == model::ErrorKind::no_answer && record_.broke_ms > 0) {
      remarks_.push_back("the request to break it got no answer: " + broken.error().what);
      return {};
    }
    return broken;
  }

  void wait_until_healthy(const WriterThread& writing) {
    const ports::Deadline deadline = context_.within(patience_.heal + plan_.hold);
    bool reported = false;
    const auto recovered = [&] {
      if (!reported && flows_again(writing)) {
        context_.print("writes flow");
        reported = true;
      }
      return clock_.now_ms() > settled_ms() && has_ended() && flows_again(writing) && is_healthy();
    };
    if (ports::wait_until(recovered, deadline, kHealthPoll)) return context_.print("all is well");
    if (!context_.stop.stop_requested())
      for (const auto& complaint : complaints_) remarks_.push_back("not well: " + complaint);
  }

  [[nodiscard]] std::int64_t settled_ms() const {
    return record_.broke_ms + break_row(context_.cluster, plan_.scenario).settle.count();
  }

  [[nodiscard]] bool flows_again(const WriterThread& writing) const {
    return clock_.now_ms() - record_.broke_ms > kSteadyMs && flows(writing);
  }

  // Only a partition has a duration. Polling starts shortly before it is due to end.
  [[nodiscard]] bool has_ended() {
    if (plan_.scenario != model::DrillScenario::partition || record_.fault_removed_ms) return true;
    if (clock_.now_ms() < record_.broke_ms + plan_.hold.count() - kSteadyMs) return false;
    const auto there = is_set_up(context_, plan_);
    if (there.has_value() && !*there) record_.fault_removed_ms = clock_.now_ms();
    return record_.fault_removed_ms.has_value();
  }

  [[nodiscard]] bool is_healthy() {
    const auto asked_ms = clock_.now_ms();
    const auto reports = poll_servers(context_, context_.stop);
    complaints_ = decide::complaints_of(context_.cluster, reports);
    if (!decide::propose_drill({.cluster = context_.cluster, .reports = reports}).allowed())
      return false;
    record_.healthy_ms = asked_ms;
    return true;
  }

  [[nodiscard]] static model::Error interrupted() {
    return {.kind = model::ErrorKind::interrupted,
            .what = "interrupted; the drill has removed its fault",
            .hint = "see pgmahout status: the cluster may still be recovering"};
  }

  const DrillContext& context_;
  const Break& plan_;
  const DrillTimeouts& patience_;
  DrillClock clock_;
  model::DrillRecord record_;
  decide::Audit audit_;
  std::string broke_at_;
  std::vector<std::string> complaints_;
  std::vector<std::string> remarks_;
};

}  // namespace

decide::Audit audit(const DrillContext& context, const std::vector<model::LedgerEntry>& ledger) {
  const auto answers =
      ports::at_once(context.runner, context.cluster.nodes, [&](const model::Node& node) {
        return node.is_backend() ? rows_on(context, node, ledger)
                                 : std::unexpected(model::not_asked());
      });
  decide::Audit found;
  for (std::size_t id = 0; id < answers.size(); ++id)
    if (answers[id]) found.emplace(context.cluster.nodes[id].name, *answers[id]);
  return found;
}

model::Result<model::DrillRound> play_round(const DrillContext& context, const Break& plan,
                                            const DrillTimeouts& patience) {
  return Round(context, plan, patience).play();
}

}  // namespace pgmahout::agent
