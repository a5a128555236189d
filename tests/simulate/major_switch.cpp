#include "major_switch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "node/act/upgrade/switch_protocol.hpp"

namespace pgmahout::simulate {

namespace two_versions {

namespace steps = act::upgrade;
using model::UpgradeStage;
using steps::Done;

constexpr int kOld = 15;
constexpr int kNew = 17;

/// One version's data on one host.
struct Data {
  bool is_standby = true;   ///< how it would start
  bool was_standby = true;  ///< how it last ran
  int upstream = 0;
  std::uint32_t timeline = 1;
  std::set<int> rows;
};

struct Machine {
  int id = 0;
  bool is_up = true;
  bool is_gone = false;  ///< for good
  int lives = 0;         ///< rises when its agent dies
  steps::Record record;
  int installed = kOld;
  int running = 0;  ///< the version at the clients' port
  bool is_fenced = false;
  bool is_paused = false;
  bool refuses_clients = false;
  std::map<int, Data> data{{kOld, {}}, {kNew, {}}};

  [[nodiscard]] std::string name() const { return fmt::format("n{}", id); }
  [[nodiscard]] bool is_primary() const { return running != 0 && !data.at(running).was_standby; }
  [[nodiscard]] bool accepts_writes() const { return is_primary() && !refuses_clients; }
  void stop() {
    running = 0;
    refuses_clients = false;
  }
  void start() {
    running = installed;
    data[running].was_standby = data[running].is_standby;
  }
};

/// Thrown when the agent that leads has died.
struct CutOff {};

Done failure(const std::string& what) { return std::unexpected(model::Error{.what = what}); }

/// The hosts, their clients, their guards, and a user who may be impatient.
class Site {
 public:
  Site(Day& day, bool tells) : random(day.number), day_(day), tells_(tells) {
    const steps::Record record{.from = kOld,
                               .to = kNew,
                               .serving = kOld,
                               .leaving = kOld,
                               .online = random.chance(50),
                               .stage = UpgradeStage::built,
                               .primary = "n0"};
    for (int id = 0; auto& host : hosts) {
      host.id = id++;
      host.record = record;
      host.data[kOld].is_standby = host.id != 0;
      host.start();
    }
    fault_rate = 1 + random.below(30);
  }

  void tell(const std::string& line) {
    if (tells_) day_.story.push_back(line);
  }
  void breaks(const std::string& promise) {
    if (day_.broken.empty()) day_.broken.push_back(promise);
  }
  [[nodiscard]] bool has_fault() { return random.below(1000) < fault_rate; }
  [[nodiscard]] Machine& host(const std::string& name) {
    return hosts.at(static_cast<std::size_t>(name.at(1) - '0'));
  }
  [[nodiscard]] Machine* primary() {
    auto* found = std::ranges::find_if(hosts, &Machine::accepts_writes);
    return found == hosts.end() ? nullptr : found;
  }

  /// Anything can happen between two actions of the switch.
  void tick() {
    auto& host = hosts.at(static_cast<std::size_t>(random.below(3)));
    if (has_fault()) strike(host);
    if (!host.is_up && !host.is_gone && random.chance(10)) boot(host);
    if (fault_rate > 0 && random.chance(15)) fail_over(true);
    fail_over(false);
    for (auto& each : hosts) guard(each);
    for (auto& each : hosts) write(each);
    std::set<int> writing;
    for (const auto& each : hosts)
      if (each.accepts_writes()) writing.insert(each.running);
    if (writing.size() > 1) breaks("both versions accept writes");
  }

  /// The gate lets no primary up whose successor exists.
  void start(Machine& host) {
    auto& own = host.data[host.installed];
    for (const auto& other : hosts)
      if (other.installed == host.installed &&
          other.data.at(host.installed).timeline > own.timeline)
        own.is_standby = true;
    host.start();
  }

  /// The offline way back gives up what the new version has acknowledged.
  void forgive() {
    std::erase_if(acknowledged, [](const auto& row) { return row.second == kNew; });
  }

  Random random;
  int fault_rate = 0;  ///< of a thousand
  std::array<Machine, 3> hosts;
  std::map<int, int> acknowledged;  ///< the version of each row

