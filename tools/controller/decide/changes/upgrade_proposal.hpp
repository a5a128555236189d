#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"
#include "model/upgrade.hpp"

namespace pgmahout::decide {

enum class UpgradePhase : std::uint8_t {
  all,  ///< whichever are left up to the switch
  check,
  prepare,
  build,
  rehearse,
  switch_over,
  back,
  finish,
  cancel,
};

/// The command line. An open upgrade supplies what is left out.
struct UpgradeWish {
  UpgradePhase phase = UpgradePhase::all;
  int to = 0;
  bool online = false;
  bool copies = false;  ///< offline, pg_upgrade copies the data while clients wait
  std::uint16_t port = 0;
  std::string data_directory;
  bool allow_slot_loss = false;
  std::string lost;  ///< the user vouches that this node is off, and will be replaced
};

/// By the node's id.
using UpgradeAnswers = std::vector<model::Result<model::UpgradeFacts>>;

/// The newest record of any node, or else the one with which the wish would begin. Nothing if the
/// wish names no newer version, or no node answers.
[[nodiscard]] std::optional<model::UpgradeRecord> wanted_upgrade(const UpgradeWish& wish,
                                                                 const UpgradeAnswers& answers);

/// The path with the new version in place of the old one, or else with the new one at its end.
[[nodiscard]] std::string path_for_version(const std::string& path, int from, int to);

/// Whether the proposal needs the nodes' checks, which take seconds.
[[nodiscard]] bool needs_check(UpgradePhase phase, const model::UpgradeRecord& record);

struct UpgradePlan {
  model::Proposal proposal;
  std::vector<UpgradePhase> phases;  ///< to run, in this order; a switch may only need its repair
  std::vector<std::string> packages;
  bool needs_name = false;  ///< it cannot be undone, so the user types the cluster's name
};

struct UpgradeSituation {
  const model::Cluster& cluster;
  const model::Reports& reports;
  const UpgradeWish& wish;
  const UpgradeAnswers& answers;
};

[[nodiscard]] UpgradePlan plan_upgrade(const UpgradeSituation& situation);

}  // namespace pgmahout::decide
