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

// A standby that replays a switch of WAL files leaps to the file's end, while the primary may still
// be writing the zeros up to there. The primary has reserved them at once.
model::Result<model::Lsn> reserved_end(const Context& context) {
  return ask_own_server(within(context, kOwnPositionTimeout),
                        {.text = "SELECT pg_current_wal_insert_lsn()"})
      .and_then([](const ports::Rows& rows) {
        return model::parse_lsn(rows.rows.at(0).at(0).value_or(""));
      });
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
  auto now = observe::ask_server(context.sql, local_superuser(context),
                                 context.deadline.within(kOwnPositionTimeout));
  const auto reserved = reserved_end(context);
  if (!now || !reserved) return;
  now->write = *reserved;
  const auto reason = sign_of_going_back(*now, seen);
  if (reason.empty()) return;
  if (const auto done = fence_as_outdated(context, reason); !done)
    context.log.critical("the server may still be running: {}", to_string(done.error()));
}

}  // namespace pgmahout::act
