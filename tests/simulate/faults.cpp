#include "faults.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

#include "fault_kinds.hpp"

namespace pgmahout::simulate {

namespace {

constexpr Time kShortest{500'000};
constexpr Time kQuick{1'500'000};
constexpr Time kLongestDelay{4'000'000};

const FaultKind& kind_of(const Fault& fault) {
  return fault_kinds()[static_cast<std::size_t>(fault.kind)];
}

// The one that matters most, twice out of three times.
Fault draw(Random& random, int hosts, Time when) {
  Fault fault{.when = when,
              .kind = random.below(static_cast<int>(fault_kinds().size()) - kDeliberateKinds)};
  if (!random.chance(60)) fault.host = random.below(hosts);
  const bool quick = random.chance(40);
  fault.lasts = random.between(kShortest, quick ? kQuick : kind_of(fault).longest);
  fault.other = 1 + random.below(hosts - 1);
  fault.delay = random.between(Time{0}, kLongestDelay);
  return fault;
}

int kind_called(std::string_view name) {
  const auto& kinds = fault_kinds();
  const auto found =
      std::ranges::find_if(kinds, [&](const FaultKind& each) { return name == each.name; });
  return static_cast<int>(found - kinds.begin());
}

constexpr Time kClose{3'000'000};

Fault drawn_from(Random& random, std::span<const std::string_view> names, int host, Time when) {
  constexpr Time kAtLeast{4'000'000};
  constexpr Time kAtMost{15'000'000};
  const auto name = names[static_cast<std::size_t>(random.below(static_cast<int>(names.size())))];
  Fault fault{.when = when, .kind = kind_called(name), .host = host};
  fault.lasts = random.between(kAtLeast, kAtMost);
  fault.other = 1;
  fault.delay = random.between(Time{0}, kLongestDelay);
  return fault;
}

Fault drawn(Random& random, std::string_view name, int host, Time when) {
  return drawn_from(random, {&name, 1}, host, when);
}

constexpr std::array<std::string_view, 4> kLosses{"power loss", "partition", "nothing reaches it",
                                                  "the postmaster is killed"};

// While nothing else has happened the first node is primary.
constexpr int kPrimary = 0;
constexpr int kWhoeverIsPrimary = -1;

Fault draw_lag(Random& random, int hosts, Time from) {
  constexpr std::array<std::string_view, 4> kLags{"one link is cut", "one way of a link is cut",
                                                  "replay stands still", "the disk is slow"};
  const int behind = 1 + random.below(hosts - 1);
  Fault lag = drawn_from(random, kLags, behind, from);
  lag.other = hosts - behind;
  return lag;
}

// Tests the election: a standby falls behind, another fault happens, and the primary is lost.
Schedule draw_close_race(Random& random, int hosts, Time from) {
  const Fault lag = draw_lag(random, hosts, from);
  Fault any = draw(random, hosts, from + random.between(Time{0}, kClose));
  any.host = random.below(hosts);
  return {lag, any,
          drawn_from(random, kLosses, kPrimary, any.when + random.between(Time{0}, kClose))};
}

// The standbys have forgotten their receive positions when they are compared.
Schedule draw_crashes(Random& random, int hosts, Time from) {
  Schedule schedule{draw_lag(random, hosts, from)};
  const Time when = from + random.between(Time{500'000}, kClose);
  schedule.push_back(drawn(random, "power loss", kPrimary, when));
  for (int host = 1; host < hosts; ++host)
    schedule.push_back(drawn(random, "the postmaster is killed", host,
                             when + random.between(Time{0}, Time{4'000'000})));
  return schedule;
}

// A standby alone with the primary receives WAL that no other node gets. It is away while another
// is promoted, and returns when that primary is lost: so soon that it still has the most bytes.
Schedule draw_straggler(Random& random, int hosts, Time from) {
  constexpr Time kToBeReplaced{4'200'000};
  Fault cut = drawn(random, "the network falls in two", kPrimary, from);
  cut.other = 1 + random.below(hosts - 1);
  cut.lasts = random.between(kToBeReplaced, kToBeReplaced + kQuick);
  const Time healed = cut.when + cut.lasts;
  return {cut, drawn(random, "power loss", kPrimary, healed - Time{500'000}),
          drawn_from(random, kLosses, kWhoeverIsPrimary, healed + random.between(Time{0}, kQuick))};
}

// A user runs the failover command while Pgpool-II runs it, or two users do.
Schedule draw_two_failovers(Random& random, int hosts, Time from) {
  const Fault loss = drawn_from(random, kLosses, kPrimary, from);
  Fault two = drawn(random, "two run failover at once", kPrimary,
                    from + random.between(Time{0}, 2 * kClose));
  two.other = 1 + random.below(hosts - 1);
  return {loss, two};
}

// The guard that is to stop a primary which is cut off is itself late.
Schedule draw_late_fence(Random& random, int /*hosts*/, Time from) {
  constexpr std::array<std::string_view, 3> kCuts{"partition", "nothing reaches it",
                                                  "nothing comes from it"};
  Fault late =
      drawn(random, "guard watch is killed", kPrimary, from + random.between(kShortest, kClose));
  late.lasts = random.between(kShortest, kQuick);
  return {drawn_from(random, kCuts, kPrimary, from), late};
}

// The primary has passed its gate and recovers for long. Then one node cannot reach it, and the
// others reach both.
Schedule draw_start_behind_a_cut(Random& random, int hosts, Time from) {
  Fault crash = drawn(random, "the postmaster is killed with much to replay", kPrimary, from);
  crash.delay = random.between(kClose, kLongestDelay);
  Fault cut = drawn(random, "one link is cut", kPrimary, from + random.between(kShortest, kQuick));
  cut.other = 1 + random.below(hosts - 1);
  cut.lasts += 2 * kClose;
  return {crash, cut};
}

Fault lasting(Fault fault, Time least, Time most, Random& random) {
  fault.lasts = random.between(least, most);
  return fault;
}

constexpr Time kAllDay{25'000'000};

// The leader dies with the lock of follow_primary, after its successor has learnt the new primary.
Schedule draw_orphaned_lock(Random& random, int /*hosts*/, Time from) {
  constexpr std::array<std::string_view, 3> kEnds{"power loss", "the postmaster is killed",
                                                  "a node is detached"};
  return {drawn(random, "leaders die while the others are told to follow", kPrimary, from),
          drawn_from(random, kEnds, kPrimary, from + random.between(Time{0}, kQuick))};
}

// A standby cannot store its freeze, and the primary is back soon after the failover has begun.
Schedule draw_failed_freeze(Random& random, int hosts, Time from) {
  constexpr std::array<std::string_view, 4> kAbsences{"pause", "partition", "power loss",
                                                      "the postmaster is stopped by SIGSTOP"};
  const Fault absence =
      lasting(drawn_from(random, kAbsences, kPrimary, from), kClose, 3 * kClose, random);
  return {absence, drawn(random, "no space for PostgreSQL", 1 + random.below(hosts - 1),
                         from + random.between(Time{0}, kLongestDelay))};
}

// A standby that is behind is promoted by hand. The standby that has confirmed the rest is away
// when the old primary has to rejoin.
Schedule draw_hasty_promotion(Random& random, int /*hosts*/, Time from) {
  Fault cut = lasting(drawn(random, "one link is cut", kPrimary, from), kQuick, kClose, random);
  const Fault promotion = drawn(random, "a standby is promoted by hand", kPrimary, from + kQuick);
  Fault away = drawn(random, "power loss", 2, promotion.when + random.between(Time{0}, kShortest));
  away.lasts = kAllDay;
  return {cut, promotion, away,
          drawn_from(random, kLosses, kPrimary, away.when + random.between(Time{0}, kClose))};
}

// A standby misses a failover. It is back, and follows the old primary, while the new one recovers
// from a crash.
Schedule draw_missed_failover(Random& random, int hosts, Time from) {
  const int late = 1 + random.below(hosts - 1);
  const Fault absence =
      lasting(drawn(random, "guard watch is killed", late, from), 3 * kClose, 4 * kClose, random);
  const Fault end = drawn(random, "the postmaster is killed", late, from + kShortest);
  Fault loss = drawn(random, "power loss", kPrimary, from + kQuick);
  loss.lasts = kAllDay;
  Fault crash = drawn(random, "the postmaster is killed with much to replay", kWhoeverIsPrimary,
                      from + absence.lasts + random.between(Time{0}, kClose) - kQuick);
  crash.delay = 2 * kLongestDelay;
  return {absence, end, loss, crash};
}

// One host cannot reach the primary, and the other standby is told to follow that host. A user
// there fails over, while the primary still has its quorum and its guard is late.
Schedule draw_failover_of_a_living_primary(Random& random, int /*hosts*/, Time from) {
  Fault cut = drawn(random, "one link is cut", kPrimary, from);
  cut.lasts = kAllDay;
  const Fault not_streaming = drawn(random, "a standby is told to follow another one", kPrimary,
                                    from + random.between(kQuick, 2 * kClose));
  const Time when = not_streaming.when + random.between(Time{0}, kShortest);
  return {cut, not_streaming, drawn(random, "two run failover at once", kPrimary, when),
          lasting(drawn(random, "guard watch is killed", kPrimary, when + kShortest), kShortest,
                  kQuick, random)};
}

// The primary's machine is put back, and boots before or after a failover has replaced it.
Schedule draw_snapshot(Random& random, int /*hosts*/, Time from) {
  const Fault back =
      lasting(drawn(random, "a snapshot is taken, and later put back", kPrimary, from), kShortest,
              4 * kClose, random);
  if (random.chance(60)) return {back};
  Fault off = drawn(random, "power loss", kPrimary, from + random.between(Time{0}, back.lasts));
  off.lasts = kAllDay;
  return {back, off};
}

// A standby is promoted after its snapshot was taken, and then put back to it.
Schedule draw_snapshot_of_a_standby(Random& random, int /*hosts*/, Time from) {
  return {lasting(drawn(random, "a snapshot is taken, and later put back", 1, from), 5 * kClose,
                  7 * kClose, random),
          drawn(random, "a node is detached", kPrimary, from + kShortest)};
}

Schedule draw_hanging_disk(Random& random, int hosts, Time from) {
  const int host = random.chance(70) ? kPrimary : random.below(hosts);
  return {
      lasting(drawn(random, random.chance(80) ? "the disk hangs" : "all disks hang", host, from),
              kClose, 10 * kClose, random)};
}

// Pgpool-II takes the primary for lost while no failover can log in anywhere.
Schedule draw_broken_logins(Random& random, int /*hosts*/, Time from) {
  return {drawn(random, "all servers reject our logins", kPrimary, from),
          drawn(random, "a node is detached", kPrimary, from + kQuick)};
}

// No standby hears of the promotion. On five hosts the rest can run another failover.
Schedule draw_unheard_successor(Random& random, int /*hosts*/, Time from) {
  Fault loss = drawn(random, "a node is detached", kPrimary, from + kShortest);
  return {lasting(drawn(random, "the next node to be promoted is cut off", kPrimary, from),
                  6 * kClose, kAllDay, random),
          random.chance(50) ? loss : drawn_from(random, kLosses, kPrimary, loss.when)};
}

Fault all_day(Fault fault) {
  fault.lasts = kAllDay;
  return fault;
}

Schedule draw_lost_host(Random& random, int hosts, Time from) {
  return {all_day(drawn(random, "power loss", random.below(hosts), from))};
}

// Only the witness confirms the last commits.
Schedule draw_witness_ahead(Random& random, int /*hosts*/, Time from) {
  const Time lost = from + random.between(kShortest, 3 * kClose);
  return {all_day(drawn(random, "one link is cut", kPrimary, from)),
          all_day(drawn(random, "power loss", kPrimary, lost))};
}

Fault draw_harm_to_witness(Random& random, int hosts, Time when) {
  constexpr std::array<std::string_view, 5> kHarms{"power loss", "the witness is wiped",
                                                   "the witness is wiped", "no space at all",
                                                   "no space for PostgreSQL"};
  Fault harm = lasting(drawn_from(random, kHarms, hosts - 1, when), kShortest, kClose, random);
  harm.other = 1 + random.below(2);
  return harm;
}

// The primary is lost about when the witness is back.
Schedule draw_witness_harmed(Random& random, int hosts, Time from) {
  const Fault harm = draw_harm_to_witness(random, hosts, from + random.between(kQuick, 3 * kClose));
  const Time lost = harm.when + harm.lasts + random.between(Time{0}, 2 * kQuick) - kShortest;
  return {all_day(drawn(random, "one link is cut", kPrimary, from)), harm,
          drawn_from(random, kLosses, kPrimary, lost)};
}

// The old primary wakes up beside a witness that has forgotten the failover, and hears no other.
Schedule draw_forgotten_freeze(Random& random, int hosts, Time from) {
  const Fault pause =
      lasting(drawn(random, "pause", kPrimary, from), 3 * kClose, 4 * kClose, random);
  const Time awake = from + pause.lasts;
  Fault harm = draw_harm_to_witness(random, hosts, awake - kQuick);
  harm.lasts = random.between(kShortest, kQuick);
  return {pause, drawn(random, "partition", 1, awake - kQuick), harm};
}

Schedule draw_useless_primary(Random& random, int /*hosts*/, Time from) {
  constexpr std::array<std::string_view, 3> kHarms{
      "no WAL leaves the server", "the server admits nobody", "no server admits anybody"};
  return {drawn_from(random, kHarms, kPrimary, from)};
}

Schedule draw_stuck_node(Random& random, int hosts, Time from) {
  constexpr std::array<std::string_view, 4> kHarms{
      "the server admits nobody", "replay is stuck", "the server reads a damaged page",
      "a file is damaged, and the server cannot start"};
  return {drawn_from(random, kHarms, random.below(hosts), from)};
}

// For longer than the guard and the ladder wait.
Schedule draw_unanswered_question(Random& random, int /*hosts*/, Time from) {
  constexpr std::array<std::string_view, 2> kHarms{"our own logins wait",
                                                   "a shared catalog is locked"};
  return {lasting(drawn_from(random, kHarms, kPrimary, from), 2 * kAllDay, 2 * kAllDay, random)};
}

// Commits hang, somebody does something about it, and the primary is lost. The standbys get WAL
// again about then. Without the commit guard, the other nodes need a moment to learn of an edit.
Schedule draw_impatience(Random& random, int hosts, Time from) {
  constexpr std::array<std::string_view, 2> kHangs{"no standby streams",
                                                   "the standbys stream, and get nothing"};
  constexpr std::array<std::string_view, 6> kDeeds{
      "an administrator goes alone",   "an administrator goes alone",
      "the names are emptied by hand", "the names are emptied by hand",
      "waiting commits are cancelled", "a stranger streams under a node's name"};
  Fault hang = drawn_from(random, kHangs, kPrimary, from);
  const Fault deed = drawn_from(random, kDeeds, kPrimary, from + random.between(kQuick, kClose));
  Fault loss =
      drawn_from(random, kLosses, kPrimary, deed.when + random.between(Time{0}, 3 * kClose));
  Schedule schedule;
  if (name_of(deed) == "the names are emptied by hand" && random.chance(40)) {
    hang.kind = kind_called(kHangs.front());
    loss.when += kClose;
    schedule.push_back(drawn(random, "the server lacks the commit guard", kPrimary, from));
    schedule.back().lasts = loss.when - from;
  } else if (random.chance(40)) {
    for (int host = 1; host < hosts; ++host)
      if (random.chance(70)) schedule.push_back(drawn(random, "no space for records", host, from));
  }
  hang.lasts = loss.when - from + random.between(Time{0}, kQuick) - kShortest;
  schedule.insert(schedule.end(), {hang, deed, loss});
  return schedule;
}

struct Opening {
  int percent;
  Schedule (*draw)(Random& random, int hosts, Time from);
};

constexpr std::array kOpenings{Opening{15, draw_close_race}, Opening{5, draw_crashes},
                               Opening{5, draw_straggler},   Opening{5, draw_two_failovers},
                               Opening{5, draw_late_fence},  Opening{5, draw_start_behind_a_cut}};

// Chance brings these about on one day in tens of thousands.
constexpr std::array kRareOpenings{Opening{25, draw_orphaned_lock}, Opening{25, draw_failed_freeze},
                                   Opening{17, draw_hasty_promotion},
                                   Opening{16, draw_failover_of_a_living_primary},
                                   Opening{17, draw_missed_failover}};

constexpr std::array kOpeningsInUse{Opening{25, draw_snapshot},
                                    Opening{10, draw_snapshot_of_a_standby},
                                    Opening{30, draw_hanging_disk}, Opening{10, draw_broken_logins},
                                    Opening{25, draw_unheard_successor}};

constexpr std::array kOpeningsWithWitness{
    Opening{5, draw_lost_host},       Opening{15, draw_witness_ahead},
    Opening{20, draw_witness_harmed}, Opening{10, draw_forgotten_freeze},
    Opening{10, draw_close_race},     Opening{5, draw_crashes},
    Opening{5, draw_two_failovers},   Opening{5, draw_failed_freeze},
    Opening{5, draw_hanging_disk}};

constexpr std::array kOpeningsForLadders{Opening{45, draw_useless_primary},
                                         Opening{45, draw_stuck_node},
                                         Opening{10, draw_unanswered_question}};

constexpr std::array kOpeningsOfImpatience{Opening{100, draw_impatience}};

// How a day begins. An ordinary one mostly begins with nothing in particular.
Schedule draw_opening(Random& random, int hosts, Time from, Beginning beginning) {
  const std::array<std::span<const Opening>, 6> all{kOpenings,           kRareOpenings,
                                                    kOpeningsInUse,      kOpeningsWithWitness,
                                                    kOpeningsForLadders, kOpeningsOfImpatience};
  const auto openings = all.at(static_cast<std::size_t>(beginning));
  int drawn = random.below(100);
  for (const auto& opening : openings) {
    if (drawn < opening.percent) return opening.draw(random, hosts, from);
    drawn -= opening.percent;
  }
  return {};
}

int victim(const World& world, const Fault& fault) {
  if (fault.host >= 0) return fault.host;
  for (int host = 0; host < world.size(); ++host)
    if (world.servers.at(static_cast<std::size_t>(host))->phase == Phase::primary) return host;
  return fault.other % world.size();
}

void strike(World& world, const Fault& fault) {
  const int host = victim(world, fault);
  world.say(host, "FAULT: " + name_of(fault));
  world.note("fault: " + name_of(fault));
  kind_of(fault).begin(world, host, fault);
  world.scheduler.after(fault.lasts, [&world, &fault, host] {
    world.say(host, "over: " + name_of(fault));
    kind_of(fault).end(world, host, fault);
  });
}

// With a witness clients write whichever host is down, also after commits that only it confirmed.
void expect_writes(World& world, const Schedule& schedule) {
  constexpr Time kToWriteAgain{11'000'000};
  constexpr Time kLately{1'000'000};
  const auto& loss = schedule.back();
  const bool is_ahead = schedule.size() == 2 && name_of(schedule.front()) == "one link is cut" &&
                        schedule.front().lasts == kAllDay;
  if (name_of(loss) != "power loss" || loss.lasts != kAllDay || (schedule.size() > 1 && !is_ahead))
    return;
  world.scheduler.at(loss.when + (is_ahead ? 2 : 1) * kToWriteAgain, [&world, kLately] {
    world.ledger.expect(world.now() - world.ledger.last_acknowledged() < kLately,
                        "nobody can write while one host is down");
  });
}

// Checks the outcome of the first fault, if no other disturbs it.
void expect_outcome(World& world, const Schedule& schedule) {
  constexpr Time kToReplaceHanging{22'000'000};
  const auto& fault = schedule.front();
  const std::string name = name_of(fault);
  if (schedule.size() == 1 && name == "the disk hangs" && fault.host == kPrimary &&
      fault.lasts > kToReplaceHanging)
    world.scheduler.at(fault.when + kToReplaceHanging, [&world] {
      world.ledger.expect(world.ledger.promotions() > 0,
                          "a primary whose disk hangs is not replaced");
    });
  const bool is_shared = (schedule.size() == 1 && name == "all disks hang") ||
                         (schedule.size() == 2 && name == "all servers reject our logins");
  const bool clients_commit = schedule.size() == 1 && (name == "our own logins wait" ||
                                                       name == "a shared catalog is locked");
  if (!is_shared && !clients_commit) return;
  const char* otherwise = is_shared ? "the primary is stopped for a fault that all nodes have"
                                    : "the primary is stopped though its clients commit";
  world.scheduler.at(fault.when, [&world, &fault, otherwise] {
    const auto& server = *world.servers.at(kPrimary);
    if (server.phase != Phase::primary) return;
    world.scheduler.after(fault.lasts, [&world, &server, otherwise, before = server.incarnation] {
      world.ledger.expect(server.incarnation == before, otherwise);
    });
  });
}

}  // namespace

Schedule draw_faults(Random& random, int hosts, Time from, Time until, Beginning beginning) {
  Schedule schedule = draw_opening(random, hosts, from, beginning);
  // With a further fault, the only other node that has a commit may be away when one goes back in
  // time.
  if (beginning == Beginning::in_use &&
      (schedule.front().kind == kind_called("a snapshot is taken, and later put back") ||
       random.chance(50)))
    return schedule;
  if (beginning == Beginning::with_witness && !schedule.empty() && random.chance(40))
    return schedule;
  if (beginning == Beginning::impatient && random.chance(60)) return schedule;
  if (beginning == Beginning::for_ladders && random.chance(40)) return schedule;
  const int faults = schedule.empty() ? 1 + random.below(5) : random.below(3);
  Time when = schedule.empty() ? from : schedule.back().when;
  // So that a further fault can meet a rung.
  if (beginning == Beginning::for_ladders) when += random.between(Time{0}, until - from);
  for (int index = 0; index < faults && when < until; ++index) {
    schedule.push_back(draw(random, hosts, when));
    when += random.chance(60) ? random.between(Time{0}, Time{4'000'000})
                              : random.between(Time{4'000'000}, Time{20'000'000});
  }
  return schedule;
}

void play(World& world, const Schedule& schedule) {
  if (!schedule.empty()) expect_outcome(world, schedule);
  if (!schedule.empty() && world.cluster.witness() != nullptr) expect_writes(world, schedule);
  for (const auto& fault : schedule)
    world.scheduler.at(fault.when, [&world, &fault] { strike(world, fault); });
}

void mend_everything(World& world) {
  world.mend_network();
  world.traps.clear();
  world.logins_broken = false;
  world.on_promotion = nullptr;
  world.virtual_ip.announcements_lost = false;
  for (int host = 0; host < world.size(); ++host) {
    auto& machine = world.hosts.at(static_cast<std::size_t>(host));
    machine.state_full = machine.data_full = machine.answers_lost = machine.disk_hangs = false;
    machine.slowness = 1;
    world.resume(host);
    auto& server = *world.servers.at(static_cast<std::size_t>(host));
    server.hung = false;
    if (!server.replay_is_stuck) server.held.reset();
    if (!machine.powered) world.boot(host);
    world.restart_programs(host);
  }
}

std::string name_of(const Fault& fault) { return kind_of(fault).name; }

std::vector<std::string> fault_names() {
  std::vector<std::string> names;
  for (const auto& kind : fault_kinds().first(fault_kinds().size() - kDeliberateKinds))
    names.emplace_back(kind.name);
  return names;
}

}  // namespace pgmahout::simulate
