#include "node/act/failover/promote.hpp"

#include <array>
#include <optional>
#include <string>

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
constexpr const char* kPromoted = "SELECT pg_is_in_recovery(), pg_postmaster_start_time()::text";

bool is_true(const ports::Row& row) { return row.at(0) == "t"; }

// Polls over the open session, because a login costs the server a process while clients wait.
class PromotionPoll {
 public:
  PromotionPoll(const Context& context, ports::SqlSession* session, const model::Node& node)
      : context_(context), session_(session), target_(superuser_at(context, node)) {}

  // A starting postmaster drops the request (RemovePromoteSignalFiles in PostmasterMain).
  [[nodiscard]] Promotion progress(const std::optional<std::string>& started) {
    const auto rows = ask();
    if (!rows && observe::is_refused(rows.error())) return Promotion::ended;
    if (!rows || rows->rows.empty()) return Promotion::under_way;
    const auto& row = rows->rows.front();
    if (!is_true(row)) return Promotion::done;
    return started && row.at(1) != started ? Promotion::forgotten : Promotion::under_way;
  }

 private:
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
};

model::Error forgotten(const model::Node& node) {
  return {.kind = model::ErrorKind::failed,
          .what = "it restarted during its promotion, and is still a standby",
          .node = node.name};
}

}  // namespace

model::Result<void> promote(const Context& context, ports::SqlSession& standby,
                            const model::Node& node, const std::function<void()>& meanwhile) {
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
  context.runner.run(
      {meanwhile, [&] { (void)ports::wait_until(over, context.deadline, kPromotionPoll); }});
  if (promotion == Promotion::done) return {};
  if (promotion == Promotion::forgotten) return std::unexpected(forgotten(node));
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::incomplete,
                   .what = "it was asked to promote itself and is not out of recovery yet",
                   .node = node.name,
                   .hint = "promotion may still finish: look at pg_is_in_recovery() there before "
                           "another node is promoted"});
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
