#include "node/act/entrance/pooler_hold.hpp"

#include <fmt/format.h>

#include "model/json.hpp"
#include "model/parse.hpp"
#include "node/act/entrance/own_door.hpp"
#include "node/act/pause.hpp"
#include "node/act/pooler/console.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kHoldNote = ".pgmahout-pooler-held";
// The uptime until which PgBouncer lets its clients wait without a limit.
constexpr const char* kPatienceNote = ".pgmahout-pooler-patient";
constexpr ports::Duration kConsoleTimeout{1000};
constexpr ports::Duration kRouteLoginTimeout{2000};
constexpr ports::Duration kReleaseTimeout{5000};
constexpr ports::Duration kHoldPoll{50};

bool is_not_running(const model::Error& error) {
  return observe::is_refused(error) || error.what.contains("No such file or directory");
}

// An empty `replaces` lets any primary end the pause.
model::Result<void> note_hold(const Context& context, std::int64_t until,
                              const std::string& replaces) {
  return context.server.leave_note(kHoldNote,
                                   model::to_line({{"until", until}, {"replaces", replaces}}));
}

model::Result<std::vector<int>> open_sessions(const Context& context) {
  const auto servers = ask_pooler(within(context, kConsoleTimeout), "SHOW SERVERS");
  if (!servers) return std::unexpected(servers.error());
  std::vector<int> processes;
  for (const auto& row : servers->rows)
    if (observe::cell(*servers, row, "state") == "active")
      processes.push_back(
          model::parse_number<int>(observe::cell(*servers, row, "remote_pid")).value_or(0));
  return processes;
}

// A real login on PgBouncer's own route: one failed login of PgBouncer would fail its clients.
bool is_replaced(const Context& context, const std::string& server_start) {
  if (ask_route(context) != Route::open) return false;
  const ports::SqlTarget route{.node = context.self.name,
                               .host = "127.0.0.1",
                               .port = context.cluster.proxy.write_port,
                               .user = model::kPoolerRole,
                               .passfile = passfile(context)};
  const auto rows = ports::query(
      context.sql, route, {.text = fmt::format("SELECT pg_is_in_recovery(), {}", kServerStart)},
      context.deadline.within(kRouteLoginTimeout));
  return rows && rows->rows.at(0).at(0) == "f" && rows->rows.at(0).at(1) != server_start;
}

// Only silence keeps the lease: PgBouncer may have been stopped, restarted or resumed since.
bool resume_pooler(const Context& context) {
  const auto done = ask_pooler(within(context, kConsoleTimeout), "RESUME");
  if (!done && done.error().kind != model::ErrorKind::failed && !is_not_running(done.error()))
    return false;
  const auto ended = context.server.leave_note(kHoldNote, "");
  if (!ended) context.log.error("{}", to_string(ended.error()));
  return ended.has_value();
}

// A conversion takes minutes if there are many tables, and no server could take the clients.
void prolong_for_upgrade(const Context& context, const std::string& note) {
  auto hold = model::parse_json(note);
  const auto now = context.deadline.clock().uptime();
  if (model::field<std::int64_t>(hold, "until", 0) > (now + kPoolerLease / 2).count() ||
      !hold.is_object() || !is_paused_by(context, model::kByUpgrade) ||
      ask_route(context) == Route::open)
    return;
  hold["until"] = (now + kPoolerLease).count();
  if (!context.server.replace_note(kHoldNote, note, model::to_line(hold)).value_or(false) ||
      !context.server.leave_note(kPatienceNote, std::to_string((now + 2 * kPoolerLease).count())))
    return;
  for (const char* order : {"SET query_wait_timeout = 0", "SET client_login_timeout = 0"})
    if (const auto done = ask_pooler(within(context, kConsoleTimeout), order); !done)
      context.log.warn("{}", to_string(done.error()));
}

// Later than the pause, because its clients have waited for longer than the limits allow.
void end_patience(const Context& context) {
  const auto until = model::parse_number<std::int64_t>(context.server.note(kPatienceNote));
  if (!until || context.deadline.clock().uptime().count() < *until) return;
  const auto done = ask_pooler(within(context, kConsoleTimeout), "RELOAD");
  if (done || is_not_running(done.error()))
    std::ignore = context.server.leave_note(kPatienceNote, "");
}

}  // namespace

model::Result<std::vector<int>> hold_pooler(const Context& context,
                                            const std::string& server_start) {
  const auto until = context.deadline.clock().uptime() + kPoolerLease;
  if (auto noted = note_hold(context, until.count(), server_start); !noted)
    return std::unexpected(noted.error());
  const Context patient = within(context, kTransactionsGrace);
  const auto paused = ask_pooler(patient, "PAUSE");
  if (paused || is_not_running(paused.error())) return std::vector<int>{};
  if (paused.error().kind == model::ErrorKind::failed && !paused.error().what.contains("already"))
    return std::unexpected(paused.error());
  model::Result<std::vector<int>> open;
  const auto have_ended = [&] { return !(open = open_sessions(context)) || open->empty(); };
  (void)ports::wait_until(have_ended, patient.deadline, kHoldPoll);
  return open;
}

bool release_pooler(const Context& context) {
  const auto hold = model::parse_json(context.server.note(kHoldNote));
  if (!hold.is_object()) return true;
  if (const auto noted = note_hold(context, model::field<std::int64_t>(hold, "until", 0), "");
      !noted)
    context.log.warn("{}", to_string(noted.error()));
  const auto is_over = [&] {
    PoolerLease{context}.poll();
    return context.server.note(kHoldNote).empty();
  };
  return ports::wait_until(is_over, context.deadline.within(kReleaseTimeout), kHoldPoll);
}

bool is_pooler_held(const Context& context) {
  const auto hold = model::parse_json(context.server.note(kHoldNote));
  return hold.is_object() &&
         context.deadline.clock().uptime().count() <
             model::field<std::int64_t>(hold, "until", 0) + kReleaseTimeout.count();
}

void PoolerLease::poll() const {
  const std::string note = context.server.note(kHoldNote);
  if (note.empty()) return end_patience(context);
  prolong_for_upgrade(context, note);
  const auto hold = model::parse_json(note);
  if (!hold.is_object() ||
      context.deadline.clock().uptime().count() >= model::field<std::int64_t>(hold, "until", 0)) {
    if (resume_pooler(context))
      context.log.warn("the pause of PgBouncer has run out: its clients go on");
    return;
  }
  // A new pause may have begun during the login.
  if (is_replaced(context, model::field<std::string>(hold, "replaces", "")) &&
      context.server.note(kHoldNote) == note)
    resume_pooler(context);
}

}  // namespace pgmahout::act
