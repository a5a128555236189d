#include "postgres.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/commit_guard_names.hpp"
#include "witness.hpp"
#include "world.hpp"

namespace pgmahout::simulate {

namespace {

using model::Lsn;

constexpr std::uint64_t kCommit = 120;      // bytes of a row and its commit record
constexpr std::uint64_t kCheckpoint = 104;  // of a checkpoint record
constexpr Time kRetry{1'000'000};           // wal_retrieve_retry_interval, as we render it
constexpr Time kStatus{1'000'000};          // wal_receiver_status_interval, as we render it
constexpr Time kSendAgain{200'000};         // TCP, when a segment was lost

Time link(World& world) { return world.random.between(Time{200}, Time{2000}); }

}  // namespace

// How much longer than usual WAL takes to the disk.
Time Postgres::flush() const {
  const int slowness = world_.hosts.at(static_cast<std::size_t>(id_)).slowness;
  constexpr Time kLongest{60'000};
  return slowness == 1 ? Time{0} : world_.random.between(Time{0}, kLongest) * slowness;
}

bool Postgres::is_full() const { return world_.hosts.at(static_cast<std::size_t>(id_)).data_full; }

Postgres::Postgres(World& world, int id)
    : world_(world), id_(id), is_witness_(world.cluster.at(id).witness) {}

void Postgres::receive_only(int source, ProcessPtr parent) {
  crash();
  phase = Phase::recovery;
  parent_ = std::move(parent);
  live_.follows = source;
  connect();
}

void Postgres::wipe() {
  branch = nullptr;
  first_segment.reset();
}

void Postgres::start() {
  if (is_witness_) return;
  ++incarnation;
  phase = Phase::starting;
  started = world_.now();
  live_ = file;
  promoting = false;
  streamed = was_found = false;
  received.reset();
  held.reset();
  // Longer after a crash, for recovery has WAL to read.
  const Time pause = control.consistent
                         ? world_.random.between(Time{50'000}, Time{300'000})
                         : backlog + world_.random.between(Time{200'000}, Time{2'000'000});
  recover_for(pause);
}

// In slices, because a disk may become slow or quick meanwhile.
void Postgres::recover_for(Time left) {
  const Time slice = std::min(left, Time{500'000});
  const int slowness = world_.hosts.at(static_cast<std::size_t>(id_)).slowness;
  world_.scheduler.after(slice * slowness, [this, left, slice, now = incarnation] {
    if (incarnation != now || phase != Phase::starting) return;
    if (disk_hangs() || left > slice) return recover_for(disk_hangs() ? left : left - slice);
    come_up();
  });
}

// Its next commits take positions that the standbys have filled with others.
void Postgres::put_back(const Image& image) {
  branch = image.branch;
  end = image.end;
  standby_signal = image.standby_signal;
  control = image.control;
  file = image.file;
  slots = image.slots;
}

bool Postgres::disk_hangs() const {
  return world_.hosts.at(static_cast<std::size_t>(id_)).disk_hangs;
}

void Postgres::come_up() {
  if (cannot_start) return crash();
  backlog = Time{0};
  control.shut_down = control.consistent = false;
  control.was_standby = standby_signal;
  phase = standby_signal ? Phase::recovery : Phase::primary;
  next_connect_ = world_.now();
  world_.say(id_, fmt::format("PostgreSQL is up as {} on timeline {}",
                              standby_signal ? "standby" : "primary", branch->number().number));
  if (phase != Phase::primary) return;
  checkpoint();
  world_.ledger.came_up_as_primary(id_);
}

std::string Postgres::newest_wal_file() const {
  constexpr std::uint64_t kBytesPerMicrosecond = 64;
  const auto bytes = static_cast<std::uint64_t>(backlog.count()) * kBytesPerMicrosecond;
  return fmt::format("{:08X}{:08X}{:08X}", branch->number().number, 0,
                     bytes / control.wal_segment_bytes);
}

void Postgres::stop_in_order() {
  if (!runs() || phase == Phase::stopping) return;
  const bool was_primary = phase == Phase::primary;
  phase = Phase::stopping;
  waiting_.clear();
  world_.scheduler.after(world_.random.between(Time{50'000}, Time{300'000}),
                         [this, was_primary, now = incarnation] {
                           if (incarnation != now || phase != Phase::stopping || hung) return;
                           if (was_primary) {
                             checkpoint();
                             for (const auto& [standby, sender] : senders_)
                               if (world_.both_ways(id_, standby))
                                 world_.servers.at(static_cast<std::size_t>(standby))
                                     ->receive_wal(id_, sender.connection, branch, end);
                           }
                           crash();
                           control.consistent = true;
                           control.shut_down = was_primary;
                         });
}

void Postgres::crash() {
  if (phase == Phase::stopped) return;
  ++incarnation;
  phase = Phase::stopped;
  service = model::ServiceState::failed;
  hung = promoting = sends_no_wal = admits_nobody = replay_is_stuck = false;
  receiver_.reset();
  senders_.clear();
  waiting_.clear();
  lock = pgpool_lock = 0;
}

void Postgres::reload() {
  if (live_.follows != file.follows) streamed = false;
  live_ = file;
  if (receiver_ && receiver_->source != live_.follows) receiver_.reset();
  acknowledge();
}

void Postgres::hold_replay() {
  if (phase == Phase::recovery) held = end;
}

void Postgres::reset() {
  ++resets;
  lock = pgpool_lock = 0;
}

void Postgres::promote(bool by_hand) {
  if (phase != Phase::recovery || promoting || is_witness_) return;
  promoting = true;
  by_hand_ = by_hand;
  if (const auto then = std::exchange(world_.on_promotion, nullptr)) then(id_);
  world_.scheduler.after(world_.random.between(Time{20'000}, Time{300'000}),
                         [this, now = incarnation] {
                           if (incarnation == now && phase == Phase::recovery) leave_recovery();
                         });
}

void Postgres::leave_recovery() {
  if (disk_hangs())
    return world_.scheduler.after(Time{100'000}, [this, now = incarnation] {
      if (incarnation == now) leave_recovery();
    });
  if (is_full()) return crash();  // the new timeline needs a segment of its own
  receiver_.reset();
  held.reset();
  replay_is_stuck = false;
  branch = std::make_shared<Branch>(branch, model::Timeline{branch->number().number + 1}, end);
  // The control file learns of it by the end-of-recovery record, the checkpoint comes later.
  control.min_recovery = {branch->number(), end};
  end.bytes += kCheckpoint;
  control.was_standby = standby_signal = false;
  promoting = false;
  phase = Phase::primary;
  world_.say(id_, fmt::format("PostgreSQL left recovery, on timeline {} from {}",
                              branch->number().number, to_string(end)));
  if (by_hand_)
    world_.ledger.promoted_by_hand(id_);
  else
    world_.ledger.promoted(id_);
}

void Postgres::checkpoint() {
  control.checkpoint = {branch->number(), end};
  control.min_recovery = {};
  if (phase != Phase::recovery) end.bytes += kCheckpoint;
}

void Postgres::commit(int row) {
  if (phase != Phase::primary || hung || admits_nobody || disk_hangs()) return;
  end.bytes += kCommit;
  branch->add(row, end);
  waiting_.push_back({row, end});
  const auto flushed = [this, now = incarnation] {
    if (incarnation != now) return;
    pass_on();
    acknowledge();
  };
  const Time wait = flush();
  if (wait == Time{0}) return flushed();
  world_.scheduler.after(wait, flushed);
}

void Postgres::commit_probe() {
  end.bytes += kCommit;
  waiting_.push_back({std::nullopt, end, world_.now()});
  pass_on();
  acknowledge();
}

std::optional<Time> Postgres::probe_waits_since() const {
  const auto probe = std::ranges::find_if(waiting_, [](const Waiting& each) { return !each.row; });
  return probe == waiting_.end() ? std::nullopt : std::optional(probe->since);
}

// Both ends measure silence by the wall's clock (walreceiver.c, WalSndCheckTimeOut in walsender.c).
void Postgres::take_all_for_silent() {
  receiver_.reset();
  senders_.clear();
}

// XLogFileInit fails in a critical section (xlog.c), and the walreceiver ends with an error.
void Postgres::run_out_of_space(Time until_then) {
  world_.scheduler.after(until_then, [this] {
    if (!is_full() || phase != Phase::primary) return;
    world_.say(id_, "PostgreSQL: PANIC: could not write to WAL: no space left on device");
    crash();
  });
}

// To the standbys that stream from here, be this a primary or a standby itself.
void Postgres::pass_on() {
  for (const auto& [standby, sender] : senders_)
    world_.scheduler.after(
        link(world_), [this, standby = standby, c = sender.connection] { deliver(standby, c); });
}

void Postgres::follow_by_hand(int upstream) {
  file.follows = upstream;
  file.uses_slot = false;
  const bool before = streamed;
  reload();
  streamed = before;
}

// All that is not there yet: TCP keeps the order and sends again what was lost, as long as both
// ends hold the connection.
void Postgres::deliver(int standby, int connection) {
  const auto found = senders_.find(standby);
  if (found == senders_.end() || found->second.connection != connection || hung) return;
  if (!world_.reaches(id_, standby) || !world_.is_up(standby)) {
    world_.scheduler.after(kSendAgain,
                           [this, standby, connection] { deliver(standby, connection); });
    return;
  }
  auto& receiver = *world_.servers.at(static_cast<std::size_t>(standby));
  if (sends_no_wal) return receiver.receive_wal(id_, connection, receiver.branch, receiver.end);
  // A witness that is behind takes its time, so that a fault can find it on its way.
  const Lsn reach{receiver.end.bytes + kWitnessSegment};
  if (!receiver.is_witness_ || reach >= end)
    return receiver.receive_wal(id_, connection, branch, end);
  receiver.receive_wal(id_, connection, writer_of(branch, reach), reach);
}

void Postgres::receive_wal(int source, int connection, const BranchPtr& from, Lsn upto) {
  if (!has_receiver(connection) || hung || disk_hangs() || phase != Phase::recovery) return;
  if (is_witness_ && (!is_receiving() || !first_segment)) return;
  receiver_->heard = world_.now();
  streamed = true;
  if (upto > end || from != branch) {
    branch = from;
    end = std::max(end, upto);
    control.min_recovery = {branch->number(), end};
    pass_on();
  }
  received = end;
  auto& primary = *world_.servers.at(static_cast<std::size_t>(source));
  world_.scheduler.after(link(world_) + flush(), [this, &primary, connection, flushed = end] {
    if (world_.reaches(id_, primary.id_)) primary.confirm(id_, connection, flushed);
  });
}

void Postgres::confirm(int standby, int connection, Lsn upto) {
  const auto found = senders_.find(standby);
  if (found == senders_.end() || found->second.connection != connection || hung) return;
  if (!world_.is_up(id_)) return;
  found->second.replied = world_.now();
  found->second.confirmed = std::max(found->second.confirmed, upto);
  slot_positions[world_.cluster.at(standby).slot_name] = upto;
  acknowledge();
}

// The standbys that synchronous_standby_names lists are the others that confirm; how many of them
// is what the inventory says.
std::optional<Lsn> Postgres::acknowledged() const {
  std::vector<Lsn> reported;
  for (const auto& [standby, sender] : senders_)
    if (world_.cluster.confirms(world_.cluster.at(standby))) reported.push_back(sender.confirmed);
  if (has_stranger && !is_guarded) reported.push_back(end);
  const auto needed = static_cast<std::size_t>(world_.cluster.replication.confirmations);
  if (live_.names.empty() || reported.size() < needed) return std::nullopt;
  std::ranges::sort(reported, std::greater{});
  return reported.at(needed - 1);
}

bool Postgres::is_confirmed(Lsn position) const {
  return live_.names.empty() || acknowledged() >= position;
}

bool Postgres::is_witness(int node) const { return world_.cluster.at(node).witness; }

bool Postgres::lets_no_commit_alone() const {
  return is_guarded && world_.hosts.at(static_cast<std::size_t>(id_))
                           .disk->read(model::commit_guard::kPromiseRecord);
}

// With the guard a commit goes on waiting, and its client has no answer any more.
void Postgres::cancel_commits() {
  for (auto& each : waiting_)
    if (const auto row = std::exchange(each.row, std::nullopt); row && !is_guarded)
      world_.ledger.acknowledge(id_, *row);
}

void Postgres::acknowledge() {
  if (phase != Phase::primary || !world_.is_up(id_)) return;
  if (live_.names.empty() && world_.has_administrator && lets_no_commit_alone()) waiting_.clear();
  while (!waiting_.empty() && is_confirmed(waiting_.front().end)) {
    if (const auto row = waiting_.front().row) world_.ledger.acknowledge(id_, *row);
    waiting_.erase(waiting_.begin());
  }
}

void Postgres::connect() {
  next_connect_ = world_.now() + kRetry;
  if (is_full()) return;
  auto& source = *world_.servers.at(static_cast<std::size_t>(live_.follows));
  if (live_.follows == id_ || !world_.both_ways(id_, live_.follows)) return;
  if (!world_.is_up(live_.follows) || source.hung || !source.answers()) return;
  // "replication slot does not exist"
  if (live_.uses_slot &&
      !source.slots.contains(world_.cluster.nodes.at(static_cast<std::size_t>(id_)).slot_name))
    return;
  // "requested timeline is not a child of this server's history", or it has no such WAL. A primary
  // is asked from the beginning of a segment, so it accepts a standby that is a little ahead.
  if (branch && (!source.branch->continues(*branch, end) ||
                 (source.branch == branch && end > source.end && source.phase != Phase::primary)))
    return;
  const int connection = world_.next_session();
  receiver_ = Receiver{live_.follows, source.incarnation, connection, world_.now()};
  source.senders_[id_] = {incarnation, connection, world_.now(), {}};
  if (source.phase == Phase::recovery) world_.note("PostgreSQL: a standby streams from a standby");
  source.was_found = true;
  source.deliver(id_, connection);
}

// pg_receivewal has no timeout of its own, only that of TCP.
void Postgres::keep_receiver() {
  constexpr Time kTcpUserTimeout{10'000'000};
  const auto now = world_.now();
  if (receiver_) {
    auto& source = *world_.servers.at(static_cast<std::size_t>(receiver_->source));
    const bool was_reset = (source.incarnation != receiver_->source_incarnation ||
                            !source.has_sender(id_, receiver_->connection)) &&
                           world_.both_ways(id_, receiver_->source);
    const Time patience = is_witness_ ? kTcpUserTimeout : world_.timers.wal_receiver_timeout;
    if (was_reset || is_full() || now - receiver_->heard > patience) receiver_.reset();
  }
  if (is_witness_ && (!receiver_ || !is_receiving())) return crash();
  if (!receiver_ && live_.follows >= 0 && now >= next_connect_) connect();
}

void Postgres::tick() {
  if (!world_.is_up(id_) || phase == Phase::stopped || hung) return;
  const auto now = world_.now();
  if (phase == Phase::recovery && !promoting) keep_receiver();
  for (auto sender = senders_.begin(); sender != senders_.end();) {
    const auto& standby = *world_.servers.at(static_cast<std::size_t>(sender->first));
    const bool was_reset = !standby.has_receiver(sender->second.connection) &&
                           world_.both_ways(id_, sender->first) && world_.is_up(sender->first);
    if (was_reset || now - sender->second.replied > world_.timers.wal_sender_timeout) {
      sender = senders_.erase(sender);
      continue;
    }
    if (now - sender->second.replied > kStatus) deliver(sender->first, sender->second.connection);
    ++sender;
  }
}

std::optional<Time> Postgres::heard() const {
  return receiver_ ? std::optional(receiver_->heard) : std::nullopt;
}

std::map<int, Time> Postgres::streaming() const {
  std::map<int, Time> standbys;
  for (const auto& [standby, sender] : senders_) standbys[standby] = sender.replied;
  return standbys;
}

}  // namespace pgmahout::simulate
