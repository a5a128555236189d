#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "controller/decide/outcome.hpp"
#include "model/cluster.hpp"
#include "model/expectation.hpp"
#include "model/inspection.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

/// Thresholds of the checks.
struct VerifyLimits {
  std::int64_t lag_bytes = 16LL * 1024 * 1024;  ///< one WAL segment of the usual size
};

/// The input of every check.
struct Situation {
  const model::Cluster& cluster;
  const model::Expectation& expectation;
  const model::Inspection& inspection;
  VerifyLimits limits;
};

using Rule = Check<Situation>;

// The rows of each subject, in the order of the report.
[[nodiscard]] std::span<const Rule> node_checks();
[[nodiscard]] std::span<const Rule> postgresql_checks();
[[nodiscard]] std::span<const Rule> settings_checks();
[[nodiscard]] std::span<const Rule> pgpool_checks();
[[nodiscard]] std::span<const Rule> patroni_checks();
[[nodiscard]] std::span<const Rule> failover_checks();
[[nodiscard]] std::span<const Rule> client_checks();
[[nodiscard]] std::span<const Rule> backup_checks();

// Remedies that several subjects share.
inline constexpr std::string_view kRunSite = "run site.yml to apply the inventory";
inline constexpr std::string_view kHba =
    "compare pg_hba.conf, pool_hba.conf and pool_passwd with the inventory; run site.yml";

/// A node of the cluster that answered, with all that is known of it.
struct Answered {
  const model::Node& node;
  const model::NodeInspection& state;
  const model::NodeExpectation& expected;
};

/// Judges every node that answered; those that did not are "no answer".
[[nodiscard]] Outcome each_node(const Situation& situation,
                                const std::function<Outcome(const Answered&)>& judge);

/// The same without the witness.
[[nodiscard]] Outcome each_server_node(const Situation& situation,
                                       const std::function<Outcome(const Answered&)>& judge);

using ServerJudge = std::function<Outcome(const Answered&, const model::ServerReport&)>;
using SettingsJudge = std::function<Outcome(const Answered&, const model::ServerSettings&)>;

/// The same for the nodes whose PostgreSQL answered. The others are skipped, because
/// postgresql.answers reports them.
[[nodiscard]] Outcome each_server(const Situation& situation, const ServerJudge& judge);
[[nodiscard]] Outcome each_server_settings(const Situation& situation, const SettingsJudge& judge);

/// The same for Pgpool-II; pgpool.answers reports the skipped nodes.
[[nodiscard]] Outcome each_pgpool(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::PgpoolState&)>& judge);

/// The same for each node's watchdog; watchdog.answers reports the skipped nodes.
[[nodiscard]] Outcome each_watchdog(
    const Situation& situation,
    const std::function<Outcome(const Answered&, const model::WatchdogState&)>& judge);

/// Every node that answered, by id.
[[nodiscard]] std::vector<Answered> answered_nodes(const Situation& situation);

/// Every node that PostgreSQL says is not in recovery.
[[nodiscard]] std::vector<Answered> primaries(const Situation& situation);

/// The addresses that the watchdogs name as their leader.
[[nodiscard]] std::set<std::string> leader_hosts(const Situation& situation);

/// The outcome of a check that needs exactly one primary when there is none or several: skipped,
/// because postgresql.one_primary reports that.
[[nodiscard]] Outcome without_primary(const Situation& situation);

/// Judges the one primary's PostgreSQL; without_primary() when there is not exactly one.
[[nodiscard]] Outcome on_primary(const Situation& situation, const ServerJudge& judge);
[[nodiscard]] Outcome on_primary_settings(const Situation& situation, const SettingsJudge& judge);

}  // namespace pgmahout::decide
