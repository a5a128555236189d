#pragma once

#include <string_view>
#include <vector>

#include "node/act/upgrade/both_versions.hpp"

// Each node takes these steps on the order of the node that leads the upgrade. Every step first
// stores the record, and can be repeated.
namespace pgmahout::act::upgrade {

/// The steps:
/// - note: nothing more.
/// - clear: removes the new version's data, while the old one serves.
/// - copy: becomes a standby of the new version's primary, beside.
/// - ready: checks that the other version would start, and pauses automatic failover.
/// - still: stops a manager that runs the server. The server runs on.
/// - halt: fences the node, and stops both versions.
/// - serve: installs the files of the version that serves, lifts the fence and starts the server.
/// - settle: tells systemd of the new files, and starts a manager that was stopped.
/// - resume: ends the pause.
/// - follow: starts the other version beside.
/// - end: removes the other version and the record.
[[nodiscard]] Done take_step(const Context& context, std::string_view step, const Record& record);

/// The reason of the pause and of the fence.
inline constexpr const char* kSwitchReason = "PostgreSQL changes its major version";

/// Fences this node for a switch. A running server is not touched.
[[nodiscard]] Done fence_for_switch(const Context& context);

/// Gives the orders of an upgrade, on the node with the primary, or on any if that one is lost.
class Crew {
 public:
  Crew(const Context& context, Record record) : context_(context), record_(std::move(record)) {}

  /// A change takes effect with the next step.
  [[nodiscard]] Record& record() { return record_; }

  /// The other nodes, without one that is lost.
  [[nodiscard]] std::vector<const model::Node*> members() const;

  /// Each of these waits for all of its nodes, and returns the first error.
  [[nodiscard]] Done on_self(std::string_view step);
  [[nodiscard]] Done on_peers(std::string_view step, const ports::Deadline& deadline);
  [[nodiscard]] Done on_all(std::string_view step);

 private:
  const Context& context_;
  Record record_;
};

}  // namespace pgmahout::act::upgrade
