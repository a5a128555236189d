#pragma once

#include "ports/agent/message.hpp"

namespace pgmahout::agent {

/// One step of a change of site; see node/act/sites/site_steps.hpp.
struct SiteRequest {
  /// - look, compare, pause, resume, withdraw, hold-down, give-way, stand-by, take-over: answered
  /// with a SiteAnswer;
  /// - other: answered with {"servers":[SiteServer ...]};
  /// - prove: refused unless the other site has stopped for good, and this node has all its WAL;
  /// - follow: answered with {"lost_bytes","lost_transactions","kept"}.
  std::string step;
  std::string change;                  ///< for "stand-by" and "take-over"
  std::optional<nlohmann::json> goal;  ///< for "take-over": a NodeWal

  static constexpr std::string_view kOperation = "site";
  static constexpr auto kFields = std::tuple{MessageField{"step", &SiteRequest::step},
                                             MessageField{"change", &SiteRequest::change},
                                             MessageField{"goal", &SiteRequest::goal}};
};

}  // namespace pgmahout::agent
