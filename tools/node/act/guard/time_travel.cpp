#include "node/act/guard/time_travel.hpp"

#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/decide/went_back.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kOwnPositionTimeout{1000};
constexpr ports::Duration kOutdatedStopTimeout{10000};

std::string sign_of_going_back(const model::ServerState& own, const model::Observation& seen) {
  return own.in_recovery ? ""
                         : decide::went_back(own.system_identifier, own.history, own.write, seen);
}

}  // namespace

model::Result<void> fence_as_outdated(const Context& context, const std::string& reason) {
  context.log.error("{}", reason);
  const Journal journal(context, "guard");
  const auto done = fence(within(context, kOutdatedStopTimeout),
                          {.reason = reason, .operation = journal.id(), .needs_copy = true},
                          ports::StopMode::immediate);
  journal.note({{"fenced", reason}});
  return model::without_value(done);
}

// The answers of one observation are not of one moment, so the own position is read again.
void stop_if_gone_back(const Context& context, const model::Observation& seen) {
  const auto& before = seen.at(context.self.id).server;
  if (!before || sign_of_going_back(*before, seen).empty()) return;
  const auto now = observe::ask_server(context.sql, local_superuser(context),
                                       context.deadline.within(kOwnPositionTimeout));
  const auto reason = now ? sign_of_going_back(*now, seen) : "";
  if (reason.empty()) return;
  if (const auto done = fence_as_outdated(context, reason); !done)
    context.log.critical("the server may still be running: {}", to_string(done.error()));
}

}  // namespace pgmahout::act
