#include "node/decide/crash.hpp"

namespace pgmahout::decide {

namespace {

// Why a standby should take over; empty: the primary is restarted.
std::string reason_to_replace(const CrashQuestion& question) {
  if (!question.has_room) return "the primary has crashed, and its disk is full: it is replaced";
  if (question.restart == model::Restart::never)
    return "the primary has crashed and is to be replaced";
  if (!takeover_may_be_quicker(question) || !question.replaceable) return "";
  return "the primary has crashed and would be up again in some " +
         std::to_string(question.restart_ms) + " ms: a standby takes over sooner";
}

}  // namespace

bool takeover_may_be_quicker(const CrashQuestion& question) {
  return question.was_primary && question.restart == model::Restart::quickest &&
         question.restart_ms > kTakeoverMs;
}

CrashDecision decide_crash(const CrashQuestion& question) {
  if (question.fenced) return {CrashAction::leave, "it is fenced"};
  if (question.isolated) return {CrashAction::start, "it was cut off and may be primary still"};
  // That failover orders one start. If the gate is shut then, no later failover may come back to
  // this node, while the others wait for it.
  if (question.released) return {CrashAction::start, "no node has replaced it"};
  if (question.service != model::ServiceState::failed)
    return {CrashAction::leave, "systemd does not report it as failed"};
  if (!question.was_primary) return {CrashAction::start, "a standby has crashed"};
  auto reason = reason_to_replace(question);
  if (reason.empty()) return {CrashAction::start, "the primary has crashed"};
  if (question.handed_over) return {CrashAction::start, "nobody has replaced the crashed primary"};
  return {CrashAction::hand_over, std::move(reason)};
}

}  // namespace pgmahout::decide
