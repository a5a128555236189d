#include "node/decide/alone_decision.hpp"

namespace pgmahout::decide {

AloneDecision decide_alone(const AloneQuestion& question) {
  if (question.waits)
    return {.promises = question.has_standbys,
            .ends = question.is_recorded && question.they_have_all};
  // Patroni starts a crashed primary as a standby, and every standby promises.
  if (question.is_ordered) return {.records = true, .withdraws = question.is_promised};
  const bool refuses_commits = question.is_empty && question.is_guarded && question.is_promised;
  // A new cluster's primary has no standby yet, and must commit.
  return {.records = !refuses_commits, .restores = question.is_promised};
}

}  // namespace pgmahout::decide