 private:
  void strike(Machine& host) {
    ++host.lives;
    if (!host.is_up || random.chance(30)) return;
    tell(host.name() + " loses power");
    host.is_up = false;
    host.is_gone = std::ranges::none_of(hosts, &Machine::is_gone) && random.chance(25);
    host.stop();
  }

  void boot(Machine& host) {
    tell(host.name() + " boots");
    host.is_up = true;
    if (!host.is_fenced) start(host);
  }

  // A standby follows the newest primary of its version, by a rewind if need be.
  void guard(Machine& host) {
    const auto* leader = primary();
    if (!host.is_up || host.is_fenced || leader == nullptr || leader == &host ||
        leader->running != host.installed || !random.chance(50))
      return;
    auto& own = host.data[host.installed];
    const auto& theirs = leader->data.at(host.installed);
    if (host.is_primary() || own.timeline > theirs.timeline ||
        (host.running == 0 && host.is_paused))
      return;
    own = {.upstream = leader->id, .timeline = theirs.timeline, .rows = theirs.rows};
    host.start();
  }

  // It needs two servers to compare. Only a user acts during a pause.
  void fail_over(bool by_hand) {
    std::vector<Machine*> standbys;
    for (auto& host : hosts)
      if (host.running != 0 && !host.is_primary() && !host.is_fenced &&
          (by_hand || !host.is_paused))
        standbys.push_back(&host);
    if (primary() != nullptr || standbys.size() < 2 || !random.chance(30)) return;
    const int version = standbys.front()->running;
    if (std::ranges::any_of(standbys, [&](auto* host) { return host->running != version; })) return;
    auto& chosen = **std::ranges::max_element(standbys, {}, [&](Machine* host) {
      return std::pair(host->data[version].timeline, host->data[version].rows.size());
    });
    tell(fmt::format("{} is promoted{}", chosen.name(), by_hand ? " by hand" : ""));
    ++day_.promotions;
    auto& data = chosen.data[version];
    data = {.is_standby = false,
            .was_standby = false,
            .timeline = ++highest_timeline_,
            .rows = data.rows};
    for (auto& host : hosts)
      if (&host != &chosen && host.running == version && host.is_primary()) {
        host.data[version].is_standby = true;
        host.stop();
      }
    for (auto* host : standbys)
      if (host != &chosen)
        host->data[version] = {.upstream = chosen.id, .timeline = data.timeline, .rows = data.rows};
  }

  // One standby confirms.
  void write(Machine& host) {
    if (!host.accepts_writes()) return;
    auto& own = host.data[host.running];
    own.rows.insert(++last_row_);
    auto& other = hosts.at(static_cast<std::size_t>(random.below(3)));
    auto& theirs = other.data[host.running];
    if (other.running != host.running || other.is_primary() || theirs.upstream != host.id ||
        theirs.timeline > own.timeline)
      return;
    theirs.rows = own.rows;
    theirs.timeline = own.timeline;
    acknowledged[last_row_] = host.running;
    ++day_.acknowledged;
  }

  Day& day_;
  bool tells_;
  int last_row_ = 0;
  std::uint32_t highest_timeline_ = 1;
};

/// One call of a node's agent.
class Agent : public steps::SwitchedNode {
 public:
  Agent(Site& site, Machine& host) : site_(site), host_(host), life_(host.lives) {}

  [[nodiscard]] Done take(std::string_view step, const steps::Record& record) {
    if (auto alive = act(); !alive) return alive;
    host_.record = record;
    if (step == "halt") return steps::halt(*this, record);
    if (step == "align") return steps::align(*this, record);
    if (step == "serve") return steps::serve(*this, record);
    if (step == "fence") return fence();
    if (auto alive = act(); !alive) return alive;
    if (step == "ready" || step == "resume") host_.is_paused = step == "ready";
    if (step == "clear") host_.data[kNew] = {};
    if (step == "settle" && std::exchange(host_.is_fenced, false)) {
      host_.data[host_.installed].is_standby = true;
      host_.start();
    }
    return {};
  }

