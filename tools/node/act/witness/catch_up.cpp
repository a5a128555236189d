#include "node/act/witness/catch_up.hpp"

#include <algorithm>

#include "model/parse.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/long_work.hpp"
#include "node/act/witness_state.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act::witness {

namespace {

// With every byte escaped it still fits into the one mebibyte that a line of an agent may have.
constexpr std::uint64_t kLongestPiece = std::uint64_t{496} << 10U;
// The standby replays meanwhile, and the failover sees that it still holds its lock.
constexpr ports::Duration kFetchSlice{5000};
constexpr ports::Duration kPieceTimeout{10000};
constexpr ports::Duration kReplayStallLimit{10000};
constexpr ports::Duration kReplayPoll{10};

std::unexpected<model::Error> cannot_catch_up(const std::string& what) {
  return std::unexpected(model::Error{.what = what});
}

model::Result<model::Lsn> take(const Context& context, const nlohmann::json& answer) {
  const ports::WalPiece piece{
      .timeline = {model::field<std::uint32_t>(answer, "timeline", 0)},
      .from = {model::field<std::uint64_t>(answer, "from", 0)},
      .segment_bytes = model::field<std::uint32_t>(answer, "segment_bytes", 0),
      .bytes = model::field<std::string>(answer, "raw", "")};
  const model::Lsn to{model::field<std::uint64_t>(answer, "to", 0)};
  if (piece.bytes.empty() || piece.timeline.number == 0 || piece.segment_bytes == 0 ||
      piece.from.bytes + piece.bytes.size() != to.bytes)
    return cannot_catch_up("the witness has sent no WAL");
  const auto histories = answer.value("histories", nlohmann::json::object());
  for (const auto& [timeline, text] : histories.items())
    if (const auto number = model::parse_timeline(timeline); number && text.is_string())
      if (auto done = context.kept_wal->give_history(*number, text); !done)
        return std::unexpected(done.error());
  if (auto done = context.kept_wal->give_to_server(piece); !done)
    return std::unexpected(done.error());
  return to;
}

model::Result<model::Lsn> order_fetch(const Context& context, const model::Node& standby,
                                      const WalWish& wish) {
  if (standby.id == context.self.id) return fetch(context, wish);
  auto request = agent::to_wire(wish);
  request["operation"] = "catch-up";
  const auto answer = ask_agent(within(context, kFetchSlice + kPieceTimeout), standby, request);
  if (!answer) return std::unexpected(answer.error());
  return model::Lsn{model::field<std::uint64_t>(*answer, "reached", 0)};
}

// A standby without a primary looks for new WAL once a second, and at a reload.
model::Result<model::ServerState> wake(const Context& context, ports::SqlSession& session) {
  const auto deadline = context.deadline.within(kPieceTimeout);
  const auto woken = session.run({.text = "SELECT pg_reload_conf()"}, deadline);
  if (!woken) return std::unexpected(woken.error());
  return observe::ask_server(session, deadline);
}

model::Result<void> await_replay(const Context& context, ports::SqlSession& session,
                                 const model::Node& standby, model::Lsn end) {
  const Context bounded = within(context, kReplayStallLimit);
  WorkReport report(bounded, Work::replay, standby.name + " replays before its promotion");
  std::optional<model::Lsn> begin;
  for (;; bounded.deadline.sleep(kReplayPoll)) {
    const auto state = observe::ask_server(session, context.deadline.within(kPieceTimeout));
    if (!state) return std::unexpected(state.error());
    if (state->replay >= end) return {};
    begin = begin.value_or(state->replay);
    report.tell(state->replay.bytes - begin->bytes, end.bytes - begin->bytes);
    if (bounded.deadline.over())
      return cannot_catch_up("it has replayed up to " + to_string(state->replay) + " only");
  }
}

// The file of a segment with a fork is another than the one that the standby has begun.
model::Result<nlohmann::json> next_piece(const Context& context, const ports::WalStock& stock,
                                         std::uint64_t size, const WalWish& wish) {
  if (!stock.end || wish.from >= stock.end->lsn.bytes)
    return cannot_catch_up("the witness has no WAL after " + to_string(model::Lsn{wish.from}));
  const auto file = model::file_on(stock.history, wish.from / size, size);
  const auto begin = file.number * size;
  const bool has_fork = model::timeline_at(stock.history, {begin}) != file.timeline;
  const model::Lsn from{wish.timeline && has_fork ? begin : wish.from};
  const model::Lsn to{std::min({stock.end->lsn.bytes, begin + size, from.bytes + kLongestPiece})};
  auto bytes = context.kept_wal->read({file.timeline, from}, to, size);
  if (!bytes) return std::unexpected(bytes.error());
  auto histories = nlohmann::json::object();
  for (auto number = stock.end->timeline.number; wish.timeline && number > *wish.timeline; --number)
    if (auto text = context.kept_wal->history_text({number}); !text.empty())
      histories[std::to_string(number)] = std::move(text);
  nlohmann::json piece{
      {"timeline", file.timeline.number}, {"from", from.bytes},    {"to", to.bytes},
      {"is_last", to == stock.end->lsn},  {"segment_bytes", size}, {"histories", histories}};
  piece["raw"] = *std::move(bytes);
  return piece;
}

}  // namespace

