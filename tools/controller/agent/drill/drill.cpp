#include "controller/agent/drill/drill.hpp"

#include <fmt/format.h>

#include "controller/decide/drill/drill_proposal.hpp"
#include "controller/decide/drill/judge.hpp"
#include "decide/status/evidence.hpp"
#include "observe/drill_ledger.hpp"

namespace pgmahout::agent {

namespace {

constexpr ports::Duration kSettleTimeout{60000};
constexpr ports::Duration kSettlePoll{1000};
constexpr ports::Duration kLedgerSetupTimeout{10000};
// A drill writes fifty numbers a second, but pauses for a second or two between rounds.
constexpr ports::Duration kForeignLedgerWait{5000};
constexpr ports::Duration kOwnLedgerWait{300};
constexpr ports::Duration kLedgerMarkPoll{100};

class Drill {
 public:
  Drill(const DrillContext& context, const DrillOrder& order) : context_(context), order_(order) {}

  [[nodiscard]] model::DrillReport run() {
    model::DrillReport report{
        .cluster = context_.cluster.name, .scenario = order_.scenario, .wanted = order_.rounds};
    while (!report.error && static_cast<int>(report.rounds.size()) < order_.rounds)
      add_round(report);
    clear_ledger(report);
    report.statistics = decide::statistics_of(report.rounds);
    return report;
  }

 private:
  // A cluster that did not recover is not broken again.
  void add_round(model::DrillReport& report) {
    const int number = static_cast<int>(report.rounds.size()) + 1;
    if (number > 1 && !report.rounds.back().healthy) {
      report.error = model::Error{
          .kind = model::ErrorKind::incomplete,
          .what = fmt::format("round {} was not started: the cluster has not recovered", number),
          .hint = "see pgmahout status"};
      return;
    }
    context_.print(fmt::format("round {} of {}", number, order_.rounds));
    auto round = one_round();
    if (!round) {
      report.error = round.error();
      return;
    }
    round->number = number;
    report.rounds.push_back(std::move(*round));
  }

  [[nodiscard]] model::Result<model::DrillRound> one_round() {
    const auto plan = plan_when_healthy();
    if (!plan) return std::unexpected(plan.error());
    if (const auto alone = expect_no_other(); !alone) return std::unexpected(alone.error());
    if (const auto able = prepare(context_, *plan); !able) return std::unexpected(able.error());
    if (const auto made = observe::make_ledger(context_.sql, client_target(context_.cluster),
                                               context_.within(kLedgerSetupTimeout));
        !made)
      return std::unexpected(made.error());
    made_ledger_ = true;
    return play_round(context_, *plan, order_.patience);
  }

  // An idle ledger was left by a killed drill or by our last round. A growing ledger belongs to
  // another drill, which would report false losses if we dropped it.
  [[nodiscard]] model::Result<void> expect_no_other() {
    const auto poll = [&] {
      return observe::ledger_mark(context_.sql, client_target(context_.cluster),
                                  context_.within(kLedgerSetupTimeout));
    };
    const auto before = poll();
    if (!before) return std::unexpected(before.error());
    if (!*before) return {};
    auto now = before;
    const auto changed = [&] { return !(now = poll()) || *now != *before; };
    const auto patience = made_ledger_ ? kOwnLedgerWait : kForeignLedgerWait;
    const bool grows = ports::wait_until(changed, context_.within(patience), kLedgerMarkPoll);
    if (context_.stop.stop_requested()) return std::unexpected(interrupted());
    if (!grows) return {};
    if (!now) return std::unexpected(now.error());
    if (!*now) return {};
    made_ledger_ = false;
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "another drill of this cluster is running: its test writes go on",
                     .hint = "wait until it has finished"});
  }

  [[nodiscard]] model::Result<Break> plan_when_healthy() {
    model::Result<Break> plan = std::unexpected(model::Error{});
    const auto known = [&] {
      plan = plan_now();
      return plan.has_value();
    };
    (void)ports::wait_until(known, context_.within(kSettleTimeout), kSettlePoll);
    if (context_.stop.stop_requested()) return std::unexpected(interrupted());
    return plan;
  }

  [[nodiscard]] static model::Error interrupted() {
    return {.kind = model::ErrorKind::interrupted,
            .what = "interrupted before anything was broken"};
  }

  [[nodiscard]] model::Result<Break> plan_now() {
    const auto reports = poll_servers(context_, context_.stop);
    Break plan{.scenario = order_.scenario, .hold = order_.hold};
    plan.proposal = decide::propose_drill(
        {.cluster = context_.cluster, .reports = reports, .scenario = order_.scenario});
    plan.node = context_.cluster.find(plan.proposal.from);
    plan.leader = decide::gather(context_.cluster, reports).leader;
    const bool has_all = plan.node != nullptr && plan.leader != nullptr;
    if (plan.proposal.allowed() && has_all) return plan;
    const auto complaints = decide::complaints_of(context_.cluster, reports);
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "the cluster is not healthy, so nothing was broken" +
                             (complaints.empty() ? std::string() : ": " + complaints.front()),
                     .hint = "see pgmahout status"});
  }

  // If the drop fails, the next drill drops the schema.
  void clear_ledger(model::DrillReport& report) {
    if (!made_ledger_) return;
    const ports::Deadline deadline(context_.clock, kLedgerSetupTimeout);
    const auto dropped =
        observe::drop_ledger(context_.sql, client_target(context_.cluster), deadline);
    if (dropped) return;
    const std::string remark = "the schema pgmahout_drill is still there: " + dropped.error().what;
    if (!report.rounds.empty()) report.rounds.back().remarks.push_back(remark);
    context_.print(remark + "; the next drill drops it");
  }

  const DrillContext& context_;
  const DrillOrder& order_;
  bool made_ledger_ = false;
};

}  // namespace

model::DrillReport drill(const DrillContext& context, const DrillOrder& order) {
  return Drill(context, order).run();
}

}  // namespace pgmahout::agent