  [[nodiscard]] bool leads() const override { return host_.record.primary == host_.name(); }
  [[nodiscard]] int installed() const override { return host_.installed; }
  model::Result<bool> was_standby() override { return host_.data[host_.installed].was_standby; }
  bool awaits_start() override { return host_.is_fenced || host_.running == 0; }

  Done fence() override {
    return act([&] { host_.is_fenced = true; });
  }
  Done stop_both() override {
    return act([&] { host_.stop(); });
  }
  Done install() override {
    const auto& record = host_.record;
    const auto put_files = [&] {
      if (host_.installed == record.serving) host_.stop();
      host_.installed = record.serving;
    };
    const auto set_role = [&] {
      host_.data[record.serving].is_standby = !leads();
      host_.data[record.serving].upstream = site_.host(record.primary).id;
    };
    const auto done = act(put_files);
    return done ? act(set_role) : done;
  }
  Done unfence_and_start() override {
    const auto done = act([&] { host_.is_fenced = false; });
    return done ? act([&] { site_.start(host_); }) : done;
  }

 private:
  [[nodiscard]] Done act(const std::function<void()>& effect = [] {}) {
    site_.tick();
    if (!host_.is_up || host_.lives != life_ || site_.has_fault()) return failure("it has failed");
    effect();
    return {};
  }

  Site& site_;
  Machine& host_;
  int life_;
};

/// The agent that leads.
class Leader : public steps::Crew, public steps::SwitchWork {
 public:
  Leader(Site& site, Machine& host, const steps::Record& record)
      : Crew(record), site_(site), self_(host), life_(host.lives) {}

  void tell(const std::string& step) override { site_.tell(self_.name() + ": " + step); }
  std::string now() override { return "now"; }
  Done check_leads() override {
    return act() && site_.primary() == &self_ ? Done{} : failure("it does not lead");
  }
  bool has_writer() override { return site_.primary() != nullptr; }

  model::Result<model::ControlData> own_data() override {
    const auto& own = self_.data[record().serving];
    return model::ControlData{.system_identifier = identifier(record().serving),
                              .was_standby = own.was_standby,
                              .checkpoint = {.timeline = {own.timeline}}};
  }
  std::map<std::string, std::optional<steps::Lineage>> peers_data() override {
    std::map<std::string, std::optional<steps::Lineage>> found;
    for (auto* peer : members())
      if (auto& data = found[peer->name()]; act() && peer->is_up)
        data = steps::Lineage{identifier(peer->installed), {peer->data[peer->installed].timeline}};
    return found;
  }

  Done approach() override { return act(); }
  Done with_clients_held(const std::function<Done()>& change) override {
    return act() ? change() : failure("a transaction stays open");
  }
  Done hand_over() override {
    self_.refuses_clients = true;
    return give_to_all();
  }
  Done check_nothing_followed() override { return act(); }
  Done convert() override {
    self_.stop();
    return give_to_all();
  }
  Done forget_leaders() override { return act(); }
  Done await_service() override {
    return act() && self_.accepts_writes() ? Done{} : failure("it does not serve");
  }
  Done await_manager() override { return act(); }
  Done conclude() override { return act(); }

 private:
  static model::SystemIdentifier identifier(int version) {
    return {static_cast<std::uint64_t>(version)};
  }

  [[nodiscard]] Done act() {
    site_.tick();
    if (self_.lives != life_) throw CutOff{};
    return site_.has_fault() ? failure("its work has failed") : Done{};
  }

  [[nodiscard]] std::vector<Machine*> members() {
    std::vector<Machine*> found;
    for (auto& host : site_.hosts)
      if (&host != &self_ && host.name() != record().lost) found.push_back(&host);
    return found;
  }

  // A conversion takes its time.
  [[nodiscard]] Done give_to_all() {
    const auto rows = self_.data[record().serving].rows;
    for (auto& host : site_.hosts) {
      if (const auto done = act(); !done || !host.is_up) return failure("a copy has failed");
      host.data[record().other()] = {.is_standby = &host != &self_,
                                     .was_standby = &host != &self_,
                                     .upstream = self_.id,
                                     .rows = rows};
    }
    return act();
  }

