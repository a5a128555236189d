#include "node/decide/standby_progress.hpp"

namespace pgmahout::decide {

namespace {

// Longer than a rejoin or Patroni need to begin.
constexpr std::int64_t kStandstillMs = 20000;
// A starting server may be waiting for one file of the archive.
constexpr std::int64_t kSilentStandstillMs = 45000;
// A copy is dear. Before it, a rejoin gets the time to fetch old WAL or to copy by itself.
constexpr std::int64_t kStandstillBeforeCopyMs = 60000;
// A server that crashes at the same record moves all the time, and gets nowhere.
constexpr int kMostStarts = 4;

bool stands_still(const StandbyQuestion& question) {
  if (question.starts > kMostStarts) return true;
  if (question.answer == OwnAnswer::stopped) return question.still_ms >= kStandstillMs;
  if (question.was_restarted) return question.still_ms >= kStandstillBeforeCopyMs;
  return question.still_ms >=
         (question.answer == OwnAnswer::silent ? kSilentStandstillMs : kStandstillMs);
}

}  // namespace

StandbyStep decide_standby(const StandbyQuestion& question) {
  if (question.answer == OwnAnswer::damaged)
    return question.may_copy && question.has_source && question.others_confirm ? StandbyStep::copy
                                                                               : StandbyStep::wait;
  if (!stands_still(question)) return StandbyStep::wait;
  if (question.is_beyond_restart && question.may_copy && !question.was_copied &&
      question.has_source)
    return StandbyStep::copy;
  // If all servers have the same error, no primary can be seen. The restart is an experiment then.
  if (!question.was_restarted && (question.has_primary || question.answer == OwnAnswer::fails))
    return StandbyStep::restart;
  if (!question.has_primary) return StandbyStep::wait;
  if (!question.may_copy || question.was_copied || !question.has_source)
    return StandbyStep::give_up;
  return StandbyStep::copy;
}

}  // namespace pgmahout::decide
