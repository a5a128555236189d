#include "node/act/failover/promote.hpp"

#include <fmt/format.h>

#include <array>
#include <optional>
#include <sstream>
#include <string>

#include "model/json.hpp"
#include "model/names.hpp"
#include "node/act/failover/failover_record.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/stopwatch.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPromotionQueryTimeout{2000};
constexpr ports::Duration kPromoteRequestTimeout{5000};
constexpr ports::Duration kPromotionPoll{10};
// Longer than a guard needs to restart a crashed server.
constexpr ports::Duration kCandidateRestartWait{5000};

enum class Promotion : std::uint8_t {
  under_way,  ///< or unknown
  done,
  forgotten,  ///< the server restarted and dropped the request
  ended,      ///< the server does not run
};

constexpr const char* kPromote =
    "SELECT pg_is_in_recovery(), pg_postmaster_start_time()::text, pg_promote(false)";
constexpr const char* kPromoted =
    "SELECT pg_is_in_recovery(), pg_postmaster_start_time()::text,"
    "       pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn()";

// Its lines are the postmaster's id, the host's uptime in seconds, and the failover's record. Only
// a restart takes a request back, so no promotion by hand can be mistaken for this one.
constexpr const char* kPromotionNote = ".pgmahout-promotion";
constexpr const char* kLeavePromotionNote =
    "COPY (VALUES (split_part(pg_read_file('postmaster.pid'), e'\\n', 1)),"
    "             (split_part(pg_read_file('/proc/uptime', 0, 100), ' ', 1)), ({}))"
    "  TO {} (FORMAT csv, QUOTE e'\\x01', DELIMITER e'\\x02')";

bool is_true(const ports::Row& row) { return row.at(0) == "t"; }

// Polls over the open session, because a login costs the server a process while clients wait.
class PromotionPoll {
 public:
  PromotionPoll(const Context& context, ports::SqlSession* session, const model::Node& node)
      : context_(context),
        session_(session),
        target_(superuser_at(context, node)),
        report_(context, Work::replay, node.name + " replays before its promotion") {}

  // A starting postmaster drops the request (RemovePromoteSignalFiles in PostmasterMain).
  [[nodiscard]] Promotion progress(const std::optional<std::string>& started) {
    const auto rows = ask();
    if (!rows && observe::is_refused(rows.error())) return Promotion::ended;
    if (!rows || rows->rows.empty()) return Promotion::under_way;
    const auto& row = rows->rows.front();
    if (!is_true(row)) return Promotion::done;
    report_replay(row);
    return started && row.at(1) != started ? Promotion::forgotten : Promotion::under_way;
  }

 private:
  void report_replay(const ports::Row& row) {
    const auto position = [&](std::size_t column) {
      return model::parse_lsn(row.at(column).value_or("")).value_or(model::Lsn{}).bytes;
    };
    if (!replay_begin_) replay_begin_ = position(2);
    const auto since_begin = [&](std::uint64_t bytes) {
      return bytes - std::min(bytes, *replay_begin_);
    };
    report_.tell(since_begin(position(2)), since_begin(position(3)));
  }

  // A broken session says nothing about the server, so new connections take over.
  [[nodiscard]] model::Result<ports::Rows> ask() {
    const auto deadline = [&] { return context_.deadline.within(kPromotionQueryTimeout); };
    if (session_ != nullptr)
      if (auto rows = session_->run({kPromoted, {}}, deadline())) return rows;
    session_ = nullptr;
    return ports::query(context_.sql, target_, {kPromoted, {}}, deadline());
  }

  const Context& context_;
  ports::SqlSession* session_;
  ports::SqlTarget target_;
  WorkReport report_;
  std::optional<std::uint64_t> replay_begin_;
};

// Without the note only a promotion that outlasts its caller looks like one by hand.
void leave_promotion_note(const Context& context, ports::SqlSession& standby,
                          const model::Node& node, const nlohmann::json& record) {
  const auto path =
      model::layout_of(context.cluster, node).postgresql_socket + "/" + kPromotionNote;
  const auto done =
      standby.run({fmt::format(kLeavePromotionNote, ports::sql_literal(model::to_line(record)),
                               ports::sql_literal(path)),
                   {}},
                  context.deadline.within(kPromotionQueryTimeout));
  if (!done)
    context.log.warn("node={} has no note of its promotion: {}", node.name, done.error().what);
}

