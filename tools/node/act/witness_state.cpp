#include "node/act/witness_state.hpp"

#include <algorithm>

#include "model/parse.hpp"
#include "node/act/fence.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/troubles.hpp"
#include "node/decide/witness_decision.hpp"

namespace pgmahout::act::witness {

namespace {

// The uptime at which the primary last answered.
constexpr const char* kPrimaryHeardNote = ".pgmahout-primary-heard";

std::unexpected<model::Error> no_word(const Context& context, const std::string& why) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the witness may lack acknowledged commits: " + why,
                                      .node = context.self.name});
}

void add_primary(const Context& context, const model::WitnessRecord& record,
                 model::ServerState& state) {
  const auto* primary = context.cluster.find(record.follows);
  const std::string address = primary == nullptr ? "" : primary->address;
  (state.frozen ? state.followed : state.follows) = record.follows;
  (state.frozen ? state.followed_host : state.follows_host) = address;
  const auto heard = model::parse_number<std::int64_t>(context.server.note(kPrimaryHeardNote));
  if (!state.receiving) return;
  state.sender = record.follows;
  state.sender_host = address;
  state.sender_port = context.cluster.postgresql.port;
  if (heard) state.heard_ms_ago = context.deadline.clock().uptime().count() - *heard;
}

// The successor takes the timeline after the newest. The lost node may have begun that one unseen,
// so only the one after it can be a new term of that node.
model::Result<void> store_barrier(const Context& context, const model::Node& lost,
                                  model::Timeline newest) {
  while (!context.deadline.over()) {
    auto stored = read_record(context);
    if (!stored) return std::unexpected(stored.error());
    auto& record = stored->record;
    if (record.follows.empty()) return no_word(context, "it has no WAL yet");
    auto& barrier = record.barriers[lost.name];
    barrier = std::max(barrier, model::Timeline{newest.number + 2});
    ++record.freezes;
    const auto done =
        context.store.replace_if(model::kWitnessRecord, *stored->text, to_text(record));
    if (!done || *done) return model::without_value(done);
  }
  return no_word(context, "its record keeps changing");
}

}  // namespace

model::Result<StoredRecord> read_record(const Context& context) {
  auto text = context.store.read(model::kWitnessRecord);
  if (!text) return std::unexpected(text.error());
  return StoredRecord{model::parse_witness_record(text->value_or("")), std::move(*text)};
}

ports::WalStock stock_of(const Context& context, const model::WitnessRecord& record) {
  return record.follows.empty() ? ports::WalStock{} : context.kept_wal->stock(record.segment_bytes);
}

// The end of the WAL is final only if no receiver ran before it was read. The record is read again
// after it, because a new beginning stores its `due` before any WAL.
model::Result<model::ServerState> own_state(const Context& context) {
  if (!context.cluster.keeps_wal(context.self)) return no_word(context, "it only votes");
  auto stored = read_record(context);
  if (!stored) return std::unexpected(stored.error());
  const bool receiving = context.kept_wal->is_receiving();
  const auto stock = stock_of(context, stored->record);
  stored = read_record(context);
  if (!stored) return std::unexpected(stored.error());
  const auto& record = stored->record;
  const auto fence = read_fence(context);
  const auto doubt = decide::why_not_vouching(
      {.record = record,
       .end = stock.end,
       .free_bytes = context.kept_wal->free_bytes(),
       .fenced = !fence || fence->has_value(),
       .disk_hangs = !trouble_since(context, model::kDiskTrouble).empty()});
  if (!doubt.empty()) return no_word(context, doubt);
  const auto end = stock.end.value_or(model::WalPosition{});
  model::ServerState state{.in_recovery = true,
                           .system_identifier = record.cluster,
                           .timeline = end.timeline,
                           .receive = end.lsn,
                           .replay = end.lsn,
                           .history = stock.history,
                           .frozen = record.is_frozen(),
                           .receiving = receiving};
  state.knows_of_alone = read_alone(context).has_value();
  add_primary(context, record, state);
  return state;
}

void note_heard(const Context& context) {
  const auto now = context.deadline.clock().uptime().count();
  if (const auto done = context.server.leave_note(kPrimaryHeardNote, std::to_string(now)); !done)
    context.log.debug("{}", to_string(done.error()));
}

model::Result<model::ServerState> freeze(const Context& context, const model::Node& lost,
                                         model::Timeline newest) {
  auto done = store_barrier(context, lost, newest);
  if (done) done = context.kept_wal->stop(context.deadline);
  if (!done) return std::unexpected(done.error());
  auto state = own_state(context);
  if (state && state->follows == lost.name)
    return no_word(context, "it follows " + lost.name + " on a newer timeline");
  return state;
}

}  // namespace pgmahout::act::witness