  // The nodes work at once, so in any order. An answer may be lost.
  [[nodiscard]] Done order(Whom whom, std::string_view step) override {
    auto nodes = whom == Whom::self ? std::vector<Machine*>{} : members();
    if (whom != Whom::peers) nodes.push_back(&self_);
    std::ranges::rotate(nodes, nodes.begin() + site_.random.below(static_cast<int>(nodes.size())));
    Done all;
    for (auto* node : nodes) {
      if (node == &self_ && self_.lives != life_) continue;
      auto done = Agent(site_, *node).take(step, record());
      if (done && site_.has_fault()) done = failure("no answer");
      if (step != "note" || !done)
        site_.tell(
            fmt::format("  {} {}: {}", step, node->name(), done ? "done" : done.error().what));
      if (all) all = done;
    }
    if (self_.lives != life_) throw CutOff{};
    return all;
  }

  Site& site_;
  Machine& self_;
  int life_;
};

std::optional<steps::Record> newest_record(Site& site) {
  std::optional<steps::Record> newest;
  for (const auto& host : site.hosts)
    if (host.is_up && (!newest || host.record.serial > newest->serial)) newest = host.record;
  return newest;
}

// The conditions of upgrade_proposal.cpp. Returns the node that gets the order.
Machine* leader_for(Site& site, steps::Record& record) {
  const bool is_cut_off = record.stage == UpgradeStage::switching;
  for (const auto& host : site.hosts) {
    if (host.is_gone && is_cut_off) record.lost = host.name();
    if (!host.is_up && host.name() != record.lost) return nullptr;
  }
  if (is_cut_off && record.has_lost_primary())
    return std::ranges::find_if(site.hosts, &Machine::is_up);
  if (is_cut_off) return &site.host(record.primary);
  if (!record.lost.empty()) return nullptr;
  if (!record.online && record.is_switched()) return &site.host(record.primary);
  auto* primary = site.primary();
  const auto streams = [&](const Machine& host) { return host.running != 0 && !host.is_fenced; };
  if (primary == nullptr || !std::ranges::all_of(site.hosts, streams)) return nullptr;
  return record.online && primary->name() != record.primary ? nullptr : primary;
}

// pgmahout upgrade switch, or back.
void run_command(Site& site, bool only_recovers) {
  auto record = newest_record(site);
  auto* host = record ? leader_for(site, *record) : nullptr;
  if (host == nullptr || (only_recovers && record->stage != UpgradeStage::switching)) return;
  Leader leader(site, *host, *record);
  try {
    const auto done = record->stage == UpgradeStage::switching
                          ? steps::run_recovery(leader, leader)
                          : steps::run_switch(host->name(), leader, leader);
    site.tell(done ? "the command is done" : "the command fails: " + done.error().what);
  } catch (const CutOff&) {
    site.tell("the command is cut off");
  }
  if (const auto& now = leader.record(); !now.online && now.leaving == kNew) site.forgive();
}

void audit(Site& site) {
  const auto* primary = site.primary();
  if (primary == nullptr) return site.breaks("in the end nobody can write");
  const auto& rows = primary->data.at(primary->running).rows;
  for (const auto& [row, version] : site.acknowledged)
    if (!rows.contains(row))
      return site.breaks(fmt::format("a row that PostgreSQL {} has acknowledged is lost", version));
  for (const auto& host : site.hosts)
    if (host.is_up && (host.running != primary->running || host.is_paused))
      site.breaks(fmt::format("in the end {} is paused, or runs no such version", host.name()));
}

}  // namespace two_versions

Day live_switches(std::uint64_t number, const Telling& telling) {
  constexpr int kCommands = 4;
  constexpr int kTicksOfRest = 150;
  Day day{.number = number};
  two_versions::Site site(day, telling.story);
  for (int command = 0; command < kCommands; ++command) {
    for (int ticks = site.random.below(20); ticks > 0; --ticks) site.tick();
    run_command(site, false);
  }
  site.fault_rate = 0;
  for (int command = 0; command < kCommands; ++command) {
    for (int ticks = 0; ticks < kTicksOfRest; ++ticks) site.tick();
    run_command(site, true);
  }
  audit(site);
  return day;
}

}  // namespace pgmahout::simulate