// The record was drafted when the promotion was ordered.
nlohmann::json completed(const Context& context, nlohmann::json record, double ordered_at) {
  const auto since =
      context.deadline.clock().uptime().count() - static_cast<std::int64_t>(ordered_at * 1000);
  record["took_ms"] =
      model::field<std::int64_t>(record, "took_ms", 0) + std::max<std::int64_t>(since, 0);
  close_gap(context, context.self, record,
            ports::Duration{static_cast<std::int64_t>(ordered_at * 1000)});
  if (model::field<std::string>(record, "loss", "") != model::name_of(model::Loss::none))
    return record;
  const auto verdict = for_all_commits(
      context, context.self, {model::Loss::none, model::field<std::string>(record, "proof", "")});
  record["loss"] = model::name_of(verdict.loss);
  record["proof"] = verdict.reason;
  return record;
}

model::Error forgotten(const model::Node& node) {
  return {.kind = model::ErrorKind::failed,
          .what = "it restarted during its promotion, and is still a standby",
          .node = node.name};
}

}  // namespace

model::Result<void> promote(const Context& context, ports::SqlSession& standby,
                            const model::Node& node, const std::function<void()>& meanwhile,
                            const nlohmann::json* record) {
  const auto asked = standby.run({kPromote, {}}, context.deadline.within(kPromoteRequestTimeout));
  PromotionPoll poll(context, asked ? &standby : nullptr, node);
  const auto started = asked && !asked->rows.empty() ? asked->rows.front().at(1) : std::nullopt;
  auto promotion = Promotion::under_way;
  // A new primary that was cut off and stopped itself waits at its gate until the failover lock is
  // free.
  Stopwatch ended;
  const auto over = [&] {
    promotion = poll.progress(started);
    const auto down = ended.poll(promotion == Promotion::ended, context.deadline.clock().now());
    return promotion == Promotion::ended ? down > kCandidateRestartWait
                                         : promotion != Promotion::under_way;
  };
  if (!asked && asked.error().kind == model::ErrorKind::failed && !over())
    return std::unexpected(asked.error());
  const auto await = [&] {
    if (asked && record != nullptr) leave_promotion_note(context, standby, node, *record);
    (void)ports::wait_until(over, context.deadline, kPromotionPoll);
  };
  context.runner.run({meanwhile, await});
  if (promotion == Promotion::done) return {};
  if (promotion == Promotion::forgotten) return std::unexpected(forgotten(node));
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::incomplete,
                   .what = "it was asked to promote itself and is not out of recovery yet",
                   .node = node.name,
                   .hint = "promotion may still finish: look at pg_is_in_recovery() there before "
                           "another node is promoted"});
}

// A failover that still holds its lock finishes the job itself.
model::Result<void> finish_promotion(const Context& context) {
  std::istringstream note(context.server.note(kPromotionNote));
  int postmaster = 0;
  double ordered_at = 0;
  std::string text;
  if (!std::getline(note >> postmaster >> ordered_at >> std::ws, text)) return {};
  if (postmaster != context.server.postmaster())
    return context.server.leave_note(kPromotionNote, "");
  const auto state = observe::ask_server(context.sql, local_superuser(context), context.deadline);
  if (!state || state->in_recovery || state->in_turn) return model::without_value(state);
  if (const auto draft = model::parse_json(text); !state->elected && draft.is_object()) {
    const auto history = settle_as_primary(context, context.self);
    if (!history) return std::unexpected(history.error());
    auto record = to_json(FailoverRecord{.history = *history});
    record.update(completed(context, draft, ordered_at));
    context.log.warn("this node is primary now: its promotion has outlasted the failover");
    Journal(context, "failover").note(record);
  }
  return context.server.leave_note(kPromotionNote, "");
}

// The standby settings go, or the next clone would copy them. pgmahout.promoted marks the timeline
// as made by a failover, so other nodes rejoin without waiting for proof. The checkpoint that
// pg_rewind needs is left to the rejoining node, because clients would wait for it here.
model::Result<model::TimelineHistory> settle_as_primary(const Context& context,
                                                        const model::Node& node) {
  const auto target = superuser_at(context, node);
  auto state = observe::ask_server(context.sql, target, context.deadline);
  if (!state) return std::unexpected(state.error());
  const auto timeline = std::to_string(state->timeline.number);
  const std::array<ports::Query, 5> queries{
      {{"ALTER SYSTEM RESET primary_conninfo", {}},
       {"ALTER SYSTEM RESET primary_slot_name", {}},
       {"SET pgmahout.promoted = ''", {}},
       {"ALTER SYSTEM SET pgmahout.promoted = " + ports::sql_literal(timeline), {}},
       {"SELECT pg_reload_conf()", {}}}};
  const auto done = context.sql.run(target, queries, context.deadline);
  if (!done) return std::unexpected(done.error());
  return std::move(state->history);
}

}  // namespace pgmahout::act
