#include <fmt/format.h>

#include <thread>

#include "commands.hpp"
#include "controller/agent/drill/ledger_writer.hpp"
#include "observe/drill_ledger.hpp"
#include "ports/postgres/libpq_sql.hpp"
#include "ports/signal_stop.hpp"
#include "site_command.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kSiteLedgerTimeout{60000};
constexpr ports::Duration kSiteLedgerPoll{100};

/// There and back, with one client that tries the addresses of both sites in turn.
class SiteDrill {
 public:
  SiteDrill(const SitePair& sites, const ChangeOptions& options)
      : sites_(sites),
        options_(options),
        home_(agent::client_target(sites.from.cluster())),
        clock_(sites.from.clock()),
        writer_(sql_, both_addresses(), clock_) {}

  [[nodiscard]] model::Result<model::ChangeResult> run(const PrimaryChange& allowed) {
    if (auto made = observe::make_ledger(sql_, home_, in_time()); !made)
      return std::unexpected(made.error());
    const SitePair back{sites_.to, sites_.from, sites_.stop};
    std::jthread writing([this](const std::stop_token& stop) { writer_.write(stop); });
    auto done = await_write();
    const auto there = done ? longest_gap_of(sites_) : std::unexpected(done.error());
    done = there ? show_proposal(options_, propose_switchover_of(back, allowed))
                 : model::without_value(there);
    const auto home = done ? longest_gap_of(back) : std::unexpected(done.error());
    writing.request_stop();
    writing.join();
    if (!home) return std::unexpected(home.error());
    return audit(fmt::format(
        "clients waited {:.1f} s on the way there, and {:.1f} s on the way back", *there, *home));
  }

 private:
  [[nodiscard]] ports::SqlTarget both_addresses() const {
    auto target = home_;
    target.host += "," + agent::client_target(sites_.to.cluster()).host;
    return target;
  }

  [[nodiscard]] ports::Deadline in_time() const {
    return {clock_.clock(), kSiteLedgerTimeout, sites_.stop};
  }

  [[nodiscard]] std::vector<model::LedgerEntry> acknowledged_since(std::int64_t since_ms) const {
    auto entries = writer_.entries();
    std::erase_if(entries, [&](const model::LedgerEntry& entry) {
      return entry.outcome != model::WriteOutcome::acknowledged || entry.ended_ms < since_ms;
    });
    return entries;
  }

  [[nodiscard]] model::Result<void> await_write() const {
    const auto writes = [&, since = clock_.now_ms()] { return !acknowledged_since(since).empty(); };
    if (ports::wait_until(writes, in_time(), kSiteLedgerPoll)) return {};
    return std::unexpected(model::Error{.kind = model::ErrorKind::incomplete,
                                        .what = "the test client cannot write at either site",
                                        .hint = "see pgmahout status of both"});
  }

  [[nodiscard]] model::Result<double> longest_gap_of(const SitePair& direction) const {
    auto last = clock_.now_ms();
    auto done = model::without_value(switch_sites(direction, options_));
    if (done) done = await_write();
    if (!done) return std::unexpected(done.error());
    std::int64_t longest = 0;
    for (const auto& entry : acknowledged_since(last))
      longest = std::max(longest, entry.ended_ms - std::exchange(last, entry.ended_ms));
    return static_cast<double>(longest) / 1000;
  }

  [[nodiscard]] model::Result<model::ChangeResult> audit(const std::string& gaps) {
    const auto rows = observe::read_ledger(sql_, home_, in_time());
    if (!rows) return std::unexpected(rows.error());
    const auto acknowledged = acknowledged_since(0);
    const auto lost = std::ranges::count_if(acknowledged, [&](const model::LedgerEntry& entry) {
      return std::ranges::none_of(rows->numbers, [&](const auto& range) {
        return range.from <= entry.number && entry.number <= range.to;
      });
    });
    const auto what =
        fmt::format("{}; {} of {} acknowledged writes were lost", gaps, lost, acknowledged.size());
    if (lost > 0) return std::unexpected(model::Error{.what = what});
    if (auto dropped = observe::drop_ledger(sql_, home_, in_time()); !dropped)
      return std::unexpected(dropped.error());
    return model::ChangeResult{.what = what};
  }

  const SitePair& sites_;
  const ChangeOptions& options_;
  ports::postgres::LibpqSql sql_;
  ports::SqlTarget home_;
  agent::DrillClock clock_;
  agent::LedgerWriter writer_;
};

}  // namespace

model::ExitCode drill_sites(const ChangeOptions& options, const OtherSiteOptions& other,
                            const PrimaryChange& allowed, const std::string& confirmed_name) {
  const auto from = Access::open(options.access);
  if (!from) return refuse(from.error());
  const auto to = open_other_site(options.access, other);
  if (!to) return refuse(to.error());
  const std::string& name = (*from)->cluster().name;
  if (!confirmed_name.empty() && confirmed_name != name)
    return refuse({{.kind = model::ErrorKind::refused,
                    .what = "nothing was changed: the cluster's name is " + name}});
  const ports::SignalStop stop;
  const SitePair sites{**from, **to, stop.token()};
  auto proposal = propose_switchover_of(sites, allowed);
  proposal.command = "drill";
  proposal.steps.emplace_back("change back in the same way, while a test client writes");
  if (proposal.from.empty() && proposal.allowed())
    return refuse({{.kind = model::ErrorKind::refused,
                    .what = name + " does not lead",
                    .hint = "name the leading site with -i"}});
  return confirm_and_apply(
      options, {.proposal = proposal,
                .question = "Change the site twice? Clients lose their sessions both times.",
                .make = [&] { return SiteDrill(sites, options).run(allowed); },
                .stop = stop.token(),
                .word = name});
}

}  // namespace pgmahout::cli
