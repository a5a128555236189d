#pragma once

#include "ports/agent/message.hpp"

namespace pgmahout::agent {

struct UpgradeRequest {
  /// - look, check: answered with model::UpgradeFacts;
  /// - publish, build, rehearse, switch, recover, mirror, extensions: for the primary's node;
  /// - those of node/act/upgrade/node_steps.hpp.
  std::string step;
  std::optional<nlohmann::json> record;  ///< model::UpgradeRecord; only "look" needs none
  int seconds = 0;                       ///< that a switch waits for the last writes
  bool end_transactions = false;

  static constexpr std::string_view kOperation = "upgrade";
  static constexpr auto kFields = std::tuple{
      MessageField{"step", &UpgradeRequest::step}, MessageField{"record", &UpgradeRequest::record},
      MessageField{"seconds", &UpgradeRequest::seconds},
      MessageField{"end_transactions", &UpgradeRequest::end_transactions}};
};

}  // namespace pgmahout::agent
