#pragma once

#include <string_view>
#include <vector>

#include "node/act/upgrade/both_versions.hpp"
#include "node/act/upgrade/switch_protocol.hpp"

// Each node takes these steps on the order of the node that leads the upgrade. Every step first
// stores the record, and can be repeated.
namespace pgmahout::act::upgrade {

/// The steps:
/// - note: nothing more.
/// - clear: removes the new version's data, while the old one serves.
/// - copy-old: makes the copy of old_copy.hpp.
/// - seal: stops that copy at the old primary's last checkpoint.
/// - tidy: removes that copy if it is used up, and otherwise lets it follow again.
/// - copy: gets the data of the new version's primary. Without links it also follows, beside.
/// - ready: checks that the other version would start, and pauses automatic failover.
/// - still: stops a manager that runs the server. The server runs on.
/// - fence: fences the node. Its server runs on.
/// - halt: fences the node, and stops both versions.
/// - align: installs the files of the version that serves, if the node lacks them.
/// - serve: installs the files of the version that serves, lifts the fence and starts the server.
/// - settle: tells systemd of the new files, and starts a manager that was stopped.
/// - resume: ends the pause.
/// - follow: starts the other version beside.
/// - end: removes the other version and the record.
[[nodiscard]] Done take_step(const Context& context, std::string_view step, const Record& record);

/// The reason of the pause and of the fence.
inline constexpr const char* kSwitchReason = "PostgreSQL changes its major version";

/// Stops the version that serves, and a manager that runs it. A primary writes its last checkpoint,
/// and then has that time to send it.
[[nodiscard]] Done stop_serving(const Context& serving, ports::Duration for_standbys = {});

/// Gives its orders to the other nodes' agents.
class AgentCrew : public Crew {
 public:
  AgentCrew(const Context& context, Record record) : Crew(std::move(record)), context_(context) {}

  [[nodiscard]] const Context& context() const { return context_; }

  /// The other nodes, without one that is lost.
  [[nodiscard]] std::vector<const model::Node*> members();

  [[nodiscard]] Done on_peers(std::string_view step, const ports::Deadline& deadline);

 private:
  [[nodiscard]] Done order(Whom whom, std::string_view step) override;

  const Context& context_;
};

}  // namespace pgmahout::act::upgrade
