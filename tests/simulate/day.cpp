#include "day.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "major_switch.hpp"
#include "majority.hpp"
#include "pgpool.hpp"
#include "site_changes.hpp"

namespace pgmahout::simulate {

namespace {

constexpr Time kWhole{8'000'000};
constexpr Time kFaults{40'000'000};
constexpr Time kToHeal{60'000'000};
// A day ends after being healthy this long: the guard's slowest poll is every 5 s, and longer waits
// happen only while something is wrong.
constexpr Time kWellFor{12'000'000};
constexpr Time kSecond{1'000'000};
constexpr Time kBetweenRows{100'000};
constexpr Time kBetweenVisits{500'000};
constexpr Time kWithoutRows{5'000'000};
// Faults have their own generator, so that removing one changes nothing else in the day.
constexpr std::uint64_t kOfFaults = 0x6661756C74;
constexpr std::uint64_t kFirstDayOfMajority = 1'000'000'000;
constexpr std::uint64_t kFirstRareDay = 2'000'000'000;
constexpr std::uint64_t kFirstDayInUse = 3'000'000'000;
constexpr std::uint64_t kFirstDayOfImpatience = 3'250'000'000;
constexpr std::uint64_t kFirstDayOfOtherSorting = 3'500'000'000;
constexpr std::uint64_t kFirstDayOfParts = 4'000'000'000;
constexpr std::uint64_t kFirstDayOfLadders = 5'000'000'000;
// A rung comes after 20 to 60 s of standing still, and may be needed twice.
constexpr Time kFaultsBesideLadders{65'000'000};
constexpr Time kToClimb{300'000'000};

bool has_ladders(std::uint64_t number) { return number >= kFirstDayOfLadders; }

bool has_impatience(std::uint64_t number) {
  return number >= kFirstDayOfImpatience && number < kFirstDayOfOtherSorting;
}

bool has_other_sorting(std::uint64_t number) {
  return number >= kFirstDayOfOtherSorting && number < kFirstDayOfParts;
}

// Among the days of the ladders, every fourth run of sixteen.
bool has_parts(std::uint64_t number) {
  if (has_impatience(number)) return number % 4 == 1;
  return number >= kFirstDayOfParts && (!has_ladders(number) || number / 16 % 4 == 3);
}

Time faults_until(std::uint64_t number) {
  return has_ladders(number) ? kFaultsBesideLadders : kFaults;
}

// The other days with parts have only nodes that never lead. The asynchronous ones are among them.
bool has_witness(std::uint64_t number) {
  return has_parts(number) && number % 8 != 3 && number % 16 != 7 && number % 16 != 0;
}

// One day in three of the ladders has the faults of the other days, which they must not make worse.
Beginning beginning_of(std::uint64_t number) {
  if (has_impatience(number)) return Beginning::impatient;
  if (has_ladders(number) && number % 3 != 0) return Beginning::for_ladders;
  if (has_parts(number)) return has_witness(number) ? Beginning::with_witness : Beginning::ordinary;
  if (has_ladders(number)) return static_cast<Beginning>(number / 3 % 3);
  if (has_other_sorting(number)) return Beginning::ordinary;
  if (number >= kFirstDayInUse) return Beginning::in_use;
  return number < kFirstRareDay ? Beginning::ordinary : Beginning::rare;
}

const act::Manager& manager_of(std::uint64_t number) {
  const bool of_majority = number >= kFirstDayOfMajority && number < kFirstRareDay;
  return of_majority ? majority_manager() : act::pgpool_manager();
}

int hosts_of(std::uint64_t number) { return number % 8 == 7 ? 5 : 3; }

// On one day the first primary's host leads, on another the next one's.
int priority_of(int id, std::uint64_t number) {
  const auto hosts = static_cast<std::uint64_t>(hosts_of(number));
  return 128 - static_cast<int>((static_cast<std::uint64_t>(id) + number / 8) % hosts);
}

model::Node node_of(int id, std::uint64_t number) {
  model::Node node;
  node.id = id;
  node.name = "n" + std::to_string(id);
  node.address = "192.0.2." + std::to_string(id + 1);
  node.slot_name = node.name;
  node.watchdog_priority = priority_of(id, number);
  return node;
}

// Two servers may lead beside a witness or on three hosts, and otherwise three.
void give_parts(model::Cluster& cluster, std::uint64_t number) {
  const int leaders = has_witness(number) || cluster.nodes.size() == 3 ? 2 : 3;
  for (auto& node : cluster.nodes) node.never_promote = node.id >= leaders;
  cluster.nodes.back().witness = has_witness(number);
  cluster.replication.confirmations = 1;
}

model::Cluster cluster_of(std::uint64_t number) {
  model::Cluster cluster;
  cluster.name = "simulated";
  cluster.vip = "192.0.2.100";
  cluster.failover_profile = model::FailoverProfile::fast;
  cluster.rejoin = model::Rejoin::manual;
  cluster.restart = number % 4 == 2   ? model::Restart::never
                    : number % 4 == 3 ? model::Restart::quickest
                                      : model::Restart::first;
  cluster.pgpool.version = {4, 3, 5};
  cluster.guard_timers.disk_timeout_ms = 6000;  // so that hanging disks fit into a day
  for (int id = 0; id < hosts_of(number); ++id) cluster.nodes.push_back(node_of(id, number));
  cluster.replication.confirmations = hosts_of(number) > 3 ? 2 : 1;
  if (has_parts(number)) give_parts(cluster, number);
  if (number % 8 == 3 && !has_impatience(number)) {
    cluster.replication.synchronous = model::Synchronous::off;
    cluster.replication.durability = model::Durability::preferred;
  }
  return cluster;
}

// Clients that write straight to every server, so that a second primary cannot hide.
void write(World& world) {
  for (auto& server : world.servers)
    if (server->phase == Phase::primary) server->commit(world.ledger.attempt());
  world.scheduler.after(kBetweenRows, [&world] { write(world); });
}

// Other clients use the virtual IP, and write where its Pgpool-II sends them.
void write_through_address(World& world) {
  world.scheduler.after(kBetweenVisits, [&world] { write_through_address(world); });
  const auto host = world.virtual_ip.reach();
  if (!host) return;
  const auto node = world.pgpools.at(static_cast<std::size_t>(*host))->routes_to();
  if (!node || !world.is_up(*node) || !world.both_ways(*host, *node)) return;
  auto& server = *world.servers.at(static_cast<std::size_t>(*node));
  if (server.phase == Phase::primary) server.commit(world.ledger.attempt_through_address());
}

// When the last fault has been over for a while, which may have left something behind.
Time end_of(const Schedule& schedule, Time latest) {
  Time end{0};
  for (const auto& fault : schedule) end = std::max(end, fault.when + fault.lasts);
  return std::min(latest, end + kWellFor);
}

bool writes_come_in(const World& world) {
  return world.now() - world.ledger.last_acknowledged() <= kWithoutRows;
}

bool writes_come_through_address(const World& world) {
  return world.now() - world.ledger.last_through_address() <= kWithoutRows;
}

// Whether the leading Pgpool-II has detached a standby that streams.
bool leaves_a_standby_out(const World& world) {
  for (std::size_t host = 0; host < static_cast<std::size_t>(world.backends()); ++host) {
    const auto& server = *world.servers.at(host);
    const auto leaves_it_out = [&](const auto& pgpool) {
      return pgpool->leads() && !pgpool->has_attached(static_cast<int>(host));
    };
    if (server.phase == Phase::recovery && server.source() >= 0 &&
        std::ranges::any_of(world.pgpools, leaves_it_out))
      return true;
  }
  return false;
}

// One server accepts writes, all others stream from it, no failover runs, and the virtual IP works.
bool is_whole(const World& world) {
  if (!writes_come_in(world)) return false;
  if (world.has_pgpool() && !(world.virtual_ip.is_in_role() && writes_come_through_address(world)))
    return false;
  if (world.has_pgpool() && leaves_a_standby_out(world)) return false;
  const auto primary = std::ranges::find(world.servers, Phase::primary,
                                         [](const auto& server) { return server->phase; });
  if (primary == world.servers.end()) return false;
  for (int host = 0; host < world.size(); ++host) {
    const auto& server = world.servers.at(static_cast<std::size_t>(host));
    const bool follows =
        server->phase == Phase::recovery && server->source() == primary - world.servers.begin();
    if (server->needs_a_ladder()) return false;
    if (world.runs(host, "failover") || (server != *primary && !follows)) return false;
  }
  return true;
}

void heal(World& world) {
  mend_everything(world);
  const Time latest = world.now() + (world.has_ladders ? kToClimb : kToHeal);
  Time well{0};
  while (world.now() < latest && well < kWellFor) {
    world.scheduler.run_until(world.now() + kSecond);
    well = is_whole(world) ? well + kSecond : Time{0};
  }
}

}  // namespace

Schedule schedule_of(std::uint64_t number) {
  Random random(number ^ kOfFaults);
  return draw_faults(random, hosts_of(number), kWhole, faults_until(number), beginning_of(number));
}

Day live(std::uint64_t number, const Schedule& schedule, const Telling& telling) {
  if (number >= kFirstDayOfSites) return live_sites(number, telling);
  if (number >= kFirstDayOfSwitches) return live_switches(number, telling);
  World world(number, cluster_of(number), manager_of(number), telling);
  world.has_ladders = has_ladders(number);
  world.has_administrator = has_impatience(number);
  if (has_other_sorting(number)) world.sorts_otherwise = 1 + static_cast<int>(number / 8 % 2);
  world.icmp_passes = number % 4 != 1;
  write(world);
  if (world.has_pgpool()) write_through_address(world);
  play(world, schedule);
  world.scheduler.run_until(end_of(schedule, faults_until(number)));
  heal(world);
  world.ledger.audit();
  Day day{.number = number,
          .broken = world.ledger.broken(),
          .story = world.story(),
          .seen = world.seen(),
          .acknowledged = world.ledger.acknowledged(),
          .promotions = world.ledger.promotions()};
  if (!writes_come_in(world))
    day.broken.push_back(
        fmt::format("in the end nobody can write, since {:.1f} s",
                    static_cast<double>(world.ledger.last_acknowledged().count()) / 1e6));
  if (world.has_pgpool() && !writes_come_through_address(world))
    day.broken.push_back(
        fmt::format("in the end nobody can write through the virtual IP, since {:.1f} s",
                    static_cast<double>(world.ledger.last_through_address().count()) / 1e6));
  if (world.has_pgpool() && leaves_a_standby_out(world))
    day.broken.emplace_back("in the end the leading Pgpool-II leaves a standby out");
  world.scheduler.finish();
  return day;
}

}  // namespace pgmahout::simulate