model::Result<nlohmann::json> hand_out(const Context& context, WalWish wish,
                                       const agent::OnProgress& send) {
  const auto stored = read_record(context);
  if (!stored) return std::unexpected(stored.error());
  const auto stock = stock_of(context, stored->record);
  const auto slice = context.deadline.strictly_within(ports::Duration{wish.stream_ms.value_or(0)});
  for (;; wish.timeline.reset()) {
    auto piece = next_piece(context, stock, stored->record.segment_bytes, wish);
    if (!piece) return piece;
    send(*piece);
    context.deadline.note_progress();
    if (slice.over() || model::field(*piece, "is_last", true)) return nlohmann::json::object();
    wish.from = model::field<std::uint64_t>(*piece, "to", 0);
  }
}

// The pieces are the lost primary's own bytes, in their own places. So a fetch that comes late does
// no harm to a standby that streams from that primary again.
model::Result<model::Lsn> fetch(const Context& context, WalWish wish) {
  const auto* witness = context.cluster.witness();
  if (witness == nullptr || !context.server.has_standby_signal())
    return cannot_catch_up("only a standby beside a witness can catch up");
  auto request = agent::to_wire(WalWish{wish.from, wish.timeline, kFetchSlice.count()});
  request["operation"] = "witness-wal";
  std::optional<model::Result<model::Lsn>> reached;
  const auto answer = ask_agent(
      within(context, kPieceTimeout), *witness, request, [&](const nlohmann::json& piece) {
        if (reached && !*reached) return;
        if (reached && model::field<std::uint64_t>(piece, "from", 0) != (*reached)->bytes)
          reached = cannot_catch_up("a piece of the witness's WAL is missing");
        else
          reached = take(context, piece);
      });
  if (reached) return *reached;
  if (answer) return cannot_catch_up("the witness has sent no WAL");
  return std::unexpected(answer.error());
}

model::Result<void> catch_up(const Context& context, ports::SqlSession& session,
                             const model::Node& standby, model::Lsn end) {
  const auto state = observe::ask_server(session, context.deadline.within(kPieceTimeout));
  if (!state) return std::unexpected(state.error());
  WalWish wish{.from = state->position().lsn.bytes, .timeline = state->timeline.number};
  WorkReport report(context, Work::copy, "bringing the witness's WAL to " + standby.name);
  for (const auto begin = wish.from; wish.from < end.bytes;) {
    report.tell(wish.from - std::min(wish.from, begin), end.bytes - begin);
    const auto reached = order_fetch(context, standby, wish);
    if (!reached) return std::unexpected(reached.error());
    if (const auto woken = wake(context, session); !woken) return std::unexpected(woken.error());
    if (context.deadline.over()) return cannot_catch_up("the time is up");
    wish = {.from = reached->bytes};
  }
  return await_replay(context, session, standby, end);
}

}  // namespace pgmahout::act::witness
