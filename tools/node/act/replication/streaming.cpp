#include "node/act/replication/streaming.hpp"

#include <fmt/format.h>

#include <atomic>
#include <utility>

#include "model/wal_file.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/replication/wal_ahead.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kNoProgress{30000};
constexpr ports::Duration kPositionTimeout{2000};
// A standby that was just pointed elsewhere goes on with its former sender for a moment.
constexpr ports::Duration kOtherSenderTimeout{10000};

// Tells how far a standby has come that is not streaming yet: it may have much to replay before it
// connects. It answers only once it is consistent; until then its process names a file.
class ReplayReport {
 public:
  ReplayReport(const Context& context, const model::Node& standby, const model::Node& primary)
      : context_(context),
        standby_(standby),
        primary_(primary),
        report_(context, Work::replay, "replaying " + standby.name + "'s backlog") {}

  void poll() {
    const auto state = ask_server(context_, standby_, kPositionTimeout);
    note_sender(state.value_or(model::ServerState{}));
    if (state && std::exchange(received_, state->position().lsn) != state->position().lsn)
      context_.deadline.note_progress();
    const auto replayed = state ? state->replay.bytes : begin_of_replayed_file();
    if (replayed <= replayed_) return;
    if (replayed_ == 0) begin_ = replayed;
    replayed_ = replayed;
    const auto end =
        ask_server(context_, primary_, kPositionTimeout).value_or(model::ServerState{}).write;
    report_.tell(replayed - begin_, end.bytes - std::min(end.bytes, begin_));
  }

  /// The other node from which it has streamed for a while, as after a failover; or empty. That
  /// WAL would count as progress for ever.
  [[nodiscard]] std::string other_sender() const {
    return context_.deadline.clock().since(sender_since_) < kOtherSenderTimeout ? "" : sender_;
  }

 private:
  void note_sender(const model::ServerState& state) {
    auto sender = state.receiving ? observe::name_at(context_.cluster, state.sender_host) : "";
    if (sender == primary_.name) sender.clear();
    if (std::exchange(sender_, sender) != sender) sender_since_ = context_.deadline.clock().now();
  }

  [[nodiscard]] std::uint64_t begin_of_replayed_file() {
    const auto name =
        standby_.id == context_.self.id ? context_.server.work_marks().replayed_file : "";
    if (name.empty()) return 0;
    if (segment_bytes_ == 0)
      if (const auto control =
              context_.server.control_data(context_.deadline.within(kPositionTimeout)))
        segment_bytes_ = control->wal_segment_bytes;
    const auto file =
        segment_bytes_ == 0 ? std::nullopt : model::parse_wal_name(name, segment_bytes_);
    return file ? file->number * segment_bytes_ : 0;
  }

  const Context& context_;
  const model::Node& standby_;
  const model::Node& primary_;
  WorkReport report_;
  model::Lsn received_;
  std::string sender_;
  ports::TimePoint sender_since_;
  std::uint64_t begin_ = 0;
  std::uint64_t replayed_ = 0;
  std::uint64_t segment_bytes_ = 0;
};

bool replays_its_backlog(const Context& context, const model::Node& standby,
                         const model::Node& primary) {
  constexpr ports::Duration kPatience{2000};
  return standby.is_delayed() && poll_server(context, standby, kPatience)
                                     .is_on_its_way_to(poll_server(context, primary, kPatience));
}

model::Error not_streaming(const model::Node& standby, const model::Node& primary) {
  return {.kind = model::ErrorKind::failed,
          .what = fmt::format("the standby does not stream from {}", primary.name),
          .node = standby.name,
          .hint =
              "see its log for the reason; pg_stat_replication on the primary lists the streaming "
              "standbys"};
}

}  // namespace

bool streams_to(const Context& context, const model::Node& standby, const model::Node& primary) {
  const ports::Query ask{
      "SELECT 1 FROM pg_stat_replication"
      " WHERE application_name = $1 AND host(client_addr) = host($2::inet)"
      "   AND state = 'streaming'",
      {standby.name, standby.address}};
  const auto rows = ports::query(context.sql, superuser_at(context, primary), ask,
                                 context.deadline.within(ports::Duration{2000}));
  return rows && !rows->rows.empty();
}

model::Result<void> wait_until_streaming(const Context& context, const model::Node& standby,
                                         const model::Node& primary) {
  const Context bounded = within(context, kNoProgress);
  const Context watched = watching(bounded, standby, observe::ServerWork::recovery);
  ReplayReport replay(watched, standby, primary);
  WalAhead ahead(context, primary);
  std::string other;
  const auto is_decided = [&] {
    if (streams_to(context, standby, primary) || replays_its_backlog(context, standby, primary))
      return true;
    if (standby.id == context.self.id && standby.has_server()) {
      ahead.fetch();
      ahead.deliver();
    }
    replay.poll();
    return !(other = replay.other_sender()).empty();
  };
  if (!ports::wait_until(is_decided, watched.deadline, ports::Duration{200}))
    return std::unexpected(not_streaming(standby, primary));
  if (other.empty()) return {};
  return std::unexpected(model::Error{
      .what = fmt::format("the standby streams from {}, and not from {}", other, primary.name),
      .node = standby.name,
      .hint = "the primary may have changed meanwhile: see pgmahout status"});
}

// The start ends only when the server is consistent, and a new copy replays for long before that.
model::Result<void> start_standby_of(const Context& context, const model::Node& primary) {
  constexpr ports::Duration kStartEndPoll{20};
  constexpr ports::Duration kLookInterval{2000};
  model::Result<void> started;
  std::atomic<bool> has_ended = false;
  const auto start = [&] {
    started = start_server(context);
    has_ended = true;
  };
  const auto keep_slot = [&] {
    ReplayReport replay(context, context.self, primary);
    WalAhead ahead(context, primary);
    const auto& clock = context.deadline.clock();
    for (auto looked = clock.now(); !has_ended && !context.deadline.over();
         context.deadline.sleep(kStartEndPoll)) {
      if (clock.since(looked) < kLookInterval) continue;
      ahead.fetch();
      ahead.deliver();
      replay.poll();
      looked = clock.now();
    }
  };
  context.runner.run({start, keep_slot});
  return started;
}

}  // namespace pgmahout::act
