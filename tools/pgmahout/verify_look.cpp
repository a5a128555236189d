#include "verify_look.hpp"

#include <iostream>

#include "agent/ask_nodes.hpp"
#include "facts.hpp"
#include "observe/expect.hpp"
#include "passing_line.hpp"

namespace pgmahout::cli {

namespace {

// One verification pass; each call of now() gets a fresh deadline.
struct Look {
  const VerifySettings& patience;
  const model::Cluster& cluster;
  const model::Expectation& expectation;
  const VerifyPorts& means;

  [[nodiscard]] model::Verification now() const {
    const StatusLine asking("checking every node against the inventory, up to " +
                            std::to_string(patience.deadline_seconds) + " s");
    const ports::Deadline deadline(means.clock, std::chrono::seconds(patience.deadline_seconds),
                                   means.stop);
    const model::Inspection inspection =
        agent::ask_nodes({cluster, means.shell, deadline}, expectation);
    return decide::verify({cluster, expectation, inspection, patience.limits});
  }
};

void print_failing_checks(const model::Verification& verification) {
  for (const model::CheckResult& check : verification.checks)
    if (check.verdict == model::Verdict::fail || check.verdict == model::Verdict::no_answer)
      std::cerr << "retrying because of " << check.id << ": "
                << (check.evidence.empty() ? "" : check.evidence.front()) << '\n';
}

// A cluster needs time to settle after a change: a vote may come late, or a standby is attaching.
model::Verification look_until_well(const Look& look) {
  constexpr ports::Duration kPause{2000};
  const ports::Deadline settled(
      look.means.clock, std::chrono::seconds(look.patience.settle_seconds), look.means.stop);
  for (;;) {
    model::Verification verification = look.now();
    if (exit_code(verification) == model::ExitCode::ok || settled.remaining() <= kPause ||
        settled.stopped())
      return verification;
    print_failing_checks(verification);
    look.means.clock.sleep_for(kPause);
  }
}

}  // namespace

model::Result<model::Verification> verify_cluster(model::Cluster cluster, bool has_facts,
                                                  const VerifySettings& patience,
                                                  const VerifyPorts& means) {
  const ports::Deadline first(means.clock, std::chrono::seconds(patience.deadline_seconds) / 4,
                              means.stop);
  const bool complete = has_facts || complete_facts(cluster, {cluster, means.shell, first});
  const auto expectation = observe::expect(cluster, complete);
  if (!expectation) return std::unexpected(expectation.error());
  return look_until_well({patience, cluster, *expectation, means});
}

}  // namespace pgmahout::cli
