#pragma once

#include <string>
#include <vector>

#include "controller/decide/verify/verify.hpp"

namespace pgmahout::test {

/// A healthy cluster of three and the reports of its nodes. Each test breaks one thing.
struct World {
  model::Cluster cluster;
  model::Expectation expectation;
  model::Inspection inspection;
  decide::VerifyLimits limits;

  explicit World(model::Stack stack = model::Stack::pgpool);

  model::NodeInspection& node(int id);
  model::NodeReport& report(int id) { return node(id).report; }
  model::ServerReport& server(int id) { return *report(id).server; }
  model::ServerSettings& settings(int id) { return *node(id).server_settings; }
  model::PgpoolState& pgpool(int id) { return *node(id).pgpool; }
  model::WatchdogState& watchdog(int id) { return *node(id).watchdog; }
  /// The node gives no answer at all.
  void silence(int id);

  [[nodiscard]] model::Verification verify() const;
};

/// "id verdict" of every check that is not ok.
[[nodiscard]] std::vector<std::string> not_ok(const World& world);

/// The check of that id.
[[nodiscard]] model::CheckResult check(const World& world, const std::string& id);

}  // namespace pgmahout::test
