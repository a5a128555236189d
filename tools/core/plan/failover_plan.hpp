#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/node_state.hpp"

namespace pgmahout::plan {

/// An action on one node.
enum class StepKind : std::uint8_t {
  fence,        ///< stop its server and keep it down until it rejoins
  freeze,       ///< stop receiving WAL
  unfreeze,     ///< stream from the old primary again
  release,      ///< lift its fence; its server starts when its gate allows
  catch_up,     ///< replay the WAL that only the witness has
  slots,        ///< create a replication slot for every other node
  synchronous,  ///< set the standbys that must confirm its commits
  promote,      ///< leave recovery and accept writes
  repoint,      ///< follow the new primary
  settle,       ///< remove its standby settings and run a checkpoint
};

/// What happens when a step fails.
enum class Weight : std::uint8_t {
  needed,   ///< the plan stops
  helpful,  ///< the failure is reported and the plan continues
};

struct Step {
  StepKind kind = StepKind::fence;
  int node = -1;  ///< id of the target node
  Weight weight = Weight::needed;

  bool operator==(const Step&) const = default;
};

/// The steps in order. Adjacent steps of the same kind run in parallel.
struct Plan {
  std::vector<Step> steps;

  bool operator==(const Plan&) const = default;
};

/// The kind's name in journals: "fence", "freeze" ...
[[nodiscard]] std::string to_string(StepKind kind);

/// Groups adjacent steps of the same kind. Each group runs in parallel.
[[nodiscard]] std::vector<std::vector<Step>> stages(const Plan& plan);

/// Ensures that the lost node stops being primary and that no standby streams from it. If it still
/// answers, it is stopped first, so that the standbys get its last WAL. Otherwise the standbys are
/// frozen first, because it may still be writing.
[[nodiscard]] Plan secure(int lost, bool lost_answers, const model::Observation& observation);

/// Gives the winner what the witness has confirmed in its place.
[[nodiscard]] Plan catch_up(int winner);

/// Promotes the winner and points the other standbys to it.
[[nodiscard]] Plan promote(int winner, int lost, const model::Observation& frozen);

/// Another node turned out to be primary: points the frozen standbys to it.
[[nodiscard]] Plan follow_other(int primary, int lost, const model::Observation& frozen);

/// Undoes secure() when no standby is promoted. `let_back` also releases the fenced old primary,
/// because no other node has all the WAL.
[[nodiscard]] Plan give_up(int lost, bool let_back, const model::Observation& observation);

}  // namespace pgmahout::plan
