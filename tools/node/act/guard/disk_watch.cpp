#include "node/act/guard/disk_watch.hpp"

#include "decide/failover_decision.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/journal.hpp"
#include "node/act/pause.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/records/confirmed.hpp"
#include "node/act/troubles.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kDiskProbeInterval{1000};
constexpr ports::Duration kDiskJudgeInterval{500};
constexpr ports::Duration kPeerDiskTimeout{1000};
constexpr ports::Duration kKillTimeout{500};

constexpr const char* kDiskProbeRecord = "disk-probe";
constexpr const char* kDiskAnswers = "SELECT coalesce((pg_stat_file($1, true)).size, 0) = 0";

}  // namespace

DiskWatch::DiskWatch(const Context& context, const settings::Timers& timers,
                     const LastObservation& last_observation, StepAside step_aside)
    : context_(context),
      last_observation_(last_observation),
      step_aside_(std::move(step_aside)),
      timeout_(timers.disk_timeout) {}

void DiskWatch::run() {
  context_.runner.run({[&] { poll_until_stopped(*this, context_.deadline, kDiskJudgeInterval); },
                       [&] {
                         for (; !context_.deadline.over();
                              context_.deadline.sleep(kDiskProbeInterval))
                           probe();
                       }});
}

// Without a server, a copy or a rewind may be at work in the directory.
void DiskWatch::probe() {
  if (!context_.server.postmaster() && !context_.self.witness) return;
  begun_ = context_.deadline.clock().now();
  is_writing_ = true;
  is_paused_ = is_paused(context_);
  if (context_.self.witness)
    std::ignore = context_.store.write(kDiskProbeRecord, "");
  else
    context_.server.write_to_disks();
  is_writing_ = false;
  const auto confirmed = last_observation_.get().confirmed;
  const bool is_further =
      confirmed.timeline != confirmed_.timeline || confirmed.lsn > confirmed_.lsn;
  if (confirmed.timeline.number != 0 && is_further && record_confirmed(context_, confirmed))
    confirmed_ = confirmed;
  if (has_killed_.exchange(false))
    Journal(context_, "guard").note({{"stopped", "its disk did not answer"}, {"done", true}});
}

// The others learn of the wait early, so that none of them counts on this node at its own timeout.
void DiskWatch::poll() {
  const auto waited =
      is_writing_ ? context_.deadline.clock().since(begun_) : ports::Duration::zero();
  if (waited < timeout_ / 3) {
    stands_aside_ = false;
    return end_trouble(context_, model::kDiskTrouble);
  }
  note_trouble(context_, model::kDiskTrouble,
               {.what = "a small write to the disk of its data does not end"});
  if (!stands_aside_ && !is_time_to_give_up(waited)) return;
  stands_aside_ = true;
  if (last_observation_.get().is_primary && context_.server.postmaster())
    kill_primary("its disk has not answered for " + std::to_string(waited.count()) + " ms");
  step_aside_(context_);
}

// Shared storage does not wake for all at the same moment.
bool DiskWatch::is_time_to_give_up(ports::Duration waited) {
  auto& clock = context_.deadline.clock();
  if (waited < timeout_ - timeout_ / 3) return false;
  if (is_paused_ || !others_can_go_on()) needed_at_ = clock.now();
  return waited >= timeout_ && clock.since(needed_at_) >= timeout_ / 3 && is_writing_;
}

bool DiskWatch::is_fit(const model::Node& node) const {
  if (node.witness) {
    const auto told = ask_through_agent(context_, node, 2 * kPeerDiskTimeout);
    return told.server || (told.stopped && !told.confirms);
  }
  const auto rows = ports::query(context_.sql, superuser_at(context_, node),
                                 {kDiskAnswers, {trouble_path(context_, model::kDiskTrouble)}},
                                 context_.deadline.within(kPeerDiskTimeout));
  return rows && rows->rows.at(0).at(0) == "t";
}

// They need a quorum without this node, and in place of a primary the proof.
bool DiskWatch::others_can_go_on() const {
  const auto& cluster = context_.cluster;
  auto fit = ports::at_once(context_.runner, peers(context_), [&](const model::Node* node) {
    return is_fit(*node) ? node : nullptr;
  });
  std::erase(fit, nullptr);
  if (2 * fit.size() <= cluster.nodes.size()) return false;
  if (!last_observation_.get().is_primary) return true;
  std::erase_if(fit, [&](const model::Node* node) { return !cluster.confirms(*node); });
  return !decide::too_few_standbys(static_cast<int>(fit.size()),
                                   cluster.confirmers_beside(context_.self.id),
                                   cluster.replication);
}

// The log comes second: it may be on that disk too.
void DiskWatch::kill_primary(const std::string& reason) {
  const auto done =
      context_.server.stop(ports::StopMode::kill, context_.deadline.within(kKillTimeout));
  if (has_killed_.exchange(true)) return;
  context_.log.error("{}: the server was killed{}", reason,
                     done ? "" : ", and ends when the disk wakes");
}

}  // namespace pgmahout::act
